"""Tests of Spark's standard plan with reduced resources: the machine of the master and of a worker loses power.

$ANYWHERE_CLUSTER_TOOL is a command that cuts the power of a machine and brings it back: TOOL node off|on NAME.
"""

import time
from collections.abc import Callable

import pytest

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.release import SLOW, Release, eventually
from tests.cluster.charts.spark_client import (
    CONNECTORS,
    TINY,
    Numbers,
    busy,
    connected,
    long_query,
    master,
    wait_for_workers,
    warm_up,
)

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.alone,
    pytest.mark.release("spark"),
    pytest.mark.images("spark", "spark-connectors"),
    pytest.mark.usefixtures("on_cloud_disks"),
]
# The plan sets the number of workers; each has one core.
SHRUNK = {
    **TINY,
    **CONNECTORS,
    "workers": {key: value for key, value in TINY["workers"].items() if key != "replicas"},
    "bindings": {"objectStore": "lake-binding"},
}


@pytest.fixture(scope="module")
def sums(lake: Release, release: Callable[[str, str], Release]) -> Release:
    """Return Spark in the standard plan: three workers, and the master on a node with nothing else clients need."""
    made = release("sums", "spark")
    made.bring_up(SHRUNK, plan="standard", seconds=SLOW)
    needed = lake.places() | made.places("connect")
    if made.places("master") <= needed:
        move(made, "master", needed)
    wait_for_workers(made, 3)
    warm_up(made)
    return made


def move(release: Release, component: str, away_from: set[str]) -> None:
    """Move a component's only pod to a node other than these."""
    with release.closed(*away_from):
        (pod,) = release.pods(component)
        release.api.delete_namespaced_pod(pod.metadata.name, release.namespace)
        eventually(lambda: release.places(component) - away_from - {None}, f"the {component} has another place", 180)
    release.wait_for_all(SLOW)


def test_three_workers_on_three_machines_share_a_query(sums: Release) -> None:
    assert len(sums.places("worker")) == 3
    with connected(sums) as session:
        assert sum(row.rows for row in long_query(session, 12, 2.0)) == 12 * 2 * 20_000
    assert busy(sums) == 3


def test_the_master_recovers_its_state_after_a_power_loss(sums: Release, power: Callable[[str, str], None]) -> None:
    before = {app["id"] for app in master(sums)["activeapps"]}
    (lost,) = sums.places("master")
    writer = Numbers(sums, "s3a://data/master")
    ledger = Ledger(writer)
    with ledger.running(3):
        power("off", lost)
        try:
            time.sleep(75)
            assert not master(sums)
            ledger.wait_for(3, SLOW)
        finally:
            power("on", lost)
        started = time.monotonic()
        eventually(lambda: master(sums).get("status") == "ALIVE", "the master works", SLOW)
        wait_for_workers(sums, 3)
        seconds = time.monotonic() - started
        ledger.wait_for(3, SLOW)
    report = ledger.report("spark: the master's machine without power for 75 s", writer.read(), seconds)
    assert report.lost == 0
    # Either the application is the same, or it restarted because the master started no executor for the old one.
    pod = sums.pods("connect")[0].metadata.name
    anew = sum(state.restart_count for state in sums.pods("connect")[0].status.container_statuses)
    assert ({app["id"] for app in master(sums)["activeapps"]} == before) is not bool(anew)
    logs = sums.run(sums.kubectl, "-n", sums.namespace, "logs", pod, "--previous").stdout if anew else ""
    assert not anew or "is not starting any executor: restarting" in logs
    sums.wait_for_all(SLOW)
