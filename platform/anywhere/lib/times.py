"""Times as APIs write them: RFC 3339."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any, Literal

Precision = Literal["auto", "seconds", "milliseconds", "microseconds"]


def parse_time(text: Any) -> datetime | None:
    """Return the time of an RFC 3339 text, in UTC where it names no zone; None for anything else."""
    if not isinstance(text, str) or not text:
        return None
    try:
        found = datetime.fromisoformat(text)
    except ValueError:
        return None
    return found if found.tzinfo else found.replace(tzinfo=UTC)


def require_time(text: str) -> datetime:
    """Return the time of a text that is known to be RFC 3339; raise ValueError when it is not."""
    found = parse_time(text)
    if found is None:
        raise ValueError(f"not an RFC 3339 time: {text!r}")
    return found


def format_time(moment: datetime | float, precision: Precision = "auto", *, numeric_offset: bool = False) -> str:
    """Return a time, or seconds since the epoch, in UTC: 2030-01-31T08:00:00Z.

    "auto" writes microseconds where there are some. With `numeric_offset` the text ends in +00:00 instead of Z.
    """
    utc = moment.astimezone(UTC) if isinstance(moment, datetime) else datetime.fromtimestamp(moment, UTC)
    text = utc.isoformat(timespec=precision)
    return text if numeric_offset else text.replace("+00:00", "Z")


def second_prefix(moment: datetime | float) -> str:
    """Return the UTC prefix shared by all times in this second, 2030-01-31T08:00:00; it sorts before all of them."""
    return format_time(moment, "seconds").removesuffix("Z")
