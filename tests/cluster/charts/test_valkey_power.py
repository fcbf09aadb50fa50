"""A node with the primaries of Valkey, with sentinels and in cluster mode, loses power while clients write.

$ANYWHERE_CLUSTER_TOOL is a command that cuts the power of a machine and brings it back: TOOL node off|on NAME.
"""

import contextlib
import select
import socket
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.valkey_client import (
    SIX,
    THREE,
    ClusterWriter,
    Writer,
    by_cluster,
    by_proxy,
    by_sentinel,
    numbers,
    primary,
    roles,
    shards,
    wait_for_sentinels,
)

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("valkey"),
    pytest.mark.images("haproxy"),
    pytest.mark.alone,
    pytest.mark.usefixtures("on_cloud_disks"),
]
SHARDED = {**SIX, "metrics": {"enabled": False}}


def places_of_primaries(nine: Release) -> set[str]:
    """Return the nodes that have a primary."""
    return {nine.pods()[number].spec.node_name for number in shards(nine, 9, 2)}


def count_hanging_requests(proxy: str) -> int:
    """Send requests on new connections for ten seconds; return how many have neither an answer nor an end ten later."""
    with contextlib.ExitStack() as stack:
        connections = []
        for _ in range(50):
            connections.append(stack.enter_context(socket.create_connection((proxy, 6379), timeout=5)))
            connections[-1].sendall(b"PING\r\n")
            time.sleep(0.2)
        time.sleep(10)
        return len(connections) - len(select.select(connections, [], [], 0)[0])


def test_no_acknowledged_write_is_lost_when_the_machine_of_the_primary_loses_power(
    release: Callable[[str, str], Release], power: Callable[[str, str], None]
) -> None:
    """The second cluster's pods may come back at the addresses of the first one's, and must not join it."""
    trio, nine, three = (release(name, "valkey") for name in ("trio", "nine", "three"))
    trio.bring_up(THREE, plan="standard")
    nine.bring_up({**SHARDED, "replicas": 9, "cluster": {"enabled": True, "copies": 2}}, plan="cluster")
    three.bring_up({**SHARDED, "replicas": 3, "cluster": {"enabled": True, "copies": 0}}, plan="cluster")
    wait_for_sentinels(trio)
    pod = trio.pods()[primary(trio)]
    lost = pod.spec.node_name
    assert lost in places_of_primaries(nine)
    other = next(each.spec.node_name for each in trio.pods() if each.spec.node_name != lost)
    clients = {"the proxy": by_proxy(trio, node=other), "the sentinels": by_sentinel(trio)}
    ledgers = {
        way: Ledger(write=Writer(store), first=offset * 1_000_000, keyed=True)
        for offset, (way, store) in enumerate(clients.items())
    }
    proxy = next(each.status.pod_ip for each in trio.pods("proxy") if each.spec.node_name != lost)
    sharded = Ledger(write=ClusterWriter(nine), keyed=True)
    with contextlib.ExitStack() as stack:
        for ledger in (*ledgers.values(), sharded):
            stack.enter_context(ledger.running())
        hanging = stack.enter_context(ThreadPoolExecutor()).submit(count_hanging_requests, proxy)
        power("off", lost)
        try:
            for ledger in (*ledgers.values(), sharded):
                ledger.wait_for(100, 240)
            left = [number for number, each in enumerate(trio.pods()) if each.spec.node_name != lost]
            assert sorted(roles(trio, left).values()) == ["primary", "replica"]
        finally:
            power("on", lost)
        started = time.monotonic()
        eventually(lambda: trio.ready() == 6, "all servers and sentinels are ready", 300)
        primary(trio)
        seconds = time.monotonic() - started
        shards(nine, 9, 2)
        eventually(lambda: nine.ready() == 18, "all servers of the cluster are ready", 300)
    reports = [sharded.report("valkey cluster, a machine without power, then back", numbers(by_cluster(nine)))]
    for way, ledger in ledgers.items():
        first = ledger.first
        found = [number for number in numbers(by_proxy(trio, node=other), first) if number < first + 1_000_000]
        what = f"valkey, the primary's machine without power, then back, by {way}"
        reports.append(ledger.report(what, found, seconds))
    assert [report.lost for report in reports] == [0, 0, 0]
    assert hanging.result() == 0
    assert all(report.longest_pause <= 20 for report in reports), "\n".join(trio.log(n, "sentinel") for n in range(3))
    eventually(lambda: len(places_of_primaries(nine)) == 3, "no machine has two primaries", 180)
    assert sorted(shards(three, 3, 0).values()) == [5461, 5461, 5462]
