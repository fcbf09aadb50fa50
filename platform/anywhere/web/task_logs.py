"""Log lines of a task name the operation it runs and the request that sent it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from celery.signals import before_task_publish, task_postrun, task_prerun

from anywhere.lib import log_context

HEADER = "anywhere_request"
_begun = "anywhere_log_context"


@before_task_publish.connect
def name_request(headers: dict[str, Any] | None = None, **kwargs: Any) -> None:
    """Send the id of the request along with the task."""
    request = log_context.current().get("request")
    if headers is not None and request:
        headers[HEADER] = request


@task_prerun.connect
def begin(sender: Any, args: Sequence[Any] = (), **kwargs: Any) -> None:
    """Add the operation and request ids to this thread's log context."""
    from anywhere.operations.sending import RUN_TASK

    is_operation = getattr(sender, "name", "") == RUN_TASK
    facts = {"request": getattr(sender.request, HEADER, None), "operation": args[0] if is_operation else None}
    token = log_context.begin(**{name: str(value) for name, value in facts.items() if value})
    setattr(sender.request, _begun, token)


@task_postrun.connect
def end(sender: Any, **kwargs: Any) -> None:
    """Remove the ids from the log context."""
    token = getattr(sender.request, _begun, None)
    if token is not None:
        log_context.end(token)
