"""PostgreSQL goes from 17 to 18 and back through the portal, while a real client writes."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from kubernetes import client, config

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import Writer, answers, numbers, primary, reachable, rows, wait_for_copies
from tests.cluster.charts.release import Release, eventually
from tests.cluster.path.commands import done, first_backup
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-upgrades")]
ONE, THREE = {"replicas": 1}, {"replicas": 3, "primary": 1, "synchronous": {"replicas": 1}}
CONTENT = "SELECT count(*), md5(string_agg(word, '' ORDER BY id)) FROM words"
UNLOGGED = "CREATE UNLOGGED TABLE sessions AS SELECT generate_series(1, 1000)"


@dataclass
class Database:
    """A service of PostgreSQL with rows."""

    aw: CommandLine
    release: Release
    servers: int

    def upgrade(self, *options: str, code: int | None = 0) -> Any:
        """Return the document of `anywhere services upgrade`."""
        return self.aw.json(
            "services", "upgrade", self.release.name, "--yes", "--wait", *options, code=code, seconds=600
        )

    def _have_joined(self) -> bool:
        """Return whether Patroni runs all of several servers: a replica restarts for that, after it is ready."""
        return self.servers == 1 or all("anywhere/role" in pod.metadata.labels for pod in self.release.pods())

    def state(self) -> tuple[set[str], Any]:
        """Return the major versions of the servers, and what must stay: each one's rows, the address and passwords."""
        release = self.release
        eventually(lambda: answers(release) and self._have_joined(), "all servers answer")
        wait_for_copies(release, self.servers - 1)
        pods = [f"{release.name}-{number}" for number in range(self.servers)]
        address = release.api.read_namespaced_service(release.name, release.namespace).spec.cluster_ip
        kept = [rows(release, CONTENT, pod) for pod in pods], address, release.binding(), release.secret("auth")
        return {rows(release, "SHOW server_version", pod)[0][0][:2] for pod in pods}, kept


@pytest.fixture
def database(
    values: dict[str, Any], aw: CommandLine, name: str, kubectl: Callable[..., str], tmp_path: Path
) -> Database:
    """Return PostgreSQL 17 with 200,000 rows, under the restricted Pod Security level."""
    release = Release(
        name, name, Path(), "helm", "kubectl", client.CoreV1Api(config.new_client_from_config()), tmp_path
    )
    kubectl("create", "namespace", name)
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted")
    file = tmp_path / "values.json"
    file.write_text(json.dumps({**reachable(release), **values, "serverVersion": "17.12"}))
    aw.json("install", "postgresql", name, "--cluster", "real", "--namespace", name, "--values", str(file), "--wait")
    eventually(lambda: answers(release), "the primary answers")
    rows(release, "CREATE TABLE words AS SELECT id, md5(id::text) AS word FROM generate_series(1, 200000) AS id")
    rows(release, "CREATE UNIQUE INDEX ON words (word); CREATE EXTENSION pgcrypto")
    rows(release, "ALTER TABLE words ALTER word SET (n_distinct = -1)")
    return Database(aw, release, values["replicas"])


@pytest.mark.parametrize("values", [THREE], ids=["three"])
def test_a_blocked_check_a_failed_conversion_the_upgrade_and_the_way_back(database: Database) -> None:
    release, (_, kept) = database.release, database.state()
    pods = {pod.metadata.uid for pod in release.pods()}
    rows(release, "CREATE TABLE hooks (run regproc[]); CREATE VIEW writes AS SELECT wal_write FROM pg_stat_wal")
    rows(release, UNLOGGED)
    unlogged, column, view = database.upgrade("--check", code=4)["blockers"]
    assert "public.sessions" in unlogged and "public.hooks.run" in column and "view public.writes" in view
    assert database.upgrade(code=None)["error"]["code"] == "upgrade.blocked"
    assert {pod.metadata.uid for pod in release.pods()} == pods
    rows(release, "DROP TABLE hooks, sessions; DROP VIEW writes")

    # 18 lacks this column, and PostgreSQL records no dependency on it that the check could find.
    rows(release, "CREATE VIEW offsets AS SELECT attcacheoff FROM pg_attribute")
    error = database.upgrade(code=None)["error"]
    assert error["code"] == "upgrade.undone" and "attcacheoff" in " ".join(error["cause"]["log_tail"])
    assert database.state() == ({"17"}, kept)
    rows(release, "DROP VIEW offsets")

    rows(release, UNLOGGED)
    switch = ("services", "change", release.name, "--set", "primary=0")
    assert "app.public.sessions" in str(database.aw.json(*switch, "--dry-run")["warnings"])
    done(database.aw, *switch)
    eventually(lambda: primary(release) == f"{release.name}-0", "server 0 is the primary")
    assert database.state() == ({"17"}, kept)
    rows(release, f"DROP TABLE sessions; {UNLOGGED}")
    [unlogged] = database.upgrade("--check", code=4)["blockers"]
    assert "public.sessions" in unlogged
    rows(release, "ALTER TABLE sessions SET LOGGED")

    ledger, began = Ledger(write=Writer(release)), time.monotonic()
    with ledger.running():
        before = set(eventually(lambda: list(ledger.acknowledged), "the client writes"))
        database.upgrade()
    seconds = time.monotonic() - began
    assert database.state() == ({"18"}, kept)
    assert ledger.report(f"postgresql, {database.servers} servers: 17 to 18", numbers(release), seconds).lost == 0
    assert rows(release, "SELECT count(*) FROM sessions") == [(1000,)]
    options = "SELECT attoptions FROM pg_attribute WHERE attrelid = 'words'::regclass AND attname = 'word'"
    assert "n_distinct=-1" in rows(release, options)[0][0]

    rows(release, "DELETE FROM words")
    database.upgrade("--rollback")
    assert database.state() == ({"17"}, kept) and before <= set(numbers(release))


@pytest.mark.parametrize("values", [ONE], ids=["one"])
def test_a_killed_conversion_continues_and_finishing_frees_the_volume(
    database: Database, kubectl: Callable[..., str]
) -> None:
    (_, kept), name = database.state(), database.release.name
    kubectl("-n", name, "exec", f"{name}-0", "--", "bash", "-c", 'chmod -R g+rwX "$PGDATA"')  # as fsGroup may
    operation = database.aw.json("services", "upgrade", name, "--yes", "--no-wait")
    log = ("-n", name, "logs", f"{name}-0", "-c", "convert")
    eventually(lambda: "Checking database user" in kubectl(*log, check=False), "pg_upgrade runs")
    kubectl("-n", name, "delete", "pod", f"{name}-0", "--grace-period=1")
    database.aw.run("operations", "watch", operation["id"])
    assert database.state() == ({"18"}, kept) and "Upgrade Complete" in kubectl(*log)

    folders = ("-n", name, "exec", f"{name}-0", "--", "ls", "/var/lib/postgresql")
    assert "pgdata" in kubectl(*folders)
    database.upgrade("--finish")
    assert database.state() == ({"18"}, kept) and "pgdata" not in kubectl(*folders)


@pytest.mark.usefixtures("store")
@pytest.mark.parametrize("values", [ONE], ids=["one"])
def test_backups_go_on_after_the_upgrade_and_after_the_way_back(database: Database) -> None:
    aw, name = database.aw, database.release.name

    def drilled_after(*options: str) -> str:
        expected = len(aw.json("backups", "list", name)["results"]) + 2
        database.upgrade(*options)
        aw.wait_for(lambda: len(aw.json("backups", "list", name)["results"]) == expected, 120, "one before, one after")
        return str(done(aw, "backups", "drill", name)["counted"]["Archive"])

    first_backup(aw, name)
    _, kept = database.state()
    rows(database.release, UNLOGGED)
    assert "app.public.sessions" in str(aw.json("services", "change", name, "--set", "replicas=2", "--dry-run"))
    assert (drilled_after(), database.state()) == ("200 000 rows", ({"18"}, kept))
    assert rows(database.release, "SELECT count(*) FROM sessions") == [(1000,)]
    rows(database.release, "DELETE FROM words")
    assert (drilled_after("--rollback"), database.state()) == ("200 000 rows", ({"17"}, kept))
