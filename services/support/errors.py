"""Errors of support requests: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault


class RequestOpen(ConflictFault):
    """The service already has an open support request."""

    code = "support.open"
    title = "Support was already requested"


def request_open(service: str) -> RequestOpen:
    """Return the error for a second request for a service."""
    return RequestOpen(f"{service} already has an open support request. Write a message there, or end it first.")


class RequestEnded(ConflictFault):
    """The provider may not look at the service any more."""

    code = "support.ended"
    title = "This support request has ended"


def request_ended() -> RequestEnded:
    """Return the error for a request that has ended or expired."""
    return RequestEnded("The provider can no longer view the service. Its organization can ask for support again.")


class LogsNotShown(UserFault):
    """The organization shares the service's status and events, but not its logs."""

    code = "support.no_logs"
    http_status = 403
    title = "The logs are not shown"


def logs_not_shown() -> LogsNotShown:
    """Return the error for logs that the organization has not shared."""
    return LogsNotShown("The organization shares only status and events. Ask it for the lines that you need.")


class NoProvider(ConflictFault):
    """Nobody on this portal handles support requests for this package."""

    code = "support.nobody"
    title = "This package has no support contact"


def nobody(package: str, provider: str) -> NoProvider:
    """Return the error for a package that comes from a repository."""
    return NoProvider(
        f"{package} comes from the repository {provider}, whose maintainers have no account on this portal."
    )
