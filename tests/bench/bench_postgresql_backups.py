"""PostgreSQL's archive on 2 GB of pgbench's tables, compared with bare pgBackRest on the same data and store.

On the cluster of $KUBECONFIG, which needs 10 GB of disk. $ANYWHERE_BENCH_MEGABYTES sets another size.
"""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Iterator

from anywhere.lib.times import parse_time
from tests.bench.bench_backups import MEGABYTES, PATIENCE, PAUSE
from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result
from tests.support import waiting

GOAL, SCALE, LOAD_SECONDS = 0.9, MEGABYTES // 15, 45
VALUES = {"resources": {"memory": "1Gi"}}
# The options of the chart, with a repository of its own. Its WAL goes elsewhere, so it does not wait for that.
BARE = """
export PGBACKREST_REPO1_S3_KEY=$(cat /archive/access-key-id) PGBACKREST_REPO1_S3_KEY_SECRET=$(cat /archive/secret-access-key)
export PGBACKREST_REPO1_CIPHER_PASS=bench
pgbackrest --no-config --stanza=bare --log-level-file=off --lock-path=/exchange/bare --repo1-type=s3 --repo1-path=/bare \\
  --repo1-s3-endpoint="$(cat /archive/endpoint)" --repo1-s3-bucket="$(cat /archive/bucket)" --repo1-s3-region=us-east-1 \\
  --repo1-s3-uri-style=path --repo1-cipher-type=aes-256-cbc "$@"
"""  # noqa: E501
SERVER = ("--pg1-user=postgres", "--pg1-socket-path=/var/run/postgresql")
BACKUP = "backup --type=full --process-max=2 --compress-type=zst --compress-level=1 --repo1-bundle --repo1-block"
SEGMENTS = "SELECT archived_count, pg_current_wal_lsn() - '0/0' FROM pg_stat_archiver"


def measure() -> Iterator[Result]:
    """Return the throughput of a full backup and its restore, the size of the next backup, and the archiver's pace."""
    if not os.environ.get("KUBECONFIG"):
        print("  postgresql_backups: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (_, client), some_namespace() as space:

        def run(*command: str, container: str = "postgresql", service: str = "db") -> str:
            return kubectl(
                "-n", space, "exec", f"{service}-0", "-c", container, "--", *command, seconds=PATIENCE
            ).strip()

        def sql(statement: str, service: str = "db") -> str:
            return run("psql", "-XAtq", "-U", "postgres", "-d", "app", "-c", statement, service=service)

        def bare(*arguments: str) -> float:
            run("sync")
            began = time.monotonic()
            run("bash", "-ec", BARE, "bare", *arguments, container="store")
            return time.monotonic() - began

        store = install(client, "object-store", "store", space, plan="small", values=VALUES)
        database = install(client, "postgresql", "db", space, plan="small", values=VALUES)
        address = f"/api/v1/services/{database}/volume-backups/"
        run("pgbench", "-U", "postgres", "--initialize", "--init-steps=dtGvp", f"--scale={SCALE}", "app")
        sql("CHECKPOINT"), run("sync")
        client.post("/api/v1/organizations/home/backup-storage/", json={"service": store}).raise_for_status()
        client.post(f"{address}schedule/", json={"enabled": True}).raise_for_status()
        first = waiting.wait_for(lambda: client.get(address).json()["operation"], "the first backup", 300)
        backup = wait_for(client, client.get(f"/api/v1/operations/{first['id']}/"), PATIENCE, PAUSE)
        data = run("printenv", "PGDATA")
        bare("stanza-create", f"--pg1-path={data}", *SERVER)
        peer = bare(*BACKUP.split(), "--start-fast", "--no-archive-check", f"--pg1-path={data}", *SERVER)
        ours = (parse_time(backup["finished_at"]) - parse_time(backup["created_at"])).total_seconds()
        yield _result("Backup", ours, peer, "from the request to its end")

        peer = bare("restore", "--type=none", "--process-max=2", f"--pg1-path={data}-bare")
        run("rm", "-r", f"{data}-bare"), run("sync")
        began = time.monotonic()
        again = wait_for(client, client.post(f"{address}restore/", json={"name": "again"}), PATIENCE, PAUSE)
        whole = time.monotonic() - began
        assert sql("SELECT count(*) FROM pgbench_accounts", "again") == str(SCALE * 100_000)
        log = kubectl("-n", space, "logs", "again-0", "--all-containers", "--timestamps")
        start, end = (re.findall(rf"^(\S+) .*{text}", log, re.MULTILINE)[0] for text in ("restoring from", "LOG: "))
        ours = (parse_time(end) - parse_time(start)).total_seconds()
        yield _result("Restore", ours, peer, f"until the server starts; the whole install took {whole:.0f} s")
        wait_for(client, client.post(f"/api/v1/services/{again['subject']['id']}/uninstall/", json={}))

        sql(f"UPDATE pgbench_accounts SET abalance = 1 WHERE aid <= {SCALE * 1000}")
        wait_for(client, client.post(address, json={}), PATIENCE, PAUSE)
        (stanza,) = json.loads(run("bash", "-c", ". /etc/postgresql/conf/folder.sh; pgbackrest info --output=json"))
        full, changes = (one["info"]["repository"]["delta"] / 1e6 for one in stanza["backup"])
        note = "the rows are neighbours; peer: the full backup"
        yield Result(
            "Stored after 1 % of the rows changed", changes, full, "MB", "ratio ≤ 0.1", changes <= full / 10, note
        )

        before = sql(SEGMENTS).split("|")
        pace = re.findall(
            r"tps = (\d+)", run("pgbench", "-U", "postgres", "-n", "-c", "8", "-T", str(LOAD_SECONDS), "app")
        )
        archived, written = (int(now) - int(then) for now, then in zip(sql(SEGMENTS).split("|"), before, strict=True))
        written //= 2**24
        note = f"{pace[0]} transactions per s for {LOAD_SECONDS} s; peer: those written"
        yield Result("WAL archived", archived, written, "segments", "≥ all but two", archived >= written - 2, note)


def _result(what: str, ours: float, peer: float, note: str) -> Result:
    note = f"{note}; peer: bare pgBackRest in the running pod; load {os.getloadavg()[0]:.1f}"
    name, met = f"{what} of {MEGABYTES} MB", peer / ours >= GOAL
    return Result(name, MEGABYTES / ours, MEGABYTES / peer, "MB/s", f"ratio ≥ {GOAL}", met, note)
