"""Tests of Valkey in cluster mode, as seen by a cluster-aware client.

A write counts as acknowledged once the key's primary and a replica have it. The tests run in order on one release.
Every half minute the primaries spread over the machines again, which may undo a failover: do not compare roles.
"""

import contextlib
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise

import pytest
import redis

from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.ledger import Ledger, found_again
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.valkey_client import SIX, ClusterWriter, by_cluster, direct, numbers, shards

pytestmark = [pytest.mark.cluster, pytest.mark.release("valkey"), pytest.mark.usefixtures("assigned_ids")]
GOAL_PAUSE = 15
VALUES = {**SIX, **ASSIGNED, "users": [{"name": "shop", "keys": ["shop:*"]}]}
EIGHT = {**VALUES, "replicas": 8}
# Kills the program that migrates slots, if it is running, and reports that.
BREAK_OFF = (
    "for each in /proc/[0-9]*; do if tr '\\0' ' ' <$each/cmdline | grep -q '^valkey-cli .*rebalance'; "
    "then sleep 2; kill -9 ${each#/proc/} && echo killed; fi; done 2>/dev/null"
)


@pytest.fixture(scope="module")
def six(release: Callable[[str, str], Release]) -> Release:
    """Return three primaries and three replicas of the earlier series."""
    made = release("six", "valkey")
    made.bring_up({**VALUES, "serverVersion": "8.1.11"}, plan="cluster")
    return made


@contextlib.contextmanager
def written(release: Release, what: str, servers: int = 6) -> Iterator[dict]:
    """Write while the block runs; assert that no acknowledged write is lost and no pause exceeds the goal.

    The goal is for primaries to take writes. A shard has one replica, so WAIT fails for as long as a pod restarts.
    """
    facts: dict = {}
    last = max(numbers(by_cluster(release)), default=0)
    writer = ClusterWriter(release)
    ledger = Ledger(write=writer, first=(last // 1_000_000 + 1) * 1_000_000, keyed=True)
    with ledger.running():
        started = time.monotonic()
        yield facts
        facts.setdefault("seconds", time.monotonic() - started)
    shards(release, servers)
    found = numbers(by_cluster(release), ledger.first)
    report = ledger.report(f"valkey cluster, {what}", found, facts.get("seconds"))
    assert report.lost == 0
    pause = max(later - earlier for earlier, later in pairwise(writer.accepted))
    print(f"longest pause without WAIT: {pause:.1f} s")
    assert pause <= GOAL_PAUSE


def a_primary(release: Release) -> int:
    """Return the ordinal of a server that owns slots."""
    return min(shards(release))


def test_three_primaries_share_the_slots_and_replicas_are_on_other_machines(six: Release) -> None:
    assert sorted(shards(six).values()) == [5461, 5461, 5462]
    assert_runs_with_assigned_ids(six)
    place = {pod.status.pod_ip: pod.spec.node_name for pod in six.pods()}
    for number in shards(six):
        replica = direct(six, number).info("replication")["slave0"]["ip"]
        assert place[replica] != six.pods()[number].spec.node_name
    nodes = six.binding()["cluster.nodes"].split(",")
    assert [node.split(".")[0] for node in nodes] == [f"six-{number}" for number in range(6)]


def test_the_exporter_reports_slots_without_a_server(six: Release) -> None:
    page = six.numbers("server", 9121)
    assert "redis_cluster_slots_fail 0" in page
    assert "redis_cluster_slots_assigned 16384" in page


def test_access_without_the_password_is_refused(six: Release) -> None:
    address = six.pods()[0].status.pod_ip
    with pytest.raises(redis.RedisError, match="uthenticat"):
        redis.Redis(host=address).get("word")


def test_a_declared_user_reads_and_writes_its_keys(six: Release) -> None:
    client = by_cluster(six, username="shop", password=six.secret("binding-shop")["password"])
    assert [client.set(f"shop:{number}", number) for number in range(20)] == [True] * 20
    assert client.get("shop:7") == "7"
    with pytest.raises(redis.exceptions.NoPermissionError):
        client.set("other", 1)


def test_a_manual_failover_promotes_every_replica(six: Release) -> None:
    def promoted() -> set[int]:
        return {number for number in range(6) if "Failover election won" in six.log(number, "valkey")}

    replicas = set(range(6)) - set(shards(six))
    assert not replicas & promoted()
    with written(six, "other primaries chosen by a person"):
        six.execute("six-0", "sh", "/settings/node.sh", "switch", container="valkey")
    assert replicas <= promoted()


def test_a_primary_is_killed(six: Release) -> None:
    with written(six, "a primary killed") as facts:
        started = time.monotonic()
        six.delete_pod(a_primary(six), grace=0)
        shards(six)
        facts["seconds"] = time.monotonic() - started


def test_a_new_version_rolls_through(six: Release) -> None:
    with written(six, "8.1.11 to 9.1.4") as facts:
        facts["seconds"] = six.bring_up(VALUES, plan="cluster")
    assert {pod.spec.containers[0].image for pod in six.pods()} == {"docker.io/valkey/valkey:9.1.4"}


def test_six_servers_grow_to_eight_and_a_restore_finds_the_new_owner_of_each_key(six: Release) -> None:
    saved = {f"n:{number}": str(number) for number in range(600)}
    store = by_cluster(six)
    for key, value in saved.items():
        store.set(key, value)
    six.procedure("backup")
    with written(six, "6 to 8 servers, and a move that is broken off", 8) as facts:
        started = time.monotonic()
        six.bring_up(EIGHT, plan="cluster")
        with ThreadPoolExecutor(1) as pool:
            moved = pool.submit(six.steps, "afterOut", 6, 8)
            eventually(lambda: six.execute("six-0", "sh", "-c", BREAK_OFF, container="valkey"), "keys are moved", 120)
            moved.result()
        facts["seconds"] = time.monotonic() - started
    assert sorted(shards(six, 8).values()) == [4096] * 4
    store = by_cluster(six)
    assert sum(store.delete(key) for key in saved) == len(saved)
    six.procedure("restore")
    assert {key: store.get(key) for key in saved} == saved


def test_eight_servers_shrink_to_six(six: Release) -> None:
    answer = six.apply(VALUES, plan="cluster")
    assert answer.returncode != 0 and "cannot scale down to 6 directly" in answer.stderr
    with written(six, "8 to 6 servers") as facts:
        started = time.monotonic()
        six.steps("beforeIn", 8, 6)
        six.bring_up({**VALUES, "scaleIn": {"confirmed": True}}, plan="cluster")
        eventually(lambda: len(six.pods()) == 6, "two pods are gone", 300)
        six.steps("afterIn", 8, 6)
        facts["seconds"] = time.monotonic() - started
    assert sorted(shards(six).values()) == [5461, 5461, 5462]
    for number in (6, 7):
        six.api.delete_namespaced_persistent_volume_claim(f"data-six-{number}", six.namespace)


def test_two_servers_that_lost_their_disks_rejoin_in_the_vacant_positions(six: Release) -> None:
    with written(six, "a primary and another's replica lost their disks"):
        primaries = sorted(shards(six))
        replica = direct(six, primaries[1]).info("replication")["slave0"]["ip"]
        other = next(number for number, pod in enumerate(six.pods()) if pod.status.pod_ip == replica)
        for number in (primaries[0], other):
            six.api.delete_namespaced_persistent_volume_claim(f"data-six-{number}", six.namespace)
            six.api.delete_namespaced_pod(f"six-{number}", six.namespace, grace_period_seconds=0)
        time.sleep(5)
        six.wait(6)
        shards(six)


def test_persisted_data_survives_killing_all_servers_at_once(six: Release) -> None:
    store = by_cluster(six)
    first = max(numbers(store), default=0) + 1
    for number in range(first, first + 500):
        store.set(f"ledger:{number}", number)
    time.sleep(3)  # the append-only file is synced to disk every second
    six.kill_all()
    shards(six)
    assert sorted(numbers(by_cluster(six), first)) == list(range(first, first + 500))


def test_a_reinstall_keeps_the_data_and_passwords(six: Release) -> None:
    before, binding = sorted(numbers(by_cluster(six))), six.binding()
    six.uninstall()
    assert six.claims() == {f"data-six-{number}" for number in range(6)}
    seconds = six.bring_up(VALUES, plan="cluster")
    assert six.binding() == binding
    shards(six)
    assert "Valkey passed the write and read test." in six.test()
    after = sorted(numbers(by_cluster(six)))
    assert found_again("valkey cluster: installed again", before, after, seconds, keyed=True).lost == 0
    assert after == before


def test_changing_the_topology_is_refused_once_data_exists(six: Release) -> None:
    answer = six.apply({**VALUES, "cluster": {"enabled": False}, "replicas": 7}, plan="cluster")
    assert answer.returncode != 0 and "was a cluster when the data was created" in answer.stderr
    answer = six.apply({**VALUES, "cluster": {"enabled": True, "copies": 0}}, plan="cluster")
    assert answer.returncode != 0 and "cluster.copies was 1" in answer.stderr
    with pytest.raises(AssertionError, match="cannot be divided into shards"):
        six.execute("six-0", "sh", "/settings/cluster.sh", "leave", "4", container="valkey")
