"""pgbench with 1,000 clients through the pooler of the small plan, beside a bare PgBouncer for the same server.

On the cluster of $KUBECONFIG, with Debian's packages postgresql and pgbouncer. Neither side uses TLS.
"""

from __future__ import annotations

import os
import re
import resource
import shutil
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from anywhere.launcher.ports import free_port
from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace
from tests.bench.result import Result
from tests.support.import_sources import PROGRAMS

GOAL, CLIENTS, ROUNDS = 0.9, 1000, 3
SECONDS = 30  # includes the logins, which can take over ten seconds; pgbench leaves their time out of its rate
BOUNCER = shutil.which("pgbouncer", path=f"{os.defpath}:/usr/sbin")
PEER = """[databases]
app = host={host}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = {folder}/users
pool_mode = transaction
max_client_conn = 1100
server_tls_sslmode = disable
"""


@contextmanager
def bare_pooler(host: str, password: str) -> Iterator[int]:
    """Yield the port of a PgBouncer with its default pool of 20 connections, which is that of the small plan too."""
    with tempfile.TemporaryDirectory() as folder:
        port, nobody = free_port(), ["--user=nobody"] if os.geteuid() == 0 else []
        if nobody:
            shutil.chown(folder, "nobody")
        Path(folder, "users").write_text(f'"app" "{password}"\n')
        Path(folder, "ini").write_text(PEER.format(host=host, port=port, folder=folder))
        with subprocess.Popen([BOUNCER, "--quiet", *nobody, f"{folder}/ini"]) as process:
            try:
                time.sleep(1)
                yield port
            finally:
                process.kill()


def measure() -> Iterator[Result]:
    """Return the transactions a second of pgbench's read-only script."""
    if not (os.environ.get("KUBECONFIG") and PROGRAMS.exists() and BOUNCER):
        print("  pooler: left out, it needs the cluster of $KUBECONFIG, Debian's postgresql and pgbouncer", flush=True)
        return
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with portal_on_cluster() as (_, client), some_namespace() as space:
        database = install(client, "postgresql", "db", space, plan="small", values={"pooler": {"enabled": True}})
        password = client.post(f"/api/v1/services/{database}/connect/reveal/", json={}).json()["credentials"][
            "password"
        ]
        address = kubectl("-n", space, "get", "pod", "db-0", "-o", "jsonpath={.status.podIP}")

        def pgbench(host: str, port: int, *options: str) -> str:
            login = {"PGUSER": "app", "PGPASSWORD": password, "PGSSLMODE": "disable"}
            command = [PROGRAMS / "pgbench", f"--host={host}", f"--port={port}", *options, "app"]
            return subprocess.run(command, env=login, check=True, capture_output=True, text=True, timeout=300).stdout

        def rate(host: str, port: int) -> float:
            printed = pgbench(host, port, "-nS", f"--client={CLIENTS}", "--jobs=2", f"--time={SECONDS}")
            found = re.search(r"tps = ([0-9.]+)", printed)
            assert found, f"pgbench has made no transaction at port {port} within {SECONDS} s: {printed}"
            return float(found[1])

        pgbench(address, 5432, "--initialize", "--scale=2")
        with bare_pooler(address, password) as port:
            pairs = [(rate(address, 6432), rate("127.0.0.1", port)) for _ in range(ROUNDS)]
    ours, peer = map(statistics.median, zip(*pairs, strict=True))
    note = f"median of {ROUNDS} runs of {SECONDS} s; peer: a bare PgBouncer; load {os.getloadavg()[0]:.1f}"
    yield Result(f"pgbench with {CLIENTS} clients", ours, peer, "tps", f"ratio ≥ {GOAL}", ours / peer >= GOAL, note)
