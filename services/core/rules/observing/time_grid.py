"""The time grid of a plot, rounded so that requests close in time are identical, and series aligned to it."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import orjson

MOST_POINTS = 300
STEPS = (30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 14_400, 21_600, 43_200)
RANGES = {"1h": 3600, "6h": 21_600, "24h": 86_400, "7d": 604_800, "30d": 2_592_000}
LONGEST = 90 * 86_400
Values = list[float | None]


@dataclass(frozen=True)
class Grid:
    """Times from `start` to `end` inclusive, in seconds since 1970."""

    start: int
    end: int
    step: int

    @classmethod
    def covering(cls, start: float, end: float) -> Grid:
        """Return the finest grid over a range of at most LONGEST seconds; it begins and ends on whole steps."""
        step = next(step for step in STEPS if _points(start, end, step) <= MOST_POINTS)
        return cls(math.floor(start / step) * step, math.floor(end / step) * step, step)

    @property
    def times(self) -> list[int]:
        """Return all times."""
        return list(range(self.start, self.end + 1, self.step))

    def align(self, points: Sequence[Sequence[Any]]) -> Values:
        """Return one value per grid time from [time, "value"] pairs; None for missing or non-finite values."""
        times = range(self.start, self.end + 1, self.step)
        values: Values = [None] * len(times)
        if points and points[0][0] in times:  # the usual case: one run of finite numbers, which are parsed at once
            first = times.index(points[0][0])
            run = times[first : first + len(points)]
            if len(run) == len(points) and run[-1] == points[-1][0] and (numbers := _finite_numbers(points)):
                values[first : first + len(points)] = numbers
                return values
        for moment, text in points:
            place, value = round((float(moment) - self.start) / self.step), float(text)
            if 0 <= place < len(values) and math.isfinite(value):
                values[place] = value
        return values


def _finite_numbers(points: Sequence[Sequence[Any]]) -> Values:
    """Return the values of the points; [] if any is not a finite number, which JSON cannot represent."""
    try:
        numbers = orjson.loads(f"[{','.join([text for _, text in points])}]")
        return numbers if len(numbers) == len(points) and math.isfinite(sum(numbers)) else []
    except TypeError, ValueError:
        return []


def _points(start: float, end: float, step: int) -> int:
    return math.floor(end / step) - math.floor(start / step) + 1
