"""The first and the last released chart are upgraded to today's, with their data."""

from dataclasses import replace

import pytest

from tests.cluster.charts.cassandra_client import CHEAP, connected
from tests.cluster.charts.postgresql_client import chart_at

pytestmark = [pytest.mark.cluster, pytest.mark.release("cassandra"), pytest.mark.images("cassandra")]


@pytest.mark.parametrize("commit", ["9e4c5da", "d2877d16"])
def test_a_released_service_takes_tls_and_users(release, tmp_path, commit: str) -> None:
    ring = release(f"ring-{commit}", "cassandra")
    replace(ring, chart=chart_at(commit, tmp_path, "cassandra")).bring_up(CHEAP)
    with connected(ring) as session:
        session.execute("CREATE TABLE kept (id int PRIMARY KEY)")
        session.execute("INSERT INTO kept (id) VALUES (1)")
    before = ring.binding()
    ring.bring_up({**CHEAP, "tls": {"enabled": True}, "users": [{"name": "reader", "access": "read"}]})
    with connected(ring, username="reader", password=ring.secret("binding-reader")["password"]) as session:
        assert [row.id for row in session.execute("SELECT id FROM kept")] == [1]
    assert before.items() <= ring.binding().items()
    for tls in (False, True):
        with connected(ring, tls=tls) as session:
            assert [row.id for row in session.execute("SELECT id FROM kept")] == [1]
    ring.uninstall()
