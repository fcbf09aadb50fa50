"""The clock that an operation uses to wait. Tests pass a fake that takes no real time."""

from __future__ import annotations

import threading
import time


class Clock:
    """The monotonic clock of the process."""

    def now(self) -> float:
        """Return seconds since an arbitrary point; only differences are meaningful."""
        return time.monotonic()

    def wait(self, event: threading.Event, seconds: float) -> None:
        """Return when the event is set or the seconds have passed."""
        event.wait(seconds)
