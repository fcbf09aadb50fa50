"""Polling with a time limit, for what happens in another thread, process or cluster."""

from __future__ import annotations

import asyncio
import inspect
import time
from collections.abc import Callable, Iterator
from typing import Any

PATIENCE = 60  # seconds for what takes a moment on an idle machine; only a failing test waits that long
SHORTEST_PAUSE, LONGEST_PAUSE = 0.01, 0.5
What = str | Callable[[], object]  # a function describes the last state, and is called only on failure


def wait_for(
    condition: Callable[[], Any],
    what: What = "the condition",
    seconds: float = PATIENCE,
    *,
    despite: type[Exception] | tuple[type[Exception], ...] = (),
    longest_pause: float = LONGEST_PAUSE,
) -> Any:
    """Return the first true result of the condition; fail when there is none in time.

    The exceptions in `despite` mean "not yet". A small `longest_pause` catches a state that passes quickly.
    """
    pauses = _pauses(time.monotonic(), what, seconds, longest_pause)
    while True:
        try:
            if result := condition():
                return result
        except despite:
            time.sleep(next(pauses))  # here, so that a failure shows the exception
        else:
            time.sleep(next(pauses))


async def wait_for_async(condition: Callable[[], Any], what: What = "the condition", seconds: float = PATIENCE) -> Any:
    """Do what `wait_for` does while the event loop goes on; the condition may return an awaitable."""
    pauses = _pauses(time.monotonic(), what, seconds, LONGEST_PAUSE)
    while True:
        result = condition()
        if result := await result if inspect.isawaitable(result) else result:
            return result
        await asyncio.sleep(next(pauses))


def _pauses(started: float, what: What, seconds: float, longest: float) -> Iterator[float]:
    """Yield pauses that grow with the time waited: a short wait ends at once, a long one does not load the cores."""
    while (waited := time.monotonic() - started) < seconds:
        yield min(max(waited / 5, SHORTEST_PAUSE), longest)
    raise AssertionError(f"{what() if callable(what) else what}: not within {seconds:g} s")
