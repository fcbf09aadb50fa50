"""A new portal has only the bucket and the recovery key: it restores what is gone, and takes over what still runs."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator

import pytest

from tests.cluster.path.backup_storage import backup_store
from tests.cluster.path.commands import SMALL, Kubectl, binding, done, first_backup
from tests.cluster.path.kafka_records import RECORDS, fill, login, outside, read
from tests.cluster.path.second_cluster import stop_second
from tests.support.command_line import CommandLine
from tests.support.portal import running_portal

pytestmark = [pytest.mark.cluster, pytest.mark.release("recovery"), pytest.mark.alone]


@pytest.fixture(scope="module")
def aw(kubeconfig: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[CommandLine]:
    """Use a portal of its own, whose bucket has the records of no other test's services."""
    with running_portal(is_first_start=True) as portal:
        command = CommandLine(portal, tmp_path_factory.mktemp("cli"))
        command.run("clusters", "add", "real", "--kubeconfig", kubeconfig)
        yield command


@pytest.fixture(scope="module")
def shared_store(aw: CommandLine, kubectl: Kubectl) -> Iterator[str]:
    """Return the backup storage of this module's portal."""
    with backup_store(aw, kubectl, is_exposed=True) as name:
        yield name


def test_three_engines_come_back_and_a_database_is_taken_over(
    aw, fresh, kubeconfig, kubectl, second, shared_store, kafka_index, name, tmp_path
):
    def sql(cluster, statement):
        psql = ("psql", "-XAtq", "-U", "postgres", "-d", "app", "-c", statement)
        return cluster("-n", name, "exec", "db-0", "-c", "postgresql", "--", *psql).strip()

    def valkey(cluster, command):
        pod = ("-n", name, "exec", "-i", "cache-0", "-c", "valkey", "--", "sh", "-c")
        return cluster(*pod, "REDISCLI_AUTH=$(cat /auth/password) valkey-cli", stdin=command).strip()

    port, exposed = outside()
    lost = ("--cluster", "second")
    for package, service, more in (
        ("kafka", "log", (*lost, *exposed, *kafka_index)),
        ("postgresql", "db", lost),
        ("valkey", "cache", lost),
        ("postgresql", "books", ()),
    ):
        done(aw, "install", package, service, "--namespace", name, *SMALL, *more)
    fill(kafka := login(second, name, "log", port))
    written, _ = read(kafka, "audit", len(RECORDS)), read(kafka, "billing", 1000)
    sql(second, "CREATE TABLE orders AS SELECT generate_series(1, 50000)")
    valkey(second, "SET greeting hello")
    passwords = {one: binding(second, name, f"{one}-binding")["password"] for one in ("db", "cache", "log")}
    for service in passwords:
        first_backup(aw, service)
        done(aw, "backups", "create", service)
    first_backup(aw, "books")
    services = ["books", *sorted(passwords)]
    aw.wait_for(lambda: all(aw.json("backups", "list", one)["is_recorded"] for one in services), 90, "the records")

    for service, magic in (("db", b"PGDMP"), ("cache", b"VALKEY")):
        aw.run("backups", "download", service, "-o", str(tmp_path / service))
        assert (tmp_path / service).read_bytes().startswith((magic, b"REDIS"))
    restore = ["kubectl", "-n", name, "exec", "-i", "books-0", "-c", "postgresql", "--", "pg_restore", "--file=-"]
    dumped = subprocess.run(restore, input=(tmp_path / "db").read_bytes(), capture_output=True, check=True, timeout=60)
    assert b"\n50000\n" in dumped.stdout

    store, storage = binding(kubectl, shared_store, f"{shared_store}-binding"), aw.json("backups", "storage", "show")
    key = aw.json("backups", "storage", "recovery-key")["recovery_key"]
    stop_second(kubectl)
    new = CommandLine(fresh, tmp_path)
    new.run("clusters", "add", "real", "--kubeconfig", kubeconfig)

    def recover(recovery_key, code):
        place = (
            "--endpoint",
            storage["endpoint"],
            "--bucket",
            storage["bucket"],
            "--access-key-id",
            store["access-key-id"],
        )
        keys = f"{store['secret-access-key']}\r\n{recovery_key}\r\n"
        return new.json("backups", "storage", "set", *place, "--recovery-key-stdin", stdin=keys, code=code)

    assert recover("0" * 64, 4)["error"]["code"] == "backup.not_recovered"
    began = time.monotonic()
    assert recover(key, 0) == {"recovered": services, "left": []}
    port, exposed = outside()
    for service, password in passwords.items():
        done(new, "backups", "restore", service, "--as", service, *(exposed if service == "log" else ()))
        assert binding(kubectl, name, f"{service}-binding")["password"] == password
    print(f"three services are back after {time.monotonic() - began:.0f} s")
    assert (sql(kubectl, "SELECT count(*) FROM orders"), valkey(kubectl, "GET greeting")) == ("50000", "hello")
    kafka = login(kubectl, name, "log", port)
    assert [record[:3] for record in written] == RECORDS
    assert (read(kafka, "billing", len(RECORDS) - 1000), read(kafka, "new", len(RECORDS))) == (written[1000:], written)

    adopt, before = ("releases", "adopt", "books", "--namespace", name), aw.json("backups", "list", "books")
    started = kubectl("-n", name, "get", "pod", "books-0", "-o", "jsonpath={.metadata.uid}")
    assert "--take-over" in new.json(*adopt, "--cluster", "real", "--wait", code=None)["error"]["detail"]
    done(new, *adopt, "--cluster", "real", "--take-over")
    done(new, "backups", "create", "books")
    done(new, "services", "change", "books", "--set", "networkPolicy.clients=namespace")
    after = new.json("backups", "list", "books")["results"]
    assert [one["folder"] for one in after[1:]] == [one["folder"] for one in before["results"]]
    assert kubectl("-n", name, "get", "pod", "books-0", "-o", "jsonpath={.metadata.uid}") == started
    assert len(kubectl("-n", name, "get", "cronjobs", "-o", "name").split()) == len(services)
    refused = aw.json("services", "change", "books", "--set", "settings.maxConnections=40", "--wait", code=None)
    assert refused["error"]["code"] == "preflight.name_taken"
