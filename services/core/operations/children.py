"""For operations that start others as their steps, and wait for them without a worker."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from anywhere.operations import actions as operations
from anywhere.operations.errors import NotCancellable, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.run import Run


def wait_for(run: Run, step: str, child: Operation) -> None:
    """Return once the operation that carries out a step has succeeded; raise WaitFor, or its failure."""
    run.set_step_operation(step, child.pk)
    if child.state in ACTIVE:
        raise WaitFor(child.pk)
    if child.state != State.SUCCEEDED:
        raise child_failure(child)


def stop_if_requested(run: Run) -> None:
    """Cancel the running child operations and wait for their end, when a stop was requested."""
    if run.is_stop_requested():
        children = Operation.objects.filter(parent=run.operation, state__in=ACTIVE)
        for child in children.filter(cancel_requested_at=None):
            with suppress(NotCancellable):  # it has ended just now
                operations.cancel(child)
        stopping = children.first()
        if stopping is not None:
            raise WaitFor(stopping.pk, stopping=True)
    run.raise_if_cancelled()


def child_failure(
    child: Operation, prefix: str = "", kept: str = "", next_actions: Sequence[dict[str, str]] = ()
) -> OperationFailed:
    """Return the failure of a step whose own operation did not succeed; `prefix` goes before the title."""
    error = child.error or {}
    title = error.get("title") or f"Its operation ended as {child.state}"
    return OperationFailed(
        str(error.get("detail") or ""),
        code=str(error.get("code") or "operation.failed"),
        title=f"{prefix}{title}",
        whose=str(error.get("whose") or "yours"),
        cause=error.get("cause"),
        kept=kept,
        next=list(next_actions),
    )
