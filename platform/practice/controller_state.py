"""State shared by the controllers of one cluster: work queue, node capacity and recorded times."""

from __future__ import annotations

import asyncio
import time

from practice.capacity import Capacity
from practice.store import Entry, Store

Key = tuple[str, str, str]  # resource, namespace, name


class ControllerState:
    """`dirty` is the work queue, and `wake` is set when it grows. `waiting` holds the pods not yet scheduled.

    While `quiet` is set, changed objects are not queued.
    """

    def __init__(self, store: Store) -> None:
        self.capacity = Capacity(store)
        self.moments: dict[tuple[str, str], float] = {}
        self.waiting: set[Key] = set()
        self.dirty: dict[Key, None] = {}
        self.wake = asyncio.Event()
        self.quiet = False
        self._timers: dict[Key, tuple[float, asyncio.Handle]] = {}  # uvloop's handle for no delay has no time

    def mark(self, key: Key) -> None:
        """Put one object into the queue."""
        self.dirty[key] = None
        self.wake.set()

    def requeue(self, entry: Entry, seconds: float) -> None:
        """Queue an object after some seconds; of two requests, the earlier time wins."""
        key = (entry.key, entry.namespace, entry.name)
        loop = asyncio.get_running_loop()
        due = loop.time() + max(seconds, 0.0)
        if key in self._timers:
            planned, timer = self._timers[key]
            if planned <= due:
                return
            timer.cancel()
        self._timers[key] = due, loop.call_at(due, self._due, key)

    def _due(self, key: Key) -> None:
        self._timers.pop(key, None)
        self.mark(key)

    def moment(self, uid: str, what: str, otherwise: float | None = None) -> float:
        """Return the precise time when `what` first happened to an object; record `otherwise` or now if it is new."""
        return self.moments.setdefault((uid, what), time.time() if otherwise is None else otherwise)

    def now(self) -> float:
        """Return the current time."""
        return time.time()

    def forget(self, uid: str, what: str) -> None:
        """Delete a recorded time, so that the next occurrence counts as the first."""
        self.moments.pop((uid, what), None)

    def cancel_timers(self) -> None:
        """Cancel all pending requeues."""
        for _, timer in self._timers.values():
            timer.cancel()
        self._timers.clear()
