"""From the request until a service responds, compared with another chart of the same topology and server.

On the cluster of $KUBECONFIG. $ANYWHERE_PEER_CHARTS is a folder with the charts to compare with, each with its
dependencies: kafka, mariadb, postgres, rabbitmq and valkey of github.com/CloudPirates-io/helm-charts, nats of
github.com/nats-io/k8s, seaweedfs of github.com/seaweedfs/seaweedfs,
prometheus of github.com/prometheus-community/helm-charts, incubator/cassandra of
github.com/helm/charts, jupyterlab of github.com/MaastrichtU-IDS/dsri-helm-charts (without its values.schema.json, which
Helm 4 refuses), application of github.com/stakater/application and spark-standalone of
github.com/fall-out-bug/spark_k8s. The images are pulled in a first round that does not count.
"""

from __future__ import annotations

import os
import secrets
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.bench.cluster import kubectl, register, wait_for
from tests.bench.first_use_peers import PAIRS, Pair
from tests.bench.result import Result
from tests.support.charts import write_chart
from tests.support.portal import Portal, free_ports

GOAL = 1.1
ROUNDS = int(os.environ.get("ANYWHERE_BENCH_ROUNDS", "2"))
PATIENCE = 300.0
PACKAGES = os.environ.get("ANYWHERE_BENCH_PACKAGES", "").split()  # all when it is empty


def measure() -> Iterator[Result]:
    """Return the mean seconds of both sides for each pair."""
    peers = os.environ.get("ANYWHERE_PEER_CHARTS", "")
    if not os.environ.get("KUBECONFIG") or not peers:
        print("  time to first use: left out, it needs $KUBECONFIG and $ANYWHERE_PEER_CHARTS", flush=True)
        return
    home = Path("/tmp") / f"anywhere-bench-{secrets.token_hex(4)}"
    portal = Portal(home, free_ports()).start()
    try:
        with portal.client() as client, tempfile.TemporaryDirectory() as folder:
            register(client)
            for pair in [one for one in PAIRS if one.package in PACKAGES or not PACKAGES]:
                if not isinstance(pair.peer, str):
                    yield _compare(client, pair, write_chart(Path(folder), pair.package, pair.peer))
                elif (Path(peers) / pair.peer).exists():
                    yield _compare(client, pair, Path(peers) / pair.peer)
                else:
                    print(f"  first use of {pair.package}: left out, {peers} has no {pair.peer}", flush=True)
    finally:
        portal.stop()
        shutil.rmtree(home, ignore_errors=True)


def _compare(client: Any, pair: Pair, chart: Path) -> Result:
    ours, theirs = 0.0, 0.0
    for number in range(ROUNDS + 1):
        took = {}
        for side in ("ours", "theirs") if number % 2 else ("theirs", "ours"):
            space = f"bench-{secrets.token_hex(3)}"
            kubectl("create", "namespace", space)
            try:
                took[side] = _install(client, pair, space) if side == "ours" else _install_peer(pair, chart, space)
            finally:
                _remove(space)
        if number:
            ours, theirs = ours + took["ours"] / ROUNDS, theirs + took["theirs"] / ROUNDS
    peer = f"the chart {pair.peer}" if isinstance(pair.peer, str) else "plain workloads"
    note = " and ".join(workload.partition("/")[2] for workload in pair.compared)
    name = f"first use of {pair.package}, plan {pair.plan}, beside {peer}"
    return Result(name, ours, theirs, "s", f"≤ {GOAL:g} of the peer", ours <= GOAL * theirs, note)


def _remove(space: str) -> None:
    """Delete the namespace and wait until none of its pods is running."""
    kubectl("delete", "statefulsets,deployments,jobs", "--all", "-n", space, "--cascade=orphan")
    kubectl("delete", "replicasets", "--all", "-n", space, "--cascade=orphan")
    kubectl("delete", "pods", "--all", "-n", space, "--grace-period=1", seconds=PATIENCE)  # a peer may take a minute
    kubectl("delete", "namespace", space, "--wait=false")


def _install(client: Any, pair: Pair, space: str) -> float:
    began = time.monotonic()
    name = "prometheus" if pair.namespace else f"{pair.package}-{space[-6:]}"
    body = {
        "package": pair.package, "name": name, "cluster": "real", "namespace": pair.namespace or space,
        "plan": pair.plan, "values": pair.values,
    }  # fmt: skip
    answer = client.post("/api/v1/organizations/home/services/", json=body)
    for workload in pair.compared:
        _wait_until_ready(workload.replace("/", f"/{name}-"), space)
    compared = time.monotonic() - began
    wait_for(client, answer, PATIENCE)  # the whole service has to come up, also where a part is timed
    took = compared if pair.compared else time.monotonic() - began
    if pair.namespace:
        address = f"/api/v1/services/{answer.json()['subject']['id']}/uninstall/"
        wait_for(client, client.post(address, json={"delete_data": True, "confirm": name}))
    return took


def _install_peer(pair: Pair, chart: Path, space: str) -> float:
    began = time.monotonic()
    settings = [f"--set{'-string' if '.env.' in key else ''}={key}={value}" for key, value in pair.peer_values.items()]
    waits = ("--wait", "--wait-for-jobs", f"--timeout={PATIENCE}s")
    try:
        _helm("upgrade", "--install", "peer", str(chart), "-n", space, *waits, *settings)
        for name in kubectl("get", "statefulsets", "-n", space, "-o", "name").split():
            # Helm does not wait for a StatefulSet with the OnDelete update strategy.
            _wait_until_ready(name, space)
        return time.monotonic() - began
    finally:
        _helm("uninstall", "peer", "-n", space, "--ignore-not-found")  # it may have objects outside its namespace


def _wait_until_ready(workload: str, space: str) -> None:
    """Wait until a workload exists and has a ready pod."""
    conditions = ("--for=create", "--for=jsonpath={.status.readyReplicas}", f"--timeout={PATIENCE}s")
    kubectl("wait", workload, "-n", space, *conditions, seconds=PATIENCE)


def _helm(*arguments: str) -> None:
    subprocess.run([os.environ["ANYWHERE_HELM"], *arguments], check=True, capture_output=True, timeout=PATIENCE + 10)
