"""Clocks for operation tests: one that skips waits, and a simulated jump of the database's clock."""

from __future__ import annotations

import threading
from datetime import timedelta

from django.db.models import F

from anywhere.operations.clock import Clock
from anywhere.operations.models import Operation


class SkippingClock(Clock):
    """A clock that advances only by the time waited for, without sleeping."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def now(self) -> float:
        """Return the seconds that were waited for."""
        return self.seconds

    def wait(self, event: threading.Event, seconds: float) -> None:
        """Advance the clock by `seconds`, unless the event is set."""
        if not event.is_set():
            self.seconds += seconds


def set_database_clock(hours: float) -> None:
    """Simulate setting the database's clock forward by moving the stored times of all operations back."""
    moments = ("created_at", "started_at", "deadline_at", "next_attempt_at", "lease_expires_at")
    Operation.objects.update(**{name: F(name) - timedelta(hours=hours) for name in moments})
