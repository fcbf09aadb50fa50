"""The clock by which an operation waits. Tests pass one that does not take real time."""

from __future__ import annotations

import threading
import time


class Clock:
    """The monotonic clock of the process."""

    def now(self) -> float:
        """Return seconds since some moment; only differences mean something."""
        return time.monotonic()

    def wait(self, event: threading.Event, seconds: float) -> None:
        """Return when the event is set or the seconds have passed."""
        event.wait(seconds)
