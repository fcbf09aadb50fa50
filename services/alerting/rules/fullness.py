"""When a volume counts as almost full, and when it is measured next. Pure."""

from __future__ import annotations

from datetime import timedelta

WARNING, CRITICAL, RECOVERED = 85, 95, 80  # percent
SOON, SELDOM = timedelta(minutes=3), timedelta(hours=1)


def is_almost_full(percent: int, was_almost_full: bool) -> bool:
    """Return whether to warn; a volume that stays near the threshold does not flap."""
    return percent >= (RECOVERED if was_almost_full else WARNING)


def next_after(percent: int, before: int | None, elapsed: timedelta) -> timedelta:
    """Return the time until the next measurement: sooner the fuller a volume is, and the faster it has filled."""
    if before is None or percent >= WARNING - 10:
        return SOON
    wait = min(SELDOM if percent < 50 else SELDOM / 4, 4 * elapsed)
    if percent > before:
        wait = min(wait, elapsed * (WARNING - percent) / (percent - before) / 2)
    return max(SOON, wait)
