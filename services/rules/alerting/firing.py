"""From what an expression gives in each round to whether its alert fires, as Prometheus does it with two differences:

- time in which nobody could look does not count as time in which the expression held, and
- an alert whose data are missing continues, and says so.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

MAX_SERIES = 20  # of one rule
Found = tuple[Mapping[str, str], float]  # the labels of a series, and its value


@dataclass(frozen=True)
class Active:
    """An alert whose expression holds. `series` are {labels, value, since}; times are seconds of the epoch.

    The value is text, since JSON has no word for NaN.
    """

    series: tuple[Mapping[str, Any], ...]
    fires: bool = False
    missing_since: float | None = None

    @property
    def since(self) -> float:
        """Return since when the expression holds."""
        return float(min(one["since"] for one in self.series))


def holds(before: Active | None, found: Sequence[Found], seconds: float, now: float, unseen: float = 0.0) -> Active:
    """Return the alert after its expression gave these series.

    `seconds` is how long one has to be there before the alert fires, `unseen` how long nobody had looked.
    """
    fired = before is not None and before.fires
    known = {_key(one["labels"]): one["since"] + (0 if fired else unseen) for one in before.series} if before else {}
    series = tuple(
        {"labels": dict(labels), "value": str(value), "since": min(now, known.get(_key(labels), now))}
        for labels, value in sorted(found, key=lambda one: _key(one[0]))[:MAX_SERIES]
    )
    return Active(series, any(now - one["since"] >= seconds for one in series))


def is_missing(before: Active, now: float) -> Active:
    """Return the alert after neither its expression nor any series that it reads was there."""
    return before if before.missing_since is not None else replace(before, missing_since=now)


def _key(labels: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(sorted(labels.items()))
