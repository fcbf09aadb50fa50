"""What is wrong with the portal itself, worst first, each with what to do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from anywhere.alerts.models import Channel, Severity
from anywhere.alerts.portal import PROCESSES, RESTART, waiting_queue
from anywhere.operations.backlog import BacklogState
from anywhere.operations.process_heartbeats import Process
from anywhere.operations.queue import Queue
from anywhere.operations.task_queues import OPERATIONS, TaskQueue
from anywhere.web.status.database import Database
from anywhere.web.status.disk import DiskSpace
from anywhere.web.status.watched import Watched

NO_ORGANIZATION = UUID(int=0)  # the alert belongs to an organization, the status to none
FEW_CONNECTIONS = 0.8  # share of the server's max_connections
FULL_DISK = 0.9


@dataclass(frozen=True)
class StatusFinding:
    """A problem that needs an administrator; `about` names its section of the status."""

    about: str
    severity: str
    title: str
    detail: str
    next: str


def of_processes(processes: Sequence[Process]) -> Iterator[StatusFinding]:
    """Yield a finding for each kind of process that is not running."""
    alive = {one.kind for one in processes if one.is_alive}
    for kind, (title, detail) in PROCESSES.items():
        if kind not in alive:
            yield StatusFinding("processes", Severity.CRITICAL, title, detail, RESTART)


def of_queue(queue: Queue, stuck: Sequence[TaskQueue], now: datetime) -> Iterator[StatusFinding]:
    """Yield a finding when operations, or the tasks of another queue, have waited for too long."""
    alert = waiting_queue(NO_ORGANIZATION, is_failing=True)
    if queue.is_stuck(now) or OPERATIONS in stuck:
        yield StatusFinding("queue", Severity.WARNING, alert.title, alert.detail, alert.next)
    for other in stuck:
        if other is not OPERATIONS:
            title = f"The queue for {other.title} is stuck"
            yield StatusFinding("queue", Severity.WARNING, title, alert.detail, alert.next)


def of_backlog(backlog: BacklogState, now: datetime) -> Iterator[StatusFinding]:
    """Yield a finding when periodic work has waited for too long."""
    if backlog.is_late(now):
        detail = "Inventories, alert rules, policies or other periodic tasks are more than 5 minutes late."
        way = "Start more workers, or check their logs for a cluster that answers slowly."
        yield StatusFinding("queue", Severity.WARNING, "Periodic work is behind", detail, way)


def of_clusters(clusters: Sequence[Watched]) -> Iterator[StatusFinding]:
    """Yield a finding when the watcher is behind; an unreachable cluster is no fault of the portal."""
    late = sum(one.is_late for one in clusters)
    if late:
        detail = f"The health of services may be out of date on {late} of {len(clusters)} clusters."
        way = "Check the log of the watcher, and whether its machine is busy."
        yield StatusFinding("clusters", Severity.WARNING, "The watcher is behind", detail, way)


def of_database(database: Database) -> Iterator[StatusFinding]:
    """Yield a finding when database connections are running out."""
    if database.connections > database.max_connections * FEW_CONNECTIONS:
        detail = f"{database.connections} of {database.max_connections} are in use. Requests fail when none is free."
        way = "Raise max_connections of PostgreSQL, or put PgBouncer in front."
        yield StatusFinding("database", Severity.WARNING, "Database connections are running out", detail, way)


def of_channels(channels: Sequence[Channel]) -> Iterator[StatusFinding]:
    """Yield a finding when channels fail to deliver messages."""
    if channels:
        title = (
            "A notification channel is failing"
            if len(channels) == 1
            else f"{len(channels)} notification channels are failing"
        )
        detail = "People who rely on it alone are not notified of failures."
        way = "Ask an owner of the organization to fix the channel's settings and send a test."
        yield StatusFinding("notices", Severity.WARNING, title, detail, way)


def of_disk(disk: DiskSpace) -> Iterator[StatusFinding]:
    """Yield a finding when the disk is nearly full."""
    if disk.used > disk.size * FULL_DISK:
        detail = f"{disk.path} has {disk.free / 2**30:.1f} GiB left."
        way = "Free some space there, or move ANYWHERE_HOME to a larger disk."
        yield StatusFinding("disk", Severity.WARNING, "The disk of the data folder is nearly full", detail, way)
