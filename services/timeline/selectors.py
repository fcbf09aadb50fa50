"""The timeline of a service in a time range, read with five queries regardless of the number of entries."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.contrib.postgres.aggregates import ArrayAgg
from django.db.models import BigIntegerField, F, Max, Min, Q, Subquery, Sum
from django.db.models.functions import Cast, Coalesce, Extract, Floor, Least

from anywhere.alerts.models import Alert, AlertState
from anywhere.operations.models import READ_ONLY_KINDS, Operation, State
from services.core.models import Service, ServiceState, Sighting
from services.core.rules.observing.availability import PAUSE, disjoint
from services.core.rules.observing.roles import FAILOVER, SWITCHOVER, TAKEOVER
from services.core.selectors.attention import failure_reason

SIGHTINGS = {"event": "cluster", "restart": "restart"}  # entry kind -> kind of the Sighting rows behind it
KINDS = ("health", "operation", "alert", "failover", *SIGHTINGS)
MOST = 300  # maximum entries per query; the newest are kept
PARTS = 60  # buckets per time range: events with the same reason in one bucket form one entry
MOST_OBJECTS = 5  # objects named per group of events
STARTING = (  # the order of a pod's startup events; their timestamps have whole seconds, too coarse to sort by
    "SuccessfulCreate", "WaitForFirstConsumer", "ExternalProvisioning", "Provisioning", "ProvisioningSucceeded",
    "Scheduled", "SuccessfulAttachVolume", "Pulling", "Pulled", "Created", "Started",
)  # fmt: skip
_OF_VERDICTS = {"degraded": "warning", "failed": "critical"}
_OF_STATES = {State.FAILED: "critical", State.CANCELLED: "warning"}
_OF_TAKEOVERS = {FAILOVER: "The former leader failed.", SWITCHOVER: "This was a planned switchover."}
Entry = dict[str, Any]


def timeline(service: Service, start: datetime, end: datetime, kinds: Collection[str] = ()) -> dict[str, Any]:
    """Return {entries, cut}: newest first, of some kinds or all; `cut` names the kinds that had more than MOST."""
    wanted = frozenset(kinds or KINDS)
    read = {"health": _health, "operation": _operations, "alert": _alerts, "failover": _takeovers}
    groups = [find(service, start, end) for kind, find in read.items() if kind in wanted]
    if rows := [SIGHTINGS[kind] for kind in SIGHTINGS if kind in wanted]:
        groups.append(_sightings(service, start, end, rows))
    entries = [one for group in groups for one in group[:MOST]]
    cut = {one["kind"] for group in groups if len(group) > MOST for one in group}
    entries.sort(key=in_order, reverse=True)
    return {"entries": entries, "cut": sorted(cut)}


def in_order(one: Entry) -> tuple[datetime, int, str]:
    """Return the sort key of an entry."""
    place = STARTING.index(one["title"]) + 1 if one["kind"] == "event" and one["title"] in STARTING else 0
    return one["at"], place, one["id"]


def kept_days() -> dict[str, int | None]:
    """Return for how many days the entries of each kind are kept, None for ever."""
    days = dict.fromkeys(KINDS, settings.KEEP_EVENTS_DAYS) | {"operation": settings.KEEP_OPERATIONS_DAYS}
    return {kind: number or None for kind, number in days.items()}


def entry(kind: str, key: Any, at: datetime, until: datetime | None, title: str, **more: Any) -> Entry:
    """Return an entry with all its fields."""
    empty: Entry = {"severity": "info", "verdict": None, "detail": "", "count": 1, "objects": [], "by": None}
    links = {"operation": None, "alert": None}
    return {"id": f"{kind}:{key}", "kind": kind, "at": at, "until": until, "title": title, **empty, **links, **more}


def _health(service: Service, start: datetime, end: datetime) -> list[Entry]:
    """Return an entry for each verdict, including the verdict in effect at the start."""
    rows = Sighting.objects.filter(service=service, kind="health", at__lte=end)
    before = rows.filter(at__lt=start).order_by("-at").values("at")[:1]
    found = rows.filter(at__gte=Coalesce(Subquery(before), start)).order_by("-at", "-created_at")[: MOST + 1]
    until = _uninstalled_at(service)
    entries = []
    for row in found:
        severity = _OF_VERDICTS.get(row.reason, "info")
        title = row.message or row.reason.capitalize()
        entries.append(entry("health", row.pk, row.at, until, title, severity=severity, verdict=row.reason))
        until = row.at
    return entries


def _takeovers(service: Service, start: datetime, end: datetime) -> list[Entry]:
    """Return the changes of leader, and the pauses of writes that no verdict shows."""
    found = Sighting.objects.filter(service=service, kind__in=(TAKEOVER, PAUSE), at__range=(start, end))
    rows = list(found.order_by("-at")[: MOST + 1])
    pauses = disjoint([(row.at, row.at + timedelta(seconds=row.count)) for row in rows if row.kind == PAUSE])
    return [
        entry("failover", since.isoformat(), since, until, f"No writes for {(until - since).seconds} s",
              severity="warning", detail="The portal learned of this afterwards. It counts as downtime.")
        for since, until in pauses
    ] + [
        entry(
            "failover",
            row.pk,
            row.at,
            row.at,
            row.message,
            severity=row.level,
            detail=_OF_TAKEOVERS.get(row.reason, ""),
        )
        for row in rows
        if row.kind == TAKEOVER
    ]  # fmt: skip


def _uninstalled_at(service: Service) -> datetime | None:
    """Return when the portal stopped managing the service; None while it is there."""
    return service.operation.finished_at if service.state == ServiceState.UNINSTALLED and service.operation else None


def _operations(service: Service, start: datetime, end: datetime) -> list[Entry]:
    rows = Operation.objects.filter(subject_type__in=("service", "upkeep"), subject_id=service.pk, created_at__lte=end)
    rows = rows.exclude(kind__in=READ_ONLY_KINDS).filter(Q(finished_at=None) | Q(finished_at__gte=start))
    rows = rows.select_related("requested_by").only(
        "kind", "summary", "state", "error", "created_at", "started_at", "finished_at", "requested_by__email"
    )
    return [
        entry(
            "operation", row.pk, row.started_at or row.created_at, row.finished_at,
            row.summary or row.kind.replace("_", " ").capitalize(),
            severity=_OF_STATES.get(State(row.state), "info"), operation=row.pk,
            detail=failure_reason(row) if row.state == State.FAILED else "",
            by=row.requested_by.email if row.requested_by else None,
        )
        for row in rows.order_by("-created_at")[: MOST + 1]
    ]  # fmt: skip


def _alerts(service: Service, start: datetime, end: datetime) -> list[Entry]:
    """Return the alerts of the service, and the cluster-wide alerts that were open while the service existed."""
    rows = Alert.objects.filter(organization=service.organization_id, started_at__lte=end)
    rows = rows.exclude(state=AlertState.PENDING).filter(Q(resolved_at=None) | Q(resolved_at__gte=start))
    there = Q(resolved_at=None) | Q(resolved_at__gte=service.created_at)
    if gone := _uninstalled_at(service):
        there &= Q(started_at__lte=gone)
    of_cluster = Q(service_id=None, cluster_id=service.cluster_id) & there
    rows = rows.filter(Q(service_id=service.pk) | of_cluster)
    return [
        entry(
            "alert", row.pk, row.started_at, row.resolved_at, row.title,
            severity=row.severity, detail=row.detail, alert=row.pk,
        )
        for row in rows.order_by("-started_at")[: MOST + 1]
    ]  # fmt: skip


def _sightings(service: Service, start: datetime, end: datetime, kinds: Collection[str]) -> list[Entry]:
    """Return the cluster's events, grouped by reason and time bucket; a group begins at its first event."""
    seconds = max((end - start).total_seconds() / PARTS, 60)
    rows = Sighting.objects.filter(service=service, kind__in=kinds, at__range=(start, end))
    part = Cast(Floor(Extract("at", "epoch") / seconds), BigIntegerField())
    groups = rows.annotate(part=part).values("part", "kind", "reason", "level")
    groups = groups.annotate(
        first=Min(Least("created_at", "at")), last=Max("at"), times=Sum("count"),
        messages=ArrayAgg("message", order_by="-at"), about=ArrayAgg("object", distinct=True),
    )  # fmt: skip
    columns = ("part", "kind", "reason", "level", "first", "last", "times", "about")
    names = {row: kind for kind, row in SIGHTINGS.items()}
    return [
        entry(
            names[row["kind"]], f"{row['part']}:{row['reason']}:{row['level']}", row["first"], row["last"],
            row["reason"] or "Event", severity="warning" if row["level"] == "warning" else "info",
            detail=row["message"], count=row["times"], objects=row["about"][:MOST_OBJECTS],
        )
        for row in groups.values(*columns, message=F("messages__0")).order_by("-last")[: MOST + 1]
    ]  # fmt: skip
