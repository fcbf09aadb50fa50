"""The backup of 2 GB of Cassandra, compared with plain restic on a snapshot, and what the next one stores.

On the cluster of $KUBECONFIG, which needs 10 GB of disk. $ANYWHERE_BENCH_MEGABYTES sets another size.
"""

from __future__ import annotations

import os
import random
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
from cassandra.concurrent import execute_concurrent_with_args

from anywhere.lib.times import parse_time
from tests.bench.bench_backups import MEGABYTES, PATIENCE, PAUSE, PlainRestic
from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result
from tests.cluster.path.commands import address, binding
from tests.support import waiting

GOAL, INCREMENT, ROW_BYTES = 0.7, 0.1, 50_000
ROWS = MEGABYTES * 10**6 // ROW_BYTES
VALUES = {
    "resources": {"memory": "4Gi"},
    "settings": {"commitLog": "periodic", "extra": {"write_request_timeout": "9s", "compaction_throughput": "0MiB/s"}},
    "networkPolicy": {"clients": "anywhere"},
}


def measure() -> Iterator[Result]:
    """Return the throughput of a first backup, and the size of one after 1 % more rows."""
    if not os.environ.get("KUBECONFIG"):
        print("  cassandra_backups: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (_, client), some_namespace() as space, tempfile.TemporaryDirectory() as folder:
        store = install(client, "object-store", "store", space, plan="small", values={"resources": {"memory": "1Gi"}})
        client.post("/api/v1/organizations/home/backup-storage/", json={"service": store}).raise_for_status()
        ring = install(client, "cassandra", "rows", space, plan="small", values=VALUES)
        backups = f"/api/v1/services/{ring}/volume-backups/"
        waiting.wait_for(lambda: client.get(backups).json()["results"], "the backup of the empty ring", 180)
        shell = partial(kubectl, "-n", space, "exec", "rows-0", "-c", "cassandra", "--", "sh", "-ec", seconds=PATIENCE)
        _write(space, range(ROWS))
        shell("nodetool flush")
        waiting.wait_for(lambda: "blobs" not in shell("nodetool compactionstats"), "compaction has ended", PATIENCE)
        snapshot = shell(
            "nodetool snapshot -t peer app >&2; sync; cd /var/lib/cassandra; echo data/app/blobs-*/snapshots/peer"
        )

        restic = PlainRestic(space, Path(folder))
        restic.seconds("data-rows-0", "init")
        peer = restic.seconds("data-rows-0", "backup", f"/data/{snapshot.strip()}")
        shell("sync")
        before = _stored_megabytes(space)
        backup = wait_for(client, client.post(backups, json={}), PATIENCE, PAUSE)
        full = _stored_megabytes(space) - before
        assert full > MEGABYTES * 0.99, "random bytes cannot be compressed"
        _write(space, range(ROWS, ROWS + ROWS // 100))
        wait_for(client, client.post(backups, json={}), PATIENCE, PAUSE)
        added = _stored_megabytes(space) - before - full
    ours = (parse_time(backup["finished_at"]) - parse_time(backup["created_at"])).total_seconds()
    note = f"from the request to its end; peer: a job with restic on a finished snapshot; load {os.getloadavg()[0]:.1f}"
    name, met = f"Backup of {MEGABYTES} MB", peer / ours >= GOAL
    yield Result(name, MEGABYTES / ours, MEGABYTES / peer, "MB/s", f"ratio ≥ {GOAL}", met, note)
    met = added <= full * INCREMENT
    yield Result("Stored after 1 % more rows", added, full, "MB", f"ratio ≤ {INCREMENT}", met, "peer: the first backup")


def _write(space: str, keys: range) -> None:
    bound = binding(kubectl, space, "rows-binding")
    login = PlainTextAuthProvider(bound["username"], bound["password"])
    with Cluster([address(kubectl, space, "rows-0")], auth_provider=login, protocol_version=4) as cluster:
        session = cluster.connect("app")
        session.execute("CREATE TABLE IF NOT EXISTS blobs (id int PRIMARY KEY, body blob)")
        insert = session.prepare("INSERT INTO blobs (id, body) VALUES (?, ?)")
        for start in range(0, len(keys), 500):
            rows = [(key, random.randbytes(ROW_BYTES)) for key in keys[start : start + 500]]
            execute_concurrent_with_args(session, insert, rows, concurrency=8)


def _stored_megabytes(space: str) -> float:
    script = "find /data -name '*.dat' -exec stat -c %s {} +"
    return sum(map(int, kubectl("-n", space, "exec", "store-0", "--", "sh", "-c", script).split())) / 10**6
