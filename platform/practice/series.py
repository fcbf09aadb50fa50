"""Deterministic time series that look like those of a running service."""

from __future__ import annotations

import math
import re
import zlib
from dataclasses import dataclass

_DAY, _BUCKET = 86_400.0, 300.0


@dataclass(frozen=True)
class Shape:
    """The value range of one pod's series; equal bounds make it constant."""

    low: float
    high: float
    is_whole: bool = False

    def times(self, factor: float) -> Shape:
        """Return the range as a share of something."""
        return Shape(self.low * factor, self.high * factor)

    def at(self, load: float) -> float:
        """Return the value under a load from 0 to 1."""
        value = self.low + (self.high - self.low) * load
        return round(value) if self.is_whole else value


NONE, ONE = Shape(0, 0), Shape(1, 1)
CPU, MEMORY, DISK = Shape(0.05, 0.6), Shape(0.45, 0.7), Shape(0.2, 0.2)  # as shares of the request
_MIB = 1024.0 * 1024
# The shape of an expression's result, by patterns in the expression; the first match wins.
_SHAPES = tuple(
    (re.compile(pattern), shape)
    for pattern, shape in (
        (r"_limit|capacity", Shape(512 * _MIB, 512 * _MIB)),
        (r"^\s*100 \*", Shape(99, 92)),
        (r"changes\(|error|fail|drop|evict|reject|unavailable|offline|under_?replicated|timeout", NONE),
        (r'status_code(=~"\[45|!~"2)|code=~"5|_lag_|_offset|_down\b|_pending|_queue\{|deferred|waiting', NONE),
        (r"_info\b|role=|(\b|_)up\{|healthz|aliveWorkers", ONE),
        (r"_psi", Shape(0.01, 0.06)),
        (r"rollback|archived|slow|lock_waits|pool_reads", Shape(0.002, 0.02)),
        (r"histogram_quantile\(0\.5\b", Shape(0.002, 0.012)),
        (r"histogram_quantile", Shape(0.008, 0.04)),
        (r"rate\(.*_bytes", Shape(0.002 * _MIB, 0.06 * _MIB)),
        (r"rate\(", Shape(4, 120)),
        (r"_(milli|micro)?seconds", Shape(0.004, 0.03)),
        (r"_bytes|disk_size", Shape(120 * _MIB, 120 * _MIB)),
        (r'heap_max|type="avail"', Shape(4096 * _MIB, 4096 * _MIB)),
        (r"in_progress|current_sessions", Shape(0, 3, is_whole=True)),
        (r"", Shape(2, 18, is_whole=True)),
    )
)


def shape_of(expression: str) -> Shape:
    """Return the value range for the result of an expression."""
    return next(shape for pattern, shape in _SHAPES if pattern.search(expression))


def load(cluster: str, namespace: str, pod: str, moment: float) -> float:
    """Return how busy a pod is, from 0 to 1: its namespace's wave over the day, with some noise.

    All series of a pod follow it, so they rise together and keep their order.
    """
    place = f"{cluster} {namespace}"
    wave = 0.5 + 0.3 * math.sin(2 * math.pi * (moment / _DAY + _chance(place, 0)))
    return wave + 0.3 * (_noise(place, moment) - 0.5) + 0.1 * (_noise(f"{place} {pod}", moment) - 0.5)


def _noise(seed: str, moment: float) -> float:
    bucket, rest = divmod(moment, _BUCKET)
    before, after = _chance(seed, int(bucket)), _chance(seed, int(bucket) + 1)
    return before + (after - before) * rest / _BUCKET


def _chance(seed: str, number: int) -> float:
    return zlib.crc32(f"{seed} {number}".encode()) / 0xFFFFFFFF
