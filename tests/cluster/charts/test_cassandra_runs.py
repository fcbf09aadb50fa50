"""Tests of Cassandra on a real cluster with a real client. The tests run in order on one release."""

import json
import re
import urllib.request
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress

import pytest
from cassandra import Unauthorized
from cassandra.cluster import NoHostAvailable, Session

from tests.cluster.charts import maven
from tests.cluster.charts.cassandra_client import CHEAP, connected
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("cassandra"), pytest.mark.images("cassandra", "maven")]
# Reserved words of CQL, and characters that are special in a shell, a configuration file or a template.
USER, KEYSPACE, PASSWORD = "select", "order", "%$1;--/*{{x}}#[a]~"
NAMED = {**CHEAP, "keyspace": KEYSPACE, "auth": {"username": USER}}


@pytest.fixture(scope="module")
def rows(release: Callable[[str, str], Release]) -> Release:
    """Return the shared release: one node, small plan."""
    made = release("rows", "cassandra")
    made.bring_up({**NAMED, "auth": {"username": USER, "password": PASSWORD}}, seconds=900)
    return made


def as_user(rows: Release, user: str) -> AbstractContextManager[Session]:
    binding = rows.secret(f"binding-{user}")
    return connected(rows, username=binding["username"], password=binding["password"])


def as_admin(rows: Release) -> AbstractContextManager[Session]:
    return connected(rows, username="admin", password=rows.secret("auth")["admin-password"])


def rights(session: Session, table: str) -> set[str]:
    """Return what a session may do with a table."""
    allowed = set()
    for statement in ("SELECT * FROM {}", "DELETE FROM {} WHERE id = 0", "ALTER TABLE {} WITH comment = ''"):
        with suppress(Unauthorized):
            session.execute(statement.format(table), timeout=60)
            allowed.add(statement.split()[0])
    return allowed


def assert_refused(rows: Release, username: str, password: str) -> None:
    with pytest.raises(NoHostAvailable, match="Bad credentials"), connected(rows, username=username, password=password):
        pass


def test_the_bound_role_writes_and_reads_in_its_keyspace_and_no_further(rows: Release) -> None:
    with connected(rows) as session:
        session.execute("CREATE TABLE word (id int PRIMARY KEY, text text)")
        session.execute("INSERT INTO word (id, text) VALUES (1, 'first')")
        assert [row.text for row in session.execute("SELECT text FROM word")] == ["first"]
        with pytest.raises(Unauthorized):
            session.execute("SELECT * FROM system_auth.roles")
        with pytest.raises(Unauthorized):
            session.execute(
                "CREATE KEYSPACE other WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
            )


def test_a_wrong_password_and_the_default_role_are_refused(rows: Release) -> None:
    assert_refused(rows, USER, "not-the-password")
    assert_refused(rows, "cassandra", "cassandra")


def test_the_superuser_has_its_password_in_the_kept_secret(rows: Release) -> None:
    with connected(rows, username="admin", password=rows.secret("auth")["admin-password"]) as session:
        roles = {
            row.role: (row.is_superuser, row.can_login) for row in session.execute("SELECT * FROM system_auth.roles")
        }
    closed = ["cassandra", "anywhere.declared", *(f"anywhere.{one}.{KEYSPACE}" for one in ("read", "write", "owner"))]
    assert roles == {"admin": (True, True), USER: (False, True), **dict.fromkeys(closed, (False, False))}


def test_users_have_their_access_and_lose_it_also_in_open_sessions(rows: Release) -> None:
    users = [{"name": access, "access": access, "database": "table"} for access in ("read", "write", "owner")]
    table, everything = '"table".bills', {"SELECT", "DELETE", "ALTER"}
    rows.bring_up({**NAMED, "databases": [{"name": "table"}], "users": users})
    assert rows.secret("binding-read")["keyspace-name"] == "table"
    password = rows.secret("binding-write")["password"]
    with as_user(rows, "read") as reader, as_user(rows, "write") as writer, as_user(rows, "owner") as owner:
        owner.execute(f"CREATE TABLE {table} (id int PRIMARY KEY)", timeout=60)
        writer.execute(f"INSERT INTO {table} (id) VALUES (7)")
        with as_admin(rows) as admin, connected(rows) as main:
            admin.execute("CREATE ROLE read_b WITH LOGIN = true AND PASSWORD = 'made-by-hand'")
            admin.execute("GRANT 'anywhere.read.table' TO read_b")
            assert (rights(main, table), rights(owner, "word")) == (set(), set())
        assert [rights(one, table) for one in (reader, writer, owner)] == [{"SELECT"}, {"SELECT", "DELETE"}, everything]
        reader.execute("SELECT * FROM system.size_estimates")  # as Spark's connector does

        swapped = [users[0] | {"access": "owner"}, users[2] | {"access": "read"}]
        rows.bring_up({**NAMED, "databases": [{"name": "table"}], "users": swapped})
        expected = [everything, set(), {"SELECT"}]
        eventually(lambda: [rights(one, table) for one in (reader, writer, owner)] == expected, "access has changed")
    assert_refused(rows, "write", password)

    rows.bring_up(NAMED)
    with connected(rows, username="read_b", password="made-by-hand") as session:
        assert [row.id for row in session.execute(f"SELECT id FROM {table}")] == [7]


def test_a_rotation_keeps_what_people_have_granted_and_ends_the_former_passwords(rows: Release) -> None:
    def rotate(entry: dict[str, str], passwords: dict[str, str]) -> None:
        auth = {"username": USER, "loginPasswords": json.dumps({f"{USER}.b": "it's-the-second", **passwords})}
        rows.bring_up({**NAMED, "auth": auth, "logins": {USER: entry, "app-shop": {"app": "shop/shop"}}})

    former_admin = rows.secret("auth")["admin-password"]
    with as_admin(rows) as admin:
        admin.execute(f"GRANT SELECT ON KEYSPACE \"table\" TO '{USER}'")
        admin.execute(f"GRANT CREATE ON ALL KEYSPACES TO '{USER}'")
    with connected(rows) as former:
        rotate({"slot": "b", "other": "closing"}, {})
        counts = [rows.execute("rows-0", "python3", "/settings/client.py", "sessions", USER, slot) for slot in "ab"]
        assert ([int(count) > 0 for count in counts], rights(former, '"table".bills')) == ([True, False], {"SELECT"})
        rotate({"slot": "b"}, {"auth.adminPassword": "after-a-leak"})
        eventually(lambda: not rights(former, "word"), "the open session is refused")
    assert_refused(rows, USER, PASSWORD)
    assert_refused(rows, "admin", former_admin)
    with connected(rows) as main, as_user(rows, "app-shop") as app:
        assert rights(main, '"table".bills') == rights(app, '"table".bills') == {"SELECT"}
        main.execute("CREATE KEYSPACE own WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}")
        main.execute("CREATE TABLE own.notes (id int PRIMARY KEY)", timeout=60)

    rows.bring_up(NAMED)
    assert_refused(rows, f"{USER}_b", "it's-the-second")
    with connected(rows, username="admin", password="after-a-leak"), connected(rows, password=PASSWORD) as main:
        assert rights(main, "own.notes") == {"SELECT", "DELETE", "ALTER"}


def test_what_the_second_login_was_granted_outlasts_it_and_stays_revoked(rows: Release) -> None:
    def rotate(**entry: str) -> None:
        users = [{"name": "clerk", "access": "read"}, {"name": "boss", "access": "owner"}]
        rows.bring_up({**NAMED, "users": users, "logins": {"clerk": entry, USER: entry}})

    def allowed(user: str) -> set[str]:
        with as_user(rows, user) as session:
            return rights(session, '"table".bills')

    rotate(slot="b")
    with as_admin(rows) as admin:
        admin.execute("CREATE ROLE editor")
        admin.execute('GRANT MODIFY ON KEYSPACE "table" TO editor')
        admin.execute('GRANT ALTER ON KEYSPACE "table" TO clerk_b')
        for login in ("clerk_b", f"{USER}_b"):
            admin.execute(f"GRANT editor TO {login}")
        rotate(slot="a")
        assert (allowed("clerk"), allowed("boss")) == ({"DELETE", "ALTER"}, {"SELECT"})
        admin.execute("REVOKE editor FROM clerk")
        admin.execute('REVOKE ALTER ON KEYSPACE "table" FROM clerk')
    rotate(slot="b")
    assert allowed("clerk") == set()
    rows.bring_up(NAMED)


def test_a_node_reports_up_and_normal(rows: Release) -> None:
    assert rows.execute("rows-0", "bash", "/settings/ring.sh", "role") == "UN\n"


def test_growing_by_two_nodes_at_once_is_refused(rows: Release) -> None:
    message = rows.refused({**NAMED, "replicas": 3})
    assert "add one server at a time so that it receives its replicas: scale from 1 to 2 first" in message


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (
            {"auth": {"username": "other"}},
            "auth.username was select when the data was created and cannot be changed to other",
        ),
        ({"keyspace": "rows"}, "keyspace was order when the data was created and cannot be changed to rows"),
        ({"persistence": {"size": "1Gi", "storageClass": "fast"}}, "a volume cannot move to another storage class"),
    ],
)
def test_settings_fixed_at_data_creation_cannot_change(rows: Release, change: dict, words: str) -> None:
    assert words in rows.refused({**NAMED, **change})


@pytest.mark.parametrize(
    ("version", "words"),
    [
        (
            "3.11.19",
            "Cassandra must be upgraded from 3 to 5 one major version at a time. Upgrade to major version 4 first",
        ),
        ("5.1.0", "Cassandra 5.0.9 cannot read data written by Cassandra 5.1.0"),
    ],
)
def test_skipping_a_major_version_and_downgrading_are_refused(rows: Release, version: str, words: str) -> None:
    with rows.written_by(version):
        assert words in rows.refused(NAMED)


def test_changing_the_datacenter_is_refused(rows: Release) -> None:
    message = rows.refused({**NAMED, "datacenter": "dc2"})
    assert "datacenter was dc1 when the data was created and cannot be changed to dc2" in message


def test_a_reinstall_keeps_the_data_and_accepts_a_new_password(rows: Release) -> None:
    admin_password = rows.secret("auth")["admin-password"]
    rows.uninstall()
    assert rows.claims() == {"data-rows-0"}
    metrics = maven.jmx_metrics(rows.api, rows.namespace)  # spares the next test a restart
    rows.bring_up({**NAMED, "auth": {"username": USER, "password": "Chosen,by-a-person"}, **metrics}, seconds=900)
    assert rows.secret("auth")["admin-password"] == admin_password
    with connected(rows, password="Chosen,by-a-person") as session:
        assert len(list(session.execute("SELECT * FROM word"))) == 1


def test_metrics_exist_for_every_alert(rows: Release) -> None:
    with connected(rows) as session:
        session.execute("INSERT INTO word (id, text) VALUES (2, 'second')")
        assert len(list(session.execute("SELECT * FROM word"))) == 2
    page = f"http://{rows.pods()[0].status.pod_ip}:9404/metrics"
    found = urllib.request.urlopen(page, timeout=120).read().decode()
    values = dict(re.findall(r"^(cassandra_\w+)(?:\{[^}]*\})? (\S+)$", found, re.MULTILINE))
    assert values["cassandra_nodes_up"] == "1.0" and values["cassandra_nodes_down"] == "0.0"
    asked = {"alerts.yaml", "dashboard.yaml"}
    texts = [(rows.chart / "monitoring" / name).read_text() for name in asked]
    names = {name for text in texts for name in re.findall(r"\b(cassandra_\w+)\{", text)}
    assert names and names <= values.keys()
