"""Merges the lines of several logs in time order, with bounded memory."""

from __future__ import annotations

from bisect import bisect_right
from collections import deque
from collections.abc import Iterable, Sequence
from operator import attrgetter

from services.logs.rules.lines import Line

LATE = 0.5  # seconds a line waits for older ones of other logs
MOST = 4 * 1024 * 1024  # characters buffered for one reader; may be exceeded by one chunk
LEAST = 200  # minimum characters counted per line: its timestamp and objects take about that much memory
by_order = attrgetter("order")


class HeldLines:
    """A buffer between the logs and a possibly slower reader. Producers wait for space or drop the oldest lines."""

    def __init__(self, late: float = LATE, most: int = MOST) -> None:
        self.late, self.most = late, most
        self.skipped = 0
        self._lines: list[Line] = []
        self._size = 0
        self._heard: deque[tuple[float, str]] = deque()  # (arrival time, newest timestamp so far)

    def __len__(self) -> int:
        return len(self._lines)

    @property
    def has_room(self) -> bool:
        """Return whether more may be added."""
        return self._size < self.most

    def add(self, lines: Sequence[Line], now: float) -> None:
        """Add lines of one log, in order."""
        if not lines:
            return
        self._lines += lines
        self._size += _size(lines)
        newest = lines[-1].order
        if not self._heard or newest > self._heard[-1][1]:
            self._heard.append((now, newest))

    def drop_oldest(self) -> None:
        """Drop the oldest lines to free space, and count them as skipped."""
        self._lines.sort(key=by_order)
        count = 0
        while self._size > self.most * 3 // 4:
            self._size -= _size([self._lines[count]])
            count += 1
        del self._lines[:count]
        self.skipped += count
        while self._heard and (not self._lines or self._heard[0][1] < self._lines[0].order):
            self._heard.popleft()

    def take(self, now: float, is_alone: bool = False) -> list[Line]:
        """Remove and return the lines that have waited long enough, in order; with a single log nothing waits."""
        ripe = ""
        while self._heard and (is_alone or self._heard[0][0] <= now - self.late):
            ripe = self._heard.popleft()[1]
        if not ripe:
            return []
        self._lines.sort(key=by_order)
        count = bisect_right(self._lines, ripe, key=by_order)
        taken, self._lines = self._lines[:count], self._lines[count:]
        self._size = _size(self._lines)
        return taken


def _size(lines: Iterable[Line]) -> int:
    return sum([size if (size := len(line.text)) > LEAST else LEAST for line in lines])


class LastLines:
    """Keeps the most recent lines: at most `count` lines and `most` characters."""

    def __init__(self, count: int, most: int = MOST) -> None:
        self.count, self.most = count, most
        self._lines: deque[Line] = deque()
        self._size = 0

    def __len__(self) -> int:
        return len(self._lines)

    def add(self, line: Line) -> None:
        """Add the next line."""
        self._lines.append(line)
        self._size += _size([line])
        while len(self._lines) > self.count or self._size > self.most:
            self._size -= _size([self._lines.popleft()])

    def last(self, count: int) -> list[Line]:
        """Return the last `count` lines."""
        return list(self._lines)[max(0, len(self._lines) - count) :]


def share(failing: LastLines, others: LastLines, count: int) -> list[Line]:
    """Return `count` lines in order, reserving half of them for failing containers."""
    places = min(len(failing), max(count // 2, count - len(others)))
    return sorted([*failing.last(places), *others.last(count - places)], key=by_order)
