"""Deterministic time series that look like those of a running service."""

from __future__ import annotations

import math
import re
import zlib
from collections.abc import Iterator
from dataclasses import dataclass

_DAY, _BUCKET = 86_400.0, 300.0


@dataclass(frozen=True)
class Shape:
    """The value range of a series; equal bounds make it constant."""

    low: float
    high: float
    is_whole: bool = False


_MIB = 1024.0 * 1024
# The shape of an expression's result, by patterns in the expression; the first match wins.
_SHAPES = tuple(
    (re.compile(pattern), shape)
    for pattern, shape in (
        (r"_max_bytes|_limit|capacity", Shape(512 * _MIB, 512 * _MIB)),
        (r"^\s*100 \*", Shape(70, 97)),
        (r"changes\(|error|fail|drop|evict|reject|unavailable|offline|under_?replicated|timeout", Shape(0, 0)),
        (r"_info\b|role=|\bup\{", Shape(1, 1)),
        (r"histogram_quantile|_seconds", Shape(0.002, 0.03)),
        (r"rate\(.*_bytes", Shape(0.05 * _MIB, 4 * _MIB)),
        (r"rate\(", Shape(4, 120)),
        (r"_bytes", Shape(40 * _MIB, 200 * _MIB)),
        (r"", Shape(2, 18, is_whole=True)),
    )
)


def shape_of(expression: str) -> Shape:
    """Return the value range for the result of an expression."""
    return next(shape for pattern, shape in _SHAPES if pattern.search(expression))


def values(shape: Shape, seed: str, start: float, end: float, step: float) -> Iterator[tuple[float, float]]:
    """Yield (time, value) on the grid from start to end: a slow wave over the day with some noise."""
    phase = _chance(seed, 0) * 2 * math.pi
    for number in range(int((end - start) // step) + 1):
        moment = start + number * step
        wave = 0.5 + 0.3 * math.sin(2 * math.pi * moment / _DAY + phase)
        share = wave + 0.4 * (_noise(seed, moment) - 0.5)
        value = shape.low + (shape.high - shape.low) * min(max(share, 0.0), 1.0)
        yield moment, round(value) if shape.is_whole else value


def _noise(seed: str, moment: float) -> float:
    bucket, rest = divmod(moment, _BUCKET)
    before, after = _chance(seed, int(bucket)), _chance(seed, int(bucket) + 1)
    return before + (after - before) * rest / _BUCKET


def _chance(seed: str, number: int) -> float:
    return zlib.crc32(f"{seed} {number}".encode()) / 0xFFFFFFFF
