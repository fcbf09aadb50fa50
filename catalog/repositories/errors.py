"""Repository errors: each class defines a code and title, and the functions below it build the detail messages."""

from __future__ import annotations

from anywhere.lib import http_client
from anywhere.lib.errors import ConflictFault, NotFoundFault, UserFault
from anywhere.lib.outgoing import host_of
from catalog.errors import WrongSignature


def repository_removed() -> NotFoundFault:
    """Return the error of an operation whose repository is gone."""
    return NotFoundFault("The repository was removed meanwhile.")


class RepositoryFault(UserFault):
    """A request to a repository failed; its code and detail say why."""

    code = "repository.unreachable"
    http_status = 422
    title = "The repository does not answer"


def request_failed(error: http_client.RequestError) -> RepositoryFault:
    """Return the error for a request without a complete response."""
    detail = str(error)
    match error:
        case http_client.NotAllowed(refused=refused):
            return RepositoryFault(detail, code=refused.code, title=refused.title)
        case http_client.NotTrusted():
            detail += " Specify its CA if private."
            return RepositoryFault(detail, code="repository.certificate", title="The certificate is not trusted")
        case http_client.BadRedirect():
            return RepositoryFault(
                detail, code="repository.redirect", title="The repository's redirect is not followed"
            )
        case http_client.ResponseTooLarge():
            return RepositoryFault(detail, code="repository.too_large", title="The repository's answer is too large")
    return RepositoryFault(detail)


def repository_status(url: str, status: int) -> RepositoryFault:
    """Return the error for an unsuccessful HTTP status."""
    if status in (401, 403):
        detail = f"{host_of(url)} answered {status}. Check the user and the password or token."
        return RepositoryFault(detail, code="repository.sign_in", title="Authentication to the repository failed")
    if status == 404:
        detail = f"{host_of(url)} answered 404. Check the path of the address."
        return RepositoryFault(detail, code="repository.not_found", title="There is no repository at this address")
    return RepositoryFault(f"{host_of(url)} answered {status}. The next refresh retries.", code="repository.status")


def not_an_index(url: str, why: str) -> RepositoryFault:
    """Return the error for a response that is not a repository index."""
    detail = f"The response of {host_of(url)} is not the index of a Helm repository. {why}"
    return RepositoryFault(detail, code="repository.no_index", title="There is no Helm repository at this address")


def not_read() -> RepositoryFault:
    """Return the error for an internal failure of the portal while reading a repository."""
    detail = "An internal error occurred, so the previous list was kept. The portal's log has the cause."
    return RepositoryFault(detail, code="repository.not_read", title="The repository could not be read")


def realm_refused(registry: str, host: str) -> RepositoryFault:
    """Return the error of a registry that wants the credentials sent to another host."""
    detail = f"{registry} wants the credentials sent to {host}. Allow that host if you trust it: --auth-host {host}."
    return RepositoryFault(detail, code="repository.auth_host", title="The registry authenticates at another host")


def no_charts(url: str) -> RepositoryFault:
    """Return the error for a registry that does not list its charts."""
    detail = f"{host_of(url)} does not list its charts, and the path is not a chart. Name them: --chart NAME."
    return RepositoryFault(detail, code="repository.charts_unknown", title="Name the charts of this registry")


def not_a_chart(name: str, why: str) -> RepositoryFault:
    """Return the error for an artifact that is not a chart."""
    title = "This is not the chart that was listed"
    return RepositoryFault(f"{name} cannot be imported: {why}", code="repository.no_chart", title=title)


def another_chart(name: str, found: str) -> RepositoryFault:
    """Return the error for an archive that contains a different chart from the one listed."""
    return not_a_chart(name, f"its archive contains {found}.")


class RepositoryNameTaken(ConflictFault):
    """The organization has a repository of this name."""

    code = "repository.name_taken"
    title = "This name is taken"


def repository_name_taken(name: str) -> RepositoryNameTaken:
    """Return the error for a repository name that is already in use."""
    return RepositoryNameTaken.of_field("name", f"There is a repository {name} already. Choose another name.")


class TooManyRepositories(ConflictFault):
    """The organization has reached its maximum number of repositories."""

    code = "repository.too_many"
    title = "There are too many repositories"


def too_many_repositories(most: int) -> TooManyRepositories:
    """Return the error for exceeding the repository limit."""
    return TooManyRepositories(f"An organization has at most {most} repositories. Remove one first.")


def no_signature(name: str) -> WrongSignature:
    """Return the error of a chart without a signature."""
    return WrongSignature(f"{name} has no signature, but its repository has a key. It is not installed.")


def wrong_signature(name: str, why: str) -> WrongSignature:
    """Return the error for a chart that was signed with another key, or modified after signing."""
    return WrongSignature(f"{name} was not signed with the repository's key, or changed since: {why}")


def signature_unavailable(name: str) -> WrongSignature:
    """Return the error for a fetched chart whose archive and signature the repository has removed or replaced."""
    return WrongSignature(
        f"The repository no longer has the archive of {name} that was fetched, so its key cannot verify it. "
        "Choose another version."
    )


class DigestDiffers(UserFault):
    """The archive does not match the digest that its repository lists."""

    code = "package.digest_differs"
    http_status = 422
    title = "The chart is not what its repository lists"


def digest_differs(name: str) -> DigestDiffers:
    """Return the error for an archive that does not match the digest in the index."""
    return DigestDiffers(f"The archive of {name} does not match the digest in the repository's index. Refresh it.")
