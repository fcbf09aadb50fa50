"""Repository errors: each class defines a code and title, and the functions below it build the detail messages."""

from __future__ import annotations

from anywhere.lib import http_client
from anywhere.lib.errors import ConflictFault, NotFoundFault, UserFault
from anywhere.lib.outgoing import host_of
from catalog.errors import WrongSignature

DENIED = (401, 403)


def repository_removed() -> NotFoundFault:
    """Return the error of an operation whose repository is gone."""
    return NotFoundFault("The repository was removed meanwhile.")


class RepositoryFault(UserFault):
    """A request to a repository failed; its code and detail say why."""

    code = "repository.unreachable"
    http_status = 422
    title = "The repository does not answer"
    retry_after = 0.0  # the seconds that the server asked to wait
    is_wrong_password = False  # another attempt may lock the account


def request_failed(error: http_client.RequestError) -> RepositoryFault:
    """Return the error for a request without a complete response."""
    detail = str(error)
    match error:
        case http_client.NotAllowed(refused=refused):
            return RepositoryFault(detail, code=refused.code, title=refused.title)
        case http_client.NotTrusted():
            detail += " Specify its CA if private."
            return RepositoryFault(detail, code="repository.certificate", title="The certificate is not trusted")
        case http_client.NoTls():
            detail += " Use http://, or --plain-http for a registry."
        case http_client.BadRedirect():
            return RepositoryFault(
                detail, code="repository.redirect", title="The repository's redirect is not followed"
            )
        case http_client.ResponseTooLarge():
            return RepositoryFault(detail, code="repository.too_large", title="The repository's answer is too large")
    return RepositoryFault(detail)


def repository_status(url: str, status: int, retry_after: float | None = None) -> RepositoryFault:
    """Return the error for an unsuccessful HTTP status."""
    if status in DENIED:
        fault = _sign_in(f"{host_of(url)} answered {status}. Check the user and the password, token or signature.")
    elif status == 404:
        fault = _not_found(f"{host_of(url)} answered 404. Check the path of the address.")
    elif status == 429:
        detail = f"{host_of(url)} limits the number of requests (429). Try later; with a user the limit may be higher."
        fault = RepositoryFault(detail, code="repository.rate_limit", title="The repository limits requests")
    elif may_need_tls(url, status):
        detail = f"{host_of(url)} answered 400 to a request without TLS. Use https://, or leave out --plain-http."
        fault = RepositoryFault(detail, code="repository.status")
    else:
        fault = RepositoryFault(
            f"{host_of(url)} answered {status}. The next refresh retries.", code="repository.status"
        )
    fault.retry_after, fault.is_wrong_password = retry_after or 0.0, status == 401
    return fault


def may_need_tls(url: str, status: int) -> bool:
    """Return whether a response is what a port with TLS sends to a request without it."""
    return status == 400 and url.startswith("http:")


def _sign_in(detail: str) -> RepositoryFault:
    return RepositoryFault(detail, code="repository.sign_in", title="The repository denies access")


def _not_found(detail: str) -> RepositoryFault:
    return RepositoryFault(detail, code="repository.not_found", title="There is no repository at this address")


def denied_elsewhere(home: str, url: str, status: int) -> RepositoryFault:
    """Return the error for a refusal by a server to which a repository refers."""
    return _sign_in(
        f"{host_of(home)} refers to {host_of(url)}, which answered {status}. "
        f"A user and password go to {host_of(home)} only; if the repository has moved, use its new address."
    )


def path_denied(home: str, path: str, *, is_signed_in: bool) -> RepositoryFault:
    """Return the error of a registry that refuses a path without saying whether it exists."""
    hidden = "does not let this user read it" if is_signed_in else "shows it only with a user and password"
    return _sign_in(
        f"{host_of(home)} has no chart at {path}, or {hidden}. "
        "Check the path; if it leads to several charts, name them: --chart NAME."
    )


def nothing_at(home: str, path: str) -> RepositoryFault:
    """Return the error for a path at and below which a registry lists nothing."""
    return _not_found(f"{host_of(home)} lists nothing at or below /{path}. Check the path of the address.")


def archive_missing(url: str, name: str) -> RepositoryFault:
    """Return the error for a listed version whose archive is not there."""
    detail = f"{name} is listed, but {host_of(url)} does not have its archive. Refresh, or choose another version."
    return RepositoryFault(detail, code="repository.not_found", title="The repository does not have this chart")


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
    detail = (
        f"{host_of(url)} has no chart at this path, and does not list its charts to this user. "
        "Check the path, or name the charts: --chart NAME."
    )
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
