"""Why a staged change stops."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.operations.errors import OperationFailed
from services.core.models import Service

CONTINUE_OR_UNDO = {
    "action": "copies",
    "title": "Continue or undo the change",
    "detail": "Fix the cause and continue, or roll back the copies that were changed.",
}
UNDO_AGAIN = {"action": "copies", "title": "Undo the rest", "detail": "Fix the cause, then undo again."}
LEFT_ALONE = "It is left as it is: it was edited or uninstalled since, or has no earlier revision."


def progress(changed: Sequence[str], unchanged: Sequence[str]) -> str:
    """Return on which clusters the change is in place."""
    parts = (("The change is applied on", changed), ("It is not applied on", unchanged))
    return " ".join(f"{words} {', '.join(names)}." for words, names in parts if names)


def unhealthy(copy: Service, verdict: str) -> OperationFailed:
    """Return the failure of a copy that did not stay healthy."""
    detail = "Its health could not be observed." if verdict == "unknown" else copy.reason
    return OperationFailed(detail, code="copies.unhealthy", title="It did not stay healthy")


def interrupted() -> OperationFailed:
    """Return the failure of a stage whose health no longer says anything about the change."""
    detail = "Somebody changed, suspended or uninstalled this copy while it was watched."
    return OperationFailed(detail, code="copies.interrupted", title="It was changed manually")


def stopped(error: Mapping[str, Any], cluster: str, kept: str, way: Mapping[str, str]) -> OperationFailed:
    """Return the failure of the whole operation, from the error document of a step."""
    facts = {key: error[key] for key in ("code", "whose", "cause")}
    return OperationFailed(error["detail"], title=f"On {cluster}: {error['title']}", kept=kept, next=[way], **facts)
