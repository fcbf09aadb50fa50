"""Where a reader of logs is: the last line given of each run of a container, as a short text."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from anywhere.lib.times import require_time

_SLACK = timedelta(milliseconds=1)  # output and errors of one container are written almost in the order of their times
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
        """Take the time of the next line, "" for one without."""
        if time:
            self.ties = self.ties + 1 if time == self.last else 1
            self.last = time
            if time > self.latest:  # noqa: PLR1730  # for each line; max takes several times as long
                self.latest = time

    def copy(self) -> Position:
        """Return a position of its own."""
        return Position(self.last, self.ties, self.latest)

    @property
    def moment(self) -> datetime:
        """Return from when on the lines after this one have to be asked for."""
        return require_time(self.last[:26]) - _SLACK


@dataclass(frozen=True)
class Cursor:
    """The positions by run, and `since`: the lines of all other runs are wanted from then on."""

    since: int  # seconds since 1970, 0 for all
    positions: Mapping[str, Position]

    def __str__(self) -> str:
        return ".".join([str(self.since), *(_packed(run, at) for run, at in self.positions.items() if at.last)])


def _packed(run: str, at: Position) -> str:
    latest = "" if at.latest == at.last else at.latest
    return f"{run}-{at.last.translate(_DIGITS)}-{at.ties}-{latest.translate(_DIGITS)}"


def parse_cursor(text: str) -> Cursor | None:
    """Return the cursor that a text is, None when it is none."""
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
    except (ValueError, OverflowError):
        return None
    return Cursor(int(since), positions)


def _unpacked(digits: str) -> str:
    d = digits
    return f"{d[:4]}-{d[4:6]}-{d[6:8]}T{d[8:10]}:{d[10:12]}:{d[12:14]}.{d[14:]}Z"
