"""Decides from each round's results whether an alert fires. This follows Prometheus, with two differences:

- time in which the expression could not be evaluated does not count towards the rule's duration, and
- an alert whose data is missing stays active and is marked as missing data.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

MAX_SERIES = 20  # per rule
Found = tuple[Mapping[str, str], float]  # the labels of a series, and its value


@dataclass(frozen=True)
class Active:
    """An alert whose expression is true. `series` are {labels, value, since}; times are Unix timestamps.

    The value is a string because JSON cannot represent NaN.
    """

    series: tuple[Mapping[str, Any], ...]
    fires: bool = False
    missing_since: float | None = None

    @property
    def since(self) -> float:
        """Return the time since which the expression has been true."""
        return float(min(one["since"] for one in self.series))


def holds(before: Active | None, found: Sequence[Found], seconds: float, now: float, unseen: float = 0.0) -> Active:
    """Return the alert's state after its expression returned these series.

    `seconds` is how long a series must be present before the alert fires; `unseen` is the time without evaluation.
    """
    fired = before is not None and before.fires
    known = {_key(one["labels"]): one["since"] + (0 if fired else unseen) for one in before.series} if before else {}
    series = tuple(
        {"labels": dict(labels), "value": str(value), "since": min(now, known.get(_key(labels), now))}
        for labels, value in sorted(found, key=lambda one: _key(one[0]))[:MAX_SERIES]
    )
    return Active(series, any(now - one["since"] >= seconds for one in series))


def is_missing(before: Active, now: float) -> Active:
    """Return the alert marked as missing data: neither its expression nor any series it reads gave a result."""
    return before if before.missing_since is not None else replace(before, missing_since=now)


def _key(labels: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(sorted(labels.items()))
