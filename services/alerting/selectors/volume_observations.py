"""Alert observations about volumes that are almost full. With a Prometheus, the packages' rules report them."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from django.db.models import F, Q, QuerySet

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.clusters.observations import cluster_key
from services.alerting.models import VolumeCheck
from services.alerting.rules import fullness, remedies
from services.core.models import Service, ServiceState, Verdict
from services.core.selectors.service_details import volume_sizes
from services.metrics.rules import shared_disks
from services.metrics.selectors.monitoring import may_have_endpoint

PREFIX = "volume:"
RUNNING = (Verdict.HEALTHY, Verdict.DEGRADED, Verdict.FAILED)


def _measured_clusters() -> QuerySet[Cluster]:
    return Cluster.objects.filter(state=ClusterState.REGISTERED, is_practice=False).exclude(may_have_endpoint())


def due_services(now: datetime) -> QuerySet[Service]:
    """Return the services whose volumes are to be measured, the longest due first."""
    return Service.objects.filter(
        Q(volume_check=None) | Q(volume_check__due_at__lte=now),
        state=ServiceState.PRESENT,
        verdict__in=RUNNING,
        cluster__in=_measured_clusters().exclude(reachable=False),
    ).order_by(F("volume_check__due_at").asc(nulls_first=True))


def how_to_expand(service: Service, claims: list[str]) -> str:
    """Return the advice for full volumes, with the command if the package says which value sizes them."""
    found = next((one for one in volume_sizes(service) if set(claims) & set(one["claims"])), None)
    return remedies.expansion(service.name, found["path"], found["larger"]) if found else remedies.EXPAND


@source
def full_volumes(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the services with a volume that is almost full."""
    rows = VolumeCheck.objects.filter(
        since__isnull=False, service__state=ServiceState.PRESENT, service__cluster__in=_measured_clusters()
    ).exclude(service__verdict=Verdict.SUSPENDED)
    keys = set()
    for row in rows.select_related("service__cluster", "service__package").defer("service__cluster__inventory"):
        service, percent = row.service, row.percent or 0
        keys.add(key := f"{PREFIX}{service.pk}")
        shares = f" It {shared_disks.SHARES}." if row.shares_disk else ""
        yield Observation(
            service.organization_id,
            key,
            since=row.since,
            severity="critical" if percent >= fullness.CRITICAL and not row.shares_disk else "warning",
            source="health",
            code="storage.almost_full",
            title=f"A volume of {service.name} is almost full",
            detail=f"{row.claim} is {percent} % full.{shares} When it is full, the service cannot write.",
            next=shared_disks.ADVICE if row.shares_disk else how_to_expand(service, [row.claim]),
            cluster=Subject(service.cluster_id, service.cluster.name),
            service=Subject(service.pk, service.name),
            package=service.package.name,
            labels={**service.labels, "namespace": service.namespace},
            covered_by=(cluster_key(service.cluster_id),),
        )
    for organization, key in known:
        if key.startswith(PREFIX) and key not in keys:
            yield Observation(organization, key, is_failing=False)
