"""What alerts hear of services: the verdicts that the watcher wrote."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.clusters.models import Cluster
from anywhere.clusters.observations import cluster_key, look_again, node_key
from anywhere.operations.models import ACTIVE
from services.models import Service, ServiceState, Verdict
from services.rules import remedies
from services.selectors.attention import NOT_INSTALLED
from services.selectors.service_details import STALE_AFTER

PREFIX = "service:"
NODE_LOST = "pod.node_lost"
NODE_KNOWN_AFTER = timedelta(minutes=2)  # until then an inventory that names the lost node is waited for
BAD = {Verdict.FAILED: ("critical", "has failed"), Verdict.DEGRADED: ("warning", "is degraded")}
GOOD = (Verdict.HEALTHY, Verdict.SUSPENDED)
COLUMNS = (
    "id", "name", "namespace", "organization_id", "state", "verdict", "reason", "health_code", "health_since",
    "observed_at", "cluster_id", "cluster__name", "cluster__reachable", "package__name", "operation__state",
    "operation__finished_at", "labels",
)  # fmt: skip
Row = Mapping[str, Any]


@source
def services(known: Known, now: datetime) -> Iterator[Observation]:
    """Return the services that fail, those with an alert that are well again, and those on clusters that are away."""
    present = Service.objects.filter(state=ServiceState.PRESENT)
    bad = list(present.filter(verdict__in=BAD).exclude(health_code=NOT_INSTALLED).values(*COLUMNS))
    away = present.filter(cluster__reachable=False, cluster__state="registered")
    for row in away.values("id", "name", "namespace", "organization_id", "cluster_id", "package__name", "labels"):
        yield Observation(
            row["organization_id"],
            _key(row["id"]),
            is_failing=None,
            service=Subject(row["id"], row["name"]),
            package=row["package__name"],
            labels={**row["labels"], "namespace": row["namespace"]},
            covered_by=(cluster_key(row["cluster_id"]),),
        )
    nodes = _nodes_away(bad)
    seen = [row for row in bad if _is_seen(row, now)]
    waiting = {row["id"]: row["cluster_id"] for row in seen if _waits_for_inventory(row, nodes, now)}
    look_again(sorted(set(waiting.values())), now)
    used = _nodes_used([row["id"] for row in seen if nodes.get(row["cluster_id"])])
    for row in seen:
        if row["id"] not in waiting:
            yield _failing(row, used.get(row["id"], set()) & nodes.get(row["cluster_id"], set()))
    yield from _well(known, now)


def _key(service: UUID) -> str:
    return f"{PREFIX}{service}"


def _is_seen(row: Row, now: datetime) -> bool:
    """Return whether the verdict counts: it is fresh, and no operation is changing the service."""
    is_fresh = row["observed_at"] is not None and now - row["observed_at"] < STALE_AFTER
    return is_fresh and row["cluster__reachable"] is not False and row["operation__state"] not in ACTIVE


def _failing(row: Row, nodes_away: set[str]) -> Observation:
    """Return the observation of a service that fails; `nodes_away` have pods of it."""
    severity, says = BAD[Verdict(row["verdict"])]
    times = [time for time in (row["health_since"], row["operation__finished_at"]) if time is not None]
    return Observation(
        row["organization_id"],
        _key(row["id"]),
        since=max(times, default=None),
        severity=severity,
        source="health",
        code=row["health_code"],
        title=f"{row['name']} {says}",
        detail=row["reason"],
        next=remedies.remedy(row["health_code"]),
        cluster=Subject(row["cluster_id"], row["cluster__name"]),
        service=Subject(row["id"], row["name"]),
        package=row["package__name"],
        labels={**row["labels"], "namespace": row["namespace"]},
        covered_by=(
            cluster_key(row["cluster_id"]),
            *(node_key(row["cluster_id"], name) for name in sorted(nodes_away)),
        ),
    )


def _well(known: Known, now: datetime) -> Iterator[Observation]:
    """Return the services with an alert that are seen well, or are not wanted any more."""
    ids = {key.removeprefix(PREFIX): organization for organization, key in known if key.startswith(PREFIX)}
    found = {str(row["id"]): row for row in Service.objects.filter(pk__in=list(ids)).values(*COLUMNS)}
    for id_, organization in ids.items():
        row = found.get(id_)
        is_gone = row is None or row["state"] != ServiceState.PRESENT
        if is_gone or (row is not None and row["verdict"] in GOOD and _is_seen(row, now)):
            yield Observation(organization, f"{PREFIX}{id_}", is_failing=False)


def _nodes_away(rows: list[dict[str, Any]]) -> dict[UUID, set[str]]:
    """Return the nodes that are away by cluster, of the clusters where services fail."""
    found = Cluster.objects.filter(pk__in={row["cluster_id"] for row in rows}).values_list("pk", "inventory__nodes")
    return {id_: {str(node["name"]) for node in nodes or [] if not node["ready"]} for id_, nodes in found}


def _nodes_used(ids: list[UUID]) -> dict[UUID, set[str]]:
    """Return the nodes on which pods of these services were seen."""
    found = Service.objects.filter(pk__in=ids).values_list("pk", "objects_seen__workloads")
    return {
        id_: {str(pod.get("node")) for workload in workloads or [] for pod in workload.get("pods") or []}
        for id_, workloads in found
    }


def _waits_for_inventory(row: Row, nodes: Mapping[UUID, set[str]], now: datetime) -> bool:
    """Return whether a lost node explains the failure, but the inventory does not know of it yet."""
    if row["health_code"] != NODE_LOST or nodes.get(row["cluster_id"]):
        return False
    return row["health_since"] is not None and now - row["health_since"] <= NODE_KNOWN_AFTER
