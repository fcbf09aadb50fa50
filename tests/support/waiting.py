"""Polling with a time limit, for what happens in another thread, process or cluster."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

SHORTEST_PAUSE, LONGEST_PAUSE = 0.02, 0.5


def wait_for(condition: Callable[[], Any], what: str = "the condition", seconds: float = 10) -> Any:
    """Return the first true result of the condition; fail when there is none in time.

    The pause grows with the time waited, so that a short wait ends at once and a long one does not load the cores.
    """
    started = time.monotonic()
    while not (result := condition()):
        waited = time.monotonic() - started
        assert waited < seconds, f"{what}: not within {seconds:g} s"
        time.sleep(min(max(waited / 5, SHORTEST_PAUSE), LONGEST_PAUSE))
    return result
