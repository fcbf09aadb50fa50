"""How many replicas a load asks for, without flapping and without taking silence for no load."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

TOLERANCE = 0.1
MAX_GAP = 200.0  # seconds between two measurements; after a longer gap nothing is known about the time between


@dataclass(frozen=True)
class Bounds:
    """`sizes` are the allowed numbers, ascending. A load must last `up_after` or `down_after` seconds to count."""

    sizes: Sequence[int]
    up_after: float
    down_after: float
    is_stepwise: bool = False


@dataclass(frozen=True)
class Trend:
    """All measurements from `since` to `until` asked to go from `replicas` at least as far as to `goal`."""

    replicas: int
    goal: int
    since: float
    until: float


def advance(limits: Bounds, trend: Trend | None, replicas: int, needed: float, now: float) -> tuple[int, Trend | None]:
    """Return the number to have now, and the trend to remember. `needed` is the load, in replicas at their target."""
    sizes = limits.sizes
    if not sizes[0] <= replicas <= sizes[-1]:
        return min(max(replicas, sizes[0]), sizes[-1]), None
    goal = next((size for size in sizes if size >= math.ceil(needed)), sizes[-1])
    if goal == replicas or abs(needed / replicas - 1) <= TOLERANCE:
        return replicas, None
    is_up, since = goal > replicas, now
    if trend and trend.replicas == replicas and (trend.goal > replicas) == is_up and now - trend.until <= MAX_GAP:
        goal, since = (min if is_up else max)(goal, trend.goal), trend.since
    if now - since < (limits.up_after if is_up else limits.down_after):
        return replicas, Trend(replicas, goal, since, now)
    if limits.is_stepwise:
        goal = min(size for size in sizes if size > replicas) if is_up else max(s for s in sizes if s < replicas)
    return goal, None
