"""What became of the upgrade of one service. Pure."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

SICK_FOR = timedelta(seconds=20)  # pods that change places make a service degraded for a moment
SICK = ("failed", "degraded")
WORKS = ("healthy", "suspended")
STOPPED = ("cancelled", "superseded")


class UpgradeOutcome(StrEnum):
    """Where the upgrade of a service is."""

    UPGRADING = "upgrading"
    WATCHED = "watched"
    WORKS = "works"
    FAILED = "failed"
    LEFT = "left"  # somebody chose another version, or nobody can say how it is


@dataclass(frozen=True)
class UpgradeObservation:
    """What is known of a service that was upgraded. `error` and `cause` are codes."""

    has_version: bool
    operation: str
    finished_at: datetime | None = None
    error: str = ""
    was_healthy: bool = True
    verdict: str = "healthy"
    since: datetime | None = None
    cause: str = ""
    is_touched: bool = False  # somebody has done something with it since the upgrade


def assess(seen: UpgradeObservation, now: datetime, watch: timedelta) -> tuple[UpgradeOutcome, str]:
    """Return where the upgrade is, and the code of the cause when it failed.

    It failed when its operation did, or when a service that was healthy before is sick for a while. One that neither
    works nor is sick is watched for twice the time, then left alone. One that its cluster refused beforehand is left
    alone, since nothing was changed there, and so is one that is sick after somebody did something else with it.
    """
    if seen.operation == "failed" and seen.error.startswith("preflight."):
        return UpgradeOutcome.LEFT, ""
    if seen.operation == "failed":
        return UpgradeOutcome.FAILED, seen.error or "operation.failed"
    if not seen.has_version or seen.operation in STOPPED:
        return UpgradeOutcome.LEFT, ""
    if seen.finished_at is None:
        return UpgradeOutcome.UPGRADING, ""
    is_sick = seen.was_healthy and seen.verdict in SICK
    if is_sick and seen.is_touched:
        return UpgradeOutcome.LEFT, ""
    if is_sick and now - max(seen.finished_at, seen.since or seen.finished_at) >= SICK_FOR:
        return UpgradeOutcome.FAILED, seen.cause or f"health.{seen.verdict}"
    watched = now - seen.finished_at
    if watched < watch or is_sick:
        return UpgradeOutcome.WATCHED, ""
    if not seen.was_healthy or seen.verdict in WORKS:
        return UpgradeOutcome.WORKS, ""
    return (UpgradeOutcome.LEFT if watched >= 2 * watch else UpgradeOutcome.WATCHED), ""
