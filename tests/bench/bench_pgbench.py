"""pgbench through the Service of three PostgreSQL servers, compared with the last chart that ran them without Patroni.

On the cluster of $KUBECONFIG. One release runs at a time, and each commit waits for one replica.
"""

from __future__ import annotations

import os
import re
import statistics
import tempfile
from collections.abc import Iterator
from pathlib import Path

from kubernetes import client, config

from tests.bench.cluster import some_namespace
from tests.bench.result import Result
from tests.charts.chart import find_helm
from tests.cluster.charts.postgresql_client import CHEAP, chart_at
from tests.cluster.charts.release import Release

BEFORE_PATRONI, ROUNDS, GOAL = "f1d4247e", 3, 0.9
PGBENCH = 'PGPASSWORD=$(cat /etc/postgresql/auth/password) pgbench -h "$SERVICE" -U app "$@" app'


def measure() -> Iterator[Result]:
    """Return the transactions per second of both charts."""
    if not os.environ.get("KUBECONFIG"):
        print("  pgbench: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    peer = _transactions(BEFORE_PATRONI, {key: value for key, value in CHEAP.items() if key != "patroni"})
    ours = _transactions("HEAD", CHEAP)
    note = "peer: the chart before Patroni"
    yield Result("pgbench through the Service", ours, peer, "per s", f"ratio ≥ {GOAL}", ours >= GOAL * peer, note)


def _transactions(commit: str, values: dict) -> float:
    api = client.CoreV1Api(config.new_client_from_config())
    with some_namespace() as space, tempfile.TemporaryDirectory() as folder:
        shop = Release("shop", space, chart_at(commit, Path(folder)), find_helm(), "kubectl", api, Path(folder))
        shop.bring_up({**values, "replicas": 3, "synchronous": {"replicas": 1}})

        def pgbench(options: str) -> str:
            return shop.execute("shop-2", "bash", "-c", PGBENCH, "pgbench", *options.split(), container="postgresql")

        pgbench("--initialize --scale 4")
        output = "".join(pgbench("--client 4 --time 10") for _ in range(ROUNDS))
        shop.uninstall()
    return statistics.median(map(float, re.findall(r"tps = ([\d.]+)", output)))
