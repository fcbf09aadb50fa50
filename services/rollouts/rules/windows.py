"""The hours of the week in which updates are installed. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
JUST_OPENED = timedelta(minutes=15)


def is_open(window: Mapping[str, Any] | None, now: datetime) -> bool:
    """Return whether `now` is in the window {days, from, to, time_zone}; without a window it always is.

    Both ends are wall-clock times. A window that spans midnight belongs to the day on which it begins.
    """
    if not window:
        return True
    zone = ZoneInfo(window["time_zone"])
    begin, end = time.fromisoformat(window["from"]), time.fromisoformat(window["to"])
    today = now.astimezone(zone).date()
    for day in (today - timedelta(days=1), today):
        begins = datetime.combine(day, begin, zone)
        ends = datetime.combine(day if begin < end else day + timedelta(days=1), end, zone)
        if DAYS[day.weekday()] in window["days"] and begins.timestamp() <= now.timestamp() < ends.timestamp():
            return True
    return False


def has_room(window: Mapping[str, Any] | None, now: datetime, length: timedelta) -> bool:
    """Return whether work of this length ends within the window. Work that never fits begins when the window opens."""
    return is_open(window, now) and (is_open(window, now + length) or not is_open(window, now - JUST_OPENED))


def next_opening(window: Mapping[str, Any], now: datetime) -> datetime:
    """Return the first time after `now` at which the window opens."""
    zone, begin = ZoneInfo(window["time_zone"]), time.fromisoformat(window["from"])
    days = (now.astimezone(zone).date() + timedelta(days=ahead) for ahead in range(len(DAYS) + 1))
    openings = (datetime.combine(day, begin, zone) for day in days if DAYS[day.weekday()] in window["days"])
    return next(at for at in (one.astimezone(UTC) for one in openings) if at > now)
