"""Whether the name of a release is free on a physical cluster, which several registrations may lead to."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.lib.locks import lock_until_commit
from anywhere.operations.models import ACTIVE
from services.core import errors
from services.core.models import ReleaseState, Service, ServiceState, Volume

_HOLDS = ("release", "applied_generation", "operation__state")  # these determine whether a service holds its name


def lock_namespace(cluster: Cluster, namespace: str) -> None:
    """Wait until no other transaction is taking a name in this namespace of the physical cluster.

    To be called in a transaction, before `name_conflict`: its result holds until the transaction ends.
    """
    lock_until_commit(f"{cluster.identity or cluster.server} {namespace}")


def name_conflict(
    cluster: Cluster, namespace: str, names: Sequence[str], apart_from: Collection[UUID] = (), *, waiting: bool = True
) -> errors.ServiceNameTaken | None:
    """Return why one of the names cannot be used, None when all are free; no other organization's data is named.

    A service of another registration holds its name once it has a release and, with `waiting`, while it has an active
    operation. A refused install holds its name only within its own registration.
    """
    columns = ("pk", "organization", "state", "shares__namespace")
    everywhere = clusters.registrations(cluster, removed=True).values(*columns)
    is_shared = any(one["shares__namespace"] == namespace for one in everywhere)
    if is_shared and namespace in clusters.guest_namespaces(cluster):
        return errors.namespace_of_guest(namespace)
    present = {one["pk"] for one in everywhere if one["state"] != ClusterState.REMOVED}
    rows = Service.objects.filter(cluster__in=present, namespace=namespace, name__in=names, state=ServiceState.PRESENT)
    holders = rows.exclude(pk__in=apart_from).order_by("name")
    for service in holders.values("name", "organization_id", "cluster_id", "cluster__name", *_HOLDS):
        own = service["cluster_id"] == cluster.pk
        if not own and not _holds_name(service, waiting=waiting):
            continue
        if service["organization_id"] != cluster.organization_id:
            return errors.release_of_other_organization()
        if own:
            return errors.service_name_taken(service["name"], namespace, cluster.name)
        return errors.service_name_taken_elsewhere(service["name"], namespace, cluster.name, service["cluster__name"])
    others = {one["pk"] for one in everywhere if one["organization"] != cluster.organization_id}
    if others and Volume.objects.filter(cluster__in=others, namespace=namespace, service__name__in=names).exists():
        return errors.data_of_other_organization()
    return None


def is_namespace_in_use(cluster: Cluster, namespace: str) -> bool:
    """Return whether any organization has a service, a kept volume or a share in a namespace of the cluster."""
    place = {"cluster__in": clusters.registrations(cluster, removed=True), "namespace": namespace}
    has_service = Service.objects.filter(**place).exclude(state=ServiceState.UNINSTALLED).exists()
    return has_service or Volume.objects.filter(**place).exists() or namespace in clusters.guest_namespaces(cluster)


def _holds_name(service: Mapping[str, Any], *, waiting: bool) -> bool:
    """Return whether a service of another registration has a release, or with `waiting` may soon have one."""
    if service["release"] != ReleaseState.NONE or service["applied_generation"] > 0:
        return True
    return waiting and service["operation__state"] in ACTIVE


def claim_conflict(cluster: Cluster, namespace: str, claims: Collection[str]) -> errors.ServiceNameTaken | None:
    """Return why a new release cannot use existing volume claims, None when it can.

    Releases with different names may produce the same claim names.
    """
    found = claims and _volumes_of_others(cluster, namespace).filter(name__in=claims).exists()
    return errors.claims_of_other_organization() if found else None


def _volumes_of_others(cluster: Cluster, namespace: str) -> QuerySet[Volume]:
    """Return the volumes that other organizations keep in the namespace, even after they removed the cluster."""
    everywhere = clusters.registrations(cluster, removed=True)
    rows = Volume.objects.filter(cluster__in=everywhere, namespace=namespace)
    return rows.exclude(organization=cluster.organization_id)
