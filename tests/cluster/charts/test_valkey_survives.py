"""Tests of the failures that three Valkey servers survive, as seen by a proxy client and a Sentinel client.

A write counts as acknowledged once the primary and a replica have it. All but the last tests run in order on one
release.
"""

import contextlib
import time
from collections.abc import Callable, Iterator

import pytest

from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.ledger import Ledger, Report, found_again
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.valkey_client import (
    THREE,
    Writer,
    by_proxy,
    by_sentinel,
    direct,
    known,
    numbers,
    primary,
    roles,
    wait_for_sentinels,
)

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("valkey"),
    pytest.mark.images("haproxy"),
    pytest.mark.usefixtures("assigned_ids"),
]
GOAL_PAUSE = 15
SECOND_ELECTION = 9.4  # the most seconds after which sentinels whose votes were split elect again; see sentinel.sh
VALUES = THREE | ASSIGNED


@pytest.fixture(scope="module")
def three(release: Callable[[str, str], Release]) -> Release:
    """Return three servers of the earlier series."""
    made = release("trio", "valkey")
    made.bring_up({**VALUES, "serverVersion": "8.1.11"}, plan="standard")
    wait_for_sentinels(made)
    return made


@contextlib.contextmanager
def written(release: Release, what: str) -> Iterator[dict]:
    """Write with two clients while the block runs; assert no acknowledged write is lost, no pause exceeds the goal."""
    facts: dict = {}
    clients = {"the proxy": by_proxy(release), "the sentinels": by_sentinel(release)}
    last = max(numbers(clients["the proxy"]), default=0)
    start = (last // 10_000_000 + 1) * 10_000_000
    ledgers = {
        way: Ledger(write=Writer(store), first=start + offset * 5_000_000, keyed=True)
        for offset, (way, store) in enumerate(clients.items())
    }
    with contextlib.ExitStack() as stack:
        for ledger in ledgers.values():
            stack.enter_context(ledger.running())
        started = time.monotonic()
        yield facts
        facts.setdefault("seconds", time.monotonic() - started)
    primary(release)
    reports = [_report(release, f"valkey, {what}, by {way}", ledger, facts) for way, ledger in ledgers.items()]
    goal = GOAL_PAUSE + SECOND_ELECTION * votes_were_split(release, time.monotonic() - started)
    for report in reports:
        assert report.lost == 0
        assert report.longest_pause <= goal


def votes_were_split(release: Release, seconds: float) -> bool:
    """Return whether two sentinels lost an election in the last seconds, as when both stand at the same moment."""
    logs = (release.kubectl, "-n", release.namespace, "logs", "--container=sentinel", f"--since={seconds:.0f}s")
    printed = [release.run(*logs, pod.metadata.name).stdout for pod in release.pods()]
    return sum("-failover-abort-not-elected" in text for text in printed) > 1


def _report(release: Release, what: str, ledger: Ledger, facts: dict) -> Report:
    found = [n for n in numbers(by_proxy(release), ledger.first) if n < ledger.first + 5_000_000]
    return ledger.report(what, found, facts.get("seconds"))


def make_primary(release: Release, number: int) -> None:
    """Make the server with this ordinal the primary by giving it precedence in replica-priority."""
    nodes = len(release.pods())
    for other in range(nodes):
        direct(release, other).config_set("replica-priority", 100 if other == number else 200)
    time.sleep(12)  # the sentinels poll every ten seconds
    if primary(release, nodes) != number:
        release.procedure("switch-over")
    assert primary(release, nodes) == number
    for other in range(nodes):
        direct(release, other).config_set("replica-priority", 100)


def test_a_replica_is_killed(three: Release) -> None:
    now = primary(three)
    with written(three, "a replica killed"):
        three.delete_pod((now + 1) % 3, grace=0)
    assert primary(three) == now


def test_a_new_version_rolls_through(three: Release) -> None:
    with written(three, "8.1.11 to 9.1.4") as facts:
        facts["seconds"] = three.bring_up(VALUES, plan="standard")
    assert {pod.spec.containers[0].image for pod in three.pods()} == {"docker.io/valkey/valkey:9.1.4"}
    answer = three.apply({**VALUES, "serverVersion": "8.1.11"}, plan="standard")
    assert answer.returncode != 0 and "cannot read data written by Valkey 9.1.4" in answer.stderr


def test_a_proxy_is_killed(three: Release) -> None:
    with written(three, "a proxy killed"):
        pod = three.pods("proxy")[0].metadata.name
        three.api.delete_namespaced_pod(pod, three.namespace, grace_period_seconds=0)
        three.wait_for_all()


def test_a_manual_failover_changes_the_primary_and_a_restore_then_reaches_all_servers(three: Release) -> None:
    store, saved = by_proxy(three), {f"n:{number}": str(number) for number in range(2000)}
    store.flushall()
    store.mset(saved)
    three.procedure("backup")
    store.flushall()
    old = primary(three)
    with written(three, "another primary chosen by a person"):
        three.procedure("switch-over")
    assert primary(three) != old
    assert sorted(three.execute(f"{three.name}-{n}", "sh", "/settings/node.sh", "role").strip() for n in range(3)) == [
        "primary", "replica", "replica"
    ]  # fmt: skip
    assert "2000 keys of the snapshot" in three.procedure("restore")
    by_proxy(three).wait(2, 5000)
    assert [direct(three, number).mget(list(saved)) for number in range(3)] == [list(saved.values())] * 3


def test_a_primary_that_lost_its_disk_recovers_all_data(three: Release) -> None:
    make_primary(three, 0)
    with written(three, "the primary and its disk lost"):
        three.api.delete_namespaced_persistent_volume_claim(f"data-{three.name}-0", three.namespace)
        three.delete_pod(0, grace=0)
    assert primary(three) != 0
    assert sorted(numbers(direct(three, 0))) == sorted(numbers(by_proxy(three)))


def test_a_reinstall_keeps_the_data_and_passwords(three: Release) -> None:
    make_primary(three, 1)
    before, binding = sorted(numbers(by_proxy(three))), three.binding()
    three.uninstall()
    assert three.claims() == {f"data-{three.name}-0", f"data-{three.name}-1", f"data-{three.name}-2"}
    seconds = three.bring_up(VALUES, plan="standard")
    assert_runs_with_assigned_ids(three)
    assert three.binding() == binding
    primary(three)
    after = numbers(by_proxy(three))
    assert found_again("valkey, 3 servers: installed again", before, after, seconds, keyed=True).lost == 0
    assert [sorted(numbers(direct(three, number))) for number in range(3)] == [before] * 3


def test_scaling_from_one_server_to_three_and_back(release: Callable[[str, str], Release]) -> None:
    grown = release("grown", "valkey")
    one = {**VALUES, "replicas": 1}
    grown.bring_up(one)
    store = by_proxy(grown)
    for number in range(500):
        store.set(f"ledger:{number}", number)
    grown.bring_up(VALUES)
    primary(grown)
    grown.steps("afterOut", 1, 3)
    assert known(grown) == [("2", "2", "2")] * 3
    assert sorted(numbers(by_sentinel(grown))) == list(range(500))
    assert sorted(roles(grown).values()) == ["primary", "replica", "replica"]
    with written(grown, "a write after one became three"):
        pass
    whole = sorted(numbers(by_proxy(grown)))
    assert "cannot scale down to 1 directly" in grown.refused(one)
    make_primary(grown, 2)
    with pytest.raises(AssertionError, match="is the primary and would be removed"):
        grown.execute("grown-0", "sh", "/settings/node.sh", "stays", "grown-2,grown-1")
    grown.steps("beforeIn", 3, 1)
    grown.bring_up({**one, "scaleIn": {"confirmed": True}})
    eventually(lambda: len(grown.pods()) == 1, "two pods are gone", 300)
    assert sorted(numbers(by_proxy(grown))) == whole
