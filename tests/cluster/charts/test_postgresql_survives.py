"""A primary with replicas: what a client sees while a server hands over, is upgraded, added or removed.

The tests run in order on one release.
"""

import time
from collections.abc import Callable
from contextlib import suppress

import psycopg2
import pytest

from tests.cluster.charts.ledger import Ledger, found_again
from tests.cluster.charts.postgresql_client import (
    CHEAP,
    Writer,
    answers,
    numbers,
    primary,
    reachable,
    roles,
    rows,
    wait_for_copies,
)
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql"), pytest.mark.images("postgres-earlier")]
ALONE = {"replicas": 1, "primary": 0, "synchronous": {"replicas": 0}}
MOST = 4  # the peak number of servers


class Shop:
    """A release with its values, which the tests change step by step."""

    def __init__(self, release: Release) -> None:
        self.release = release
        self.values: dict = {
            **reachable(release),
            "serverVersion": "17.10",
            "settings": {**CHEAP["settings"], "extra": {"wal_keep_size": 16, "wal_level": "logical"}},
            "replicas": 3,
            "synchronous": {"replicas": 1},
        }

    def change(self, **values: object) -> None:
        """Upgrade and wait until everything has rolled out."""
        self.values |= values
        self.release.bring_up(self.values)

    def as_admin(self, statement: str, pod: str = "") -> list[tuple]:
        """Return the rows of a statement of the superuser, on the primary or on one pod."""
        password = self.release.secret("auth")["admin-password"]
        return rows(self.release, statement, pod, user="postgres", password=password)

    def wait_for_slot(self) -> None:
        """Read the slot `cdc` on the primary until both replicas synchronize it."""
        replicas = [pod for pod, role in roles(self.release).items() if role == "replica"]
        copy = "SELECT 1 FROM pg_replication_slots WHERE slot_name = 'cdc' AND synced AND NOT temporary"

        def is_synchronized() -> bool:
            with suppress(psycopg2.OperationalError):
                self.as_admin("SELECT pg_log_standby_snapshot(), pg_replication_slot_advance('cdc', 'FFFF/0')")
                return [self.as_admin(copy, pod) for pod in replicas] == [[(1,)], [(1,)]]
            return False

        eventually(is_synchronized, "the replicas follow the slot", 120)


@pytest.fixture(scope="module")
def shop(release: Callable[[str, str], Release]) -> Shop:
    """Return three servers; a commit is acknowledged once two of them have it."""
    made = Shop(release("shop", "postgresql"))
    made.change()
    wait_for_copies(made.release, 2)
    return made


def test_replicas_answer_reads_and_refuse_writes(shop: Shop) -> None:
    release = shop.release
    rows(release, "CREATE TABLE word (text text)")
    rows(release, "INSERT INTO word VALUES ('first')")
    assert roles(release) == {"shop-0": "primary", "shop-1": "replica", "shop-2": "replica"}
    assert rows(release, "SHOW max_connections") == [("30",)]
    for pod in ("shop-1", "shop-2"):
        eventually(
            lambda pod=pod: rows(release, "SELECT text FROM word", pod) == [("first",)], f"{pod} has the row", 30
        )
        with pytest.raises(psycopg2.errors.ReadOnlySqlTransaction):
            rows(release, "INSERT INTO word VALUES ('second')", pod)
    read = release.api.read_namespaced_endpoints("shop-read", release.namespace).subsets
    assert len([address for part in read for address in part.addresses]) == 3


def test_a_change_of_the_value_primary_switches_over_and_loses_nothing(shop: Shop) -> None:
    shop.release.wait_for_all()
    shop.as_admin("SELECT pg_create_logical_replication_slot('cdc', 'test_decoding', failover => true)")
    shop.wait_for_slot()
    ledger = Ledger(write=Writer(shop.release), first=300_000)
    with ledger.running():
        started = time.monotonic()
        shop.change(primary=2)
        eventually(lambda: primary(shop.release) == "shop-2", "the other is the primary", 120)
        seconds = time.monotonic() - started
    report = ledger.report("postgresql, three servers: handed over to 2", _from(shop, 300_000), seconds)
    assert report.lost == 0 and report.longest_pause <= 15
    wait_for_copies(shop.release, 2)
    shop.wait_for_slot()


def test_the_failover_test_replaces_the_primary_and_the_new_one_stays(shop: Shop) -> None:
    ledger = Ledger(write=Writer(shop.release), first=600_000)
    with ledger.running():
        output = shop.release.procedure("test-failover")
    assert ledger.report("postgresql, three servers: Test failover", _from(shop, 600_000)).lost == 0
    successor = primary(shop.release)
    assert f"{successor} took over from shop-2. Writes paused for " in output and "shop-2 is a replica now" in output
    assert shop.release.procedure("promote") == f"{successor} is the primary.\n"


def test_both_former_primaries_follow_a_failover_slot(shop: Shop) -> None:
    wait_for_copies(shop.release, 2)
    try:
        shop.wait_for_slot()
        rows(shop.release, "INSERT INTO word VALUES ('streamed')")
        assert "'streamed'" in str(shop.as_admin("SELECT data FROM pg_logical_slot_get_changes('cdc', NULL, NULL)"))
    finally:
        shop.as_admin("SELECT pg_drop_replication_slot('cdc')")


def test_servers_can_be_added_and_removed_also_the_primary(shop: Shop) -> None:
    ledger = Ledger(write=Writer(shop.release), first=400_000)
    with ledger.running():
        shop.change(replicas=MOST)
        shop.change(primary=MOST - 1)
        eventually(lambda: primary(shop.release) == f"shop-{MOST - 1}", "the last is the primary", 120)
        wait_for_copies(shop.release, MOST - 1, behind=10**7)
        for number in (2, 3):
            shop.change(replicas=number, primary=0)
            wait_for_copies(shop.release, number - 1, behind=10**7)
    report = ledger.report("postgresql: three servers to four to two to three", _from(shop, 400_000))
    assert report.lost == 0 and report.longest_pause <= 15 and primary(shop.release) == "shop-0"


def test_a_server_that_is_not_ready_does_not_become_the_primary(shop: Shop) -> None:
    refused = shop.release.apply({**shop.values, "primary": 3, "replicas": 4})
    assert "shop-3 is not ready, so it cannot become the primary" in refused.stderr


def test_a_replica_whose_wal_is_gone_resyncs_fully(shop: Shop) -> None:
    release = shop.release
    admin = {"user": "postgres", "password": release.secret("auth")["admin-password"], "dbname": "postgres"}
    shop.change(replicas=2)
    left = "SELECT 1 FROM pg_replication_slots WHERE slot_name = 'shop_2' AND NOT active"
    eventually(lambda: rows(release, left, **admin), "the primary keeps its log for it", 90)
    rows(release, "ALTER SYSTEM SET max_slot_wal_keep_size = 16", **admin)
    rows(release, "SELECT pg_reload_conf()", **admin)
    for number in range(6):
        rows(release, f"INSERT INTO word VALUES ('more {number}')")
        rows(release, "SELECT pg_switch_wal()", **admin)
    rows(release, "CHECKPOINT", **admin)
    rows(release, "ALTER SYSTEM RESET max_slot_wal_keep_size", **admin)
    rows(release, "SELECT pg_reload_conf()", **admin)
    shop.change(replicas=3)
    wait_for_copies(release, 2, seconds=400)
    assert "cannot follow shop-0: copying its data again" in release.log(2, "postgresql")
    assert sorted(numbers(release, "shop-2")) == sorted(numbers(release))


def test_the_primary_hands_over_before_it_restarts_with_a_later_minor_version(shop: Shop) -> None:
    assert rows(shop.release, "SHOW server_version")[0][0].startswith("17.10")
    ledger = Ledger(write=Writer(shop.release), first=500_000)
    with ledger.running():
        started = time.monotonic()
        shop.change(serverVersion="17.12")
        wait_for_copies(shop.release, 2, behind=10**7)
        seconds = time.monotonic() - started
    versions = {int(rows(shop.release, "SHOW server_version_num", f"shop-{n}")[0][0]) for n in range(3)}
    assert len(versions) == 1 and 170010 < min(versions) < 180000  # a stand-in has the 17 of Debian
    report = ledger.report("postgresql, three servers: 17.10 to 17.12", _from(shop, 500_000), seconds)
    assert report.lost == 0 and report.longest_pause <= 15 and primary(shop.release) != "shop-0"


def test_new_passwords_and_a_lower_limit_reach_every_server(shop: Shop) -> None:
    auth = {"adminPassword": "Another.admin/2", "replicationPassword": "Another.copy/2"}
    ledger = Ledger(write=Writer(shop.release), first=700_000)
    with ledger.running():
        shop.change(auth=auth, settings={**shop.values["settings"], "maxConnections": 26})
        wait_for_copies(shop.release, 2, behind=10**7)
    report = ledger.report("postgresql, three servers: new passwords and settings", _from(shop, 700_000))
    assert report.lost == 0 and report.longest_pause <= 30
    assert rows(shop.release, "SHOW max_connections", user="postgres", password=auth["adminPassword"]) == [("26",)]
    assert not [password for password in auth.values() for number in range(3) if password in shop.release.log(number)]


def test_a_downgrade_and_another_major_version_are_refused_with_instructions(shop: Shop) -> None:
    earlier = shop.release.apply({**shop.values, "serverVersion": "17.10"})
    assert "The data was used by PostgreSQL 17.12, and 17.10 is older" in earlier.stderr
    later = shop.release.apply({**shop.values, "serverVersion": "18.6"})
    assert "README says under Versions how to change the major version" in later.stderr


def test_the_servers_find_a_primary_after_all_were_stopped(shop: Shop) -> None:
    release = shop.release
    ledger = Ledger(write=Writer(release), first=900_000)
    scale = (release.kubectl, "-n", release.namespace, "scale", "statefulset/shop")
    with ledger.running():
        release.run(*scale, "--replicas=0")
        eventually(lambda: not release.pods(), "the pods are gone", 120)
        assert "No server is the primary now" in release.apply({**shop.values, **ALONE}).stderr
        release.run(*scale, "--replicas=3")
    assert ledger.report("postgresql, three servers: all stopped and started", _from(shop, 900_000)).lost == 0
    wait_for_copies(release, 2)


def test_a_reinstall_keeps_the_data_of_every_server(shop: Shop) -> None:
    before = sorted(numbers(shop.release))
    shop.release.uninstall()
    assert shop.release.claims() == {f"data-shop-{number}" for number in range(MOST)}
    left = shop.release.api.list_namespaced_config_map(shop.release.namespace).items
    assert [one.metadata.name for one in left] == ["kube-root-ca.crt"]
    assert "Install 3 servers, then scale down" in shop.release.apply({**shop.values, **ALONE}).stderr
    started = time.monotonic()
    shop.change()
    wait_for_copies(shop.release, 2)
    seconds = time.monotonic() - started
    after = sorted(numbers(shop.release))
    assert found_again("postgresql, several servers: installed again", before, after, seconds).lost == 0
    assert after == before
    assert all("copying" not in shop.release.log(number) for number in range(3))


def test_one_server_goes_on_without_patroni_and_gets_its_replicas_back(shop: Shop) -> None:
    release = shop.release
    shop.change(primary=1)
    eventually(lambda: primary(release) == "shop-1", "the second is the primary", 120)
    wait_for_copies(release, 2)
    ledger = Ledger(write=Writer(release), first=800_000)
    with ledger.running():
        shop.change(**ALONE)
        assert not release.pods()[0].spec.init_containers
        ledger.wait_for(50)
        assert rows(release, "SELECT slot_name FROM pg_replication_slots") == []
        shop.change(replicas=3, synchronous={"replicas": 1})
    assert ledger.report("postgresql: three servers to one to three", _from(shop, 800_000)).lost == 0
    wait_for_copies(release, 2)
    assert answers(release) and sorted(numbers(release, "shop-2")) == sorted(numbers(release))


def _from(shop: Shop, first: int) -> list[int]:
    return [number for number in numbers(shop.release) if first <= number < first + 100_000]
