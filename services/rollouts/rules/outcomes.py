"""Assesses the outcome of one service's upgrade. Pure."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from anywhere.kubernetes.health.verdicts import UNHEALTHY

UNHEALTHY_FOR = timedelta(seconds=20)  # replacing pods makes a service degraded for a moment
WORKING = ("healthy", "suspended")
STOPPED = ("cancelled", "superseded")
NO_BACKUP = "backup.not_taken"  # the version was not applied
TEMPORARY = (
    "image.", "preflight.", "cluster.unreachable", "cluster.timed_out", "cluster.unauthorized", "release.busy",
    NO_BACKUP,
)  # fmt: skip


class UpgradeOutcome(StrEnum):
    """The state of a service's upgrade."""

    UPGRADING = "upgrading"
    WATCHED = "watched"
    WORKS = "works"
    FAILED = "failed"
    LEFT = "left"  # somebody chose another version, or the outcome cannot be determined


@dataclass(frozen=True)
class UpgradeObservation:
    """The observed state of an upgraded service. `error` and `cause` are codes."""

    has_version: bool
    operation: str
    finished_at: datetime | None = None
    error: str = ""
    was_healthy: bool = True
    verdict: str = "healthy"
    since: datetime | None = None
    cause: str = ""
    is_touched: bool = False  # another operation was requested on the service since the upgrade
    is_repair: bool = False  # the portal upgraded it because it was broken


def assess(seen: UpgradeObservation, now: datetime, watch: timedelta) -> tuple[UpgradeOutcome, str]:
    """Return the state of the upgrade, and the code of the cause if it failed.

    The upgrade failed if its operation failed, or if a previously healthy service stays failed or degraded for a while.
    A service that is neither working nor failed or degraded is watched for twice the watch time, then counts as `left`.
    So does an upgrade whose preflight or backup failed, since nothing was changed in the cluster, and a service that is
    failed or degraded after somebody ran another operation on it. A repair has the watch time to take effect.
    """
    if seen.operation == "failed" and seen.error.startswith(("preflight.", NO_BACKUP)):
        return UpgradeOutcome.LEFT, ""
    if seen.operation == "failed":
        return UpgradeOutcome.FAILED, seen.error or "operation.failed"
    if not seen.has_version or seen.operation in STOPPED:
        return UpgradeOutcome.LEFT, ""
    if seen.finished_at is None:
        return UpgradeOutcome.UPGRADING, ""
    is_expected_healthy = seen.was_healthy or (seen.is_repair and now - seen.finished_at >= watch)
    is_sick = is_expected_healthy and seen.verdict in UNHEALTHY
    if is_sick and seen.is_touched:
        return UpgradeOutcome.LEFT, ""
    if is_sick and now - max(seen.finished_at, seen.since or seen.finished_at) >= UNHEALTHY_FOR:
        return UpgradeOutcome.FAILED, seen.cause or f"health.{seen.verdict}"
    watched = now - seen.finished_at
    if watched < watch or is_sick:
        return UpgradeOutcome.WATCHED, ""
    if not is_expected_healthy or seen.verdict in WORKING:
        return UpgradeOutcome.WORKS, ""
    return (UpgradeOutcome.LEFT if watched >= 2 * watch else UpgradeOutcome.WATCHED), ""


def cause_of_failure(error: str, health_code: str) -> str:
    """Return the code of a failed operation's cause. A registry that does not answer only makes it time out."""
    is_pulling = error == "settle.too_slow" and health_code.startswith("image.")
    return health_code if is_pulling else error or "operation.failed"


def is_temporary(cause: str) -> bool:
    """Return whether a failure lies with the registry or the cluster, so that the version may be tried again."""
    return cause.startswith(TEMPORARY) and cause != "image.invalid_name"
