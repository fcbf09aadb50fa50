"""Installs per second of a chart with one ConfigMap, compared with `xargs -P8 helm upgrade --install --wait`.

The sides alternate on the cluster of $KUBECONFIG, each in an existing namespace. No install may be lost or repeated.
The first round of both sides is not timed: a newly started portal loads code and opens its connections during it.
"""

from __future__ import annotations

import os
import secrets
import subprocess
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from tests.bench.cluster import PREFIX, kubectl, portal_on_cluster, publish
from tests.bench.result import Result
from tests.support.charts import write_chart

CHARTS = int(os.environ.get("ANYWHERE_BENCH_CHARTS", "60"))
ROUNDS = int(os.environ.get("ANYWHERE_BENCH_ROUNDS", "6"))
AT_ONCE = 8
GOAL = 1.0
PATIENCE = 300.0
TEMPLATE = (
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "{{ .Release.Name }}"}\ndata: {size: "{{ .Values.size }}"}\n'
)


def measure() -> Iterator[Result]:
    """Return installs a second of both sides, and how many of ours are missing or were applied more than once."""
    if not os.environ.get("KUBECONFIG"):
        print("  install throughput: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    spaces: list[str] = []
    try:
        with portal_on_cluster() as (_, client), tempfile.TemporaryDirectory() as folder:
            yield from _measure(client, Path(folder), spaces)
    finally:
        kubectl("delete", "namespace", "--wait=false", "--ignore-not-found", *spaces)


def _measure(client: Any, folder: Path, spaces: list[str]) -> Iterator[Result]:
    archive = write_chart(folder, "settings", {"settings.yaml": TEMPLATE}, "size: 1\n")
    publish(client, archive)
    ours, peers, wrong = 0.0, 0.0, 0
    for number in range(1 + ROUNDS):
        turns = [_portal, _helm] if number % 2 == 0 else [_helm, _portal]  # ABBA
        for turn in turns:
            space = f"{PREFIX}-{secrets.token_hex(3)}"
            spaces.append(space)
            kubectl("create", "namespace", space)
            seconds = turn(client, archive, space)
            took = seconds if number else 0.0
            if turn is _portal:
                ours += took
                wrong += _wrong(space)
            else:
                peers += took
    charts = CHARTS * ROUNDS
    rate, peer = charts / ours, charts / peers
    yield Result("install throughput", rate, peer, "installs/s", f"≥ {GOAL:g} of helm", rate >= GOAL * peer,
                 f"{charts} charts of one ConfigMap, {AT_ONCE} helms at once")  # fmt: skip
    yield Result("installs lost or done twice", wrong, None, "installs", "0", wrong == 0, is_required=True)


def _portal(client: Any, archive: Path, space: str) -> float:
    """Return the seconds from the first request until the last of the charts is installed."""
    began = datetime.now(UTC)

    def install(number: int) -> None:
        body = {"package": "settings", "name": f"c{number}", "cluster": "real", "namespace": space}
        client.post("/api/v1/organizations/home/services/", json=body).raise_for_status()

    with ThreadPoolExecutor(AT_ONCE) as pool:
        list(pool.map(install, range(CHARTS)))
    end = time.monotonic() + PATIENCE
    while client.get("/api/v1/organizations/home/operations/?state=active&limit=1").json()["results"]:
        assert time.monotonic() < end, "installs do not end"
        time.sleep(0.5)  # polling more often would add load that real users do not cause
    newest = client.get(f"/api/v1/organizations/home/operations/?limit={CHARTS}").json()["results"]
    ended = max(datetime.fromisoformat(one["finished_at"].replace("Z", "+00:00")) for one in newest)
    return (ended - began).total_seconds()


def _helm(client: Any, archive: Path, space: str) -> float:
    """Return the seconds that plain Helm takes for all installs."""
    names = "\n".join(f"c{number}" for number in range(CHARTS))
    command = [
        "xargs", f"-P{AT_ONCE}", "-I{}", os.environ["ANYWHERE_HELM"],
        "upgrade", "--install", "{}", str(archive), "-n", space, "--wait",
    ]  # fmt: skip
    began = time.monotonic()
    subprocess.run(command, input=names, text=True, check=True, capture_output=True, timeout=PATIENCE)
    return time.monotonic() - began


def _wrong(space: str) -> int:
    """Return how many installs are missing in a namespace, or have more than one revision."""
    objects = kubectl("-n", space, "get", "configmaps", "-o", "name").split()
    made = [name for name in objects if name.startswith("configmap/c")]
    records = kubectl("-n", space, "get", "secrets", "-l", "owner=helm,status=deployed", "-o", "name").split()
    revisions = kubectl("-n", space, "get", "secrets", "-l", "owner=helm", "-o", "name").split()
    return abs(CHARTS - len(made)) + abs(CHARTS - len(records)) + len(revisions) - len(records)
