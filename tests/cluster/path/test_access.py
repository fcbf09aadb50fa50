"""Users, databases, TLS, reports and public addresses, as real clients see them."""

from __future__ import annotations

import json
import threading
from contextlib import closing, suppress
from select import select
from urllib.parse import urlsplit

import psycopg2
import pytest
import redis

from tests.cluster.charts.certificates import SSL_REQUEST, serial
from tests.cluster.path.commands import SMALL, done, rows
from tests.support.build_sources import address_for_pods

pytestmark = [pytest.mark.cluster, pytest.mark.release("access"), pytest.mark.images("pgbouncer", "haproxy")]
SEVERAL = ("--set", "replicas=3,synchronous.replicas=1,patroni.image.tag=3.13-slim-patroni,resources.memory=384Mi")


class Outside:
    """A client outside of the cluster, which knows only what the portal tells."""

    def __init__(self, aw, name, folder):
        self.aw, self.name, self.authority = aw, name, folder / "ca.crt"
        self.authority.write_text(aw.run("connect", name, "--authority"))
        aw.run("services", "public", name, "--allow", address_for_pods(), seconds=400)
        self.place = urlsplit(aw.wait_for(lambda: aw.json("services", "public", name)["uri"], 60, "it has a URI"))

    def login(self, *options):
        return self.aw.json("connect", self.name, *options)["credentials"]

    def connect(self, login, **more):
        options = {"port": self.place.port, "sslmode": "verify-full", "sslrootcert": self.authority, **more}
        connection = psycopg2.connect(
            host=self.place.hostname, user=login["username"], password=login["password"], dbname=login["database"],
            connect_timeout=4, **options,
        )  # fmt: skip
        connection.autocommit = True
        return connection

    def sql(self, login, statement, **more):
        with closing(self.connect(login, **more)) as connection, connection.cursor() as cursor:
            cursor.execute(statement)
            return cursor.fetchall() if cursor.description else None

    def answers(self, login, statement="SELECT 1", **more):
        with suppress(psycopg2.OperationalError):
            return self.sql(login, statement, **more)
        return None

    def valkey(self, login):
        return redis.Redis(
            self.place.hostname, self.place.port, username=login["username"], password=login["password"], ssl=True,
            ssl_ca_certs=str(self.authority), ssl_check_hostname=True, socket_timeout=5,
        )  # fmt: skip


def renew(aw, kubectl, outside, container, file, ports, greeting=b""):
    """Make the certificate a month old, and wait until each port has another."""

    def serials():
        return [serial(outside.place.hostname, port, outside.authority, greeting) for port in ports]

    before, name = serials(), outside.name
    for pod in kubectl("-n", name, "get", "pods", "-l", "app.kubernetes.io/component=server", "-o", "name").split():
        kubectl("-n", name, "exec", pod, "-c", container, "--", "touch", "-d", "31 days ago", file)
    aw.wait_for(lambda: not set(serials()) & set(before), 45, "the certificate is renewed")


def starts(kubectl, name):
    """Return what changes when a container of a server restarts."""
    servers = ("-n", name, "get", "pods", "-l", "app.kubernetes.io/component=server")
    return kubectl(*servers, "-o", "jsonpath={.items[*].status.containerStatuses[*].containerID}")


def test_one_server_gets_users_databases_a_pooler_and_a_public_address(aw, kubectl, name, tmp_path):
    done(aw, "install", "postgresql", name, *SMALL, "--set", "pooler.enabled=true")
    outside = Outside(aw, name, tmp_path)
    main, started = outside.login(), starts(kubectl, name)
    for port in (5432, 6432):
        assert outside.sql(main, "SELECT current_user", port=port) == [("app",)]
        assert not outside.answers(main, port=port, sslmode="disable")
    renew(aw, kubectl, outside, "postgresql", "/var/run/postgresql/server.pem", (5432, 6432), SSL_REQUEST)

    done(aw, "users", "create", name, "report_reader", "--access", "read")
    reader = outside.login("--user", "report_reader")
    outside.sql(main, "CREATE TABLE later AS SELECT 1 AS id")
    assert outside.sql(reader, "SELECT id FROM later", port=6432) == [(1,)]
    with pytest.raises(psycopg2.errors.InsufficientPrivilege):
        outside.sql(reader, "DELETE FROM later")

    errors = []

    def blocked():
        try:
            outside.sql(reader, "SELECT 'waiting' FROM later")
        except psycopg2.Error as error:
            errors.append(error)

    with closing(outside.connect(main)) as holder:
        holder.cursor().execute("BEGIN; LOCK later")
        (thread := threading.Thread(target=blocked)).start()
        ((row, holds, _, _, waits, _),) = aw.wait_for(lambda: rows(aw, name, "locks"), 30, "a lock is reported")
        assert ("LOCK later" in holds, "waiting" in waits, len(rows(aw, name, "sessions")) >= 2) == (True, True, True)
        aw.run("report", name, "locks", "--cancel", row)
        thread.join(10)
        assert (thread.is_alive(), errors) == (False, [])
    assert any("FROM later" in row[1] for row in rows(aw, name, "statements"))

    done(aw, "databases", "create", name, "shop")
    done(aw, "users", "create", name, "shop", "--access", "owner", "--database", "shop")
    assert "shop_owner" in aw.run("connect", name, "--database", "shop", "--exec", "psql", "-Atc", "SELECT user")
    with closing(outside.connect(reader, port=6432)) as idle:
        done(aw, "users", "rotate", name, "--all")
        aw.wait_for(lambda: select([idle], [], [], 0)[0], 20, "the pooler ends the client of a closed login")
    assert [outside.answers(login, port=port) for login in (main, reader) for port in (5432, 6432)] == [None] * 4
    assert outside.sql(outside.login(), "SELECT current_user, id FROM later", port=6432) == [("app", 1)]
    assert outside.answers(outside.login("--user", "report_reader"), "SELECT id FROM later")
    done(aw, "users", "delete", name, "shop", "--yes")
    done(aw, "databases", "delete", name, "shop", "--yes", "--skip-backup")
    assert [row["cells"][0] for row in aw.json("databases", "list", name)["rows"]] == ["app"]

    main = outside.login()
    aw.run("services", "public", name, "--allow", "192.0.2.0/24")
    aw.wait_for(lambda: not outside.answers(main), 30, "an address outside the list is refused")
    assert starts(kubectl, name) == started


def test_tls_users_and_a_logical_slot_survive_a_failover(aw, kubectl, name, tmp_path):
    more = "settings.extra.wal_level=logical,tls.required=true,pooler.enabled=true,users[0].name=etl"
    done(aw, "install", "postgresql", name, *SMALL, *SEVERAL, "--set", more)
    outside = Outside(aw, name, tmp_path)

    def on(pod, statement):
        psql = ("psql", "-XAtq", "-U", "postgres", "-d", "app", "-c", statement)
        return kubectl("-n", name, "exec", pod, "-c", "postgresql", "--", *psql).strip()

    def primary():
        return kubectl("-n", name, "get", "pods", "-l", "anywhere/role=primary", "-o", "name").strip()

    def is_synchronized():
        on(first, "SELECT pg_replication_slot_advance('cdc', pg_current_wal_lsn()), pg_log_standby_snapshot()")
        replicas = {f"pod/{name}-{number}" for number in range(3)} - {first}
        return all(on(pod, "SELECT 1 FROM pg_replication_slots WHERE synced AND NOT temporary") for pod in replicas)

    first, main, user = primary(), outside.login(), outside.login("--user", "etl")
    outside.sql(main, "CREATE TABLE events (word text)")
    on(first, "SELECT pg_create_logical_replication_slot('cdc', 'test_decoding', failover => true)")
    aw.wait_for(is_synchronized, 90, "the replicas have the slot")
    outside.sql(user, "INSERT INTO events VALUES ('before')")
    done(aw, "services", "run", name, "test-failover", "--yes")
    for port in (5432, 6432):
        insert = "INSERT INTO events VALUES ('after') RETURNING 1"
        aw.wait_for(lambda: outside.answers(user, insert, port=port), 30, "it writes")  # noqa: B023
    changes = on(primary(), "SELECT data FROM pg_logical_slot_get_changes('cdc', NULL, NULL)")
    assert (primary() != first, "'before'" in changes, "'after'" in changes) == (True, True, True)

    aw.run("users", "rotate", name, "--all", seconds=600)
    assert (outside.answers(main), outside.answers(user)) == (None, None)
    assert outside.sql(outside.login("--user", "etl"), "SELECT count(*) FROM events") == [(3,)]


@pytest.mark.parametrize("servers", [1, 3])
def test_valkey_has_tls_users_and_a_slow_log(aw, kubectl, name, tmp_path, servers):
    slow = "settings.extra.slowlog-log-slower-than=0"
    done(aw, "install", "valkey", name, *SMALL, "--set", f"replicas={servers},proxy.replicas=1,{slow}")
    started, outside = starts(kubectl, name), Outside(aw, name, tmp_path)
    ports = json.loads(kubectl("-n", name, "get", "service", f"{name}-public", "-o", "json"))["spec"]["ports"]
    main = outside.login()
    assert ([port["port"] for port in ports], outside.valkey(main).set("key", "written")) == ([6380], True)
    assert rows(aw, name, "slow-log")
    renew(aw, kubectl, outside, "certificate", "/tls/server.pem", (6380,))

    done(aw, "users", "create", name, "reader", "--access", "read")
    reader = outside.valkey(outside.login("--user", "reader"))
    assert reader.get("key") == b"written"
    with pytest.raises(redis.exceptions.NoPermissionError):
        reader.delete("key")
    done(aw, "users", "rotate", name)
    assert outside.valkey(outside.login()).get("key") == b"written"
    done(aw, "users", "delete", name, "reader", "--yes")
    for refused in (outside.valkey(main), reader):
        with pytest.raises(redis.exceptions.ConnectionError):
            refused.get("key")
    assert starts(kubectl, name) == started
