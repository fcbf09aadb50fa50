"""The way back from 18 never leaves server 0 alone with fewer commits than the primary had."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.postgresql_client import answers, reachable, rows, wait_for_copies
from tests.cluster.charts.postgresql_hook import refusal_of_hook
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-upgrades")]


def test_it_changes_nothing_while_server_0_cannot_take_over(release: Callable[[str, str], Release]) -> None:
    shop = release("back", "postgresql")
    values = {**reachable(shop), "replicas": 2, "primary": 1}
    shop.bring_up(values)
    wait_for_copies(shop, 1)
    admin = {"user": "postgres", "password": shop.secret("auth")["admin-password"]}
    rows(shop, "ALTER ROLE replicator NOREPLICATION", **admin)
    rows(shop, "SELECT pg_terminate_backend(pid) FROM pg_stat_replication", **admin)
    rows(shop, "CREATE TABLE late AS SELECT 1")

    def status() -> str:
        return shop.api.read_namespaced_pod("back-0", shop.namespace).metadata.annotations["status"]

    eventually(lambda: "streaming" not in status(), "server 0 is left behind")
    back = {"serverVersion": "17.12", "upgrade": {"from": "18.7"}, "replicas": 1, "primary": 0}
    assert "none of back-0 can take over" in refusal_of_hook(shop, values | back, "prepare")
    assert len(shop.staying()) == 2 and answers(shop) and rows(shop, "TABLE late") == [(1,)]
