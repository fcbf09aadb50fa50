"""For operations that start others as their steps, and wait for them without a worker.

A child is created and given its parent in one transaction, so every later attempt of the parent finds it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import Any
from uuid import UUID

from django.db import transaction

from anywhere.lib.errors import AppError, UserFault
from anywhere.operations import actions as operations
from anywhere.operations.errors import Cancelled, NotCancellable, OperationFailed, OperationInProgress, WaitFor
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.run import Run

Failure = Callable[[Operation], OperationFailed]


def find(run: Run, **match: Any) -> Operation | None:
    """Return the newest child with these field values."""
    return Operation.objects.filter(parent=run.operation, **match).order_by("-created_at").first()


def delegate(
    run: Run, step: str, request: Callable[[], Operation | None], failure: Failure | None = None, **match: Any
) -> Operation | None:
    """Request a step's operation unless a child matches, and `wait_for` it; return None if the request starts none."""
    if child := find(run, **match) or start(run, request):
        wait_for(run, step, child, failure)
    return child


def delegate_in_turn(run: Run, step: str, request: Callable[[], Operation | None], **match: Any) -> Operation | None:
    """Run a step by `delegate`, after the operation that its subject has now; a refusal is the step's failure."""
    if run.is_done(step):
        return find(run, **match)
    with run.step(step):
        try:
            return delegate(run, step, request, **match)
        except OperationInProgress as busy:
            run.detail(step, "Waiting for another operation to finish")
            raise WaitFor(UUID(str(busy.extra["operation"]))) from None
        except UserFault as refusal:
            raise as_failure(refusal) from refusal


def start(run: Run, request: Callable[[], Operation | None]) -> Operation | None:
    """Call `request` in a transaction, and return its operation as a child."""
    with unless_stopped(run):
        if (child := request()) and child.parent_id != run.operation.pk:
            Operation.objects.filter(pk=child.pk).update(parent=run.operation)
    return child


@contextmanager
def unless_stopped(run: Run) -> Iterator[None]:
    """Open a transaction that commits only if this worker has the lease and does not have to stop."""
    with transaction.atomic():
        yield
        with run.fenced():  # last, since requests lock the subject's row before that of an operation
            stopping = Operation.objects.filter(pk=run.operation.pk, cancel_requested_at__isnull=False)
            if not run.ignores_stops and stopping.exists():
                raise Cancelled


def wait_for(run: Run, step: str, child: Operation, failure: Failure | None = None) -> None:
    """Return once the operation that carries out a step has succeeded; raise WaitFor, or its `failure`."""
    run.set_step_operation(step, child.pk)
    if child.state in ACTIVE:
        raise WaitFor(child.pk)
    if child.state != State.SUCCEEDED:
        raise (failure or child_failure)(child)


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


def as_failure(error: AppError) -> OperationFailed:
    """Return an error as the failure of a step, such as the refusal of the operation that it requested."""
    if isinstance(error, OperationFailed):
        return error
    return OperationFailed(error.detail, code=error.code, title=error.title)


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
