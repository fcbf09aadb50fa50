"""Access checks: the only way to look up a cluster by id."""

from __future__ import annotations

from typing import Any

from django.db.models import Q

from anywhere.accounts import access
from anywhere.accounts.models import Organization, User
from anywhere.clusters import errors
from anywhere.clusters.models import Cluster, Join
from anywhere.clusters.selectors import present
from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.ids import uuid_of


def get_cluster(user: User | None, cluster_id: Any, *, to: access.To = "view") -> Cluster:
    """Return the cluster if the user's role in its organization allows `to`; NotFoundFault for non-members."""
    cluster = access.get_row(present(), user, cluster_id, to=to)
    if to != "view":
        access.check_unlimited(user, cluster.organization_id)
    return cluster


def get_join(organization: Organization, join_id: Any) -> Join:
    """Return the join if it belongs to this organization; raise NotFoundFault otherwise."""
    return access.found(Join.objects.select_related("organization").filter(organization=organization, pk=join_id))


def get_cluster_by_name(organization: Organization, id_or_name: str) -> Cluster:
    """Return the organization's cluster of this id or name; NotFoundFault when there is none."""
    by_id = Q(pk=id_) if (id_ := uuid_of(id_or_name)) else Q()
    found = present().filter(Q(name=id_or_name) | by_id, organization=organization)
    if not found:
        raise errors.cluster_not_found(id_or_name)
    return max(found, key=lambda cluster: cluster.name == id_or_name)


def check_filter(organization: Organization, id_or_name: str) -> None:
    """Raise InvalidRequest when a list is filtered by a cluster that the organization never had."""
    rows = Cluster.objects.filter(organization=organization)
    wanted = Q(pk=id_or_name) if uuid_of(id_or_name) else Q(name=id_or_name)
    if id_or_name and not rows.filter(wanted).exists():
        names = present().filter(organization=organization).order_by("name").values_list("name", flat=True)
        raise InvalidRequest.of_field("cluster", errors.cluster_not_found(id_or_name, list(names)).detail)
