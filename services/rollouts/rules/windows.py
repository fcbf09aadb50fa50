"""The hours of the week in which updates are installed. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")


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
