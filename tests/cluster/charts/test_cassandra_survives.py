"""Tests of the failures that three Cassandra nodes survive, as seen by a client writing with LOCAL_QUORUM.

The tests run in order on one release, in the standard plan shrunk by values.
"""

from collections.abc import Callable, Iterator

import pytest

from tests.cluster.charts.cassandra_client import CHEAP, Writer, connected, numbers, states
from tests.cluster.charts.ledger import Ledger, Report
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.alone, pytest.mark.release("cassandra"), pytest.mark.images("cassandra")]
RING = {**CHEAP, "replicas": 3, "racks": 3}
GOAL_PAUSE = 10
SECONDS = 1800


@pytest.fixture(scope="module")
def ring(release: Callable[[str, str], Release]) -> Release:
    """Return three nodes of the earlier version, with one rack per zone."""
    made = release("ring", "cassandra")
    made.bring_up({**RING, "serverVersion": "5.0.8"}, plan="standard", seconds=SECONDS)
    return made


@pytest.fixture
def ledger(ring: Release) -> Iterator[Ledger]:
    """Return a writer that starts above the highest number in the table."""
    with connected(ring) as session:
        writer = Writer(session)
        yield Ledger(write=writer, first=max(numbers(session), default=-1) + 1, keyed=True)


def check(ring: Release, ledger: Ledger, what: str, seconds: float | None = None) -> Report:
    """Return a ledger's report; assert that no write is lost and no pause exceeds the goal."""
    with connected(ring) as session:
        found = [number for number in numbers(session) if number >= ledger.first]
    report = ledger.report(f"cassandra, 3 nodes: {what}", found, seconds)
    assert report.lost == 0
    assert report.longest_pause <= GOAL_PAUSE
    return report


def all_up(release: Release, nodes: int) -> bool:
    """Return whether the ring has this many nodes, all up and normal."""
    return [state for state, _ in states(release).values()] == ["UN"] * nodes


def test_each_zone_is_a_rack_and_knows_all_roles(ring: Release) -> None:
    zones = {pod.status.pod_ip: pod.metadata.labels["topology.kubernetes.io/zone"] for pod in ring.pods()}
    assert states(ring) == {address: ("UN", zone) for address, zone in zones.items()}
    assert len(set(zones.values())) == 3
    for address in zones:
        with connected(ring, only=address, username="admin", password=ring.secret("auth")["admin-password"]) as admin:
            roles = {
                row.role: (row.is_superuser, row.can_login) for row in admin.execute("SELECT * FROM system_auth.roles")
            }
            copies = {
                row.keyspace_name: row.replication.get("dc1")
                for row in admin.execute("SELECT keyspace_name, replication FROM system_schema.keyspaces")
            }
        closed = ["cassandra", "anywhere.declared", *(f"anywhere.{level}.app" for level in ("read", "write", "owner"))]
        assert roles == {"admin": (True, True), "app": (False, True)} | dict.fromkeys(closed, (False, False))
        assert copies["system_auth"] == copies["app"] == "3"


def test_a_new_version_rolls_through_while_a_client_writes(ring: Release, ledger: Ledger) -> None:
    with ledger.running():
        seconds = ring.bring_up(RING, plan="standard", seconds=SECONDS)
    check(ring, ledger, "rolling upgrade 5.0.8 to 5.0.9", seconds)
    assert {ring.execute(f"ring-{n}", "nodetool", "version") for n in range(3)} == {"ReleaseVersion: 5.0.9\n"}
    answer = ring.apply({**RING, "serverVersion": "5.0.9", "racks": 1}, plan="standard")
    assert answer.returncode != 0 and "racks was 3 when the data was created" in answer.stderr


def test_a_node_that_lost_its_disk_replaces_itself_while_a_client_writes(ring: Release, ledger: Ledger) -> None:
    """Node 0 is the hardest case: with an empty disk it could start a second ring."""
    with ledger.running():
        ring.api.delete_namespaced_persistent_volume_claim("data-ring-0", ring.namespace)
        seconds = ring.delete_pod(0, grace=0, seconds=SECONDS)
    check(ring, ledger, "node 0 lost its disk", seconds)
    assert "replacing the node that was at" in ring.log(0)
    eventually(lambda: all_up(ring, 3), "three nodes, none of them down", 300)
    with connected(ring) as session:
        everything = set(numbers(session))
    with connected(ring, only=ring.pods()[0].status.pod_ip) as session:
        assert set(numbers(session)) == everything, "the new disk has all rows"


def test_fewer_nodes_than_the_replication_factor_are_refused_by_the_chart_and_by_the_node(ring: Release) -> None:
    answer = ring.apply({**RING, "replicas": 2, "racks": 1, "scaleIn": {"confirmed": True}}, plan="standard")
    assert answer.returncode != 0
    with pytest.raises(AssertionError, match="has 3 replicas, and 2 nodes cannot hold them"):
        ring.execute("ring-2", "bash", "/settings/ring.sh", "leave", "2")
    assert all_up(ring, 3)


def test_a_snapshot_brings_back_the_rows_of_a_table_that_was_truncated(ring: Release) -> None:
    ring.procedure("repair")
    with connected(ring) as session:
        session.execute("CREATE TABLE word (id int PRIMARY KEY, text text)")
        for number in range(50):
            session.execute("INSERT INTO word (id, text) VALUES (%s, 'kept')", (number,))
        ring.procedure("backup")
        session.execute("TRUNCATE word", timeout=60)
        assert not list(session.execute("SELECT * FROM word"))
        ring.procedure("restore")
        assert {row.id for row in session.execute("SELECT id FROM word")} == set(range(50))
