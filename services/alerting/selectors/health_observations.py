"""Alert observations from the health verdicts that the watcher wrote for services."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any
from uuid import UUID

from django.db.models import OuterRef, Q, Subquery

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.clusters.observations import cluster_key
from anywhere.kubernetes.health.storage import FULL
from anywhere.operations.models import ACTIVE
from services.alerting.rules import remedies
from services.alerting.selectors.lost_nodes import wider_causes
from services.alerting.selectors.volume_observations import how_to_expand
from services.core.models import ManagementGrant, Service, ServiceState, Verdict
from services.core.rules.observing.roles import OUTAGES
from services.core.rules.providers.causes import customer_side_note, is_on_customer_side
from services.core.selectors.attention import NOT_INSTALLED
from services.core.selectors.service_details import STALE_AFTER

PREFIX = "service:"
BAD = {Verdict.FAILED: ("critical", "has failed"), Verdict.DEGRADED: ("warning", "is degraded")}
GOOD = (Verdict.HEALTHY, Verdict.SUSPENDED)
COLUMNS = (
    "id", "name", "namespace", "organization_id", "state", "verdict", "reason", "health_code", "health_since",
    "observed_at", "cluster_id", "cluster__name", "cluster__reachable", "package__name", "operation__state",
    "operation__finished_at", "labels",
)  # fmt: skip
Row = Mapping[str, Any]


@source
def services(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield observations of failing services, recovered services with an alert, and those on unreachable clusters."""
    present = Service.objects.filter(state=ServiceState.PRESENT)
    provider = Subquery(ManagementGrant.objects.filter(service=OuterRef("pk"), ended_at=None).values("provider__name"))
    failing = present.filter(verdict__in=BAD).annotate(provider=provider)
    # Whoever installs sees that fail, but a provider that manages the service would not.
    failing = failing.filter(~Q(health_code=NOT_INSTALLED) | Q(provider__isnull=False))
    bad = [_with_cause(row) for row in failing.values(*COLUMNS, "provider", "operation__error__code")]
    away = present.filter(cluster__reachable=False, cluster__state="registered")
    about = ("id", "name", "namespace", "organization_id", "cluster_id", "package__name", "labels")
    for row in away.values(*about, provider=provider):
        yield Observation(
            row["organization_id"],
            _key(row["id"]),
            is_failing=None,
            service=Subject(row["id"], row["name"]),
            package=row["package__name"],
            labels={**row["labels"], "namespace": row["namespace"]},
            covered_by=(cluster_key(row["cluster_id"]),),
            note_if_covered=_note(row),
        )
    seen = [row for row in bad if _is_seen(row, now)]
    causes = wider_causes(seen, now)
    yield from (_failing(row, causes[row["id"]]) for row in seen if row["id"] in causes)
    yield from _recovered(known, now)


def _with_cause(row: Row) -> Row:
    """Return the row, for a failed install with the code of its error."""
    cause = row["health_code"] == NOT_INSTALLED and row["operation__error__code"]
    return {**row, "health_code": cause} if cause else row


def _key(service: UUID) -> str:
    return f"{PREFIX}{service}"


def _is_seen(row: Row, now: datetime) -> bool:
    """Return whether the verdict counts: it is fresh, and no operation is changing the service."""
    is_fresh = row["observed_at"] is not None and now - row["observed_at"] < STALE_AFTER
    return is_fresh and row["cluster__reachable"] is not False and row["operation__state"] not in ACTIVE


def _failing(row: Row, covered_by: tuple[str, ...]) -> Observation:
    """Return the observation of a service that fails."""
    severity, text = BAD[Verdict(row["verdict"])]
    has_own_alert = row["health_code"] in OUTAGES  # from role_observations; a wider cause still lists the service
    times = [time for time in (row["health_since"], row["operation__finished_at"]) if time is not None]
    return Observation(
        row["organization_id"],
        _key(row["id"]),
        is_failing=None if has_own_alert else True,
        since=max(times, default=None),
        severity=severity,
        source="health",
        code=row["health_code"],
        title=f"{row['name']} {text}",
        detail=row["reason"],
        next=_remedy(row),
        cluster=Subject(row["cluster_id"], row["cluster__name"]),
        service=Subject(row["id"], row["name"]),
        package=row["package__name"],
        labels={**row["labels"], "namespace": row["namespace"]},
        covered_by=covered_by,
        note_if_covered="" if has_own_alert else _note(row),
    )


def _note(row: Row) -> str:
    return customer_side_note(row["provider"]) if row["provider"] else ""


def _remedy(row: Row) -> str:
    if is_on_customer_side(row["health_code"]):
        return f"{remedies.remedy(row['health_code'])} {_note(row)}".strip()
    if row["health_code"] != FULL:
        return remedies.remedy(row["health_code"])
    service = Service.objects.get(pk=row["id"])
    return how_to_expand(service, service.objects_seen.get("full") or [])


def _recovered(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield observations of the services with an alert that have recovered or are no longer present."""
    ids = {key.removeprefix(PREFIX): organization for organization, key in known if key.startswith(PREFIX)}
    found = {str(row["id"]): row for row in Service.objects.filter(pk__in=list(ids)).values(*COLUMNS)}
    for id_, organization in ids.items():
        row = found.get(id_)
        is_gone = row is None or row["state"] != ServiceState.PRESENT
        if is_gone or (row is not None and row["verdict"] in GOOD and _is_seen(row, now)):
            yield Observation(organization, f"{PREFIX}{id_}", is_failing=False)
