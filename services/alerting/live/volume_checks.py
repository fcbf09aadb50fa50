"""Measures how full the volumes of services are, on clusters without Prometheus."""

from __future__ import annotations

import time
from datetime import datetime

from django.db.models import Q

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.gateway import KubernetesGateway
from services.alerting.models import VolumeCheck
from services.alerting.rules import fullness
from services.alerting.selectors.volume_observations import due_services
from services.core.models import Service
from services.metrics.live import usage, volume_use
from services.metrics.rules import shared_disks
from services.metrics.rules.members import members_of

SECONDS, MOST = 20.0, 200  # the other services stay due
HAS_CLAIMS = Q(objects_seen__claims__0__isnull=False)


def put_off_services_without_volumes(now: datetime) -> None:
    """Set the next check of the due services that have no volume, so that their clusters need no task."""
    ids = due_services(now).filter(objects_seen__claims__0__isnull=True).values_list("pk", flat=True)
    VolumeCheck.objects.bulk_create(
        [VolumeCheck(service_id=id_, due_at=now + fullness.SELDOM) for id_ in ids],
        batch_size=1000, update_conflicts=True, unique_fields=["service"], update_fields=["due_at", "since"],
    )  # fmt: skip


def check(cluster: Cluster, now: datetime) -> None:
    """Measure the volumes of a cluster's due services."""
    ends = time.monotonic() + SECONDS
    due = list(due_services(now).filter(HAS_CLAIMS, cluster=cluster).only("namespace", "objects_seen")[:MOST])
    if not due:
        return
    with open_cluster(access_of(cluster)) as gateways:
        for service in due:
            if time.monotonic() < ends:
                _measure(gateways.kubernetes, cluster, service, now)


def _measure(kubernetes: KubernetesGateway, cluster: Cluster, service: Service, now: datetime) -> None:
    """Store the fullest volume; without a measurement, the last one stands."""
    claims = service.objects_seen["claims"]
    pods = usage.active_pods(kubernetes, service.namespace, members_of(service.objects_seen))
    fills = volume_use.measure(kubernetes, pods or [], [claim["name"] for claim in claims])
    percents = {name: int(100 * used / size) for name, (used, size) in fills.items() if size}
    row = VolumeCheck.objects.filter(service=service).first() or VolumeCheck(service=service)
    if row.since and row.claim not in percents and any(claim["name"] == row.claim for claim in claims):
        row.due_at = now + fullness.SOON  # its pod is down, perhaps because it is full
    elif percents:
        claim = max(percents, key=lambda name: percents[name])
        row.due_at = now + fullness.next_after(percents[claim], row.percent, now - (row.measured_at or now))
        row.claim, row.percent, row.measured_at = claim, percents[claim], now
        row.since = (row.since or now) if fullness.is_almost_full(percents[claim], bool(row.since)) else None
        sizes = {name: size for name, (_, size) in fills.items()}
        row.shares_disk = claim in shared_disks.shared(claims, sizes, cluster.inventory)
    else:
        row.due_at, row.since = now + fullness.SELDOM / 4, None
    row.save()
