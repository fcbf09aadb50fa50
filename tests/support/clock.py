"""A clock for operations on which waiting takes no time."""

from __future__ import annotations

import threading

from anywhere.operations.clock import Clock


class SkippingClock(Clock):
    """Goes forward by what is waited for, and by nothing else."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def now(self) -> float:
        """Return the seconds that were waited for."""
        return self.seconds

    def wait(self, event: threading.Event, seconds: float) -> None:
        """Count the seconds, unless the event is set."""
        if not event.is_set():
            self.seconds += seconds
