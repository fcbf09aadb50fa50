"""PostgreSQL is restored to eight moments, half of them random, from a bucket that throttles.

$ANYWHERE_TEST_SCHEMA may name a file of SQL, such as the dump of a real application, which the database loads first.
"""

from __future__ import annotations

import os
import random
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.cluster.path.commands import SMALL, done, first_backup
from tests.cluster.path.statements import SEVERAL, SUBSCRIPTION
from tests.support import s3_server

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-backups")]
RESTORES, AT_ONCE = 8, 3
SCHEMA = f"""
CREATE EXTENSION pgcrypto; CREATE TABLE moment_orders (id serial PRIMARY KEY, note oid); {SUBSCRIPTION};
CREATE DATABASE second;
\\c second
CREATE EXTENSION hstore; CREATE TABLE notes (note hstore);
"""
CHANGE = """
INSERT INTO moment_orders (note) SELECT lo_from_bytea(0, gen_random_bytes(100)) FROM generate_series(1, 20);
DELETE FROM moment_orders WHERE random() < 0.1;
SELECT format('CREATE ROLE r%s', pg_current_xact_id()) \\gexec
"""
IF_SECOND = (
    "SELECT count(*) > 0 AS has FROM pg_database WHERE datname = 'second' \\gset\n\\if :has\n\\c second\n{}\n\\endif\n"
)
# A sequence is logged ahead of its use, and a restore disables subscriptions.
STATE = f"""
SELECT rolname FROM pg_roles UNION ALL SELECT subname FROM pg_subscription UNION ALL SELECT datname FROM pg_database ORDER BY 1;
SELECT last_value >= (SELECT max(id) FROM moment_orders) FROM moment_orders_id_seq;
SELECT extname FROM pg_extension ORDER BY 1;
SELECT md5(string_agg(md5(data), '' ORDER BY loid, pageno)) FROM pg_largeobject;
SELECT format('SELECT %L, md5(string_agg(md5(t::text), '''' ORDER BY md5(t::text))) FROM ONLY %s t', relname, oid::regclass)
  FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND relnamespace::regnamespace::text NOT LIKE 'pg_temp%' ORDER BY relname \\gexec
{IF_SECOND.format("SELECT md5(string_agg(note::text, '' ORDER BY note)) FROM notes;")}
"""  # noqa: E501
NOW = """SELECT to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"');"""


@pytest.fixture
def storage(aw, bucket, tmp_path):
    aw.run("deployments", "settings", "--ca", str(tmp_path / "ca.pem"))
    place = ("--endpoint", bucket.endpoint, "--bucket", s3_server.NAME, "--moved")
    aw.run("backups", "storage", "set", *place, "--access-key-id", s3_server.KEY_ID, stdin="secret")
    return bucket


def restored(aw, name, moments, look, *options):
    """Return what `look` finds in the service that is restored to each moment."""

    def restore(number):
        done(aw, "backups", "restore", name, "--as", f"then{number}", "--at", moments[number], *options)
        found = look(f"then{number}")
        aw.run("services", "uninstall", f"then{number}")
        return found

    with ThreadPoolExecutor(AT_ONCE) as pool:
        return list(pool.map(restore, range(len(moments))))


def test_postgresql_is_restored_across_a_failover_a_changed_setting_and_drop_database(aw, kubectl, storage, name):
    def sql(service, script):
        psql = 'PGPASSWORD=$(cat /etc/postgresql/auth/admin-password) psql -XAtq -v ON_ERROR_STOP=1 -h "$SERVICE" -U postgres app'  # noqa: E501
        return kubectl(
            "-n", name, "exec", "-i", f"{service}-0", "-c", "postgresql", "--", "bash", "-c", psql, stdin=script
        )

    def primary():
        return kubectl(
            "-n", name, "get", "pods", "-l", "anywhere/role=primary", "-o", "jsonpath={.items[*].metadata.name}"
        )

    def fail_over():
        kubectl("-n", name, "delete", "pod", former := primary())
        aw.wait_for(lambda: primary() not in ("", former), 90, "another server leads")
        kubectl("-n", name, "rollout", "status", f"statefulset/{name}", "--timeout=80s")

    def change(limit):
        done(aw, "services", "change", name, "--set", f"settings.maxConnections={limit}")

    done(aw, "install", "postgresql", name, *SMALL, "--set", SEVERAL)
    first_backup(aw, name)
    own = os.environ.get("ANYWHERE_TEST_SCHEMA")
    sql(name, Path(own).read_text() if own else ""), sql(name, SCHEMA)
    states, chosen = {}, []
    for event in (fail_over, lambda: change(120), lambda: sql(name, "DROP DATABASE second"), lambda: None):
        for _ in range(5):
            sql(name, CHANGE + IF_SECOND.format("INSERT INTO notes VALUES (hstore('at', now()::text));"))
            *state, moment = sql(name, STATE + NOW).splitlines()
            states[moment] = state
        chosen += [*random.sample(list(states)[-5:-1], RESTORES // 4 - 1), moment]
        event()
    assert len({str(states[moment]) for moment in chosen}) == RESTORES
    one_server = ("--set", "replicas=1,synchronous.replicas=0")
    found = restored(aw, name, chosen, lambda service: sql(service, STATE).splitlines(), *one_server)
    assert dict(zip(chosen, found, strict=True)) == {moment: states[moment] for moment in chosen}
    print(f"{len(state)} lines of state; {storage.throttled} requests were throttled")
    assert storage.throttled > 5 * RESTORES
