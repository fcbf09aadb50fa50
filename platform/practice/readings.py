"""Requests about running pods: validation of exec commands, and resource metrics."""

from __future__ import annotations

import time
from collections.abc import Mapping
from decimal import Decimal

from anywhere.lib import pod_resources
from practice import series
from practice.clock import quantity, stamp
from practice.cluster import SimulatedCluster
from practice.kinds import Obj
from practice.selectors import label_test
from practice.status import ApiError, bad_request


def command_of(pod: Obj, query: Mapping[str, str], headers: Mapping[str, str]) -> tuple[str, ...]:
    """Return the command to run in a container; raise 400 when it cannot be run there, or not over this connection."""
    if headers.get("Upgrade", "").lower() != "websocket":
        raise bad_request("Upgrade request required: a practice cluster runs commands over WebSocket only")
    words = tuple(value for key, value in query.items() if key == "command")
    if not words:
        raise bad_request("you must specify at least 1 command for the container")
    name, meta = query.get("container", ""), pod["metadata"]
    names = [one["name"] for one in pod["spec"]["containers"]]
    if name and name not in names:
        raise bad_request(f"container {name} is not valid for pod {meta['name']}")
    name = name or names[0]
    rows = (pod.get("status") or {}).get("containerStatuses") or []
    if not any(row["name"] == name and "running" in (row.get("state") or {}) for row in rows):
        raise ApiError(500, "InternalError", f'unable to upgrade connection: container not found ("{name}")')
    return words


def _usage(requests: Mapping[str, Decimal], load: float = 0.5) -> dict[str, str]:
    """Return the use under a load, as the simulated Prometheus has it."""
    cpu = float(requests.get("cpu", Decimal("0.01"))) * series.CPU.at(load) * 1000
    memory = float(requests.get("memory", quantity("32Mi"))) * series.MEMORY.at(load) / 1024
    return {"cpu": f"{max(round(cpu), 1)}m", "memory": f"{int(memory)}Ki"}


def metrics(cluster: SimulatedCluster, plural: str, namespace: str | None, name: str, labels: str) -> Obj | None:
    """Return the metrics of all nodes or pods, or of the named one; None when it does not exist."""
    test = label_test(labels)
    rows: list[Obj] = []
    for entry in cluster.store.each(plural, namespace if plural == "pods" else ""):
        if (name and entry.name != name) or (test and not test(entry.labels)):
            continue
        meta: Obj = {"name": entry.name, "labels": entry.labels, "creationTimestamp": stamp()}
        row: Obj = {"metadata": meta, "timestamp": stamp(), "window": "20s"}
        if plural == "nodes":
            row |= {"kind": "NodeMetrics", "usage": _usage(cluster.controllers.capacity.used(entry.name))}
        else:
            pod = entry.obj()
            if (pod.get("status") or {}).get("phase") != "Running":
                continue
            meta["namespace"] = entry.namespace
            load = series.load(cluster.id, entry.namespace, entry.name, time.time())
            row |= {
                "kind": "PodMetrics",
                "containers": [
                    {"name": c["name"], "usage": _usage(pod_resources.requests({"containers": [c]}), load)}
                    for c in pod["spec"]["containers"]
                ],
            }
        rows.append({"apiVersion": "metrics.k8s.io/v1beta1", **row})
    if name:
        return rows[0] if rows else None
    kind = "NodeMetricsList" if plural == "nodes" else "PodMetricsList"
    return {"kind": kind, "apiVersion": "metrics.k8s.io/v1beta1", "metadata": {}, "items": rows}
