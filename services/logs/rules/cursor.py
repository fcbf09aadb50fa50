"""A log reader's position: the last line delivered from each container run, encoded as a short string."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from anywhere.lib.times import require_time

_SLACK = timedelta(milliseconds=1)  # a container's stdout and stderr are only roughly in timestamp order
_DIGITS = str.maketrans("", "", "-T:.Z")
_PART = re.compile(r"([0-9a-f]{12})-(\d{23})-(\d{1,6})-(\d{23})?", re.ASCII)
_SINCE = re.compile(r"\d{1,11}", re.ASCII)


@dataclass(slots=True)
class Position:
    """The last line of a run: its time, how many lines in a row had that time, and the latest time so far."""

    last: str = ""
    ties: int = 0
    latest: str = ""

    def add(self, time: str) -> None:
        """Advance to the next line's timestamp, "" for a line without one."""
        if time:
            self.ties = self.ties + 1 if time == self.last else 1
            self.last = time
            if time > self.latest:  # noqa: PLR1730  # runs for each line; max() is several times slower
                self.latest = time

    def copy(self) -> Position:
        """Return an independent copy."""
        return Position(self.last, self.ties, self.latest)

    @property
    def moment(self) -> datetime:
        """Return the time from which to request the lines after this position."""
        return require_time(self.last[:26]) - _SLACK


@dataclass(frozen=True)
class Cursor:
    """The positions by run, and `since`: the start time for all other runs."""

    since: int  # seconds since 1970, 0 for all
    positions: Mapping[str, Position]

    def __str__(self) -> str:
        return ".".join([str(self.since), *(_packed(run, at) for run, at in self.positions.items() if at.last)])


def _packed(run: str, at: Position) -> str:
    latest = "" if at.latest == at.last else at.latest
    return f"{run}-{at.last.translate(_DIGITS)}-{at.ties}-{latest.translate(_DIGITS)}"


def parse_cursor(text: str) -> Cursor | None:
    """Parse a cursor; return None when the text is not a valid cursor."""
    since, *parts = text.split(".")
    found = [_PART.fullmatch(part) for part in parts]
    if not _SINCE.fullmatch(since):
        return None
    positions = {}
    for one in found:
        if one is None:
            return None
        last = _unpacked(one[2])
        positions[one[1]] = Position(last, int(one[3]), _unpacked(one[4]) if one[4] else last)
    try:
        for position in positions.values():
            _ = position.moment
    except ValueError, OverflowError:
        return None
    return Cursor(int(since), positions)


def _unpacked(digits: str) -> str:
    d = digits
    return f"{d[:4]}-{d[4:6]}-{d[6:8]}T{d[8:10]}:{d[10:12]}:{d[12:14]}.{d[14:]}Z"
