"""Suggests and checks names while a user types; it reads only the portal's rows and the last inventory."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from anywhere.accounts.limits import Limit
from anywhere.accounts.models import Organization
from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster, ClusterState
from catalog import references
from catalog.models import Package, PackageKind, Version
from services.core import errors
from services.core.models import Service, ServiceState, Stack, Volume
from services.core.rules import names as rules
from services.core.rules import stacks
from services.core.selectors import free_names


@dataclass(frozen=True)
class KeptData:
    """Where an install finds the volumes that an uninstalled service or stack of its name has left."""

    cluster: Cluster
    namespace: str
    plan: str


def namespace_for(cluster: Cluster | None, name: str, package: Package | None = None) -> str:
    """Return the namespace to suggest: the only one that may be used, else one named like the service."""
    if package and (required := rules.required_namespace(package.provider.slug, package.name)):
        return required
    if cluster is not None and cluster.access_mode == "namespace":
        return cluster.namespace
    return name


def suggest_names(
    organization: Organization, *, package: str = "", name: str = "", cluster: str = "", namespace: str = ""
) -> dict[str, Any]:
    """Return {suggested, name: {available, reason}, namespace: {suggested, exists, reason}, kept}."""
    where = _cluster(organization, cluster)
    offered = Package.objects.filter(kind=PackageKind.STACK, latest__isnull=False).select_related("latest")
    found = references.find(offered, [package])[package] if package else []
    if found and found[0].latest is not None:
        return _suggest_stack_names(organization, found[0].latest, where, name, namespace)
    present = Service.objects.filter(organization=organization, state="present")
    if where is not None:
        present = present.filter(cluster=where)
    suggested = rules.suggest(package.rpartition("/")[2] or "service", set(present.values_list("name", flat=True)))
    chosen = name or suggested
    meant = references.find(Package.objects.all(), [package])[package] if package else []
    former = Q(service__name=chosen, service__package__in=meant)
    kept = _kept_data(organization, former, "service__plan", where, namespace)
    package_id = (meant[0].provider.slug, meant[0].name) if len(meant) == 1 else ("", "")
    required = rules.required_namespace(*package_id)
    space = namespace or required or _suggested_namespace(where, chosen, kept)
    reason = rules.problem_with_name(chosen)
    if reason is None and where is not None:
        reason = _detail(free_names.name_conflict(where, space, [chosen]))
    document = _document(where, suggested, chosen, space, reason, kept)
    if required:
        problem = rules.problem_with_place(*package_id, space) or document["namespace"]["reason"]
        document["namespace"] |= {"suggested": required, "reason": problem}
    return document


def suggest_names_within(limit: Limit, organization: Organization, typed: Mapping[str, str]) -> dict[str, Any]:
    """Like `suggest_names`, for a member who is limited to one place: it looks at no other."""
    place = {"cluster": str(limit.cluster_id), "namespace": limit.namespace}
    document = suggest_names(organization, **{**typed, **place})
    document["namespace"]["suggested"] = limit.namespace
    if typed.get("namespace", "") not in ("", limit.namespace):
        document["namespace"] |= {"exists": None, "reason": f"You are limited to the namespace {limit.namespace}."}
    if document["kept"] and document["kept"]["cluster"] != limit.cluster_id:
        document["kept"] = None
    return document


def _kept_data(
    organization: Organization, former: Q, plan_field: str, where: Cluster | None, namespace: str
) -> KeptData | None:
    """Return where these former services' volumes can be reused: on the chosen cluster, else the newest location.

    Volumes outlive the connection that left them, and are found through any other connection to the same cluster.
    """
    volumes = Volume.objects.filter(former, organization=organization, service__state=ServiceState.UNINSTALLED)
    if namespace:
        volumes = volumes.filter(namespace=namespace)
    left = volumes.order_by("-created_at").values_list("cluster", "namespace", "service__name", plan_field)
    places = []
    for cluster_id, space, name, plan in dict.fromkeys(left):
        same = clusters.registrations(Cluster.objects.defer("inventory").get(pk=cluster_id))
        connected = same.filter(organization=organization, state=ClusterState.REGISTERED).defer("inventory")
        for cluster in sorted(connected, key=lambda one: one.pk != cluster_id):
            if not _namespace_restriction(cluster, space) and not free_names.name_conflict(cluster, space, [name]):
                places.append(KeptData(cluster, space, plan))
    return next((place for place in places if place.cluster == where), places[0] if places else None)


def _suggested_namespace(where: Cluster | None, name: str, kept: KeptData | None) -> str:
    return kept.namespace if kept and where in (None, kept.cluster) else namespace_for(where, name)


def _document(
    where: Cluster | None, suggested: str, chosen: str, space: str, reason: str | None, kept: KeptData | None
) -> dict[str, Any]:
    return {
        "suggested": suggested,
        "name": {"available": reason is None, "reason": reason},
        "namespace": {
            "suggested": _suggested_namespace(where, chosen, kept),
            "exists": _exists(where, space),
            "reason": rules.problem_with_namespace(space) or _namespace_restriction(where, space),
        },  # fmt: skip
        "kept": {"cluster": kept.cluster.pk, "namespace": kept.namespace, "plan": kept.plan} if kept else None,
    }


def _suggest_stack_names(
    organization: Organization, version: Version, where: Cluster | None, name: str, namespace: str
) -> dict[str, Any]:
    """Like `suggest_names`, for a stack, whose services are named after it."""
    members = [member["name"] for member in version.definition["members"]]
    known = Stack.objects.filter(organization=organization, state="present")
    suggested = rules.suggest(version.package.name, set(known.values_list("name", flat=True)))
    chosen = name or suggested
    former = Q(service__stack__name=chosen, service__stack__package=version.package_id)
    kept = _kept_data(organization, former, "service__stack__plan", where, namespace)
    space = namespace or _suggested_namespace(where, chosen, kept)
    reason = stacks.problem_with_name(chosen, members)
    if reason is None and where is not None:
        if known.filter(cluster=where, namespace=space, name=chosen).exists():
            reason = errors.stack_name_taken(chosen, space, where.name).detail
        else:
            called = [stacks.member_name(chosen, member) for member in members]
            reason = _detail(free_names.name_conflict(where, space, called))
    return _document(where, suggested, chosen, space, reason, kept)


def _detail(conflict: errors.ServiceNameTaken | None) -> str | None:
    return conflict.detail if conflict else None


def _cluster(organization: Organization, text: str) -> Cluster | None:
    rows = Cluster.objects.filter(organization=organization).exclude(state__in=("removed", "removing"))
    return next((c for c in rows if text in (c.name, str(c.pk))), None) if text else None


def _exists(cluster: Cluster | None, namespace: str) -> bool | None:
    if cluster is None or not cluster.inventory:
        return None
    seen = any(n["name"] == namespace for n in cluster.inventory.get("namespaces") or [])
    return seen or Service.objects.filter(cluster=cluster, namespace=namespace, state="present").exists()


def _namespace_restriction(cluster: Cluster | None, namespace: str) -> str | None:
    if cluster is not None and cluster.access_mode == "namespace" and namespace != cluster.namespace:
        return f"The access to {cluster.name} is restricted to {cluster.namespace}."
    return None
