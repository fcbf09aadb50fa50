"""What the probe adds to an install of PostgreSQL, Kafka and Cassandra. On the cluster of $KUBECONFIG."""

from __future__ import annotations

import os
import statistics
import time
from collections.abc import Iterator
from datetime import datetime
from typing import Any

from tests.bench.cluster import kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result

PAIRS, GOAL_SECONDS = int(os.environ.get("ANYWHERE_BENCH_PAIRS", "5")), 1.0
GOAL_RATIO = 3
OTHERS = {"kafka": "Probe of Kafka", "cassandra": "Probe of Cassandra"}


def measure() -> Iterator[Result]:
    """Yield the median duration of the step `probe`."""
    if not os.environ.get("KUBECONFIG"):
        print("  probe: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (_, client), some_namespace() as space:
        pairs = [(_probe(client, space, f"db{number}"), _query(space, f"db{number}")) for number in range(PAIRS)]
        others = {package: _probe(client, space, package, package) for package in OTHERS}
    ours, peer = map(statistics.median, zip(*pairs, strict=True))
    note = f"peer: kubectl exec of one query; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    yield Result("Probe of PostgreSQL", ours, peer, "s", f"≤ {GOAL_SECONDS:g} s", ours <= GOAL_SECONDS, note)
    for package, seconds in others.items():
        name, met = OTHERS[package], seconds <= ours * GOAL_RATIO
        yield Result(name, seconds, ours, "s", f"ratio ≤ {GOAL_RATIO}", met, "peer: that of PostgreSQL; one install")


def _probe(client: Any, space: str, name: str, package: str = "postgresql") -> float:
    body = {"package": package, "name": name, "cluster": "real", "namespace": space, "plan": "small"}
    ended = wait_for(client, client.post("/api/v1/organizations/home/services/", json=body), pause=0.5)
    step = next(step for step in ended["steps"] if step["name"] == "probe")
    assert step["state"] == "done", step
    return (datetime.fromisoformat(step["finished_at"]) - datetime.fromisoformat(step["started_at"])).total_seconds()


def _query(space: str, name: str) -> float:
    began = time.monotonic()
    kubectl("-n", space, "exec", f"{name}-0", "-c", "postgresql", "--", "psql", "-U", "postgres", "-c", "SELECT 1")
    return time.monotonic() - began
