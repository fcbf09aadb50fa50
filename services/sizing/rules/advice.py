"""What a container should request, by a simple form of the Vertical Pod Autoscaler's method. Pure."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate

from anywhere.lib import quantities

DAYS, STEP = 8, 300  # of the history, and seconds between its samples
LEAST_HOURS = 24
HALF_LIFE = 86_400
MARGIN, AFTER_KILL = 1.15, 1.2
LOWER_AT, RAISE_AT = 0.7, 1.1  # of the request; between them a change is not worth a restart
MIB = 2**20
LEAST = {"cpu": 0.01, "memory": 32.0 * MIB}
FITS = "The request matches its usage."
KILLED = "It ran out of memory and was killed."
TOO_LITTLE_HISTORY = f"Advice needs {LEAST_HOURS} hours of history."
SHARED_WITH_JOBS = "It is not lowered: the same value sizes jobs, whose usage is not measured."
KILLED_EARLIER = f"It is not lowered: it ran out of memory in the last {DAYS} days."
AUTOSCALED = "It is not lowered: the service is scaled by a percentage of this request."
REFUSED = "The chart refuses the amount that its usage suggests."


@dataclass(frozen=True)
class RequestFacts:
    """What is known of one request, in cores or bytes.

    `used` is None without enough history. `killed_at` is the memory that it had when it last ran out of it, `floor`
    the reason not to lower it.
    """

    resource: str
    requested: float
    used: float | None
    killed_at: float = 0.0
    floor: str = ""


def use_of(resource: str, samples: Sequence[float | None]) -> float | None:
    """Return the peak of memory, or the 90th percentile of CPU in which a sample counts half after a day.

    `samples` are STEP seconds apart, oldest first; None is a gap.
    """
    known = sorted((value, age * STEP) for age, value in enumerate(reversed(samples)) if value is not None)
    if not known or resource == "memory":
        return known[-1][0] if known else None
    sums = list(accumulate(0.5 ** (age / HALF_LIFE) for _, age in known))
    return next(value for (value, _), weight in zip(known, sums, strict=True) if weight >= 0.9 * sums[-1])


def hours_of(samples: Sequence[float | None]) -> int:
    """Return how many whole hours have samples."""
    return sum(value is not None for value in samples) * STEP // 3600


def advise(facts: RequestFacts) -> tuple[str | None, str]:
    """Return the quantity to request, None to keep the present one, and the reason."""
    after_kill = max(facts.killed_at * AFTER_KILL, facts.killed_at + 100 * MIB) if facts.killed_at else 0.0
    needed = max((facts.used or 0) * MARGIN, LEAST[facts.resource], after_kill)
    if after_kill > facts.requested:
        return _quantity(facts.resource, needed), KILLED
    if facts.used is None:
        return None, TOO_LITTLE_HISTORY
    if not facts.requested:
        return _quantity(facts.resource, needed), "It requests none, so the cluster reserves none for it."
    if facts.used * MARGIN > facts.requested * RAISE_AT:
        return _quantity(facts.resource, needed), "Its usage leaves no headroom."
    if quantities.number(_quantity(facts.resource, needed)) > facts.requested * LOWER_AT:
        return None, FITS
    if facts.floor:
        return None, facts.floor
    if facts.resource == "memory" and needed < facts.requested / 2:
        return _quantity("memory", facts.requested / 2), "It uses far less. Memory is at most halved in one step."
    return _quantity(facts.resource, needed), "It uses less than it requests."


def _quantity(resource: str, amount: float) -> str:
    """Return an amount as a quantity, rounded up."""
    if resource == "cpu":
        unit = 10 if amount < 1 else 100
        return f"{math.ceil(round(amount * 1000) / unit) * unit}m"
    unit = (16 if amount < 1024 * MIB else 128) * MIB
    return quantities.of_bytes(math.ceil(amount / unit) * unit)
