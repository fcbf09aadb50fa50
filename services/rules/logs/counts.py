"""How many lines a service has logged, and how many of them are errors, by parts of a span of time."""

from __future__ import annotations

from dataclasses import dataclass
from statistics import median
from typing import Any

from anywhere.lib.times import require_time
from services.rules.logs.levels import level_of
from services.rules.logs.lines import LineCutter, split_time
from services.rules.metrics.grid import Grid

KEPT_BYTES = 256  # of a line: its time, and the begin, which names the level
FEWEST_ERRORS = 5  # in a part, to be a spike
TIMES_USUAL = 5  # as many as usual, to be a spike


class LogCounts:
    """Lines and errors on a grid of times. `known_from` and `known_to` limit what was read."""

    def __init__(self, grid: Grid) -> None:
        self.grid = grid
        self.lines, self.errors = [0] * len(grid.times), [0] * len(grid.times)
        self.known_to = grid.end + grid.step
        self._first: int | None = None
        self._cut_from = grid.start
        self._places: dict[str, int] = {}

    @property
    def known_from(self) -> int | None:
        """Return from when on all lines were counted, None when there was none."""
        return None if self._first is None else max(self._first, self._cut_from)

    def place_of(self, time: str) -> int:
        """Return the place of a line's time in the grid; it may lie outside."""
        minute = time[:17] + ("00" if time[17:19] < "30" else "30")
        if minute not in self._places:
            moment = require_time(minute).timestamp()
            self._places[minute] = int((moment - self.grid.start) // self.grid.step)
        return self._places[minute]

    def add(self, place: int, level: str) -> None:
        """Take a line."""
        if 0 <= place < len(self.lines):
            self.lines[place] += 1
            self.errors[place] += level == "error"

    def begin(self, place: int, *, is_cut: bool) -> None:
        """Take where the first line of a log was; with `is_cut` there were more before it."""
        moment = self.grid.start + place * self.grid.step
        self._first = moment if self._first is None else min(moment, self._first)
        if is_cut:
            self._cut_from = max(self._cut_from, moment + self.grid.step)

    def end(self, place: int) -> None:
        """Take that a log was not read beyond a place."""
        self.known_to = min(self.known_to, self.grid.start + place * self.grid.step)

    def document(self) -> dict[str, Any]:
        """Return {step, times, lines, errors, known_from, known_to}; null where nobody knows how many there were."""
        begin = self.known_from
        known = [begin is not None and begin <= at < self.known_to for at in self.grid.times]
        return {
            "step": self.grid.step,
            "times": self.grid.times,
            "lines": [count if is_known else None for count, is_known in zip(self.lines, known, strict=True)],
            "errors": [count if is_known else None for count, is_known in zip(self.errors, known, strict=True)],
            "known_from": begin,
            "known_to": self.known_to,
        }


@dataclass
class CountedLog:
    """Counts the lines of one log as its bytes come."""

    counts: LogCounts

    def __post_init__(self) -> None:
        self.read = 0
        self.last = -1
        self.first: int | None = None
        self._cutter = LineCutter(KEPT_BYTES)
        self._level = ""

    def feed(self, chunk: bytes) -> bool:
        """Take bytes, and return whether lines that are still to come can matter."""
        for raw, _ in self._cutter.feed(chunk):
            time, text = split_time(raw.decode("utf-8", "replace"))
            self._level = level_of(text, self._level)
            self.read += 1
            if not time:
                continue
            self.last = self.counts.place_of(time)
            self.first = self.last if self.first is None else self.first
            self.counts.add(self.last, self._level)
        return self.last < len(self.counts.lines)


def spikes(document: dict[str, Any]) -> list[dict[str, int]]:
    """Return [{at, until, count, usual}]: when there were many more errors than usual."""
    counts = [count for count in document["errors"] if count is not None]
    usual = int(median(counts)) if counts else 0
    least = max(FEWEST_ERRORS, usual * TIMES_USUAL)
    found: list[dict[str, int]] = []
    for at, count in zip(document["times"], document["errors"], strict=True):
        if count is None or count < least:
            continue
        if found and found[-1]["until"] == at:
            found[-1]["until"] += document["step"]
            found[-1]["count"] += count
        else:
            found.append({"at": at, "until": at + document["step"], "count": count, "usual": usual})
    return found
