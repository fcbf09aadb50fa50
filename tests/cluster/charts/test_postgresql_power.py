"""Tests of three PostgreSQL servers that lose the primary's network, the API server or a new replica's power.

No portal runs. The conformance suite cuts the primary's power.
"""

import os
import time
from collections.abc import Callable

import pytest

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import Writer, numbers, primary, reachable, roles, rows, wait_for_copies
from tests.cluster.charts.release import Release, eventually
from tests.support.power import off

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("postgresql"),
    pytest.mark.alone,
    pytest.mark.usefixtures("on_cloud_disks"),
]
# A client that stays with the primary when its node is cut off. It notes each acknowledged write on the volume.
BESIDE = """
: >$VOLUME/acknowledged
for id in $(seq $0 $(($0 + 600))); do
  psql -Xqh /var/run/postgresql -U postgres -d app -c "INSERT INTO ledger (id) VALUES (-$id)" &&
    echo "-$id $(date +%s.%N)" >>$VOLUME/acknowledged
  sleep 0.3
done </dev/null >/dev/null 2>&1 &
"""


@pytest.fixture(scope="module")
def shop(release: Callable[[str, str], Release]) -> Release:
    """Return three servers on three nodes; a commit is acknowledged once two servers have it."""
    made = release("shop", "postgresql")
    made.bring_up({**reachable(made), "replicas": 3, "synchronous": {"replicas": 1}})
    wait_for_copies(made, 2)
    assert len(made.places()) == 3
    return made


def test_a_replica_takes_over_by_itself_when_the_primarys_machine_is_cut_off(
    shop: Release, power: Callable[[str, str], None]
) -> None:
    old, first = primary(shop), 200_000
    node = next(pod.spec.node_name for pod in shop.pods() if pod.metadata.name == old)
    ledger = Ledger(write=Writer(shop, apart_from=node), first=first)
    with ledger.running():
        shop.execute(old, "bash", "-c", BESIDE, str(first), container="postgresql")
        ledger.wait_for(100)
        try:
            power("cut", node)
            lost_at = time.time()
            ledger.wait_for(100, 120)
            load = os.getloadavg()[0]
        finally:
            power("heal", node)
        eventually(lambda: sorted(roles(shop).values()) == ["primary", "replica", "replica"], "one primary", 300)
        wait_for_copies(shop, 2, behind=10**7, seconds=300)
    assert primary(shop) != old
    found = [number for number in numbers(shop) if first <= number < first + 100_000]
    report = ledger.report(f"postgresql, three servers: the primary's machine cut, at a load of {load:.1f}", found)
    assert report.lost == 0 and report.longest_pause <= 35

    noted = shop.execute(old, "bash", "-c", "cat $VOLUME/acknowledged", container="postgresql")
    beside = {int(number): float(at) for number, at in map(str.split, noted.splitlines())}
    [(taken_over,)] = rows(
        shop, f"SELECT extract(epoch FROM min(at)) FROM ledger WHERE at > to_timestamp({lost_at + 5})"
    )
    assert beside and max(beside.values()) < taken_over, "two primaries acknowledged"
    wait_for_copies(shop, 2)
    for pod in roles(shop):
        assert set(numbers(shop, pod)) >= {*ledger.acknowledged, *beside}


def test_the_primary_goes_on_while_the_api_server_is_away(shop: Release) -> None:
    before, ledger = primary(shop), Ledger(write=Writer(shop), first=300_000)
    with ledger.running():
        with off("api"):
            time.sleep(35)  # the lock lasts 20 seconds
        ledger.wait_for(500)
    # From the pod: after the outage, Kubernetes can take every node for lost for a moment.
    found = [number for number in numbers(shop, before) if number >= 300_000]
    report = ledger.report("postgresql, three servers: the API server away", found)
    assert report.failed == 0 and report.longest_pause <= 5 and primary(shop) == before


def test_a_replica_that_loses_power_while_it_copies_the_primary_starts_again(shop: Release) -> None:
    rows(shop, "CREATE TABLE filler AS SELECT generate_series(1, 2000000)")
    name = next(pod for pod, role in roles(shop).items() if role == "replica")
    shop.execute(name, "bash", "-c", "touch $VOLUME/copy-anew", container="postgresql")
    shop.api.delete_namespaced_pod(name, shop.namespace)
    eventually(lambda: "copying the data of" in shop.log(int(name[-1]), "postgresql"), "the copy has begun")
    with off("node", next(pod.spec.node_name for pod in shop.pods() if pod.metadata.name == name)):
        pass
    eventually(lambda: roles(shop)[name] == "replica", "the replica answers", 300)
    wait_for_copies(shop, 2)
    assert rows(shop, "SELECT count(*) FROM filler", name) == [(2000000,)]
