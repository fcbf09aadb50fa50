"""The alert source for rollouts: the publisher is notified when failures have stopped one."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from anywhere.alerts.observations import Known, Observation, source
from catalog.models import VersionState
from services.rollouts import selectors
from services.rollouts.models import Rollout, RolloutState, StopReason

PREFIX = "rollout:"
ALERT_FOR = timedelta(days=7)


@source
def stopped_rollouts(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the rollouts that were stopped by failures, until the version is withdrawn or another rollout begins."""
    rows = selectors.rollouts().filter(
        stop_reason=StopReason.FAILURES,
        ended_at__gt=now - ALERT_FOR,
        version__state=VersionState.LISTED,
    )
    failing = set()
    for row in rows:
        if not Rollout.objects.filter(package=row.package_id, created_at__gt=row.created_at).exists():
            found = _observation(row)
            failing.add((found.organization, found.key))
            yield found
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in failing:
            yield Observation(organization, key, is_failing=False)


def _observation(row: Rollout) -> Observation:
    tally = selectors.tally(row)
    failed = tally.states["failed"]
    causes = "; ".join(f"{one['title']} ({one['count']})" for one in tally.causes if one["state"] == "failed")
    effect = "Nobody is offered the version any more."
    if row.state == RolloutState.DONE:
        effect = "Skipped services no longer catch up, but the version is still offered to everybody."
    return Observation(
        row.package.provider.organization_id,
        f"{PREFIX}{row.pk}",
        since=row.ended_at,
        severity="critical",
        code="rollout.stopped",
        title=f"The rollout of {row.package.title} {row.version.version} stopped after {failed} failures"[:200],
        detail=f"{causes}. {effect}"[:1000],
        next="Withdraw the version, or publish a corrected one and roll that out.",
        package=row.package.name,
    )
