"""While one organization installs 500 services whose pods take 45 seconds, how soon another one's restart starts.

One portal with one worker, real Helm, and practice clusters with 100 of the services each.
"""

from __future__ import annotations

import os
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path
from statistics import median
from typing import Any

from anywhere.operations.task_queues import OPERATIONS
from tests.bench.cluster import publish, wait_for
from tests.bench.result import Result
from tests.support.charts import write_chart
from tests.support.portal import running_portal

INSTALLS = int(os.environ.get("ANYWHERE_BENCH_INSTALLS", "500"))
PER_CLUSTER, READY_SECONDS, PATIENCE = 100, 45, 1200  # ready between two timed checks, so that only a wake is prompt
BUSY, OTHER = "/api/v1/organizations/home/", "/api/v1/organizations/other/"
TEMPLATE = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}"}
spec:
  selector: {matchLabels: {app: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {app: "{{ .Release.Name }}"}}
    spec: {containers: [{name: main, image: "nginx:1.27"}]}
"""


def measure() -> Iterator[Result]:
    """Return the longest wait of a restart, how many installs were under way at once, and how many went wrong."""
    with running_portal(is_first_start=True) as portal, portal.client() as client:
        service, waits, whole = prepare(client), [], []
        end = time.monotonic() + PATIENCE
        with ThreadPoolExecutor(4) as pool:
            requests = [pool.submit(install, client, number) for number in range(INSTALLS)]
            while not requests[-1].done() or client.get(f"{BUSY}operations/?state=active&limit=1").json()["results"]:
                assert time.monotonic() < end, "installs do not end"
                restart = wait_for(client, client.post(f"/api/v1/services/{service}/restart/", json={}), pause=2)
                waits.append(_at(restart, "started") - _at(restart, "created"))
                whole.append(_at(restart, "finished") - _at(restart, "created"))
        ended = [client.get(f"/api/v1/operations/{request.result()}/").json() for request in requests]
    spans = [(_at(one, "started"), _at(one, "finished")) for one in ended]
    at_once = max(sum(start <= moment < stop for start, stop in spans) for moment, _ in spans)
    took = max(stop for _, stop in spans) - min(start for start, _ in spans)
    wrong = sum(one["state"] != "succeeded" or one["result"]["revision"] != 1 for one in ended)
    note = f"the longest of {len(waits)}, median {median(waits):.2f} s; ended within {max(whole):.0f} s"
    yield Result(f"start of a restart beside {INSTALLS} installs", max(waits), None, "s", "≤ 5", max(waits) <= 5, note)
    note = f"all in {took:.0f} s, each in a median of {median(stop - start for start, stop in spans):.0f} s"
    threads = OPERATIONS.threads
    yield Result("installs under way at once", at_once, None, "installs", f"> {threads}", at_once > threads, note)
    steps = [step for one in ended for step in one["steps"] if step["name"] == "settle" and step["finished_at"]]
    late = [_at(step, "finished") - _at(step, "started") - READY_SECONDS for step in steps]
    usual, note = median(late), f"at most {max(late):.1f} s"
    yield Result("wait beyond the start time of the pods, median", usual, None, "s", "≤ 5", usual <= 5, note)
    yield Result("installs failed or applied twice", wrong, None, "installs", "0", wrong == 0, is_required=True)


def prepare(client: Any) -> str:
    """Publish the chart and add the clusters; return the id of the other organization's service."""
    with tempfile.TemporaryDirectory() as folder:
        publish(client, write_chart(Path(folder), "slow", {"web.yaml": TEMPLATE}, "size: 1\n"))
    for number in range(0, INSTALLS, PER_CLUSTER):
        _add_cluster(client, BUSY, f"c{number // PER_CLUSTER}", READY_SECONDS)
    client.post("/api/v1/organizations/", json={"name": "Other", "slug": "other"}).raise_for_status()
    _add_cluster(client, OTHER, "own", 1)
    body = {"package": "valkey", "name": "cache", "cluster": "own"}
    return str(wait_for(client, client.post(f"{OTHER}services/", json=body), pause=0.5)["subject"]["id"])


def install(client: Any, number: int) -> str:
    """Request one of the installs, and return the id of its operation."""
    body = {"package": "slow", "name": f"s{number}", "namespace": f"s{number}", "cluster": f"c{number // PER_CLUSTER}"}
    return str(client.post(f"{BUSY}services/", json=body).raise_for_status().json()["id"])


def _add_cluster(client: Any, organization: str, name: str, ready_seconds: int) -> None:
    cluster = wait_for(client, client.post(f"{organization}clusters/practice/", json={"name": name}))["subject"]["id"]
    client.patch(f"/api/v1/clusters/{cluster}/practice/", json={"ready_seconds": ready_seconds}).raise_for_status()


def _at(operation: dict[str, Any], moment: str) -> float:
    return datetime.fromisoformat(operation[f"{moment}_at"]).timestamp()
