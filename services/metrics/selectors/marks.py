"""Marks on a service's metrics plots: operations and changes of its health."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from anywhere.operations.models import READ_ONLY_KINDS, Operation, State
from services.core.models import Service, Sighting

MOST_MARKS = 100
_OF_OPERATIONS = {State.FAILED: "critical", State.CANCELLED: "warning"}
_OF_LEVELS = {"warning": "warning", "error": "critical"}


def marks(service: Service, start: int, end: int) -> list[dict[str, Any]]:
    """Return [{time, kind, title, severity, operation}] between two times, oldest first; at most the newest 100."""
    between = (datetime.fromtimestamp(start, UTC), datetime.fromtimestamp(end, UTC))
    operations = Operation.objects.filter(subject_type="service", subject_id=service.pk, created_at__range=between)
    operations = operations.exclude(kind__in=READ_ONLY_KINDS).order_by("-created_at")
    found = [
        _mark(
            one.started_at or one.created_at, "operation", one.summary or one.kind.replace("_", " ").capitalize(),
            _OF_OPERATIONS.get(State(one.state), "info"), str(one.pk),
        )
        for one in operations.only("kind", "summary", "state", "created_at", "started_at")[:MOST_MARKS]
    ]  # fmt: skip
    for one in Sighting.objects.filter(service=service, kind="health", at__range=between).order_by("-at")[:MOST_MARKS]:
        title = f"{one.reason.capitalize()}: {one.message}" if one.message else one.reason.capitalize()
        found.append(_mark(one.at, "health", title, _OF_LEVELS.get(one.level, "info"), None))
    return sorted(found, key=lambda mark: mark["time"])[-MOST_MARKS:]


def _mark(at: datetime, kind: str, title: str, severity: str, operation: str | None) -> dict[str, Any]:
    return {
        "time": int(at.timestamp()), "kind": kind, "title": title, "severity": severity, "operation": operation,
    }  # fmt: skip
