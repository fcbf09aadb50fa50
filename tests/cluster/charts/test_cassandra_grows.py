"""One Cassandra node grows to three, one node at a time, while a client writes. Takes minutes."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.cassandra_client import CHEAP, Writer, connected, numbers, states
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.release import Release

pytestmark = [pytest.mark.cluster, pytest.mark.alone, pytest.mark.release("cassandra"), pytest.mark.images("cassandra")]


def test_one_node_becomes_three_and_each_has_every_row(release: Callable[[str, str], Release]) -> None:
    grown = release("grown", "cassandra")
    values = {**CHEAP, "databases": [{"name": "early"}]}
    grown.bring_up(values, seconds=1800)
    with connected(grown, username="admin", password=grown.secret("auth")["admin-password"]) as admin:
        admin.execute("CREATE KEYSPACE ear WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}")
    with connected(grown) as session:
        ledger = Ledger(write=Writer(session), keyed=True)
        with ledger.running():
            for nodes in (2, 3):
                grown.bring_up({**values, "replicas": nodes}, seconds=1800)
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
