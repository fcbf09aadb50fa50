"""Hours of a person's day in which only critical messages arrive."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo


def quiet_until(quiet_hours: Mapping[str, str] | None, now: datetime) -> datetime | None:
    """Return when the current quiet hours end, or None if `now` is outside quiet hours.

    Both ends are wall-clock times in the person's time zone; quiet hours that span midnight begin on the previous day.
    """
    if not quiet_hours:
        return None
    zone = ZoneInfo(quiet_hours["time_zone"])
    begin, end = time.fromisoformat(quiet_hours["from"]), time.fromisoformat(quiet_hours["to"])
    today = now.astimezone(zone).date()
    for day in (today - timedelta(days=1), today):
        begins = datetime.combine(day, begin, zone)
        ends = datetime.combine(day if begin < end else day + timedelta(days=1), end, zone)
        if begins.timestamp() <= now.timestamp() < ends.timestamp():
            return ends
    return None
