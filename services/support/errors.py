"""Errors of support and management: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime

from anywhere.kubernetes.health.sentences import plural
from anywhere.lib.errors import AppError, ConflictFault, UserFault
from anywhere.operations.errors import kind_in_words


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


class StackNotManaged(ConflictFault):
    """Management is offered for single packages; a stack's members follow them."""

    code = "management.stack"
    title = "Offer it for the packages of this stack"


def stack_not_managed(stack: str) -> StackNotManaged:
    """Return the error for an offer to manage a stack."""
    return StackNotManaged(f"{stack} is a stack. You can manage each member whose package you offer to manage.")


class ActionNotAllowed(ConflictFault):
    """The provider cannot do this with the service at present. Nothing was changed."""

    code = "management.refused"
    title = "This action is not available"


def not_among(field: str, allowed: Sequence[str]) -> ActionNotAllowed:
    """Return the error for a version, procedure, component, volume or plan that the provider may not choose."""
    detail = f"Choose one of: {', '.join(allowed)}." if allowed else f"This service has no {field} that you may choose."
    return ActionNotAllowed.of_field(field, detail)


def nothing_to_roll_back() -> ActionNotAllowed:
    """Return the error for a rollback of a customer's change that has worked."""
    return ActionNotAllowed(
        "You can only roll back a change that failed, or an update from a version that is not withdrawn."
    )


def backups_off() -> ActionNotAllowed:
    """Return the error for a backup of a service whose backups are off."""
    return ActionNotAllowed("The customer has not turned on backups for this service.")


def no_lost_member() -> ActionNotAllowed:
    """Return the error for a rebuild without a member that needs one."""
    return ActionNotAllowed("No member of this service has lost its disk.")


def node_unconfirmed() -> ActionNotAllowed:
    """Return the error for a rebuild of a member that may still run."""
    return ActionNotAllowed(
        "The member is on a node that does not answer. Only the customer can confirm that it is off."
    )


def customer_is_busy(kind: str) -> ActionNotAllowed:
    """Return the error for an action during an operation of the customer."""
    return ActionNotAllowed(f"An operation of the customer ({kind_in_words(kind)}) has not finished. Retry after it.")


@contextmanager
def without_details() -> Iterator[None]:
    """Raise errors as a provider may read them: the ordinary text can quote values, addresses and other services."""
    try:
        yield
    except AppError as error:
        if error.code.startswith("management.") or error.code in _QUOTE_NOTHING:
            raise
        detail = "The details are withheld, since they can quote the customer's settings."
        raise UserFault(detail, code=error.code, title=type(error).title, http_status=error.http_status) from None


_QUOTE_NOTHING = {
    "not_found",
    "backup.none",
    "operation.in_progress",
    "restart.unfinished_change",
    "service.cannot_scale",
    "service.suspended",
}


class OutsideWindow(ConflictFault):
    """Updates wait for the customer's maintenance window. So do other changes, unless the service needs a repair."""

    code = "management.outside_window"
    title = "The customer's maintenance window is closed"


def outside_window(opens_at: datetime) -> OutsideWindow:
    """Return the error for an action that has to wait."""
    return OutsideWindow(f"It opens on {opens_at:%Y-%m-%d} at {opens_at:%H:%M} UTC.")


class IncidentNotOver(ConflictFault):
    """An incident cannot be resolved while one of its critical alerts is failing."""

    code = "incident.not_over"
    title = "This incident is still active"


def incident_not_over(alerts: int) -> IncidentNotOver:
    """Return the error for a resolution that comes too early."""
    return IncidentNotOver(
        f"It still has {plural(alerts, 'critical alert')}. Repair its services, or write an update. "
        "After a repair, an alert needs some seconds to recover."
    )
