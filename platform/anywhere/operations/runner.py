"""Runs one operation: acquires the lease, calls the handler and writes the result."""

from __future__ import annotations

import logging
from functools import partial
from typing import Any

from django.db import DatabaseError, InterfaceError

from anywhere.kubernetes.errors import GatewayError, Stopped
from anywhere.lib import log_context
from anywhere.lib.errors import AppError
from anywhere.operations import access, errors, lease, registry, shares, task_queues, turns
from anywhere.operations.actions import enqueue_dependents, resume, superseded_error
from anywhere.operations.clock import Clock
from anywhere.operations.errors import (
    Cancelled,
    CheckAgain,
    LeaseLost,
    OperationFailed,
    RetryLater,
    WaitFor,
    cancelled_document,
)
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.rules import backoff
from anywhere.operations.run import Handler, Run
from anywhere.operations.sending import enqueue

logger = logging.getLogger(__name__)
RECHECK_SECONDS = 15.0  # how often a suspended operation checks whether the other one has ended
MAX_UNKNOWN_OUTCOMES = 3  # how often an outcome may stay unknown before it counts as a failure


def run(operation_id: str, clock: Clock | None = None) -> str:
    """Run the operation if its lease is available; return the state it was left in, or "not_owner".

    It stays queued while its organization holds its whole share of this worker.
    The handler waits on `clock`. The lease and the deadline always use real time.
    """
    row = Operation.objects.filter(pk=operation_id).values_list("kind", "organization_id").first()
    if row is None:
        return "gone"
    kind, organization = row
    send_again = partial(enqueue, operation_id, kind)
    with shares.thread_of(task_queues.of_kind(kind), organization, operation_id, send_again) as is_allowed:
        return _run(operation_id, registry.find(kind), clock) if is_allowed else "queued"


def run_next(sent_for: str) -> None:
    """Run the operation whose turn it is; the message, which was sent for an operation, only provides the thread.

    If another one is run, that one's message is left for this one. The sweeper replaces messages that are missing.
    """
    queue = task_queues.OPERATIONS
    upcoming = turns.upcoming(2 * queue.threads, lost=sent_for)
    if len(upcoming) + shares.threads_in_use(queue) <= queue.per_organization:  # all start now: each in its own trace
        upcoming.sort(key=lambda turn: turn.id != sent_for)
    is_deferred = False
    for turn in upcoming:
        with shares.thread_of(queue, turn.organization, sent_for, partial(enqueue, sent_for, turn.kind)) as is_allowed:
            if is_allowed and _run_turn(turn, sent_for) != "not_owner":
                return
            is_deferred |= not is_allowed
    if not is_deferred:
        run(sent_for)  # it may have no turn: earlier versions send every kind to this queue


def _run_turn(turn: turns.Turn, sent_for: str) -> str:
    with log_context.facts(**({} if turn.id == sent_for else {"operation": turn.id, "request": ""})):
        return _run(turn.id, registry.find(turn.kind), None)


def _run(operation_id: str, handler: Handler, clock: Clock | None) -> str:
    operation = lease.acquire(operation_id, lease.owner(), handler.deadline_seconds)
    if operation is None:
        return "not_owner"
    heartbeat = lease.Heartbeat(operation)
    heartbeat.start()
    try:
        state = _execute(Run(operation, handler, heartbeat, clock or Clock()))
    except LeaseLost:
        logger.warning("operation.lease_lost", extra={"operation": operation_id, "epoch": operation.epoch})
        _release_lease(operation)
        return "not_owner"
    except (DatabaseError, InterfaceError) as exc:
        logger.warning("operation.database_away", extra={"operation": operation_id, "error": type(exc).__name__})
        return "unwritten"  # the lease expires and another attempt verifies the outcome
    finally:
        heartbeat.stop()
    if state not in {"queued", "verifying", "waiting"}:
        enqueue_dependents(operation)
    return state


def _release_lease(operation: Operation) -> None:
    """Release the lease of a worker that was frozen or cut off, so that another one continues at once."""
    try:
        if lease.release(operation):
            enqueue(operation.pk)
    except DatabaseError, InterfaceError:
        return  # the lease expires automatically


def _execute(run: Run) -> str:
    operation = run.operation
    extra = {"operation": str(operation.pk), "kind": operation.kind, "attempt": operation.attempt}
    logger.log(logging.DEBUG if run.resumed else logging.INFO, "operation.started", extra=extra)
    try:
        _call(run)
        run.finish(State.SUCCEEDED)
    except LeaseLost, DatabaseError, InterfaceError:
        raise
    except Cancelled as stop:
        return _finish_cancelled(run, stop)
    except OperationFailed as failure:
        run.finish(State.FAILED, failure.as_error())
    except (WaitFor, CheckAgain, RetryLater) as pause:
        return _pause(run, pause)
    except GatewayError as exc:
        if run.should_stop():
            return _finish_stopped(run)
        # Stopped although nothing asks for a stop now: the reason has passed and nothing failed, so requeue.
        if exc.retryable or isinstance(exc, Stopped) or (exc.outcome_unknown and _should_verify_again(run)):
            return _requeue(run, exc.detail)
        run.finish(State.FAILED, _gateway_error(exc))
    except AppError as exc:
        run.finish(State.FAILED, _app_error(exc))
    except Exception:
        logger.exception("operation.crashed", extra=extra)
        run.finish(State.FAILED, errors.internal_failure(operation.pk).as_error())
    logger.info("operation.ended", extra={**extra, "state": str(operation.state)})
    return str(operation.state)


def _call(run: Run) -> None:
    if not run.handler.stops_itself and not run.resumed:  # a resumed handler records what a stop leaves behind
        run.raise_if_cancelled()
    run.handler.function(run)


def _pause(run: Run, pause: WaitFor | CheckAgain | RetryLater) -> str:
    if not isinstance(pause, RetryLater):
        return _suspend(run, pause)
    return _requeue(run, pause.detail, pause.after_seconds)


def _should_verify_again(run: Run) -> bool:
    """Return whether to check the outcome of an unanswered write again; after MAX_UNKNOWN_OUTCOMES it has failed."""
    checks = int(run.checkpoint.get("looks", 0)) + 1
    run.save_checkpoint(looks=checks)
    return checks <= MAX_UNKNOWN_OUTCOMES


def _finish_stopped(run: Run) -> str:
    try:
        run.raise_if_cancelled()
    except Cancelled as stop:
        return _finish_cancelled(run, stop)
    except OperationFailed as failure:
        run.finish(State.FAILED, failure.as_error())
    return str(run.operation.state)


def _finish_cancelled(run: Run, stop: Cancelled) -> str:
    newer_id = Operation.objects.filter(pk=run.operation.pk).values_list("superseded_by", flat=True).first()
    newer = Operation.objects.select_related("requested_by").filter(pk=newer_id).first() if newer_id else None
    for step in run.steps:
        if step["state"] == "pending":
            step["state"] = "skipped"
    left = stop.left_behind or run.left_behind or errors.APPLIED_KEPT
    if newer is not None:
        error = superseded_error(newer)
    elif not access.is_still_allowed(run.operation):
        error = errors.permission_lost(left)
    else:
        error = cancelled_document("Cancelled", left, left, code="operation.cancelled")
    run.finish(State.SUPERSEDED if newer_id else State.CANCELLED, error)
    return str(run.operation.state)


def _requeue(run: Run, detail: str, after: float | None = None) -> str:
    """Requeue the operation; the next attempt verifies whatever was under way."""
    operation = run.operation
    if run.seconds_left() <= 0:
        return _finish_stopped(run)
    state = State.VERIFYING if operation.subject_type != "none" else State.QUEUED
    pause = max(after or 0, backoff.seconds(operation.attempt))
    run.log(f"{detail} Retrying in {pause:.0f} s.", level="warning")
    if lease.requeue(operation, state, pause):
        logger.info("operation.requeued", extra={"operation": str(operation.pk), "seconds": pause})
    return state.value


def _suspend(run: Run, wait: WaitFor | CheckAgain) -> str:
    """Suspend the operation until the awaited operation ends, or for some seconds.

    Resume it at once if the awaited operation has already ended or a stop was already requested.
    """
    if run.seconds_left() <= 0:
        return _finish_stopped(run)
    operation = run.operation
    if not lease.suspend(operation, RECHECK_SECONDS if isinstance(wait, WaitFor) else wait.after_seconds):
        raise LeaseLost(str(operation.pk))
    if run.checkpoint.get("wait") and Operation.objects.filter(lease.is_attempt_due(), pk=operation.pk).exists():
        enqueue(operation.pk, operation.kind)  # it was woken during its last check
    other = wait if isinstance(wait, WaitFor) else None
    over = other is not None and not Operation.objects.filter(pk=other.operation_id, state__in=ACTIVE).exists()
    is_cancel_requested = Operation.objects.filter(pk=operation.pk, cancel_requested_at__isnull=False).exists()
    if over or (is_cancel_requested and not run.ignores_stops and not (other and other.stopping)):
        resume(operation.pk)
    return "waiting"


def _gateway_error(exc: GatewayError) -> dict[str, Any]:
    code = exc.code if "." in exc.code else f"cluster.{exc.code}"
    return errors.cluster_failure(code, exc.title, exc.detail, exc.whose).as_error()


def _app_error(exc: AppError) -> dict[str, Any]:
    whose = "ours" if exc.http_status >= 500 else "yours"
    document = OperationFailed(exc.detail, code=exc.code, title=exc.title, whose=whose, next=exc.next).as_error()
    return {**document, "fields": exc.fields} if exc.fields else document
