"""Alert observations about services that take no writes, and about their failovers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from django.db.models import Exists, OuterRef, Q

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.clusters.observations import cluster_key
from anywhere.operations.models import ACTIVE, READ_ONLY_KINDS, Operation
from services.alerting.rules import remedies
from services.core.models import Service, ServiceState, Sighting, Verdict
from services.core.rules.observing.roles import FAILOVER, OUTAGES, TAKEOVER, UNEXPLAINED
from services.core.selectors.service_details import STALE_AFTER

WRITES, FAILOVERS = "writes:", "failover:"
DURING_OPERATION = timedelta(minutes=5)  # an outage is told after so long, even if an operation still runs
SHOWN = timedelta(minutes=10)  # a failover's alert stays open so long
PLANNED = timedelta(minutes=1)  # a takeover so soon after an operation belongs to it
MOVES_NO_LEADER = (*READ_ONLY_KINDS, "back_up", "drill", "probe", "test")  # kinds of operations
AFTER_FAILOVER = "Check the service's timeline and logs to find out why the former leader failed."
ABOUT = ("id", "name", "namespace", "organization_id", "cluster_id", "cluster__name", "package__name", "labels")
STATE = ("reason", "health_code", "health_since", "operation__state", "objects_seen__outage__remedy")


@source
def outages(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the services that take no writes. No node's alert covers them, since it would not name the way out."""
    present = Service.objects.filter(state=ServiceState.PRESENT)
    down = Q(verdict=Verdict.FAILED, health_code__in=OUTAGES)
    for row in present.filter(down, observed_at__gt=now - STALE_AFTER).values(*ABOUT, *STATE):
        if row["operation__state"] not in ACTIVE or now - row["health_since"] > DURING_OPERATION:
            yield Observation(
                row["organization_id"],
                f"{WRITES}{row['id']}",
                since=row["health_since"],
                severity="critical",
                source="health",
                code=row["health_code"],
                title=f"{row['name']} does not accept writes",
                detail=row["reason"],
                next=row["objects_seen__outage__remedy"] or remedies.remedy(row["health_code"]),
                cluster=Subject(row["cluster_id"], row["cluster__name"]),
                service=Subject(row["id"], row["name"]),
                package=row["package__name"],
                labels={**row["labels"], "namespace": row["namespace"]},
                covered_by=(cluster_key(row["cluster_id"]),),
            )
    if ids := {key.removeprefix(WRITES): organization for organization, key in known if key.startswith(WRITES)}:
        doubtful = present.filter(Q(verdict__in=(Verdict.FAILED, Verdict.UNKNOWN)) | Q(objects_seen__has_key="outage"))
        for id_ in ids.keys() - set(map(str, doubtful.filter(pk__in=ids).values_list("pk", flat=True))):
            yield Observation(ids[id_], f"{WRITES}{id_}", is_failing=False)


@source
def failovers(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield each recent takeover that nobody asked for."""
    operations = Operation.objects.filter(
        Q(finished_at=None) | Q(finished_at__gt=OuterRef("at") - PLANNED),
        subject_type="service",
        subject_id=OuterRef("service"),
        created_at__lt=OuterRef("at"),
    ).exclude(kind__in=MOVES_NO_LEADER)
    rows = Sighting.objects.filter(
        Q(reason=FAILOVER) | Q(~Exists(operations), reason=UNEXPLAINED),
        kind=TAKEOVER,
        at__gt=now - SHOWN,
        service__state=ServiceState.PRESENT,
    )
    keys = set()
    for found in rows.values("id", "at", "message", *(f"service__{name}" for name in ABOUT)):
        row = {name: found[f"service__{name}"] for name in ABOUT}
        keys.add(key := f"{FAILOVERS}{found['id']}")
        yield Observation(
            row["organization_id"],
            key,
            since=found["at"],
            source="health",
            code="role.failover",
            title=found["message"],
            detail=f"{row['name']} failed over, as seen at {found['at']:%H:%M:%S} UTC. Clients had to reconnect.",
            next=AFTER_FAILOVER,
            cluster=Subject(row["cluster_id"], row["cluster__name"]),
            service=Subject(row["id"], row["name"]),
            package=row["package__name"],
            labels={**row["labels"], "namespace": row["namespace"]},
        )
    for organization, key in known:
        if key.startswith(FAILOVERS) and key not in keys:
            yield Observation(organization, key, is_failing=False)
