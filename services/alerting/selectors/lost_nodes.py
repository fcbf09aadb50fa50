"""Which alerts of clusters and nodes explain what is wrong with a service."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any
from uuid import UUID

from anywhere.alerts.rules.lifecycle import LASTING
from anywhere.alerts.selectors import covering_alerts
from anywhere.clusters.models import Cluster
from anywhere.clusters.observations import FRESH, NODE_PREFIX, cluster_key, node_key, refresh_inventories_soon
from anywhere.kubernetes.health.pods import NODE_LOST
from services.core.models import Service

COLUMNS = ("id", "cluster_id", "health_code", "health_since")
Row = Mapping[str, Any]


def wider_causes(services: Collection[Row], now: datetime) -> dict[UUID, tuple[str, ...]]:
    """Return the keys of the causes that may cover each service; the rows have the COLUMNS.

    A service that waits for the inventory to name its lost node is left out. Recovered nodes count too, since their
    pods recover later.
    """
    if not services:
        return {}
    inventories = Cluster.objects.filter(pk__in={row["cluster_id"] for row in services})
    found = inventories.values_list("pk", "inventory__nodes", "inventory_at")
    away = {id_: {str(node["name"]) for node in nodes or [] if not node["ready"]} for id_, nodes, _ in found}
    clusters = {cluster for cluster, nodes in away.items() if nodes}
    node_alerts = covering_alerts(now).filter(key__startswith=NODE_PREFIX)
    with_alert = set(filter(None, node_alerts.values_list("cluster_id", flat=True)))
    fresh = {id_ for id_, _, at in found if at and at > now - FRESH}
    explained = clusters & (with_alert | fresh)  # an older inventory makes no alert that could cover a service
    waiting = {row["id"]: row["cluster_id"] for row in services if _waits_for_inventory(row, explained, now)}
    refresh_inventories_soon(sorted(set(waiting.values())), now)
    clusters |= with_alert
    used = _nodes_used([row["id"] for row in services if row["cluster_id"] in clusters])
    return {
        row["id"]: _keys(row["cluster_id"], used.get(row["id"], set()), away.get(row["cluster_id"], set()))
        for row in services
        if row["id"] not in waiting
    }


def _keys(cluster: UUID, used: set[str], away: set[str]) -> tuple[str, ...]:
    """Return the alert keys of the cluster and of the nodes in use, nodes that are not ready first."""
    return cluster_key(cluster), *(node_key(cluster, name) for name in [*sorted(used & away), *sorted(used - away)])


def _nodes_used(ids: list[UUID]) -> dict[UUID, set[str]]:
    """Return the nodes on which pods of these services were seen."""
    found = Service.objects.filter(pk__in=ids).values_list("pk", "objects_seen__workloads")
    return {
        id_: {str(pod.get("node")) for workload in workloads or [] for pod in workload.get("pods") or []}
        for id_, workloads in found
    }


def _waits_for_inventory(row: Row, explained: Collection[UUID], now: datetime) -> bool:
    """Return whether a lost node explains the failure, but no alert of its cluster names one yet."""
    if row["health_code"] != NODE_LOST or row["cluster_id"] in explained:
        return False
    return row["health_since"] is not None and now - row["health_since"] < LASTING
