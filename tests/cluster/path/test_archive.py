"""PostgreSQL archives to the backup storage from its install, is drilled, and is restored without its namespace."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import pytest

from tests.cluster.charts import s3_client
from tests.cluster.path.commands import SMALL, Kubectl, binding, done, first_backup
from tests.cluster.path.statements import NEXT_SECOND
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-backups")]
ZSTANDARD = bytes.fromhex("28b52ffd")


@pytest.fixture
def again(kubectl: Kubectl, name: str) -> Iterator[str]:
    """Return the name of a restored service and of its namespace, which is deleted after the test."""
    yield f"{name}-again"
    kubectl("delete", "namespace", f"{name}-again", "--wait=false", "--ignore-not-found", check=False)


def test_it_is_drilled_and_restored_without_its_namespace_to_the_second_before_a_wrong_delete(
    aw: CommandLine, kubectl: Kubectl, store: str, name: str, again: str, forward: Callable[..., Any]
) -> None:
    def sql(service: str, *statements: str) -> str:
        psql = 'PGPASSWORD=$(cat) psql -XAtq -v ON_ERROR_STOP=1 -h "$SERVICE" -U app "$@"'
        command = ["bash", "-c", psql, "psql", *(word for one in statements for word in ("-c", one))]
        password = binding(kubectl, service, f"{service}-binding")["password"]
        server = ("-n", service, "exec", "-i", f"{service}-0", "-c", "postgresql", "--")
        return kubectl(*server, *command, stdin=password).strip()

    done(aw, "install", "postgresql", name, *SMALL)
    first_backup(aw, name)
    table = "CREATE TABLE orders AS SELECT generate_series(1, 510000) AS id"
    moment = sql(name, table, NEXT_SECOND, "DELETE FROM orders WHERE id > 500000")
    done(aw, "backups", "create", name)
    assert done(aw, "backups", "drill", name) == {"counted": {"Archive": "500 000 rows"}}
    assert "ago: 500 000 rows" in aw.run("backups", "list", name)
    (window,) = aw.json("backups", "list", name)["windows"]
    assert window["start"] < moment < window["end"]

    newest, _ = aw.json("backups", "list", name)["results"]
    login = binding(kubectl, store, f"{store}-binding")
    with forward(store, store, 8333) as port:
        s3 = s3_client.store(f"127.0.0.1:{port}", login, attempts=5)
        stored = s3.list_objects_v2(Bucket=login["bucket"], Prefix=f"{newest['folder']}/backup/")["Contents"]
        bundle = max((one for one in stored if f"/{newest['snapshot']}/" in one["Key"]), key=lambda one: one["Size"])
        part = {"Bucket": login["bucket"], "Key": bundle["Key"]}
        content = bytearray(s3.get_object(**part)["Body"].read())
        assert (newest["snapshot"][-1], content[:4] == ZSTANDARD) == ("I", False)  # incremental, and encrypted
        content[len(content) // 2] ^= 1
        s3.put_object(**part, Body=bytes(content))
    error = aw.json("backups", "drill", name, "--wait", code=None, seconds=200)["error"]
    assert (error["code"], "could not be restored" in error["detail"]) == ("backup.drill_failed", True), error

    kubectl("delete", "namespace", name, "--timeout=80s")
    done(aw, "backups", "restore", name, "--as", again, "--namespace", again, "--at", moment)
    own = aw.wait_for(lambda: aw.json("backups", "list", again)["results"], 120, "its backup")
    assert (sql(again, "SELECT count(*) FROM orders"), own[0]["folder"] != newest["folder"]) == ("510000", True)


def test_neither_a_restored_copy_nor_a_drill_takes_the_rows_of_a_subscription(
    aw: CommandLine, kubectl: Kubectl, store: str, name: str
) -> None:
    def sql(service: str, database: str, *statements: str) -> str:
        psql = ["psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "-d", database]
        return kubectl("-n", name, "exec", "-i", f"{service}-0", "-c", "postgresql", "--", *psql,
                       stdin=";\n".join(statements)).strip()  # fmt: skip

    done(aw, "install", "postgresql", name, *SMALL, "--set", "settings.extra.wal_level=logical")
    first_backup(aw, name)
    table, login = "CREATE TABLE feed (id int PRIMARY KEY)", "user=reader password=for-the-feed dbname=postgres"
    sql(name, "postgres", table, "CREATE PUBLICATION feed FOR TABLE feed",
        "CREATE ROLE reader LOGIN REPLICATION PASSWORD 'for-the-feed'",
        "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')")  # fmt: skip
    sql(name, "app", table, "CREATE UNLOGGED TABLE sessions AS SELECT 1", "ALTER SYSTEM SET work_mem = '5MB'",
        f"CREATE SUBSCRIPTION feed CONNECTION 'host={name} {login}' PUBLICATION feed"
        " WITH (create_slot = off, copy_data = off)", "ALTER ROLE app PASSWORD 'set-by-sql'")  # fmt: skip

    assert "Subscriptions are disabled" in aw.run("backups", "restore", name, "--as", "look", "--dry-run")
    restored = aw.run("operations", "show", aw.json("backups", "restore", name, "--as", "look", "--wait")["id"])
    for found in ("feed", "app.public.sessions", "work_mem", "app"):
        assert f"Found: {found}." in restored
    assert sql("look", "app", "SELECT subenabled, subslotname IS NULL FROM pg_subscription") == "f|t"

    # The original leaves the slot, as at a restart. Its archive still has the subscription enabled.
    done(aw, "backups", "create", name)
    sql(name, "postgres", "ALTER SYSTEM SET max_logical_replication_workers = 0")
    done(aw, "services", "restart", name)
    sql(name, "postgres", "INSERT INTO feed SELECT generate_series(1, 100)")
    done(aw, "backups", "drill", name)
    assert sql("look", "app", "DROP SUBSCRIPTION feed", "SELECT count(*) FROM feed") == "0"
    sql(name, "postgres", "ALTER SYSTEM RESET max_logical_replication_workers")
    done(aw, "services", "restart", name)
    aw.wait_for(lambda: sql(name, "app", "SELECT count(*) FROM feed") == "100", 60, "all rows in the original")
