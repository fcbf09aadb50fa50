"""PostgreSQL hands over to a standby on a second real cluster, while a client writes."""

from __future__ import annotations

import base64
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from typing import Any

import psycopg2
import pytest

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import PATIENCE
from tests.cluster.path.commands import done
from tests.cluster.path.second_cluster import Kubectl
from tests.cluster.path.statements import ONE_SERVER, SEVERAL, SUBSCRIPTION
from tests.support.command_line import CommandLine

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("moves"),
    pytest.mark.alone,
    pytest.mark.usefixtures("shared_store"),
]
SCRIPTS, HISTORY = "/etc/postgresql/conf", "00000009.history"
STARTED = "SELECT pg_postmaster_start_time()"


class Database:
    """A service of one name on both clusters, and a client that writes wherever a Service leads to a primary."""

    def __init__(self, aw: CommandLine, clusters: dict[str, Kubectl], name: str) -> None:
        self.aw, self.clusters, self.name = aw, clusters, name
        self.writing: Any = None

    def install(self, values: str) -> None:
        done(self.aw, "install", "postgresql", self.name, "--cluster", "real", "--plan", "small", "--set", values)
        encoded = self.kubectl("real", "get", "secret", f"{self.name}-auth", "-o", "jsonpath={.data.password}")
        self.login = {"user": "app", "dbname": "app", "password": base64.b64decode(encoded).decode(), **PATIENCE}
        self.wait_for_backup("real")
        self.column("real", "CREATE TABLE ledger (id int PRIMARY KEY); SELECT 1")

    def kubectl(self, cluster: str, *arguments: str) -> str:
        return self.clusters[cluster]("-n", self.name, *arguments)

    def connect(self, *clusters: str, **options: str) -> Any:
        query = ("get", "endpoints", self.name, "--ignore-not-found", "-o", "jsonpath={.subsets[*].addresses[*].ip}")
        hosts = [host for cluster in clusters for host in self.kubectl(cluster, *query).split()]
        if not hosts:
            raise psycopg2.OperationalError("no endpoints")
        connection = psycopg2.connect(host=",".join(hosts), **self.login, **options)
        connection.autocommit = True
        return connection

    def column(self, cluster: str, statement: str = "SELECT id FROM ledger ORDER BY id") -> list[Any]:
        with closing(self.connect(cluster)) as connection, connection.cursor() as cursor:
            cursor.execute(statement)
            return [row[0] for row in cursor]

    def write(self, number: int) -> None:
        try:
            self.writing = self.writing or self.connect("real", "second", target_session_attrs="read-write")
            self.writing.cursor().execute("INSERT INTO ledger VALUES (%s) ON CONFLICT DO NOTHING", (number,))
        except psycopg2.Error:
            self.writing = None
            time.sleep(0.5)
            raise

    def wait_for_backup(self, cluster: str) -> None:
        self.wait(lambda: self.aw.json("backups", "list", self.name, "--cluster", cluster)["results"], "a backup")

    def wait(self, condition: Any, what: str) -> Any:
        def attempt() -> Any:
            with suppress(psycopg2.OperationalError):
                if result := condition():
                    return result
            return time.sleep(3)

        return self.aw.wait_for(attempt, 180, what)

    def pair(self) -> Any:
        return self.aw.json("standbys", "list", self.name)[0]

    def offer_a_later_timeline(self) -> None:
        """Check what becomes of the history file that a failover leaves while the source stops."""
        archive = f"bash {SCRIPTS}/backup.sh archive /exchange/{HISTORY} {HISTORY}"
        self.shell("real", f"printf '1\\t0/1000000\\tno recovery target\\n' >/exchange/{HISTORY}")
        # A fence in another folder, so that the server goes on.
        assert self.shell("real", f"echo on >/tmp/fence.conf; VOLUME=/tmp {archive} 2>/dev/null; echo $?") == "1"
        self.shell("real", archive)
        fetch = f"cd $PGDATA; bash {SCRIPTS}/backup.sh follow {HISTORY} /exchange/fetched && cat pg_wal/{HISTORY}"
        assert "no recovery target" in self.shell("second", fetch)

    def shell(self, cluster: str, script: str) -> str:
        return self.kubectl(cluster, "exec", f"{self.name}-0", "-c", "postgresql", "--", "bash", "-c", script).strip()

    def restart_second(self, *, is_standby: bool) -> None:
        self.kubectl("second", "delete", "pods", "-l", "app.kubernetes.io/component=server")
        self.wait(lambda: self.column("second", "SELECT pg_is_in_recovery()") == [is_standby], "its role again")


@pytest.fixture
def database(aw: CommandLine, kubectl: Kubectl, second: Kubectl, name: str) -> Iterator[Database]:
    yield Database(aw, {"real": kubectl, "second": second}, name)
    second("delete", "namespace", name, "--wait=false", "--ignore-not-found")


def test_several_servers_hand_over_without_a_lost_row(aw: CommandLine, database: Database, name: str) -> None:
    database.install(SEVERAL)
    with Ledger(database.write, keyed=True).running() as ledger:
        done(aw, "standbys", "create", name, "--cluster", "second")
        database.wait(lambda: database.pair()["state"] == "following", "its lag is measured")
        database.offer_a_later_timeline()
        lag, started = database.pair()["lag_seconds"], database.column("second", STARTED)
        done(aw, "standbys", "promote", name, "--yes")
        database.wait_for_backup("second")
    report = ledger.report(f"promotion of two servers that were {lag} s behind", database.column("second"))
    assert report.lost == 0 and report.longest_pause <= 60 and lag > 0
    assert database.column("second", STARTED) == started
    assert (
        aw.json("services", "resume", name, "--cluster", "real", code=None)["error"]["code"] == "standby.former_primary"
    )
    done(aw, "services", "uninstall", name, "--cluster", "real")
    refused = aw.json("install", "postgresql", name, "--cluster", "real", "--set", SEVERAL, code=None)
    assert refused["error"]["code"] == "standby.former_primary"
    database.restart_second(is_standby=False)
    assert database.column("second", "INSERT INTO ledger VALUES (-1) RETURNING id") == [-1]


def test_a_database_moves_without_a_lost_row(aw: CommandLine, database: Database, name: str) -> None:
    database.install(ONE_SERVER)
    with Ledger(database.write, keyed=True).running() as ledger:
        done(aw, "services", "move", name, "--cluster", "second", "--yes")
    report = ledger.report("move of one server", database.column("second"))
    assert report.lost == 0 and report.longest_pause <= 60
    done(aw, "standbys", "release", name, "--yes")
    assert set() < set(database.column("real")) < set(database.column("second"))


def test_a_standby_takes_over_when_its_source_and_the_storage_are_off(
    aw: CommandLine,
    database: Database,
    name: str,
    shared_store: str,
) -> None:
    database.install(f"{ONE_SERVER},backup.archiveTimeout=10")
    done(aw, "standbys", "create", name, "--cluster", "second")
    database.write(1)
    database.wait(lambda: database.column("second") == [1], "the row arrives")
    database.wait(lambda: database.pair()["lag_seconds"] == 0, "an idle source leaves no lag")
    as_admin = ("real", "exec", f"{name}-0", "-c", "postgresql", "--", "psql", "-U", "postgres", "-c")
    database.kubectl(*as_admin, f"{SUBSCRIPTION}; ALTER SUBSCRIPTION feed ENABLE")
    assert "feed" in aw.json("standbys", "promote", name, "--yes", "--wait", code=None)["error"]["detail"]
    assert database.column("real") == [1]
    done(aw, "services", "suspend", name, "--cluster", "real")
    done(aw, "services", "suspend", shared_store, "--force")
    try:
        database.restart_second(is_standby=True)
        assert aw.json("standbys", "promote", name, "--yes", code=None)["error"]["code"] == "standby.source_unavailable"
        done(aw, "standbys", "promote", name, "--yes", "--source-is-off")
        database.column("second", "INSERT INTO ledger VALUES (2) RETURNING id")
    finally:
        done(aw, "services", "resume", shared_store)
    database.restart_second(is_standby=False)
    assert database.column("second") == [1, 2]
