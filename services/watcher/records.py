"""Database queries for the clusters and services to watch."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.health.sentences import sentence
from anywhere.lib.errors import AppError
from catalog.models import Version
from catalog.rules.values import overlay
from services.core.models import ReleaseState, Revision, Service, ServiceState
from services.core.rules.observing import roles
from services.watcher.health_updates import ShownHealth
from services.watcher.object_cache import WatchedService

INSTALLS = ("install", "retry", "change")  # kinds that may install a service that has never run
WATCHED = (ClusterState.REGISTERED, ClusterState.REMOVING)


@dataclass(frozen=True)
class WatchTarget:
    """A cluster to watch. `stamp` changes when the watcher has to reconnect."""

    id: UUID
    stamp: str
    namespace: str  # "" for the whole cluster
    reachable: bool | None
    reachable_since: datetime | None = field(default=None, compare=False)
    zones: dict[str, str] = field(default_factory=dict, compare=False)


def watched_clusters() -> QuerySet[Cluster]:
    """Return the registered clusters that have a credential."""
    return Cluster.objects.filter(state__in=WATCHED, credentials__purpose="portal")


def targets(clusters: Collection[UUID]) -> list[WatchTarget]:
    """Return those of the clusters that are to be watched."""
    stored = Credential.objects.filter(purpose="portal", cluster__in=clusters)
    credentials = {
        row["cluster_id"]: f"{row['id']}:{row['renewed_at']}:{row['expires_at']}"
        for row in stored.values("cluster_id", "id", "renewed_at", "expires_at")
    }
    rows = Cluster.objects.filter(state__in=WATCHED, id__in=list(credentials)).values_list(
        "id", "server", "namespace", "access_mode", "reachable", "reachable_since", "insecure_skip_tls_verify",
        "inventory__nodes",
    )  # fmt: skip
    found = []
    for id_, server, namespace, mode, reachable, since, insecure, nodes in rows:
        zones = {n.get("name", ""): n.get("zone") or "" for n in nodes or [] if isinstance(n, dict)}
        stamp = f"{server} {insecure} {credentials[id_]}"
        found.append(WatchTarget(id_, stamp, namespace if mode == "namespace" else "", reachable, since, zones))
    return found


def access_for(cluster: UUID) -> ClusterAccess | AppError:
    """Return the access to a cluster, or the error that prevents it."""
    try:
        return access_of(Cluster.objects.get(pk=cluster))
    except AppError as error:
        return error
    except Cluster.DoesNotExist:
        return AppError("The cluster is gone.", code="cluster.gone")


def services_by_cluster(clusters: Iterable[UUID]) -> dict[UUID, list[tuple[WatchedService, ShownHealth]]]:
    """Return the services to watch, by cluster, each with its stored health."""
    found: dict[UUID, list[tuple[WatchedService, ShownHealth]]] = {cluster: [] for cluster in clusters}
    revisions = Revision.objects.filter(service=OuterRef("pk"))
    present = Service.objects.filter(state=ServiceState.PRESENT, cluster_id__in=list(found))
    rows: QuerySet[Service, Any] = present.annotate(was_applied=Exists(revisions)).values_list(
        "id", "cluster_id", "namespace", "name", "applied_generation", "created_at",
        "verdict", "health_code", "reason", "health_since", "operation__state", "operation__kind",
        "operation__error__title", "release", "was_applied", "version_id", "package__latest_id",
        "probe_verdict", "probe_reason",
    )  # fmt: skip
    versions = {}
    for row in rows.iterator(2000):
        id_, cluster, namespace, name, applied, created, verdict, code, reason, since, *operation = row
        *operation, release, was_applied, version, latest, probe_verdict, probe_reason = operation
        versions[id_] = (version, latest)
        is_unmarked = release == ReleaseState.UNMARKED or (release == ReleaseState.NONE and applied > 0)
        failure = "" if was_applied else _failure(*operation)
        wanted = WatchedService(
            id_, namespace, name, applied > 0, created, failure, is_unmarked, probed=(probe_verdict, probe_reason)
        )
        found[cluster].append((wanted, ShownHealth(verdict, code, reason, since)))
    more = _roles(versions)
    return {
        cluster: [(replace(one, **more[one.id]) if one.id in more else one, shown) for one, shown in services]
        for cluster, services in found.items()
    }


def _roles(versions: Mapping[UUID, tuple[UUID, UUID | None]]) -> dict[UUID, dict[str, Any]]:
    """Return the fields about roles of the services that have any, given their own and their package's latest version.

    A version without `role` borrows that of the latest.
    """
    used = Version.objects.filter(pk__in={id_ for pair in versions.values() for id_ in pair if id_})
    entries = dict(used.filter(definition__has_key="role").values_list("pk", "definition__role"))
    declared = {
        id_: found
        for id_, (own, latest) in versions.items()
        if (found := entries.get(own) or entries.get(latest or own))
    }
    charts = used.filter(pk__in={versions[id_][0] for id_ in declared}).only("definition", "values", "plans").in_bulk()
    rows = Service.objects.filter(pk__in=list(declared)).values_list(
        "id", "name", "namespace", "plan", "values", "objects_seen__leaders",
        "operation_id", "operation__kind", "operation__state",
    )  # fmt: skip
    found = {}
    for id_, name, namespace, plan, values, leaders, operation, kind, state in rows:
        chart = charts[versions[id_][0]]
        merged = overlay([chart.values, *(one["values"] for one in chart.plans if one["name"] == plan), values])
        rules = roles.declared({**chart.definition, "role": declared[id_]}, merged, name)
        found[id_] = {
            "roles": rules,
            "stall_probe": roles.stall_probe(chart.definition, merged, name, namespace, rules),
            "lacks_failover": roles.lacks_failover(chart.definition, merged),
            "leaders": leaders or {},
            "procedure": str(operation) if (kind, state) == ("procedure", "succeeded") else "",
        }
    return found


def _failure(state: str | None, kind: str | None, title: Any) -> str:
    """Return why the install failed; "" unless the last operation was a failed install."""
    if state != "failed" or kind not in INSTALLS:
        return ""
    return sentence(str(title or "The operation failed"))
