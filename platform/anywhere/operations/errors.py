"""Errors of the operations engine: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.errors import AppError, ConflictFault, UserFault

APPLIED_KEPT = "What was applied stays as it is."


def not_a_whole_number(name: str, hint: str) -> InvalidRequest:
    """Return the error for a query parameter that is not a whole number."""
    return InvalidRequest(f"{name}: This has to be a whole number.", fields={name: [hint]})


class OperationFailed(AppError):
    """Fails an operation with its main cause.

    `whose` is yours, cluster, package or ours; `cause` names the object and the cluster's message ({kind, name, reason,
    message, log_tail}); `kept` says what was left unchanged.
    """

    code = "operation.failed"

    def __init__(
        self,
        detail: str,
        *,
        code: str,
        title: str,
        whose: str = "yours",
        cause: Mapping[str, Any] | None = None,
        kept: str = "",
        next: Sequence[Mapping[str, Any]] = (),
    ) -> None:
        super().__init__(detail, code=code, title=title, next=next)
        self.whose, self.cause, self.kept = whose, dict(cause) if cause else None, kept

    def as_error(self) -> dict[str, Any]:
        """Return the operation's error document."""
        return {
            "code": self.code,
            "title": self.title,
            "detail": self.detail,
            "whose": self.whose,
            "cause": self.cause,
            "kept": self.kept,
            "next": self.next,
        }


def deadline_passed(minutes: float) -> OperationFailed:
    """Return the failure of an operation that exceeded the deadline of its kind."""
    retry = {"action": "retry", "title": "Retry", "detail": "Start again from the cluster's present state."}
    return OperationFailed(
        f"It was not finished within {minutes:.0f} minutes.",
        code="operation.deadline_passed",
        title="The operation timed out",
        whose="cluster",
        next=[retry],
    )


def cluster_failure(code: str, title: str, detail: str, whose: str) -> OperationFailed:
    """Return a failure caused by a cluster or Helm; it suggests a retry unless `whose` is "yours"."""
    retry = {"action": "retry", "title": "Retry", "detail": "Fix the cause, then retry."}
    return OperationFailed(detail, code=code, title=title, whose=whose, next=[] if whose == "yours" else [retry])


def internal_failure(operation_id: UUID) -> OperationFailed:
    """Return the failure for an unexpected exception, with the operation id under which it is logged."""
    return OperationFailed(
        f"An internal error stopped this operation. Quote this ID when you report it: {operation_id}.",
        code="portal.fault",
        title="Anywhere could not finish this",
        whose="ours",
        kept=APPLIED_KEPT,
        next=[{"action": "retry", "title": "Retry", "detail": "Each step can be repeated."}],
    )


class Cancelled(Exception):
    """The operation was asked to stop: by a person, a newer request or a revoked permission.

    `left_behind` says what remains in the cluster.
    """

    def __init__(self, left_behind: str = "") -> None:
        super().__init__(left_behind)
        self.left_behind = left_behind


class LeaseLost(Exception):
    """Another worker holds the operation now; the handler stops at once and writes nothing more."""


class RetryLater(Exception):
    """Something is temporarily unavailable: the operation is requeued and retried later."""

    def __init__(self, detail: str, after_seconds: float | None = None) -> None:
        super().__init__(detail)
        self.detail, self.after_seconds = detail, after_seconds


class WaitFor(Exception):
    """Another operation must end first: this operation is suspended until then.

    `stopping` means that the awaited operation has been asked to stop.
    """

    def __init__(self, operation_id: UUID, *, stopping: bool = False) -> None:
        super().__init__(str(operation_id))
        self.operation_id, self.stopping = operation_id, stopping


class CheckAgain(Exception):
    """Somebody must act first: this operation is suspended and checks again after `after_seconds`."""

    def __init__(self, after_seconds: float) -> None:
        super().__init__(after_seconds)
        self.after_seconds = after_seconds


class OperationInProgress(ConflictFault):
    """Another operation on the same subject is in progress, and this one does not replace it."""

    code = "operation.in_progress"
    title = "Another operation is in progress"


def kind_in_words(kind: str) -> str:
    """Return the kind of an operation as messages name it."""
    return "test restore" if kind == "drill" else kind.replace("_", " ")


def operation_in_progress(kind: str, operation_id: UUID) -> OperationInProgress:
    """Return the error with the operation that is active."""
    detail = f"“{kind_in_words(kind)}” is in progress. Wait for it or cancel it."
    return OperationInProgress(detail, operation=str(operation_id))


class NotCancellable(ConflictFault):
    """The operation has ended already."""

    code = "operation.not_cancellable"
    title = "This operation has already ended"


def not_cancellable(state: str) -> NotCancellable:
    """Return the error with the state in which the operation ended."""
    return NotCancellable(f"It has already ended: {state}.")


class UnknownKind(UserFault):
    """No handler is registered for the kind."""

    code = "operation.unknown_kind"


def unknown_kind(kind: str) -> UnknownKind:
    """Return the error of an operation that this version of the portal does not know."""
    return UnknownKind(f"This portal has no operation {kind!r}.")


def cancelled_before_start() -> dict[str, Any]:
    """Return the error document of an operation that was cancelled while it was queued."""
    return cancelled_document("Cancelled", "It had not started.", code="operation.cancelled")


def permission_lost(left: str) -> dict[str, Any]:
    """Return the error document of an operation whose requester lost the role for it."""
    detail = f"The requester is no longer a member of the organization, or has a lower role now. {left}"
    return cancelled_document(
        title="The requester no longer has permission", detail=detail, kept=left, code="operation.right_lost"
    )


def cancelled_document(title: str, detail: str, kept: str = "", *, code: str) -> dict[str, Any]:
    """Return the error document of an operation that was stopped on purpose."""
    return OperationFailed(detail, code=code, title=title, kept=kept).as_error()


def superseded_document(summary: str, by: str | None) -> dict[str, Any]:
    """Return the error document of an operation that a newer request superseded, with a link to follow that one."""
    follow = {"action": "follow", "title": "Follow the newer request", "detail": "It replaces this one."}
    return OperationFailed(
        f"{by or 'Anywhere'} requested “{summary}” later. That request continues from the present state.",
        code="operation.cancelled",
        title="Replaced by a newer request",
        next=[follow],
    ).as_error()
