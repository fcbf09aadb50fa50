"""The state of the operation queue: the single source for the portal's alerts, metrics and status page."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Count, Exists, Min, OuterRef, Q
from django.db.models.functions import Coalesce

from anywhere.operations.models import ACTIVE, LEASED, Operation, State
from anywhere.operations.task_queues import OF_KIND

STUCK_AFTER = timedelta(minutes=5)


@dataclass(frozen=True)
class Queue:
    """The numbers of queued and running operations by kind, and since when the oldest unblocked operation is due."""

    waiting: dict[str, int]
    running: dict[str, int]
    oldest_since: datetime | None

    def is_stuck(self, now: datetime) -> bool:
        """Return whether an unblocked operation has been queued for too long."""
        return self.oldest_since is not None and self.oldest_since < now - STUCK_AFTER


def queue(now: datetime) -> Queue:
    """Return the state of the queue."""
    waiting, running = {}, {}
    counts = Operation.objects.filter(state__in=ACTIVE).order_by("kind")
    for kind, queued, held in counts.values_list("kind").annotate(
        queued=Count("pk", filter=Q(state=State.QUEUED)), held=Count("pk", filter=Q(state__in=LEASED))
    ):
        waiting[kind], running[kind] = queued, held
    return Queue(waiting, running, _oldest_since(now) if waiting else None)


def _oldest_since(now: datetime) -> datetime | None:
    """Return the earliest due time in the queue of operations, among those that no other on their subject blocks."""
    others = Operation.objects.filter(subject_type=OuterRef("subject_type"), subject_id=OuterRef("subject_id"))
    due = Operation.objects.filter(Q(next_attempt_at=None) | Q(next_attempt_at__lte=now))
    unblocked = Q(state=State.QUEUED) & ~Exists(others.filter(state__in=LEASED))
    woken = Q(state=State.RUNNING, lease_owner="", next_attempt_at__isnull=False)
    free = due.exclude(kind__in=list(OF_KIND)).filter(unblocked | woken)
    found: datetime | None = free.aggregate(since=Min(Coalesce("next_attempt_at", "created_at")))["since"]
    return found
