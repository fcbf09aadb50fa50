"""Alert source for clusters: reachability, nodes that are not ready, and credentials about to expire."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.clusters.connection import PORTAL
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.kubernetes.health.scheduling import MAINTENANCE_SECONDS
from anywhere.lib.times import parse_time

FRESH = timedelta(seconds=25)  # an inventory counts once: two must agree before a node alert is sent
READ_AGAIN = timedelta(seconds=15)  # early enough for the next run of the task that reads inventories
ENDS_SOON, ENDS_NOW = timedelta(days=7), timedelta(days=1)
NODE_PREFIX = "node:"
PREFIXES = ("cluster:", NODE_PREFIX, "credential:")
COLUMNS = ("organization", "name", "namespace", "reachable", "reachable_since", "unreachable_reason")


def cluster_key(cluster: object) -> str:
    """Return the key of a cluster's alert."""
    return f"cluster:{cluster}"


def node_key(cluster: object, node: str) -> str:
    """Return the key of a node's alert."""
    return f"{NODE_PREFIX}{cluster}:{node}"


@source
def clusters(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield observations of every registered cluster, its nodes and its credential."""
    rows = Cluster.objects.filter(state=ClusterState.REGISTERED).only(*COLUMNS)
    own = [(organization, key) for organization, key in known if key.startswith(PREFIXES)]
    nodes = defaultdict(list)
    for _, key in own:
        if key.startswith(NODE_PREFIX):
            nodes[key.split(":")[1]].append(key)
    refresh_inventories_soon(list(nodes), now)
    registered = {str(row.pk): row for row in rows}
    for row in registered.values():
        if row.reachable is not None:
            yield _reachability(row)
    fresh = rows.filter(reachable=True, inventory_at__gt=now - FRESH).values_list("pk", "inventory__nodes")
    for id_, found in fresh:
        if found is not None and str(id_) in registered:
            yield from _nodes(registered[str(id_)], found, nodes[str(id_)], now)
        elif str(id_) in registered and registered[str(id_)].namespace:  # connected again, for one namespace only
            yield from _nodes(registered[str(id_)], [], nodes[str(id_)], now)
    ending = {one.key: one for one in _credentials(now)}
    yield from ending.values()
    for organization, key in own:
        is_far_from_end = key.startswith("credential:") and key not in ending
        if is_far_from_end or key.split(":")[1] not in registered:
            yield Observation(organization, key, is_failing=False)


def refresh_inventories_soon(ids: Sequence[UUID | str], now: datetime) -> None:
    """Schedule an early read of the inventories of these clusters, unless they were just read."""
    due = Cluster.objects.filter(pk__in=ids, inventory_at__lt=now - READ_AGAIN, inventory_due_at__gt=now + FRESH)
    due.update(inventory_due_at=now)


def _reachability(row: Cluster) -> Observation:
    return Observation(
        row.organization_id,
        cluster_key(row.pk),
        is_failing=not row.reachable,
        since=row.reachable_since,
        severity="critical",
        source="health",
        code="cluster.unreachable",
        title=f"Cluster {row.name} is unreachable",
        detail=row.unreachable_reason,
        next="Check that the cluster is running and that the portal can reach it.",
        cluster=Subject(row.pk, row.name),
    )


def _nodes(
    row: Cluster, nodes: Sequence[Mapping[str, Any]], known: Sequence[str], now: datetime
) -> Iterator[Observation]:
    away = [str(node["name"]) for node in nodes if not node["ready"]]
    excused = {str(node["name"]) for node in nodes if _is_in_maintenance(node, now)}
    for name in away:
        if name in excused and node_key(row.pk, name) not in known:
            continue
        yield Observation(
            row.organization_id,
            node_key(row.pk, name),
            source="health",
            code="cluster.node_away",
            title=f"Node {name} of {row.name} is unreachable",
            detail="Its pods are moved to other nodes where that is possible.",
            next="Check the machine. If it will not come back, delete the node from the cluster.",
            cluster=Subject(row.pk, row.name),
            covered_by=(cluster_key(row.pk),),
        )
    for key in set(known) - {node_key(row.pk, name) for name in away}:
        yield Observation(row.organization_id, key, is_failing=False)


def _is_in_maintenance(node: Mapping[str, Any], now: datetime) -> bool:
    since = parse_time(node.get("maintenance_since"))
    return since is not None and (now - since).total_seconds() < MAINTENANCE_SECONDS


def _credentials(now: datetime) -> Iterator[Observation]:
    rows = Credential.objects.filter(
        purpose=PORTAL, expires_at__lt=now + ENDS_SOON, cluster__state=ClusterState.REGISTERED
    )
    for row in rows.select_related("cluster").defer("secret_blob", "cluster__inventory"):
        assert row.expires_at is not None
        left = row.expires_at - now
        is_renewed = row.renew_at is not None and row.renewed_at is not None
        is_late = row.renewed_at is None or left < (row.expires_at - row.renewed_at) / 2
        noun = "certificate" if row.kind == "client-certificate" else "token"
        yield Observation(
            row.cluster.organization_id,
            f"credential:{row.cluster_id}",
            is_failing=is_late or not is_renewed,
            severity="critical" if left < ENDS_NOW else "warning",
            code="cluster.credential_ends",
            title=f"The {noun} for {row.cluster.name} expires on {row.expires_at:%Y-%m-%d}",
            detail="The portal cannot reach the cluster after that.",
            next="Open the cluster and replace its credential.",
            cluster=Subject(row.cluster_id, row.cluster.name),
        )
