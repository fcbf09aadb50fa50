"""A service's metrics over 24 hours in 8 panels, compared with the same queries sent to Prometheus without a portal.

From outside a cluster, every client reaches Prometheus through the API server's proxy, so that is the peer for the
goal. The time via the pod's IP address, which only the cluster network can reach, is reported too.
The portal also returns current usage, but reads it only every 15 seconds: most rounds skip that, like the peer.
Runs on the cluster of $KUBECONFIG with the package monitoring. The history is synthetic, written as TSDB blocks.
"""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from typing import Any

import httpx2 as httpx
import yaml

from anywhere.kubernetes.tls import tls_context
from anywhere.launcher.paths import ROOT
from services.metrics.rules.members import Members
from services.metrics.rules.panels import common_panels, package_panels
from tests.bench.cluster import direct_access, install, kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result, percentile
from tests.support.browser import chromium, seat, sign_in

ROUNDS = int(os.environ.get("ANYWHERE_BENCH_PAIRS", "30"))
GOAL, PAGE_SECONDS = 1.3, 1.5
PANELS = ("cpu", "memory", "restarts", "disk", "primary", "commands", "memory-for-data", "clients")
PLANS = ("small", "standard")  # of Valkey; each service is named as its plan
AT_ONCE = 6  # requests of the peer, as a browser sends them; the portal joins its queries into one
WARM_UP = 2  # rounds that do not count
PROXY = "/api/v1/namespaces/monitoring/services/http:prometheus:9090/proxy"
HOURS = 26
EVERY = 30  # seconds
DATA = "/prometheus/data"
Pod = dict[str, Any]
Series = tuple[str, str, Mapping[str, str], float, float]  # kind, name, labels, first value, growth for each value


def measure() -> Iterator[Result]:
    """Yield the portal's response time compared with that of Prometheus, and the load time of the page."""
    if not os.environ.get("KUBECONFIG"):
        print("  Metrics: left out, they need the cluster of $KUBECONFIG", flush=True)
        return
    try:
        with portal_on_cluster() as (portal, client), some_namespace() as space:
            yield from _measure(portal, client, space)
    finally:
        kubectl("delete", "namespace", "monitoring", "--wait=false", "--ignore-not-found")


def _measure(portal: Any, client: Any, space: str) -> Iterator[Result]:
    (cluster,) = client.get("/api/v1/organizations/home/clusters/").json()["results"]
    wait_for(client, client.post(f"/api/v1/clusters/{cluster['id']}/monitoring/", json={}))
    values = {"metrics": {"enabled": True}}
    services = {plan: install(client, "valkey", plan, space, plan=plan, values=values) for plan in PLANS}
    pods = json.loads(kubectl("-n", space, "get", "pods", "--field-selector=status.phase=Running", "-o", "json"))
    _write_history([one for pod in pods["items"] for one in _series_of(pod)])
    for plan, service in services.items():
        own = [pod for pod in pods["items"] if pod["metadata"]["name"].startswith(plan)]
        yield from _compare(client, service, _queries(space, plan, own), f"plan {plan}")
    yield _page(portal, services[PLANS[-1]])


def _compare(client: Any, service: str, asked: list[str], what: str) -> Iterator[Result]:
    address = kubectl("-n", "monitoring", "get", "pod", "prometheus-0", "-o", "jsonpath={.status.podIP}")
    access = direct_access()
    plain = {"Accept-Encoding": "identity"}  # as the portal requests it; compression slows Prometheus down
    signed = {**plain, "Authorization": f"Bearer {access.token}"} if access.token else plain
    with (
        httpx.Client(base_url=f"http://{address}:9090", headers=plain, timeout=30) as direct,
        httpx.Client(base_url=access.server + PROXY, headers=signed, verify=tls_context(access), timeout=30) as proxy,
        ThreadPoolExecutor(AT_ONCE) as pool,
    ):
        ways = [partial(_portal, client, service), *(partial(_prometheus, one, pool, asked) for one in (direct, proxy))]
        took: list[list[float]] = [[] for _ in ways]
        for number in range(WARM_UP + ROUNDS):
            end = int(time.time()) // 300 * 300 - 300 * (number + 1)  # a new range each time, to avoid caches
            for turn in range(len(ways)):
                way = (number + turn) % len(ways)
                took[way].append(ways[way](end))
    for share, name in ((0.5, "median"), (0.95, "p95")):
        mine, inside, peer = (percentile(times[WARM_UP:], share) for times in took)
        met = name != "median" or mine <= GOAL * peer
        goal = f"≤ {GOAL}×" if name == "median" else "none"
        note = f"peer: through the API server; by the address of the pod: {inside:.3f} s, ratio {mine / inside:.1f}"
        yield Result(f"Metrics of 24 h in {len(PANELS)} panels, {what}, {name}", mine, peer, "s", goal, met, note)


def _portal(client: Any, service: str, end: int) -> float:
    """Return the portal's response time in seconds."""
    span = {name: f"{datetime.fromtimestamp(at, UTC):%Y-%m-%dT%H:%M:%SZ}" for name, at in _span(end).items()}
    began = time.perf_counter()
    answer = client.get(f"/api/v1/services/{service}/metrics/", params={**span, "panel": PANELS})
    took = time.perf_counter() - began
    found = answer.json()
    assert found["state"] == "ready" and {one["id"] for one in found["panels"]} == set(PANELS), found["detail"]
    assert all(len(one["series"][0]["values"]) > 280 for one in found["panels"])
    return took


def _prometheus(prometheus: Any, pool: ThreadPoolExecutor, queries: list[str], end: int) -> float:
    """Return the seconds until Prometheus has answered the same queries, sent concurrently."""
    span = _span(end)

    def ask(query: str) -> int:
        given = {"query": query, "start": span["from"], "end": span["to"], "step": 300}
        return len(prometheus.get("/api/v1/query_range", params=given).json()["data"]["result"])

    began = time.perf_counter()
    found = list(pool.map(ask, queries))
    took = time.perf_counter() - began
    assert all(found), dict(zip(queries, found, strict=True))
    return took


def _span(end: int) -> dict[str, int]:
    return {"from": end - 86_400, "to": end}


def _queries(space: str, name: str, pods: list[Pod]) -> list[str]:
    """Return the queries that the portal sends for these panels."""
    board = yaml.safe_load((ROOT / "helm-charts/valkey/monitoring/dashboard.yaml").read_text())["panels"]
    claims = tuple(claim for pod in pods for claim in _claims(pod))
    members = Members("|".join(pod["metadata"]["name"] for pod in pods), claims)
    panels = common_panels(space, members, 300) + package_panels(board, space, name)
    return [query.expression for panel in panels if panel.id in PANELS for query in panel.queries]


def _claims(pod: Pod) -> list[str]:
    volumes = pod["spec"].get("volumes", [])
    return [volume["persistentVolumeClaim"]["claimName"] for volume in volumes if "persistentVolumeClaim" in volume]


def _series_of(pod: Pod) -> Iterator[Series]:
    """Return the series that the panels read of a pod: of each container, of its volume and of its server."""
    space, name = pod["metadata"]["namespace"], pod["metadata"]["name"]
    labels = {"namespace": space, "pod": name}
    for one in pod["spec"]["containers"]:
        container = {**labels, "container": one["name"]}
        yield "counter", "container_cpu_usage_seconds_total", container, 0.0, 1.5
        yield "gauge", "container_memory_working_set_bytes", container, 5e7, 1e3
        yield "gauge", "container_start_time_seconds", container, 1.7e9, 0.0
    for claim in _claims(pod):
        volume = {"namespace": space, "persistentvolumeclaim": claim}
        yield "gauge", "kubelet_volume_stats_available_bytes", volume, 9e9, -1e4
        yield "gauge", "kubelet_volume_stats_capacity_bytes", volume, 1e10, 0.0
        yield "gauge", "redis_instance_info", {**labels, "role": "master" if name.endswith("-0") else "slave"}, 1.0, 0.0
        yield "counter", "redis_commands_processed_total", labels, 0.0, 90.0
        yield "gauge", "redis_memory_used_bytes", labels, 1e6, 100.0
        yield "gauge", "redis_memory_max_bytes", labels, 1e8, 0.0
        yield "gauge", "redis_connected_clients", labels, 5.0, 0.0


def _write_history(series: list[Series]) -> None:
    """Backfill a day of samples into Prometheus with promtool."""
    end = int(time.time()) // EVERY * EVERY - 3 * 3600  # newer samples fall in the head block: no backfill
    lines = []
    for kind, name, labels, first, step in series:
        shown = ",".join(f"{label}={json.dumps(value)}" for label, value in labels.items())
        lines.append(f"# TYPE {name.removesuffix('_total')} {kind}")
        times = range(end - HOURS * 3600, end, EVERY)
        lines += [f"{name}{{{shown}}} {first + step * number} {at}" for number, at in enumerate(times)]
    with tempfile.NamedTemporaryFile("w", suffix=".txt") as file:
        file.write("\n".join([*lines, "# EOF\n"]))
        file.flush()
        place = f"{DATA}/history.txt"
        command = f"cat >{place} && promtool tsdb create-blocks-from openmetrics {place} {DATA} && rm {place}"
        given = ["kubectl", "-n", "monitoring", "exec", "-i", "prometheus-0", "--", "sh", "-c", command]
        with open(file.name) as content:
            subprocess.run(given, stdin=content, check=True, capture_output=True, timeout=300)
    kubectl("-n", "monitoring", "delete", "pod", "prometheus-0")  # it reads its blocks when it starts
    kubectl("-n", "monitoring", "wait", "pod/prometheus-0", "--for=condition=Ready", "--timeout=120s", seconds=130)


def _page(portal: Any, service: str) -> Result:
    """Return the time from opening the page of 24 hours, with the start of the browser app, to the last plot."""
    with chromium() as browser, seat(browser, portal.address) as taken:
        sign_in(taken.open("/"))
        times = []
        for _ in range(5):
            taken.open("/o/home/catalogue")
            time.sleep(16)  # until the cached response has expired
            began = time.perf_counter()
            page = taken.open(f"/o/home/services/{service}/metrics?range=24h")
            page.locator(".uplot canvas").nth(len(PANELS) - 1).wait_for()
            times.append(time.perf_counter() - began)
    took = percentile(times[1:], 0.5)
    return Result("The page with its plots, median", took, None, "s", f"≤ {PAGE_SECONDS} s", took <= PAGE_SECONDS)
