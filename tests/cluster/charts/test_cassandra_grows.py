"""One Cassandra node grows to three, while a client writes, and backups go between rings of both sizes."""

import subprocess
from collections.abc import Callable

import pytest

from tests.cluster.charts.cassandra_client import CHEAP, Writer, connected, numbers, states
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import chart_at
from tests.cluster.charts.release import Release

pytestmark = [pytest.mark.cluster, pytest.mark.alone, pytest.mark.release("cassandra"), pytest.mark.images("cassandra")]
VALUES = {**CHEAP, "databases": [{"name": "early"}]}
ROWS = [(number, 1000 + number) for number in range(1, 200)]  # with their write times


@pytest.fixture(scope="module")
def grown(release: Callable[[str, str], Release]) -> Release:
    made = release("grown", "cassandra")
    made.bring_up(VALUES, seconds=1800)
    return made


def as_admin(ring, only=""):
    return connected(ring, only, username="admin", password=ring.secret("auth")["admin-password"])


def hook(ring, action, stream=b"", chart=None):
    """Run a hook of the ring's chart, or of another, and return its output."""
    script = ((chart or ring.chart) / "backup/hooks.py").read_text()
    inside = [ring.kubectl, "-n", ring.namespace, "exec", "-i", f"{ring.name}-0", "-c", "cassandra", "--"]
    command = [*inside, "env", f"HOST={ring.binding()['host']}", "python3", "-c", script, action]
    ran = subprocess.run(command, input=stream, capture_output=True, timeout=900, check=False)
    assert ran.returncode == 0, ran.stderr.decode()
    return ran.stdout


def stored(ring, keyspace, only=""):
    with as_admin(ring, only) as admin:
        return sorted(admin.execute(f"SELECT id, writetime(word) FROM {keyspace}.times", timeout=60))


def test_one_node_becomes_three_and_each_has_every_row(grown: Release) -> None:
    with as_admin(grown) as admin:
        admin.execute("CREATE KEYSPACE ear WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}")
    with connected(grown) as session:
        ledger = Ledger(write=Writer(session), keyed=True)
        with ledger.running():
            for nodes in (2, 3):
                grown.bring_up({**VALUES, "replicas": nodes}, seconds=1800)
                grown.steps("afterOut", nodes - 1, nodes)
    grown.bring_up({**CHEAP, "replicas": 3, "databases": [{"name": "early"}, {"name": "late"}]})
    with connected(grown) as session:
        report = ledger.report("cassandra: from one node to three", numbers(session))
        replication = dict(session.execute("SELECT keyspace_name, replication FROM system_schema.keyspaces").all())
    assert [replication[name]["dc1"] for name in ("early", "late", "ear")] == ["3", "3", "1"]
    assert report.lost == 0 and report.longest_pause <= 10
    assert [state for state, _ in states(grown).values()] == ["UN"] * 3
    for address in states(grown):
        with connected(grown, only=address) as session:
            assert set(ledger.acknowledged) <= set(numbers(session)), "every node has every row"


def test_backups_go_between_rings_of_three_and_of_one(grown, release, tmp_path):
    def run(ring, *statements):
        with as_admin(ring) as admin:
            for statement in statements:
                admin.execute(statement, timeout=60)

    run(
        grown,
        "DROP TABLE ledger",
        "ALTER KEYSPACE ear WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    )
    for table in ("app.times", "ear.times"):
        inserts = (f"INSERT INTO {table} (id, word) VALUES ({n}, 'a') USING TIMESTAMP {1000 + n}" for n in range(200))
        run(
            grown,
            f"CREATE TABLE {table} (id int PRIMARY KEY, word text)",
            *inserts,
            f"DELETE FROM {table} WHERE id = 0",
        )
    of_three = hook(grown, "export")
    assert of_three.count(b'{"part": ["app", "times"]') == 3
    as_rows = hook(grown, "export", chart=chart_at("d2877d16", tmp_path, "cassandra"))

    single = release("single", "cassandra")
    single.bring_up(CHEAP, seconds=1800)
    hook(single, "import", of_three)
    assert stored(single, "app") == stored(single, "ear") == ROWS
    with as_admin(single) as admin:
        grace = "SELECT gc_grace_seconds FROM system_schema.tables WHERE keyspace_name = 'app' AND table_name = 'times'"
        assert admin.execute(grace).all() == [(864000,)]
    of_one = hook(single, "export")
    run(single, "TRUNCATE app.times")
    hook(single, "import", as_rows)
    assert [number for number, _ in stored(single, "app")] == [number for number, _ in ROWS]
    single.uninstall()

    for backup in (of_three, of_one):
        run(grown, "TRUNCATE app.times", "TRUNCATE ear.times")
        hook(grown, "import", backup)
        assert [stored(grown, "app", only=address) for address in states(grown)] == [ROWS] * 3
        assert stored(grown, "ear") == ROWS
