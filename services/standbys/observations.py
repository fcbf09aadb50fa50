"""The alert source for standbys that fall behind, for a second primary, and for what a promotion has left undone."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.kubernetes.kinds import SCALABLE
from anywhere.operations.models import ACTIVE
from services.core.models import Service, ServiceState
from services.core.selectors.service_details import is_stale
from services.standbys import selectors
from services.standbys.errors import IS_PRIMARY, named
from services.standbys.models import Stage

PREFIX = "standby:"
GRACE = timedelta(minutes=2)  # for a restart of either side


@source
def failing_standbys(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield one observation for each problem, until it has ended."""
    failing = {observation.key: observation for observation in _problems(now)}
    yield from failing.values()
    for organization, key in known:
        if key.startswith(PREFIX) and key not in failing:
            yield Observation(organization, key, is_failing=False)


def _problems(now: datetime) -> Iterator[Observation]:
    if not (rows := selectors.rows()).exists():  # saves five wide queries in every round
        return
    for second, first in _second_primaries():
        title, detail = f"{named(second)} runs as a second primary", f"{named(first)} is the primary of this data."
        way = f"Keep clients away from {named(second)} and suspend it. What was written to it is on no other server."
        yield _observation(second, "standby.second_primary", "critical", title, detail, way)
    for row in rows.filter(selectors.FOLLOWS, behind_since__lte=now - GRACE):
        until = row.complete_until
        has = f"It has the commits up to {until:%Y-%m-%d %H:%M} UTC." if until else "It has replayed no commit yet."
        title, way = f"The standby {named(row.service)} is behind", "Check that both run, and read its logs."
        yield _observation(row.service, "standby.behind", "warning", title, f"{row.problem} {has}".strip(), way)
    for row in rows.filter(selectors.SOURCE_MAY_RUN, is_source_fenced=False).exclude(operation__state__in=ACTIVE):
        title = f"The former primary {named(row.source)} is not stopped"
        detail = f"{named(row.service)} was promoted. The portal suspends it as soon as its cluster answers."
        way = "Keep clients away from it. If its cluster is permanently lost, remove its entry."
        yield _observation(row.source, "standby.source_not_stopped", "warning", title, detail, way)
    for row in rows.filter(selectors.FENCE_IS_LEFT).exclude(
        operation__state__in=ACTIVE, operation__requested_by__isnull=False
    ):
        title, detail = f"{named(row.source)} may refuse clients", "It was fenced for the promotion of a standby."
        way = "Bring all its servers back. The portal then lets clients connect again."
        yield _observation(row.source, "standby.source_fenced", "critical", title, detail, way)


def _second_primaries() -> Iterator[tuple[Service, Service]]:
    """Yield each former primary that is seen running and each standby that takes writes, with the true primary."""
    rows = selectors.rows().filter(service__state=ServiceState.PRESENT, source__state=ServiceState.PRESENT)
    for row in rows.filter(stage=Stage.PROMOTED).exclude(operation__state__in=ACTIVE):
        workloads = (row.source.objects_seen or {}).get("workloads") or ()
        is_running = any(one["kind"] in SCALABLE and one["desired"] and one["ready"] for one in workloads)
        if is_running and not is_stale(row.source):
            yield row.source, row.service
    for row in rows.filter(stage=Stage.FOLLOWING, problem__endswith=IS_PRIMARY, source__suspension=""):
        yield row.service, row.source


def _observation(service: Service, code: str, severity: str, title: str, detail: str, way: str) -> Observation:
    return Observation(
        service.organization_id, f"{PREFIX}{code}:{service.pk}", code=code, severity=severity, title=title,
        detail=detail, next=way, package=service.package.name, service=Subject(service.pk, service.name),
        cluster=Subject(service.cluster_id, service.cluster.name),
        labels={**service.labels, "namespace": service.namespace},
    )  # fmt: skip
