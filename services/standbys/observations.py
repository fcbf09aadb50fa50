"""The alert source for standbys that fall behind, and for what a promotion has left undone."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.operations.models import ACTIVE
from services.core.models import Service
from services.standbys import selectors
from services.standbys.errors import named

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
    rows = selectors.rows()
    for row in rows.filter(selectors.FOLLOWS, behind_since__lte=now - GRACE):
        until = row.complete_until
        has = f"It has the commits up to {until:%Y-%m-%d %H:%M} UTC." if until else "It has replayed no commit yet."
        title, way = f"The standby {named(row.service)} is behind", "Check that both run and reach the backup storage."
        yield _observation(row.service, "standby.behind", "warning", title, f"{row.problem} {has}".strip(), way)
    for row in rows.filter(selectors.SOURCE_MAY_RUN, is_source_fenced=False).exclude(operation__state__in=ACTIVE):
        title = f"The former primary {named(row.source)} is not stopped"
        detail = f"{named(row.service)} has taken over. The portal suspends it as soon as its cluster answers."
        way = "Keep clients away from it. If its cluster is gone for good, remove its entry."
        yield _observation(row.source, "standby.source_not_stopped", "warning", title, detail, way)
    for row in rows.filter(selectors.FENCE_IS_LEFT).exclude(
        operation__state__in=ACTIVE, operation__requested_by__isnull=False
    ):
        title, detail = f"{named(row.source)} may refuse clients", "It was fenced for the promotion of a standby."
        way = "Bring all its servers back. The portal then admits clients again."
        yield _observation(row.source, "standby.source_fenced", "critical", title, detail, way)


def _observation(service: Service, code: str, severity: str, title: str, detail: str, way: str) -> Observation:
    return Observation(
        service.organization_id, f"{PREFIX}{code}:{service.pk}", code=code, severity=severity, title=title,
        detail=detail, next=way, package=service.package.name, service=Subject(service.pk, service.name),
        cluster=Subject(service.cluster_id, service.cluster.name),
        labels={**service.labels, "namespace": service.namespace},
    )  # fmt: skip
