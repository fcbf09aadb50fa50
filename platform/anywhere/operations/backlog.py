"""The backlog of periodic work: one row for each task and subject, such as the inventory of one cluster.

Beat's tasks only add what is due. Threads of the queue `outbound` take the rows one by one, and Celery only wakes them.
So waiting work neither expires nor piles up. A row is deleted when it is taken: a lost worker costs one round.
"""

from __future__ import annotations

import logging
import threading
import time
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, NamedTuple
from uuid import UUID

from celery import Task, current_app
from django.db import connection
from django.db.models import Count, Min
from django.db.models.functions import Now

from anywhere.operations.models import DueTask
from anywhere.operations.task_queues import BACKLOG_TASK, OUTBOUND

logger = logging.getLogger(__name__)
AT_ONCE = 50  # rows of one call that come due together
PER_CLUSTER = 2  # threads of a worker; fewer than an organization has, so that its other clusters keep one
SLOW_SECONDS, SLOW_FOR_SECONDS = 5.0, 600.0  # after a task that took so long, its cluster counts as slow for so long
SLOW_PER_ORGANIZATION, SLOW_PER_WORKER = 2, 4  # threads for all slow clusters together
TURN_SECONDS = 5.0  # then the thread is free for the other messages of its queue
LATE_AFTER = timedelta(minutes=5)
TABLE = DueTask._meta.db_table
ADD = f"""
    INSERT INTO {TABLE} AS waiting (task, subject, organization, cluster, due_at)
    SELECT %s, subject, organization, cluster, statement_timestamp() + make_interval(secs => delay)
    FROM unnest(%s::uuid[], %s::uuid[], %s::uuid[], %s::float8[]) AS due (organization, cluster, subject, delay)
    ON CONFLICT (task, subject) DO UPDATE SET due_at = excluded.due_at WHERE excluded.due_at < waiting.due_at
"""
TAKE = f"""
    DELETE FROM {TABLE} WHERE id = (
        SELECT id FROM {TABLE}
        WHERE due_at <= statement_timestamp()
            AND organization <> ALL(%(full_organizations)s::uuid[]) AND cluster <> ALL(%(full_clusters)s::uuid[])
            AND (task, cluster) NOT IN (SELECT * FROM unnest(%(tasks)s::text[], %(clusters)s::uuid[]))
        ORDER BY cardinality(array_positions(%(tasks)s::text[], task::text)), due_at, id
        LIMIT 1 FOR UPDATE SKIP LOCKED
    ) RETURNING task, organization, cluster, subject
"""


class _TakenTask(NamedTuple):
    task: str
    organization: UUID
    cluster: UUID
    subject: UUID


@dataclass(frozen=True)
class BacklogState:
    """How many tasks are due and wait for a thread, and since when."""

    waiting: int
    oldest_since: datetime | None

    def is_late(self, now: datetime) -> bool:
        """Return whether the oldest has waited for too long."""
        return self.oldest_since is not None and now - self.oldest_since > LATE_AFTER


_lock = threading.Lock()
_running: list[_TakenTask] = []  # in this worker
_slow_until: dict[tuple[UUID, UUID], float] = {}  # by organization and cluster


def add(task: Task, due: Iterable[tuple[UUID, ...]], spread_seconds: float = 0) -> None:
    """Have the task called with the id of each subject; one that waits already keeps its place.

    `due` has (organization, cluster, subject), or (organization, cluster) if the cluster is the subject. Many are
    spread over `spread_seconds`, in the same order in each round.
    """
    rows = sorted({row[-1]: (row[0], row[1], row[-1]) for row in due}.values(), key=lambda row: row[-1])
    if not rows:
        return
    delays = [spread_seconds * (index - index % AT_ONCE) / len(rows) for index in range(len(rows))]
    with connection.cursor() as cursor:
        cursor.execute(ADD, [task.name, *map(list, zip(*rows, strict=True)), delays])
    _wake(len({cluster for _, cluster, _ in rows}))


def state() -> BacklogState:
    """Return what is due and not yet taken."""
    due = DueTask.objects.filter(due_at__lte=Now())
    return BacklogState(**due.aggregate(waiting=Count("pk"), oldest_since=Min("due_at")))


def wake_for_due() -> None:
    """Wake threads for the rows that have come due since they were added, or whose message was lost."""
    _wake(state().waiting)


def _wake(threads: int) -> None:
    for _ in range(min(threads, OUTBOUND.threads)):
        current_app.send_task(BACKLOG_TASK, ignore_result=True, expires=30)


def run_due() -> None:
    """Run due tasks until this worker may take no more, or its turn is over. One that fails is logged."""
    ends = time.monotonic() + TURN_SECONDS
    while taken := _take():
        began = time.monotonic()
        try:
            current_app.tasks[taken.task].run(str(taken.subject))
        except Exception:
            logger.exception("periodic.failed", extra={"task": taken.task, "subject": str(taken.subject)})
        finally:
            with _lock:
                _running.remove(taken)
                if time.monotonic() - began > SLOW_SECONDS:
                    _slow_until[taken.organization, taken.cluster] = time.monotonic() + SLOW_FOR_SECONDS
        if time.monotonic() > ends:
            _wake(1)
            return


def _take() -> _TakenTask | None:
    """Take the oldest row of the task with the fewest threads, within the limits of its organization and cluster."""
    with connection.cursor() as cursor, _lock:
        organizations = Counter(taken.organization for taken in _running)
        clusters = Counter(taken.cluster for taken in _running)
        busy: dict[str, Any] = {
            "full_organizations": [pk for pk, threads in organizations.items() if threads >= OUTBOUND.per_organization],
            "full_clusters": [pk for pk, threads in clusters.items() if threads >= PER_CLUSTER] + _slow_that_wait(),
            "tasks": [taken.task for taken in _running],
            "clusters": [taken.cluster for taken in _running],
        }
        cursor.execute(TAKE, busy)
        if (row := cursor.fetchone()) is None:
            return None
        _running.append(_TakenTask(*row))
        return _running[-1]


def _slow_that_wait() -> list[UUID]:
    """Return the slow clusters that get no thread now, because slow ones hold all that they may."""
    for recovered in [key for key, until in _slow_until.items() if until < time.monotonic()]:
        del _slow_until[recovered]
    held = Counter(taken.organization for taken in _running if (taken.organization, taken.cluster) in _slow_until)
    is_full = held.total() >= SLOW_PER_WORKER
    return [cluster for organization, cluster in _slow_until if is_full or held[organization] >= SLOW_PER_ORGANIZATION]
