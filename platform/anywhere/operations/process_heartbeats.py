"""Heartbeats of the portal's processes: the single source for its alerts, metrics and status page."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import BooleanField, ExpressionWrapper, Q
from django.db.models.functions import Now

from anywhere import __version__
from anywhere.operations.models import ProcessHeartbeat

MISSING_AFTER = timedelta(seconds=60)
KEPT = timedelta(days=1)
# These processes get a new name on each start, so rows of ended processes remain; beat has a single row.
NAMED_BY_PROCESS = ("web", "events", "gate", "worker", "watcher")


@dataclass(frozen=True)
class Process:
    """A portal process as of its last heartbeat."""

    name: str
    kind: str
    version: str
    seen_at: datetime
    is_alive: bool
    streams: int


def record(name: str, kind: str, streams: int = 0) -> None:
    """Record a process's heartbeat and its number of open event streams."""
    facts = {"kind": kind, "seen_at": Now(), "version": __version__, "streams": streams}
    ProcessHeartbeat.objects.update_or_create(name=name, defaults=facts)


def processes() -> list[Process]:
    """Return the live processes and, for each kind with no live process, the process that was seen last."""
    is_alive = ExpressionWrapper(Q(seen_at__gt=Now() - MISSING_AFTER), output_field=BooleanField())
    rows = [
        Process(row.name, row.kind, row.version, row.seen_at, row.is_alive, row.streams)
        for row in ProcessHeartbeat.objects.annotate(is_alive=is_alive).order_by("kind", "-seen_at")
    ]
    alive = {row.kind for row in rows if row.is_alive}
    newest = {row.kind: row for row in reversed(rows)}
    return [row for row in rows if row.is_alive or (row.kind not in alive and newest[row.kind] is row)]


def is_running(kind: str) -> bool:
    """Return whether a process of this kind is alive."""
    return ProcessHeartbeat.objects.filter(kind=kind, seen_at__gt=Now() - MISSING_AFTER).exists()


def delete_old() -> None:
    """Delete the rows of processes that ended."""
    ProcessHeartbeat.objects.filter(kind__in=NAMED_BY_PROCESS, seen_at__lt=Now() - KEPT).delete()
