"""Splits the log stream of one container run into lines, skipping lines that the reader already has."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple

from anywhere.lib.times import require_time, second_prefix
from services.core.rules.observing.containers import LOG_REMOVED
from services.logs.rules.cleaning import Cleaner
from services.logs.rules.cursor import Position
from services.logs.rules.levels import level_of

LONGEST = 16 * 1024  # per line; the excess is counted but not stored
_END_SLACK = timedelta(seconds=2)  # the end is reported in whole seconds, and the last line may be written after it
_TIME = 31  # bytes of the timestamp that the node writes before the text
_STATES = 3  # kept of a redrawn line: the last ones may only erase it
_FRACTION = re.compile(r"[^.]*\.(\d+)")


class LogSource(NamedTuple):
    """The origin of log lines. `run` distinguishes a container's runs: each restart begins a new log."""

    pod: str
    container: str
    run: str


class Line(NamedTuple):
    """One log line. `order` is its sort key across logs; it never decreases within one log."""

    order: str
    time: str  # the node's timestamp, in UTC with nanoseconds; "" for the node's own messages
    source: LogSource
    text: str
    level: str


class LineCutter:
    """Splits bytes into lines. Memory use is limited to one chunk plus `most` bytes of the unfinished line."""

    def __init__(self, most: int) -> None:
        self.most = most
        self._rest = b""
        self._left_out = 0

    def feed(self, chunk: bytes) -> list[tuple[bytes, int]]:
        """Return the lines that end in the chunk, each with the number of its bytes that were left out."""
        first, *more = chunk.split(b"\n")
        lines = [self._fitted(self._rest + first, self._left_out)]
        lines += [(part, 0) if len(part) <= self.most else self._fitted(part, 0) for part in more]
        self._rest, self._left_out = lines.pop()
        return lines

    def _fitted(self, line: bytes, left_out: int) -> tuple[bytes, int]:
        """Return a line's beginning and the number of bytes left out; of a line that is redrawn, its last states."""
        if len(line) > self.most and not left_out and line.count(b"\r") > _STATES:
            time = line[: line.find(b" ", 0, 2 * _TIME) + 1].partition(b"\r")[0]
            line = b"\r".join([time, *line.rsplit(b"\r", _STATES)[1:]])
        return line[: self.most], left_out + max(0, len(line) - self.most)

    @property
    def has_rest(self) -> bool:
        """Return whether an unfinished line is buffered."""
        return bool(self._rest)


class Log:
    """The log of one run while it is read; a repeated request resumes after the last line read."""

    def __init__(self, source: LogSource, secrets: Iterable[str] = (), position: Position | None = None) -> None:
        self.source = source
        self.position = position.copy() if position else Position()
        self.has_gap = False  # the last line read was no longer on the node
        self.is_removed = False  # the node has no log of this run any more
        self._cleaner = Cleaner(secrets)
        self._level = ""
        self._first_new = ""  # the timestamp of the first line, or of the first one after a gap
        self._earlier_runs: Sequence[Log] = ()
        self.begin()

    def succeed(self, earlier_runs: Iterable[Log]) -> None:
        """Leave out the first lines of this run if they were already read as lines of an earlier run.

        A log is requested by container, not by run. Right after a restart, a request for the run that ended is answered
        with this one: its first line then follows a gap, or nothing if that run printed nothing.
        """
        self._earlier_runs = list(earlier_runs)

    def begin(self, ended: str = "", *, is_restarted: bool = False) -> None:
        """Start a new response, which may repeat lines that were already read.

        `ended` is the second in which the run ended. If the node has restarted the container in the meantime, it
        responds with the next run's log, whose lines are skipped. Where the run `is_restarted`, a response that lacks
        the last line read and begins in that second or later is the next run's too.
        """
        self.is_of_later_run = False  # the response has lines from after the end of this run
        self._next_from = ended if is_restarted else ""
        self._until = second_prefix(require_time(ended) + _END_SLACK) if ended else ""
        self._cleaner.expect_repeats()
        self._cutter = LineCutter(_TIME + LONGEST + self._cleaner.longest_form)
        self._sought = self.position.copy() if self.position.last else None
        self._met = 0

    def feed(self, chunk: bytes) -> list[Line]:
        """Return the new lines that end in the chunk."""
        found = []
        cut = self._cutter.feed(chunk)
        split = [split_time(raw.decode("utf-8", "replace")) for raw, _ in cut]
        texts = self._cleaner.clean_all([text for _, text in split])
        for (_, left_out), (time, text), cleaned in zip(cut, split, texts, strict=True):
            if self._until and time >= self._until:
                self.is_of_later_run = True
                break
            if not time and text.startswith(LOG_REMOVED):
                self.is_removed = True
                continue
            if self._earlier_runs and time:
                self._resume_from_earlier_run(time)
            if self._sought and self._next_from and not self._met and time > max(self._sought.latest, self._next_from):
                self._until = time
                break
            if self._sought and self._is_known(time, self._sought):
                continue
            shown = _shorten(cleaned, left_out) if left_out or len(cleaned) > LONGEST else cleaned
            self._first_new = self._first_new or time
            self.position.add(time)
            self._level = level_of(shown, self._level)
            found.append(Line(self.position.latest, time, self.source, shown, self._level))
        return found

    def end(self) -> list[Line]:
        """Return the last line, when it ended without a line break."""
        return self.feed(b"\n") if self._cutter.has_rest else []

    def _resume_from_earlier_run(self, first_time: str) -> None:
        for log in self._earlier_runs:
            if log._first_new == first_time:
                self.position, self._sought = log.position.copy(), log.position.copy()
        self._earlier_runs = ()

    def _is_known(self, time: str, sought: Position) -> bool:
        """Return whether the reader already has a line; the first new line ends the search."""
        if self._met == sought.ties:
            self._sought = None
            return False
        if time == sought.last:
            self._met += 1
            self._until = ""  # this is the run's own log, however late its last lines were stored
        elif time > sought.latest:
            self._sought, self.has_gap, self._first_new = None, True, time
            return False
        return True


def _shorten(text: str, left_out: int) -> str:
    return f"{text[:LONGEST]} … {left_out + len(text[LONGEST:].encode())} bytes more"


def split_time(line: str) -> tuple[str, str]:
    """Return a line's normalized timestamp and its text; nodes use their own time zone, and some fewer digits."""
    time, _, text = line.partition(" ")
    if len(time) == 30 and time[29] == "Z" and time[10] == "T":
        return time, text
    try:  # not parse_time: a timestamp without a zone is part of the container's own output
        moment = datetime.fromisoformat(time) if len(time) > 18 and time[10] == "T" else None
    except ValueError:
        moment = None
    if moment is None or moment.tzinfo is None:
        return "", line
    fraction = _FRACTION.match(time)
    digits = (fraction[1] if fraction else "")[:9].ljust(9, "0")
    return f"{second_prefix(moment)}.{digits}Z", text


@dataclass(frozen=True)
class LineFilter:
    """Filters lines by level and by a case-insensitive substring."""

    text: str = ""
    levels: frozenset[str] = frozenset()

    def __bool__(self) -> bool:
        return bool(self.text or self.levels)

    def choose(self, lines: Sequence[Line]) -> Sequence[Line]:
        """Return the matching lines."""
        if self.levels:
            lines = [line for line in lines if line.level in self.levels]
        if self.text:
            wanted = self.text.casefold()
            lines = [line for line in lines if wanted in line.text.casefold()]
        return lines
