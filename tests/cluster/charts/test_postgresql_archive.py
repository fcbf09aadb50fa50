"""PostgreSQL's encrypted archive with Helm alone, as after the loss of the portal."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.cluster.charts.postgresql_client import answers, chart_at, reachable, roles, rows
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.s3_client import STORE

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-upgrades")]
DROP_NEWEST_SEGMENT = """. /etc/postgresql/conf/folder.sh
remove "archive/$(names archive --recurse | grep -E '/[0-9A-F]{24}-' | tail -1)"; rm $gapless
"""


def archive(release: Release, ordinal: int, command: str) -> int:
    """Run a command of the archive in a server, and return its exit code."""
    pod = ("-n", release.namespace, "exec", f"orders-{ordinal}", "-c", "postgresql", "--")
    return release.run(release.kubectl, *pod, "bash", "/etc/postgresql/conf/archive.sh", command).returncode


@pytest.fixture(scope="module")
def store(release: Callable[[str, str], Release]) -> Release:
    made = release("files", "object-store")
    made.bring_up(STORE)
    entries = {**made.binding(), "key": "ab" * 32, "restore-key": "ab" * 32 + "\n"}
    made.api.create_namespaced_secret(made.namespace, {"metadata": {"name": "archive"}, "stringData": entries})
    return made


def test_it_is_restored_across_a_switchover_and_a_gap_or_an_outage_fails_the_check(
    release: Callable[[str, str], Release], store: Release
) -> None:
    orders, again = release("orders", "postgresql"), release("again", "postgresql")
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
    store.bring_up(STORE)


@pytest.mark.parametrize(("commit", "is_encrypted"), [("9e4c5da", False), ("9e9de19f", True)], ids=str)
def test_the_backups_of_a_released_chart_lead_across_its_upgrade(
    release: Callable[[str, str], Release], store: Release, tmp_path: Path, commit: str, is_encrypted: bool
) -> None:
    def back_up() -> None:
        old.execute(f"{old.name}-0", "bash", "/etc/postgresql/conf/backup.sh", "run", container="postgresql")

    def restored(name: str, moment: str) -> list[tuple]:
        copy = release(f"{name}-{commit}", "postgresql")
        copy.bring_up({**reachable(copy), **reading, "restore": {"prefix": commit, "time": moment}})
        eventually(lambda: answers(copy), "its address leads to it", 60)
        found = rows(copy, "SELECT * FROM notes ORDER BY 1")
        copy.uninstall()
        return found

    old, bound = release(f"old-{commit}", "postgresql"), {"bindings": {"objectStore": "files-binding"}}
    writing = {**bound, "backup": {"enabled": True, "prefix": commit, "image": {"tag": "8.22.0"}}}
    reading = {"archive": {"secret": "archive", "restore": True}} if is_encrypted else bound
    values = reachable(old) | ({"archive": {"secret": "archive", "prefix": commit}} if is_encrypted else writing)
    current, old.chart = old.chart, chart_at(commit, tmp_path)
    old.bring_up({key: value for key, value in values.items() if key != "patroni"})
    eventually(lambda: answers(old), "its address leads to it", 60)
    back_up()
    rows(old, "CREATE TABLE notes AS SELECT 1")

    old.chart = current
    old.bring_up(values)
    eventually(lambda: answers(old), "its address leads to it", 60)
    rows(old, "INSERT INTO notes VALUES (2)")
    moment = rows(old, "SELECT clock_timestamp()::text FROM pg_sleep(1)")[0][0]
    rows(old, "INSERT INTO notes VALUES (3)")
    back_up()
    assert restored("then", moment) == [(1,), (2,)]  # from the old base backup, through the WAL of both formats
    old.uninstall()
