"""What the probe of PostgreSQL, Kafka and Cassandra adds to an install and costs at rest. Needs $KUBECONFIG."""

from __future__ import annotations

import os
import statistics
import time
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from tests.bench.cluster import kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result

PAIRS, GOAL_SECONDS = int(os.environ.get("ANYWHERE_BENCH_PAIRS", "5")), 1.0
GOAL_RATIO = 3
WARM_SECONDS, REST_SECONDS = 45, 120
PROCESSOR_TIME = "cd /sys/fs/cgroup; cat cpuacct/cpuacct.usage 2>/dev/null || cat cpu.stat"  # cgroup v1 and v2
OTHERS = {"kafka": "Probe of Kafka", "cassandra": "Probe of Cassandra"}


def measure() -> Iterator[Result]:
    """Yield the median duration of the step `probe`."""
    if not os.environ.get("KUBECONFIG"):
        print("  probe: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (_, client), some_namespace() as space:
        pairs = [(_probe(client, space, f"db{number}"), _query(space, f"db{number}")) for number in range(PAIRS)]
        others = {package: _probe(client, space, package, package) for package in OTHERS}
        at_rest = _at_rest(space, {"PostgreSQL": "db0", "Kafka": "kafka", "Cassandra": "cassandra"})
    ours, peer = map(statistics.median, zip(*pairs, strict=True))
    note = f"peer: kubectl exec of one query; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    yield Result("Probe of PostgreSQL", ours, peer, "s", f"≤ {GOAL_SECONDS:g} s", ours <= GOAL_SECONDS, note)
    for package, seconds in others.items():
        name, met = OTHERS[package], seconds <= ours * GOAL_RATIO
        yield Result(name, seconds, ours, "s", f"ratio ≤ {GOAL_RATIO}", met, "peer: that of PostgreSQL; one install")
    for title, (sidecar, server) in at_rest.items():
        note = f"the sidecar over {REST_SECONDS} s; peer: the idle server's container"
        yield Result(f"Repeated probe of {title}", sidecar, server, "% of a core", "≤ 1 %", sidecar <= 1, note)


def _at_rest(space: str, services: Mapping[str, str]) -> dict[str, tuple[float, float]]:
    """Return the per cent of a core that the probe's sidecar and the server of each service use."""

    def used(name: str, *container: str) -> float:
        words = kubectl("-n", space, "exec", f"{name}-0", *container, "--", "sh", "-c", PROCESSOR_TIME).split()
        return int(words[1]) / 1e6 if words[0] == "usage_usec" else int(words[0]) / 1e9

    def read() -> dict[str, tuple[float, float, float]]:
        return {title: (time.monotonic(), used(name, "-c", "probe"), used(name)) for title, name in services.items()}

    time.sleep(WARM_SECONDS)
    before = read()
    time.sleep(REST_SECONDS)
    spent = {title: [b - a for a, b in zip(before[title], now, strict=True)] for title, now in read().items()}
    return {title: (100 * ours / seconds, 100 * peer / seconds) for title, (seconds, ours, peer) in spent.items()}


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
