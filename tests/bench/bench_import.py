"""The copy of an import, compared with `pg_dump | pg_restore` between the same servers, on 500 MB of pgbench's tables.

On the cluster of $KUBECONFIG, with Debian's package postgresql as the source.
"""

from __future__ import annotations

import os
import re
import subprocess
import time
from collections.abc import Iterator
from datetime import datetime
from statistics import median

from tests.bench.bench_backups import PATIENCE, PAUSE
from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result
from tests.support import waiting
from tests.support.build_sources import address_for_pods
from tests.support.import_sources import PROGRAMS, outside_server

GOAL, MEGABYTES, ROUNDS = 0.9, 500, 5
PEER = 'createdb -U postgres peer; pg_dump -Fc -Z0 "$0" | pg_restore -U postgres --no-owner -d peer'


def seconds_of_copy(space: str) -> float:
    """Time the copy by the timestamps of its pod's log, since the import itself counts whole seconds."""

    def running() -> list[str]:
        pods = kubectl("-n", space, "get", "pods", "--field-selector=status.phase=Running", "-o", "name")
        return [pod for pod in pods.split() if "-copy-" in pod]

    (pod,) = waiting.wait_for(running, "the copy starts", PATIENCE)
    log = kubectl("-n", space, "logs", pod, "--follow", "--timestamps", seconds=PATIENCE)
    began, ended = map(datetime.fromisoformat, re.findall(r"(\S+) (?:step: Copying|note: The copy took)", log))
    return (ended - began).total_seconds()


def measure() -> Iterator[Result]:
    """Return the throughput of the copy."""
    if not (os.environ.get("KUBECONFIG") and PROGRAMS.exists()):
        print("  import: left out, it needs the cluster of $KUBECONFIG and Debian's postgresql", flush=True)
        return
    with (
        portal_on_cluster() as (_, client),
        some_namespace() as space,
        outside_server("shop", address_for_pods()) as source,
    ):
        fill = [PROGRAMS / "pgbench", "--initialize", "--init-steps=dtGvp", f"--scale={MEGABYTES // 15}", source.uri()]
        subprocess.run(fill, check=True, capture_output=True, timeout=PATIENCE)
        database = install(client, "postgresql", "db", space, plan="small", values={"resources": {"memory": "1Gi"}})
        server, address = ("-n", space, "exec", "db-0", "--"), f"/api/v1/services/{database}/import/"
        peers, copies = [], []
        for _ in range(ROUNDS):  # a single pair differs by a fifth from the next; each import replaces the last copy
            os.sync()
            began = time.monotonic()
            kubectl(*server, "bash", "-eo", "pipefail", "-c", PEER, source.uri(), seconds=PATIENCE)
            peers.append(time.monotonic() - began)
            kubectl(*server, "dropdb", "-U", "postgres", "peer"), os.sync()
            began = time.monotonic()
            started = client.post(address, json={"uri": source.uri()})
            copies.append(seconds_of_copy(space))
            wait_for(client, started, PATIENCE, PAUSE)
            whole = time.monotonic() - began
    ours, peer = median(copies), median(peers)
    note = (
        f"medians of {ROUNDS}: {min(copies):.1f} to {max(copies):.1f} s, with check and comparison {whole:.0f} s; "
        f"peer: pg_dump | pg_restore, {min(peers):.1f} to {max(peers):.1f} s; load {os.getloadavg()[0]:.1f}"
    )
    name, met = f"Copy of {MEGABYTES} MB", peer / ours >= GOAL
    yield Result(name, MEGABYTES / ours, MEGABYTES / peer, "MB/s", f"ratio ≥ {GOAL}", met, note)
