"""Reports, consoles, TLS, a forward and upkeep. The tests run in order on one Kafka and one Cassandra."""

from __future__ import annotations

import json
import secrets
import subprocess
import sys
import time
from contextlib import contextmanager

import pytest
from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile, NoHostAvailable
from cassandra.policies import WhiteListRoundRobinPolicy

from anywhere.launcher.paths import ROOT
from tests.cluster.charts.cassandra_client import CHEAP
from tests.cluster.charts.certificates import serial
from tests.cluster.charts.webapp_client import APP, traffic
from tests.cluster.path.commands import SMALL, address, binding, done, forget, forwarded, node_port, rows
from tests.cluster.path.console_access import assert_closed
from tests.support.console import ConsolePerson

pytestmark = [pytest.mark.cluster, pytest.mark.release("access"), pytest.mark.images("cassandra")]
# The second setting lets a client sign in while one of two servers is off.
WITHOUT_HINTS = {"hinted_handoff_enabled": False, "auth_read_consistency_level": "LOCAL_ONE"}
READ_THREE = """. /etc/kafka/settings/admin.sh; seq 10 | kafka console-producer --topic orders
kafka console-consumer --topic orders --group 'the shop' --from-beginning --max-messages 3"""
# Each request writes through a session that stays open, and logs in anew. Both use TLS, and nothing is retried.
CASSANDRA_APP = """
import os, signal, ssl
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

exec(os.environ["HOOKS"] + "use_driver_of_cqlsh()", {"__name__": "hooks"})
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster

host, user, password, keyspace = (os.environ[f"CASSANDRA_{key}"] for key in "HOST USERNAME PASSWORD KEYSPACE".split())
tls = ssl.create_default_context(cafile="/bindings/cassandra/ca.crt")
tls.check_hostname = False
options = dict(auth_provider=PlainTextAuthProvider(user, password), ssl_context=tls, protocol_version=4,
               schema_metadata_enabled=False, connect_timeout=20, control_connection_timeout=20)
kept = Cluster([host], **options).connect(keyspace)
kept.execute("CREATE TABLE IF NOT EXISTS requests (id uuid PRIMARY KEY)")

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{user} {keyspace}".encode())

    def do_POST(self):
        kept.execute("INSERT INTO requests (id) VALUES (uuid())")
        with Cluster([host], **options) as cluster:
            cluster.connect(keyspace).execute("SELECT id FROM requests LIMIT 1")
        self.do_GET()

signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
ThreadingHTTPServer(("", int(os.environ["PORT"])), Handler).serve_forever()
"""


@contextmanager
def installed(aw, kubectl, package, *options):
    """Yield the name of a new service and of its namespace; both are removed afterwards."""
    name = f"{package}-{secrets.token_hex(3)}"
    try:
        aw.run("install", package, name, "--cluster", "real", "--namespace", name, *options, "--wait", seconds=600)
        yield name
    finally:
        forget(aw, name)
        kubectl("delete", "namespace", name, "--wait=false", check=False)


@pytest.fixture(scope="module")
def kafka(aw, kubectl):
    topics = "topics.declared[0].name=orders,topics.partitions=1"
    with installed(aw, kubectl, "kafka", "--plan", "small", "--set", topics) as name:
        yield name


@pytest.fixture(scope="module")
def cassandra(aw, kubectl, tmp_path_factory):
    values = tmp_path_factory.mktemp("cassandra") / "values.json"
    values.write_text(
        json.dumps({"settings": CHEAP["settings"] | {"extra": WITHOUT_HINTS}, "resources": CHEAP["resources"]})
    )
    with installed(aw, kubectl, "cassandra", "--plan", "small", "--values", str(values)) as name:
        yield name


def test_kafka_lists_its_topics_and_the_lag_of_a_group(aw, kubectl, kafka):
    assert [row[:4] for row in rows(aw, kafka, "databases")] == [["", "orders", "1", "1"]]
    assert rows(aw, kafka, "consumer-lag") == []
    kubectl("-n", kafka, "exec", f"{kafka}-0", "--", "bash", "-c", READ_THREE)
    assert rows(aw, kafka, "consumer-lag") == [["", "the shop", "orders", "7", "1", "0"]]


def test_the_commands_of_kafka_are_signed_in(portal, aw, kafka, viewer):
    written = (
        "kafka topics --create --topic planets --partitions 2; echo Zürich | kafka console-producer --topic planets; "
    )
    read = "kafka console-consumer --topic planets --from-beginning --max-messages 1 2>/dev/null"
    assert aw.run("console", kafka, "kafka", stdin=written + read).splitlines()[-1] == "Zürich"
    assert "Topic: planets\tPartition: 1" in aw.run("console", kafka, "topics")
    assert_closed(portal, viewer, aw.json("services", "show", kafka)["id"], "kafka")


def test_cassandra_lists_its_keyspaces_and_loads_a_renewed_certificate(aw, kubectl, cassandra, tmp_path):
    assert rows(aw, cassandra, "databases") == [["", "app", "dc1: 1"]]
    (authority := tmp_path / "ca.crt").write_text(aw.run("connect", cassandra, "--authority"))
    server = address(kubectl, cassandra, f"{cassandra}-0")
    first, inside = serial(server, 9042, authority), ("-n", cassandra, "exec", f"{cassandra}-0", "-c")
    kubectl(*inside, "certificate", "--", "touch", "-d", "31 days ago", "/tls/server.pem")
    aw.wait_for(lambda: kubectl(*inside, "certificate", "--", "find", "/tls/server.pem", "-mtime", "-1"), 30, "signed")
    kubectl(*inside, "cassandra", "--", "nodetool", "reloadssl")  # what it does every ten minutes
    assert serial(server, 9042, authority) != first


def test_an_app_has_its_own_login_at_cassandra_and_fails_no_request_in_rotations(
    aw, kubectl, cassandra, name, tmp_path
):
    def refusal(login):
        provider = PlainTextAuthProvider(login["username"], login["password"])
        with Cluster([server], auth_provider=provider, connect_timeout=60) as cluster:
            try:
                cluster.connect()
            except NoHostAvailable as error:
                return str(error)
        return ""

    server, user = address(kubectl, cassandra, f"{cassandra}-0"), f"app-{name}"
    image = kubectl("-n", cassandra, "get", "pod", f"{cassandra}-0", "-o", "jsonpath={.spec.containers[0].image}")
    values = APP | {
        "command": 'exec python3 -c "$PROGRAM"',
        "env": {"PROGRAM": CASSANDRA_APP, "HOOKS": (ROOT / "helm-charts/cassandra/backup/hooks.py").read_text()},
        "image": {"repository": "library/cassandra", "tag": image.rpartition(":")[2]},
        "resources": {"memory": "256Mi"},
    }
    (file := tmp_path / "values.json").write_text(json.dumps(values))
    done(aw, "databases", "create", cassandra, "shop", "--for", name)
    done(aw, "install", "webapp", name, *SMALL, "--values", str(file), "--bind", cassandra)
    first = binding(kubectl, cassandra, f"{cassandra}-binding-{user}")
    with traffic(node_port(kubectl, name), keep_alive=False) as answers:
        done(aw, "users", "rotate", cassandra, "--all")
        done(aw, "users", "rotate", cassandra, user)
    print(dict(answers))
    assert set(answers) == {f"{user} shop", f"{user}_b shop"}
    last = binding(kubectl, cassandra, f"{cassandra}-binding-{user}")
    assert "Bad credentials" in refusal(first) and refusal(last) == ""

    done(aw, "services", "uninstall", name)
    aw.wait_for(lambda: "Bad credentials" in refusal(last), 150, "its login is dropped")
    assert rows(aw, cassandra, "databases") == [["", "app", "dc1: 1"], ["", "shop", "dc1: 1"]]
    done(aw, "databases", "delete", cassandra, "shop", "--skip-backup", "--yes")
    assert rows(aw, cassandra, "databases") == [["", "app", "dc1: 1"]]


def test_cqlsh_is_signed_in(portal, aw, cassandra, viewer):
    made = """\
create table app.planets (name text primary key);
insert into app.planets (name) values ('Zürich');
select * from app.planets;
"""
    assert "Zürich" in aw.run("console", cassandra, "cqlsh", stdin=made)
    assert "UN " in aw.run("console", cassandra, "nodetool")
    service = aw.json("services", "show", cassandra)["id"]
    person = ConsolePerson(portal, portal.token(), service, console="cqlsh")  # at a terminal, as in the browser
    person.read("cqlsh>")
    person.type("select count(*) from app.planets;\r")
    person.read(r"\(1 rows\)")
    person.type("exit\r")
    assert person.end()["exit_code"] == 0
    assert_closed(portal, viewer, service, "cqlsh")


def test_the_shown_cassandra_snippet_works_through_the_forward(aw, portal, cassandra, tmp_path):
    (tmp_path / "password").write_text(aw.json("connect", cassandra)["credentials"]["password"])
    with portal.client() as client:
        offer = client.get(f"/api/v1/services/{aw.json('services', 'show', cassandra)['id']}/forward/").json()
    [snippet] = [one["text"] for one in offer["snippets"] if one["language"] == "python"]
    with forwarded(aw, cassandra) as (_, [port]):
        program = snippet.replace("{host}", "127.0.0.1").replace("{port}", str(port["port"]))
        program += "print([row.data_center for row in session.execute('select data_center from system.local')])\n"
        result = subprocess.run(
            [sys.executable, "-c", program], cwd=tmp_path, capture_output=True, text=True, timeout=120, check=False
        )
    assert result.stdout == "['dc1']\n", result.stderr


def test_a_row_deleted_while_a_server_was_off_stays_deleted_since_the_portal_repairs(aw, kubectl, cassandra):
    """The table `control` loses its tombstone before the repair, and shows what happens without one."""
    tables = ("repaired", "control")

    def execute(level, *statements):
        first = [kubectl("-n", cassandra, "get", "pod", f"{cassandra}-0", "-o", "jsonpath={.status.podIP}")]
        secret = binding(kubectl, cassandra, f"{cassandra}-binding")
        profile = ExecutionProfile(WhiteListRoundRobinPolicy(first), consistency_level=level, request_timeout=60)
        with Cluster(
            first,
            auth_provider=PlainTextAuthProvider(secret["username"], secret["password"]),
            execution_profiles={EXEC_PROFILE_DEFAULT: profile},
            connect_timeout=60,
            control_connection_timeout=60,
        ) as cluster:
            session = cluster.connect("app")
            return [sorted(row.id for row in session.execute(statement)) for statement in statements]

    def nodetool(server, *arguments):
        return kubectl(
            "-n", cassandra, "exec", f"{cassandra}-{server}", "-c", "cassandra", "--", "nodetool", *arguments
        )

    def purge_tombstones(table, *servers):
        execute(ConsistencyLevel.ONE, f"ALTER TABLE {table} WITH gc_grace_seconds = 1")
        time.sleep(2)
        for server in servers:
            nodetool(server, "flush", "app", table)
            nodetool(server, "compact", "app", table)

    def upkeep():
        (policy,) = (row for row in aw.json("policies", "list", cassandra)["policies"] if row["kind"] == "upkeep")
        return policy

    assert upkeep()["next_runs"] == [] and "not running" in nodetool(0, "statushandoff")
    execute(ConsistencyLevel.ALL, *(f"CREATE TABLE {table} (id int PRIMARY KEY)" for table in tables))
    aw.run("services", "scale", cassandra, "2", "--wait", seconds=900)
    assert len(upkeep()["next_runs"]) == 3
    execute(ConsistencyLevel.ALL, *(f"INSERT INTO {table} (id) VALUES ({key})" for table in tables for key in (1, 2)))
    aw.wait_for(lambda: not upkeep()["note"], 120, "the policy has seen both servers")

    kubectl("-n", cassandra, "scale", "statefulset", cassandra, "--replicas=1")
    aw.wait_for(lambda: f"pod/{cassandra}-1" not in kubectl("-n", cassandra, "get", "pods", "-oname"), 180, "it is off")
    execute(ConsistencyLevel.ONE, *(f"DELETE FROM {table} WHERE id = 1" for table in tables))
    purge_tombstones("control", 0)
    assert upkeep()["completed_at"] is None
    kubectl("-n", cassandra, "scale", "statefulset", cassandra, "--replicas=2")

    aw.wait_for(lambda: upkeep()["completed_at"], 600, "the portal has repaired the ring")
    runs = [
        (run["reason"], run["outcome"]) for run in aw.json("policies", "history", cassandra) if run["kind"] == "upkeep"
    ]
    assert runs == [("A pod was down, and may have missed writes.", "succeeded")]
    purge_tombstones("repaired", 0, 1)
    assert execute(ConsistencyLevel.ALL, *(f"SELECT id FROM {table}" for table in tables)) == [[2], [1, 2]]
