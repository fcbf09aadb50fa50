"""Database queries for the clusters and services to watch."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.health.sentences import sentence
from anywhere.lib.errors import AppError
from services.core.models import ReleaseState, Revision, Service, ServiceState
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
    rows = present.annotate(was_applied=Exists(revisions)).values_list(
        "id", "cluster_id", "namespace", "name", "applied_generation", "created_at",
        "verdict", "health_code", "reason", "health_since", "operation__state", "operation__kind",
        "operation__error__title", "release", "was_applied",
    )  # fmt: skip
    for row in rows.iterator(2000):
        id_, cluster, namespace, name, applied, created, verdict, code, reason, since, *operation = row
        *operation, release, was_applied = operation
        is_unmarked = release == ReleaseState.UNMARKED or (release == ReleaseState.NONE and applied > 0)
        failure = "" if was_applied else _failure(*operation)
        wanted = WatchedService(id_, namespace, name, applied > 0, created, failure, is_unmarked)
        found[cluster].append((wanted, ShownHealth(verdict, code, reason, since)))
    return found


def _failure(state: str | None, kind: str | None, title: Any) -> str:
    """Return why the install failed; "" unless the last operation was a failed install."""
    if state != "failed" or kind not in INSTALLS:
        return ""
    return sentence(str(title or "The operation failed"))
