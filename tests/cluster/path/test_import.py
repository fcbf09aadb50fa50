"""A database outside of the cluster is imported while a client writes to it.

$ANYWHERE_TEST_SCHEMA may name a file of SQL, such as the dump of a real application, which the source loads first.
"""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest

from anywhere.lib.times import parse_time
from tests.cluster.path.commands import SMALL, binding, done
from tests.support.build_sources import address_for_pods
from tests.support.import_sources import AWKWARD, LEFT, PROGRAMS, needs_postgresql, outside_server, writing

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-upgrades"), needs_postgresql]
KINDS = "RPUSH l a b\nSADD s a b\nHSET h a b\nZADD z 0.1 a\nXADD x * a b\nXGROUP CREATE x g 0\nSELECT 3\nSET t a EX 900"
NOISE = "CREATE TABLE noise AS SELECT n, md5(random()::text) FROM generate_series(1, 600000) n; ALTER TABLE noise ADD PRIMARY KEY (n)"  # noqa: E501
TENANTS = """CREATE TABLE invoices AS SELECT unnest(ARRAY['a', 'b']) AS tenant; ALTER TABLE invoices ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON invoices TO web USING (tenant = 'a'); GRANT SELECT ON invoices TO web;
CREATE SCHEMA old; CREATE TABLE old.rows (); ALTER DATABASE shop SET timezone = 'Europe/Oslo'"""  # noqa: E501


@pytest.fixture
def source(kubeconfig):
    with outside_server("shop", address_for_pods()) as server:
        server.sql('CREATE ROLE "Analyst"; CREATE ROLE web', "postgres")
        server.sql(f"{AWKWARD} {NOISE}; {TENANTS}")
        if schema := os.environ.get("ANYWHERE_TEST_SCHEMA"):
            load = [PROGRAMS / "psql", "-q", server.uri()]
            subprocess.run(load, input=Path(schema).read_bytes(), capture_output=True, check=True)
        yield server


@pytest.fixture
def sql(kubectl, name):
    psql = ("psql", "-XAtq", "-U", "postgres", "-d", "app", "-c")
    return lambda statement: kubectl("-n", name, "exec", f"{name}-0", "--", *psql, statement).split()


def test_postgresql_is_imported_under_writes_although_its_pods_are_killed(aw, kubectl, name, source, sql):
    def latest():
        return aw.json("import", "show", name)["latest"]

    def copying():
        aw.wait_for(lambda: source.sql("SELECT FROM pg_replication_slots WHERE temporary"), 90, "the copy begins")

    with writing(source) as writer:
        checked = aw.run("import", name, "--cluster", "real", "--from-stdin", "--check", stdin=f"{source.uri()}\r\n")
        assert ("The source is PostgreSQL" in checked, "secret" in checked, source.sql(LEFT)) == (True, False, [])

        stopped = aw.json("import", name, "--no-wait")
        copying()
        aw.run("operations", "cancel", stopped["id"])
        aw.wait_for(lambda: latest()["operation"]["state"] == "cancelled", 90, "the copy is cleaned up")
        assert (source.sql(LEFT), latest()["stage"]) == ([], "checked")

        started = aw.json("import", name, "--no-wait")
        copying()
        kubectl("-n", name, "delete", "pods", "-l", "anywhere/import")
        aw.run("operations", "watch", started["id"])
        kubectl("-n", name, "delete", "pod", f"{name}-0")
        written = len(writer.ids)
        kubectl("-n", name, "rollout", "status", f"statefulset/{name}")
        aw.wait_for(lambda: int(sql("SELECT count(*) FROM writes")[0]) > written, 60, "it follows again")
        aw.wait_for(lambda: latest()["lag_bytes"] is not None, 60, "the lag is measured")
        assert re.search(r"is replicating from postgres://shop@.* behind", aw.run("import", "show", name))
        assert aw.json("services", "uninstall", name, code=None)["error"]["code"] == "import.unfinished"

        finished = aw.json("import", "finish", name, "--yes")
    events = aw.json("api", "get", f"operations/{finished['id']}/events/")["results"]
    (told,) = (parse_time(one["at"]).timestamp() for one in events if "Point your apps" in one["message"])
    print(f"{len(writer.ids)} writes; told {told - writer.last_at:.1f} s after the last;", latest()["findings"][-1])
    assert told - writer.last_at <= 10
    assert set(map(str, writer.ids)) <= set(sql("SELECT id FROM keyless"))
    assert int(sql("SELECT nextval('writes_id_seq')")[0]) > max(writer.ids)
    assert (source.sql(LEFT), source.sql("SHOW default_transaction_read_only")) == ([], [("on",)])
    assert "import-" not in kubectl("-n", name, "get", "jobs,secrets", "-o", "name")
    assert "secret@" not in kubectl("-n", name, "logs", f"{name}-0") + str(events)
    aw.run("services", "probe", name)
    titles = " ".join(finding["title"] for finding in latest()["findings"])
    assert ("privileges, policies, settings and sort order equal" in titles, "differs" in titles) == (True, False), (
        titles
    )


def test_a_dump_file_is_sent_in_parts(aw, kubectl, name, source, sql, tmp_path):
    file = tmp_path / "shop.dump"
    subprocess.run([PROGRAMS / "pg_dump", "--format=custom", f"--file={file}", source.uri()], check=True)
    assert file.stat().st_size > 8 * 10**6
    done(aw, "install", "postgresql", name, *SMALL)
    done(aw, "users", "create", name, "bi", "--access", "read")
    assert "was imported from a dump file" in aw.run("import", name, "--file", str(file), "--exclude-schema", "old")
    done(aw, "users", "create", name, "web", "--access", "granted")
    as_web = (
        "-n",
        name,
        "exec",
        f"{name}-0",
        "--",
        "psql",
        "-XAtq",
        binding(kubectl, name, f"{name}-binding-web")["uri"],
    )
    seen = "SELECT tenant, current_setting('timezone'), has_table_privilege('noise', 'SELECT'), to_regnamespace('old')"
    assert kubectl(*as_web, "-c", f"{seen} FROM invoices").split() == ["a|Europe/Oslo|f|"]
    assert sql("SELECT has_table_privilege('bi', 'noise', 'SELECT')") == ["t"]
    checksum = "SELECT md5(string_agg(md5, '' ORDER BY n)) FROM noise"
    assert [tuple(sql(checksum))] == source.sql(checksum)
    again = aw.json("import", name, "--file", str(file), code=None)
    assert ("is not empty" in again["error"]["detail"], sql("SELECT count(*) FROM noise")) == (True, ["600000"])


def test_valkey_is_imported_from_a_running_server(aw, kubectl, name):
    def ask(service, commands):
        login = binding(kubectl, name, f"{service}-binding")
        lines = f"AUTH {login['username']} {login['password']}\n{commands}\n"
        return kubectl(
            "-n", name, "exec", "-i", f"{service}-0", "-c", "valkey", "--", "valkey-cli", stdin=lines
        ).split()

    done(aw, "install", "valkey", "old", "--namespace", name, *SMALL)
    ask("old", f"MSET {' '.join(f'key{number} {number}' for number in range(3000))}\n{KINDS}")
    assert "trial copy" in aw.run("import", name, "--from-stdin", stdin=binding(kubectl, name, "old-binding")["uri"])
    ask("old", "DEL key7\nSET key8 later")
    assert "3005 keys are equal" in aw.run("import", "finish", name, "--yes")
    found = ask(name, "GET key8\nEXISTS key7\nXGROUP DESTROY x g\nSELECT 3\nTTL t")
    assert (found[1:4], 600 < int(found[5]) < 900) == (["later", "0", "1"], True)
