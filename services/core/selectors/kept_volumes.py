"""Volumes that outlived their service."""

from __future__ import annotations

from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import Organization, User
from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster, ClusterState
from services.core.models import ReleaseState, Service, ServiceState, Volume


def list_volumes(organization: Organization, **filters: str) -> QuerySet[Volume]:
    """Return the volumes an organization keeps, newest first; filters: cluster (name or id), q.

    Volumes that a new service with the old name has reused belong to that service and are excluded.
    """
    rows = unused_volumes().filter(organization=organization)
    if cluster := filters.get("cluster"):
        same = [c.pk for c in Cluster.objects.filter(organization=organization) if cluster in (c.name, str(c.pk))]
        rows = rows.filter(cluster__in=same)
    if text := filters.get("q"):
        rows = rows.filter(Q(name__icontains=text) | Q(service__name__icontains=text) | Q(namespace__icontains=text))
    return rows


def unused_volumes() -> QuerySet[Volume]:
    """Return the volumes that no service uses, as far as the portal knows."""
    same_cluster = Q(cluster=OuterRef("cluster")) | (
        Q(cluster__identity=OuterRef("cluster__identity")) & ~Q(cluster__identity="")
    )
    found_again = (
        Service.objects.filter(same_cluster, namespace=OuterRef("namespace"), name=OuterRef("service__name"))
        .filter(state=ServiceState.PRESENT)
        .exclude(release=ReleaseState.NONE)
        .exclude(pk=OuterRef("service"))  # the service that dropped the volume in a change
    )
    rows = Volume.objects.select_related("organization", "cluster", "service__package", "operation")
    return rows.filter(~Exists(found_again))


def get_volume(user: User | None, volume_id: Any, *, to: access.To = "view") -> Volume:
    """Return the volume if the user has this permission in its organization; otherwise it appears not to exist."""
    return access.get_row(unused_volumes(), user, volume_id, to=to)


def registration_for(volume: Volume) -> Cluster:
    """Return the registration to reach a volume through: its own, or its organization's newer one of that cluster."""
    if volume.cluster.state != ClusterState.REMOVED:
        return volume.cluster
    again = clusters.registrations(volume.cluster).filter(organization=volume.organization_id)
    return again.order_by("-created_at").first() or volume.cluster
