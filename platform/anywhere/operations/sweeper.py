"""Finds operations that no worker runs: never delivered, requeued, or held by a worker that has died."""

from __future__ import annotations

from datetime import timedelta

from django.db.models import Exists, OuterRef, Q, Window
from django.db.models.functions import Now, RowNumber

from anywhere.operations import broker, lease
from anywhere.operations.models import LEASED, READ_ONLY_KINDS, Operation, State
from anywhere.operations.sending import enqueue

READ_ONLY_RETENTION = timedelta(hours=1)
GRACE = timedelta(seconds=3)  # a message normally arrives sooner than this


def sweep(limit: int = 200) -> int:
    """Send the due operations to the workers again, and return how many; first correct times after a clock change.

    An operation whose message is still queued in the broker is not sent again. Organizations take turns, so that the
    backlog of one does not use up the limit.
    """
    lease.correct_times_after_clock_change()
    waited = Q(created_at__lt=Now() - GRACE) | Q(created_at__gt=Now() + GRACE)
    due = (Q(next_attempt_at=None) & waited) | lease.is_attempt_due()
    lost = Q(state__in=LEASED, lease_expires_at__lt=Now())
    others = Operation.objects.filter(subject_type=OuterRef("subject_type"), subject_id=OuterRef("subject_id"))
    waiting = Q(state=State.QUEUED) & ~Exists(others.filter(state__in=LEASED))
    unsent = Operation.objects.filter(due, lost | waiting).exclude(pk__in=broker.queued_ids())
    turn = Window(RowNumber(), partition_by=["organization", "kind"], order_by="created_at")
    found = unsent.annotate(turn=turn).order_by("turn", "created_at").values_list("pk", "kind")[:limit]
    for operation_id, kind in found:
        enqueue(operation_id, kind)
    return len(found)


def delete_old_read_only_operations() -> int:
    """Delete preflight, plan and fetch operations that are older than an hour, and return how many."""
    old = Operation.objects.filter(kind__in=READ_ONLY_KINDS, created_at__lt=Now() - READ_ONLY_RETENTION)
    return old.delete()[0]
