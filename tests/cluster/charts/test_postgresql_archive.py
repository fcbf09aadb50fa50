"""PostgreSQL's encrypted archive with Helm alone, as after the loss of the portal."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.postgresql_client import answers, reachable, roles, rows
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.test_postgresql_backup import STORE

pytestmark = [pytest.mark.cluster, pytest.mark.slow]
DROP_NEWEST_SEGMENT = """. /etc/postgresql/conf/folder.sh
remove "archive/$(names archive --recurse | grep -E '/[0-9A-F]{24}-' | tail -1)"; rm $gapless
"""


def archive(release: Release, ordinal: int, command: str) -> int:
    """Run a command of the archive in a server, and return its exit code."""
    pod = ("-n", release.namespace, "exec", f"orders-{ordinal}", "-c", "postgresql", "--")
    return release.run(release.kubectl, *pod, "bash", "/etc/postgresql/conf/archive.sh", command).returncode


def test_it_is_restored_across_a_switchover_and_a_gap_or_an_outage_fails_the_check(
    release: Callable[[str, str], Release],
) -> None:
    store, orders, again = (
        release("files", "object-store"), release("orders", "postgresql"), release("again", "postgresql"),
    )  # fmt: skip
    store.bring_up(STORE)
    entries = {**store.binding(), "key": "ab" * 32, "restore-key": "ab" * 32 + "\n"}
    store.api.create_namespaced_secret(store.namespace, {"metadata": {"name": "archive"}, "stringData": entries})
    values = {**reachable(orders), "replicas": 2, "archive": {"secret": "archive", "prefix": "shop/orders"}}
    orders.bring_up(values)
    assert [archive(orders, 0, command) for command in ("check", "backup", "check")] == [4, 0, 0]

    orders.bring_up({**values, "primary": 1})
    eventually(lambda: roles(orders) == {"orders-0": "replica", "orders-1": "primary"}, "handed over", 120)
    eventually(lambda: answers(orders), "its address leads to it", 60)
    rows(orders, "CREATE TABLE later AS SELECT generate_series(1, 700)")
    assert [archive(orders, ordinal, "check") for ordinal in (0, 1)] == [3, 0]

    restoring = {"archive": {"secret": "archive", "restore": True}, "restore": {"prefix": "shop/orders"}}
    again.bring_up({**reachable(again), **restoring})
    eventually(lambda: answers(again), "its address leads to it", 60)
    assert rows(again, "SELECT count(*) FROM later") == [(700,)]

    creating = ("exec", "orders-1", "-c", "postgresql", "--", "bash", "/etc/postgresql/conf/data.sh", "create")
    refused = orders.run(orders.kubectl, "-n", orders.namespace, *creating)
    assert refused.returncode == 1 and "has lost its data" in refused.stderr

    dropped = orders.run(orders.kubectl, "-n", orders.namespace, *creating[:6], "-ec", DROP_NEWEST_SEGMENT)
    assert dropped.returncode == 0, dropped.stderr
    assert [archive(orders, 1, command) for command in ("check", "backup", "check")] == [4, 0, 0]

    store.uninstall()
    assert archive(orders, 1, "check") == 1
