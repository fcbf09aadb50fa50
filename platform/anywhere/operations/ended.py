"""Counts operations as they end."""

from __future__ import annotations

from django.utils import timezone

from anywhere.lib.counters import Counter, Histogram
from anywhere.operations.models import Operation, State

ENDED = Counter(
    "anywhere_operations_ended", "Operations that ended, also those that never began to run.", ("kind", "outcome")
)
DURATION = Histogram(
    "anywhere_operation_duration_seconds",
    "Time from the first start of an operation to its end.",
    ("kind", "outcome"),
    (1, 2.5, 5, 10, 30, 60, 120, 300, 600, 1800, 3600),
)


def count(operation: Operation, state: State) -> None:
    """Count an operation that ended in this state; call it after the state is written."""
    ENDED.add(operation.kind, state.value)
    if operation.started_at is not None:
        DURATION.observe((timezone.now() - operation.started_at).total_seconds(), operation.kind, state.value)
