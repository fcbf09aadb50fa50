"""Errors of support requests: the code and title of each, and the functions that word their details."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault


class RequestOpen(ConflictFault):
    """The service is shown to its provider already."""

    code = "support.open"
    title = "Support was already requested"


def request_open(service: str) -> RequestOpen:
    """Return the error of a second request for a service."""
    return RequestOpen(f"{service} is shown to its provider already. Write a message there, or end it first.")


class RequestEnded(ConflictFault):
    """The provider may not look at the service any more."""

    code = "support.ended"
    title = "This support request has ended"


def request_ended() -> RequestEnded:
    """Return the error of a request that has ended or expired."""
    return RequestEnded("The service is not shown any more. Its organization can ask for support again.")


class LogsNotShown(UserFault):
    """The organization shows status and events, and no logs."""

    code = "support.no_logs"
    http_status = 403
    title = "The logs are not shown"


def logs_not_shown() -> LogsNotShown:
    """Return the error of logs that the organization keeps to itself."""
    return LogsNotShown("The organization shows status and events only. Ask it for the lines that you need.")


class NoProvider(ConflictFault):
    """Nobody handles requests for this package here."""

    code = "support.nobody"
    title = "Nobody here supports this package"


def nobody(package: str, provider: str) -> NoProvider:
    """Return the error of a package that comes from elsewhere."""
    return NoProvider(
        f"{package} comes from the repository {provider}, whose maintainers have no account on this portal."
    )
