"""Times on the command line: durations such as 8h, and timestamps in local time."""

from __future__ import annotations

import os
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import available_timezones

from anywhere.cli.lib.errors import USAGE, CliError
from anywhere.lib.times import parse_time

UNITS = {"m": "minutes", "h": "hours", "d": "days"}


def length(text: str) -> timedelta | None:
    """Parse a duration such as 30m, 8h or 2d; return None for any other text."""
    given = re.fullmatch(r"([1-9][0-9]{0,4})([mhd])", text)
    return timedelta(**{UNITS[given[2]]: int(given[1])}) if given else None


def moment(text: str) -> datetime:
    """Parse a timestamp and return it in UTC; a time without a zone is local time."""
    try:
        return datetime.fromisoformat(text).astimezone(UTC)
    except (ValueError, OverflowError):
        raise CliError("Invalid time", f"{text}: write it as 2030-01-31T08:00.", USAGE) from None


def own_time_zone(etc: Path = Path("/etc")) -> str | None:
    """Return the IANA name of this machine's time zone, such as Europe/Berlin; None when it has no such name."""
    name = os.environ.get("TZ", "").removeprefix(":")
    if not name or name.startswith("/"):
        file = Path(name) if name else etc / "localtime"
        if file.is_symlink():
            name = str(file.readlink())
        elif not name and (etc / "timezone").is_file():
            name = (etc / "timezone").read_text().strip()
    name = re.sub(r".*/zoneinfo[^/]*/(posix/|right/)?", "", name)
    return name if name in available_timezones() else None


def local(text: str | None, pattern: str = "%Y-%m-%d %H:%M") -> str:
    """Format an API timestamp in local time; "" for None."""
    found = parse_time(text)
    return found.astimezone().strftime(pattern) if found else ""
