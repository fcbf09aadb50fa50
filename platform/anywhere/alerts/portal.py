"""Alert sources that monitor the portal itself. Their alerts go to the organizations of its administrators."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from anywhere.accounts.models import Organization
from anywhere.alerts.models import Channel, Evaluation
from anywhere.alerts.observations import Known, Observation, source
from anywhere.operations import broker, process_heartbeats
from anywhere.operations.queue import queue
from anywhere.operations.task_queues import NOTICES

CHANNEL_AFTER = timedelta(days=1)
EVALUATED_WITHIN = timedelta(minutes=2)
PROCESSES = {
    "worker": ("No worker is running", "Installs and changes wait, and only the watcher sends notifications."),
    "watcher": ("The watcher is not running", "Service health is not monitored, so failures are not reported."),
    "beat": ("The scheduler (beat) is not running", "Lost operations are not detected, and tokens are not renewed."),
}
SKIPPED = "portal:evaluation"
RESTART = "Check the log of this process and restart it."


@source
def portal(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield observations of whether the portal's processes are running and whether its queue is stuck."""
    seen = process_heartbeats.processes()
    alive, ever = {one.kind for one in seen if one.is_alive}, {one.kind for one in seen}
    waits = queue(now).is_stuck(now)
    notified = set(_of_administrators())
    for organization in notified:
        for kind, (title, detail) in PROCESSES.items():
            if kind in ever | {"worker"}:
                yield Observation(
                    organization,
                    f"portal:{kind}",
                    kind not in alive,
                    severity="critical",
                    code=f"portal.no_{kind}",
                    title=title,
                    detail=detail,
                    next=RESTART,
                )
        yield waiting_queue(organization, waits and "worker" in alive)
    for organization, key in known:
        if key.startswith("portal:") and organization not in notified:
            yield Observation(organization, key, is_failing=False)


def waiting_queue(organization: UUID, is_failing: bool) -> Observation:
    """Return the observation of whether operations wait too long in the queue."""
    return Observation(
        organization,
        "portal:queue",
        is_failing,
        code="portal.queue_waits",
        title="Operations wait for more than 5 minutes",
        detail="The workers are busy, or they receive no tasks.",
        next="Start more workers, or check their logs.",
    )


def skipped_parts(names: Sequence[str], known: Known) -> Iterator[Observation]:
    """Yield whether an evaluation had to skip sources or organizations."""
    alerted = [organization for organization, key in known if key == SKIPPED]
    for organization in _of_administrators() if names else alerted:
        yield Observation(
            organization,
            SKIPPED,
            bool(names),
            code="portal.evaluation_fails",
            title="Some alerts are not evaluated",
            detail=f"The evaluation failed for: {', '.join(names)}.",
            next="Look for alerts.source_failed and alerts.report_failed in the log of the worker.",
        )


def is_healthy(now: datetime) -> bool:
    """Return whether every process is running, operations start, and alerts are being evaluated and sent."""
    alive = {one.kind for one in process_heartbeats.processes() if one.is_alive}
    evaluated = Evaluation.objects.filter(evaluated_at__gt=now - EVALUATED_WITHIN)
    is_stuck = queue(now).is_stuck(now) or NOTICES in broker.stuck_queues()
    return alive.issuperset(PROCESSES) and not is_stuck and evaluated.exists()


def _of_administrators() -> Iterable[UUID]:
    rows = Organization.objects.filter(memberships__user__is_staff=True, memberships__user__is_active=True)
    return rows.values_list("pk", flat=True).distinct()


@source
def channels(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the channels that have been failing for a day, so that the other channels report them."""
    failing = Channel.objects.filter(enabled=True, failing_since__lt=now - CHANNEL_AFTER)
    keys = set()
    for row in failing.defer("secrets_blob"):
        keys.add((row.organization_id, f"channel:{row.pk}"))
        yield Observation(
            row.organization_id,
            f"channel:{row.pk}",
            since=row.failing_since,
            code="portal.channel_fails",
            title=f"Notifications to {row.name} are not delivered",
            detail=row.last_error,
            next="Fix the channel's settings and send a test.",
        )
    for organization, key in known:
        if key.startswith("channel:") and (organization, key) not in keys:
            yield Observation(organization, key, is_failing=False)
