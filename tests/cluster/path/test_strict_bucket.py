"""PostgreSQL's backups in a bucket with a private authority, a region, Object Lock, short pages and throttling."""

from __future__ import annotations

import pytest

from tests.cluster.path.backup_storage import BEHIND_PROXY, wait_for_mounted
from tests.cluster.path.commands import SMALL, done, first_backup
from tests.cluster.path.statements import NEXT_SECOND
from tests.support import s3_server
from tests.support.build_sources import address_for_pods
from tests.support.company_proxy import company_proxy

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-backups")]
SCHEMA = (
    "CREATE EXTENSION pgcrypto",
    "CREATE TABLE orders (id serial PRIMARY KEY, note oid)",
    "INSERT INTO orders (note) SELECT lo_from_bytea(0, gen_random_bytes(100)) FROM generate_series(1, 500)",
)
CHECKSUM = "SELECT md5(string_agg(lo_get(note)::text, '' ORDER BY id)), (SELECT last_value FROM orders_id_seq) >= 500"


def test_what_a_drill_verified_is_restored_across_a_raised_limit_to_before_drop_database(
    aw, kubectl, bucket, name, tmp_path
):
    def set_storage(key_id, code):
        place = ("--endpoint", bucket.endpoint, "--bucket", s3_server.NAME, "--moved")
        return aw.json("backups", "storage", "set", *place, "--access-key-id", key_id, stdin="secret", code=code)

    def sql(service, database, *statements):
        psql = ["psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-U", "postgres", "-d", database]
        pod = ("-n", name, "exec", "-i", f"{service}-0", "-c", "postgresql", "--")
        return kubectl(*pod, *psql, stdin=";\n".join(statements)).strip()

    assert "certificate" in set_storage(s3_server.KEY_ID, 4)["error"]["detail"]
    aw.run("deployments", "settings", "--ca", str(tmp_path / "ca.pem"))
    assert "InvalidAccessKeyId" in set_storage("other", 4)["error"]["detail"]
    saved = set_storage(s3_server.KEY_ID, 0)
    assert (saved["region"], saved["checked_from"], bucket.objects) == (s3_server.REGION, "real", {})

    done(aw, "install", "postgresql", name, *SMALL, "--set", "settings.maxConnections=50")
    first_backup(aw, name)
    for limit in (120, 50):
        done(aw, "services", "change", name, "--set", f"settings.maxConnections={limit}")
    expected = sql(name, "app", *SCHEMA, f"{CHECKSUM} FROM orders")
    moment = sql(name, "postgres", NEXT_SECOND, "DROP DATABASE app")
    assert "Archive" in done(aw, "backups", "drill", name)["counted"]
    done(aw, "backups", "restore", name, "--as", "then", "--at", moment)
    assert (sql("then", "app", f"{CHECKSUM} FROM orders"), bucket.throttled > 5) == (expected, True)

    bucket.key_id = "ROTATED"
    set_storage(bucket.key_id, 0)
    wait_for_mounted(kubectl, name, f"{name}-0", "/archive/access-key-id", "ROTATED")
    done(aw, "backups", "create", name)
    wait_for_mounted(kubectl, name, f"{name}-0", "/archive/is-new", "")
    bucket.denied = {"LIST"}  # the guard against a lost volume cannot tell
    unused = "bash /etc/postgresql/conf/backup.sh unused 2>&1; echo $?"
    refusal = kubectl("-n", name, "exec", f"{name}-0", "-c", "postgresql", "--", "bash", "-c", unused)
    assert ("AccessDenied" in refusal, refusal.split()[-1]) == (True, "1")


def test_a_role_is_assumed_through_a_proxy_by_the_namespaces_that_it_trusts(aw, kubectl, certificate, name, tmp_path):
    with s3_server.strict_bucket() as bucket:
        ports = {f"{host}:443": int(bucket.endpoint.rpartition(":")[2]) for host in BEHIND_PROXY}
        with company_proxy(address_for_pods(), ports, certificate) as proxy:
            aw.run("deployments", "settings", "--ca", str(tmp_path / "ca.pem"), "--proxy", "-", stdin=proxy)
            place = ("--endpoint", f"https://{BEHIND_PROXY[0]}", "--bucket", s3_server.NAME, "--moved")
            setting = ("backups", "storage", "set", *place, "--role", s3_server.ROLE)
            assert "assume the role: status 403, AccessDenied" in aw.json(*setting, code=4)["error"]["detail"]
            bucket.namespaces = {"anywhere-system"}
            assert aw.json(*setting)["checked_from"] == "real"

            done(aw, "install", "valkey", name, *SMALL)
            assert "trust policy" in aw.json("backups", "create", name, "--wait", code=None)["error"]["detail"]
            bucket.namespaces.add(name)
            done(aw, "backups", "create", name)
            aw.wait_for(lambda: aw.json("backups", "list", name)["is_recorded"], 90, "its recovery record")

            done(aw, "install", "postgresql", "db", "--namespace", name, *SMALL)
            first_backup(aw, "db")
            kubectl(
                "-n", name, "exec", "db-0", "--", "psql", "-Upostgres", "-dapp", "-c", "CREATE TABLE one AS SELECT 1"
            )
            done(aw, "backups", "create", "db")
            assert done(aw, "backups", "drill", "db") == {"counted": {"Archive": "1 row"}}
