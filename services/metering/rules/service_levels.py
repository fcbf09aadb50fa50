"""The availability of managed services against their targets. Pure."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from decimal import Decimal
from typing import Any, NamedTuple

from services.core.rules.observing.availability import Availability


class ServiceLevel(NamedTuple):
    """What was measured of one service in a period."""

    until: datetime  # the end of the period, or that of the management within it
    plan: str
    target: float | None
    observed_seconds: int
    down_seconds: int
    outages: int
    recoveries: int  # the outages that have ended
    recovery_seconds: int  # their downtime together

    @property
    def is_below_target(self) -> bool:
        """Return whether it has missed a target. The comparison is exact, since a percentage is rounded down."""
        up = self.observed_seconds - self.down_seconds
        return self.target is not None and 100 * up < Decimal(str(self.target)) * self.observed_seconds


def summary(levels: Collection[ServiceLevel]) -> dict[str, Any]:
    """Return the figures of these services together."""
    observed, down = sum(level.observed_seconds for level in levels), sum(level.down_seconds for level in levels)
    recoveries, recovery = sum(level.recoveries for level in levels), sum(level.recovery_seconds for level in levels)
    return {
        "percent": Availability(observed, down).percent,
        "targets": sorted({level.target for level in levels if level.target is not None}),
        "below_target": sum(level.is_below_target for level in levels),
        "observed_seconds": observed,
        "down_seconds": down,
        "outages": sum(level.outages for level in levels),
        "seconds_to_recover": round(recovery / recoveries) if recoveries else None,
    }
