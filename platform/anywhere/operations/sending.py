"""Sends operations to the workers. The watcher loads this module, so it imports little."""

from __future__ import annotations

import logging
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from uuid import UUID

from celery import current_app
from django.db import transaction
from django.db.models.functions import Now

from anywhere.operations import task_queues
from anywhere.operations.models import Operation, State

logger = logging.getLogger(__name__)
RUN_TASK = "operations.run"  # by name, since the task's module imports this one
_SENDER = ThreadPoolExecutor(1, "wake")  # a broker that hangs must not hold up the watcher


def enqueue(operation_id: UUID | str, kind: str = "") -> bool:
    """Send the operation to its queue and return whether that worked; if not, the sweeper sends it later."""
    try:
        kind = kind or Operation.objects.values_list("kind", flat=True).get(pk=operation_id)
        current_app.send_task(RUN_TASK, [str(operation_id)], ignore_result=True, queue=task_queues.of_kind(kind).name)
    except Exception as exc:
        logger.warning("operation.not_sent", extra={"operation": str(operation_id), "error": type(exc).__name__})
        return False
    return True


def wake(subject_type: str, subject_ids: Iterable[UUID]) -> None:
    """Resume the operations that wait for a change of these subjects, once the transaction has committed.

    One that a worker holds is made due, so that it checks again instead of missing the change.
    """
    waiting = Operation.objects.filter(state=State.RUNNING, subject_type=subject_type, memory__wait__has_key="step")

    def make_due() -> None:
        found = waiting.filter(subject_id__in=subject_ids).exclude(next_attempt_at__lte=Now())
        if ids := list(found.values_list("pk", flat=True)):
            for pk in ids:  # one by one: a request that locks several operations could deadlock with one statement
                waiting.filter(pk=pk).update(next_attempt_at=Now())
            _SENDER.submit(_send_all, list(waiting.filter(pk__in=ids, lease_owner="").values_list("pk", "kind")))

    transaction.on_commit(make_due, robust=True)


def _send_all(operations: list[tuple[UUID, str]]) -> None:
    for pk, kind in operations:
        if not enqueue(pk, kind):
            return
