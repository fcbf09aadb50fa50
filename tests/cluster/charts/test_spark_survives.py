"""What Spark's clients see when a component is lost, workers are scaled or Spark is upgraded. Takes minutes.

A client writes one number after the other to a bound object store through Spark Connect; at the end, all that were
acknowledged are read back.
"""

import threading
import time
from collections.abc import Callable, Iterator

import pytest
from kubernetes import client

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.release import SLOW, Release, eventually
from tests.cluster.charts.spark_client import (
    TINY,
    Numbers,
    alive,
    busy,
    connected,
    kill,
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
]
BY_LOAD = {"minimum": 1, "maximum": 2, "cpuPercent": 40}
BOUND = {"connectors": {"source": "image"}, "bindings": {"objectStore": "lake-binding"}}


def values(version: str = "4.1.4", workers: int = 2) -> dict:
    """Return the values for the smallest size, with bindings, in this version and with this many workers."""
    sized = {**TINY, "workers": {**TINY["workers"], "replicas": workers}}
    return {**sized, **BOUND, "serverVersion": version, "image": {"tag": f"{version}-connectors"}}


@pytest.fixture(scope="module")
def sums(lake: Release, release: Callable[[str, str], Release]) -> Release:
    """Return spark with two workers, in the earlier series."""
    made = release("sums", "spark")
    made.bring_up(values("4.0.5"), seconds=SLOW)
    wait_for_workers(made, 2)
    warm_up(made)
    return made


def written(release: Release, what: str, event: Callable[[], None], healthy: Callable[[], None]) -> None:
    """Trigger an event while a client writes, and assert that all acknowledged writes are stored."""
    writer = Numbers(release, f"s3a://data/{what.replace(' ', '-')}")
    ledger = Ledger(writer)
    with ledger.running(3):
        ledger.wait_for(3, SLOW)
        started = time.monotonic()
        event()
        healthy()
        seconds = time.monotonic() - started
        ledger.wait_for(3, SLOW)
    report = ledger.report(f"spark: {what}", writer.read(), seconds)
    assert report.lost == 0


def test_an_upgrade_succeeds_while_a_client_writes(sums: Release) -> None:
    def upgrade() -> None:
        assert sums.apply(values()).returncode == 0

    def healthy() -> None:
        sums.wait_for_all(SLOW)
        wait_for_workers(sums, 2)

    written(sums, "from 4.0.5 to 4.1.4", upgrade, healthy)
    with connected(sums) as session:
        assert session.version == "4.1.4"


def test_a_worker_is_killed_while_a_client_writes(sums: Release) -> None:
    wait_for_workers(sums, 2)
    lost = sums.pods("worker")[0].status.pod_ip

    def healthy() -> None:
        eventually(lambda: not [worker for worker in alive(sums) if f"-{lost}-" in worker], "one is gone", SLOW)
        wait_for_workers(sums, 2)

    written(sums, "a worker is killed", lambda: kill(sums, "worker"), healthy)


def test_workers_scale_up_and_down_while_a_query_runs(sums: Release) -> None:
    def scale() -> None:
        assert sums.apply(values(workers=3)).returncode == 0
        sums.wait_for_all(SLOW)
        wait_for_workers(sums, 3)
        assert sums.apply(values(workers=1)).returncode == 0
        sums.wait_for_all(SLOW)

    found: list = []

    def ask() -> None:
        with connected(sums) as session:
            found.extend(long_query(session, 60, 4.0))

    asked = threading.Thread(target=ask, daemon=True)
    asked.start()
    written(sums, "from 2 workers to 3 to 1", scale, lambda: wait_for_workers(sums, 1))
    asked.join(SLOW)
    assert sum(row.rows for row in found) == 60 * 4 * 20_000


@pytest.fixture
def large(sums: Release) -> Iterator[Release]:
    """Return the release in the large plan, with one or two workers; an idle one leaves after 30 s instead of 300."""
    sums.bring_up({**values(), "workers": {**TINY["workers"], "autoscaling": BY_LOAD}}, plan="large", seconds=SLOW)
    scaling = client.AutoscalingV2Api(sums.api.api_client)
    sooner = {"spec": {"behavior": {"scaleDown": {"stabilizationWindowSeconds": 30}}}}
    (autoscaler,) = scaling.list_namespaced_horizontal_pod_autoscaler(sums.namespace).items
    scaling.patch_namespaced_horizontal_pod_autoscaler(autoscaler.metadata.name, sums.namespace, sooner)
    wait_for_workers(sums, 1)
    yield sums
    scaling.delete_namespaced_horizontal_pod_autoscaler(autoscaler.metadata.name, sums.namespace)


def test_workers_autoscale_up_and_down_with_the_load(large: Release) -> None:
    writer = Numbers(large, "s3a://data/load")
    ledger = Ledger(writer, between=8.0)
    rows: list[int] = []

    def ask() -> None:
        with connected(large) as session:
            while not rows or busy(large) < 2:
                rows.append(sum(row.rows for row in long_query(session, 12, 2.0)))

    with ledger.running(1):
        asked = threading.Thread(target=ask, daemon=True)
        started = time.monotonic()
        asked.start()
        wait_for_workers(large, 2)
        came = time.monotonic() - started
        asked.join(SLOW)
        assert not asked.is_alive(), "the second worker was not used"
        wait_for_workers(large, 1)
        eventually(lambda: len(large.pods("worker")) == 1, "its pod is gone", SLOW)
    report = ledger.report("spark: from 1 worker to 2 by load and back", writer.read(), came)
    assert report.lost == 0
    assert set(rows) == {12 * 2 * 20_000}, "no query, or a wrong one"


def replaced(release: Release, component: str, old: set[str]) -> None:
    """Wait until the pods of a component are replaced and ready."""

    def ready() -> bool:
        pods = release.pods(component)
        states = [state.ready for pod in pods for state in pod.status.container_statuses or []]
        return bool(states) and old.isdisjoint(pod.metadata.uid for pod in pods) and all(states)

    eventually(ready, "another pod is ready", SLOW)


def test_a_killed_master_recovers_its_workers_and_applications(sums: Release) -> None:
    workers = alive(sums)
    assert workers
    before = {app["id"] for app in master(sums)["activeapps"]}
    old = {pod.metadata.uid for pod in sums.pods("master")}

    def healthy() -> None:
        replaced(sums, "master", old)
        eventually(lambda: master(sums).get("status") == "ALIVE", "the master works", SLOW)
        eventually(lambda: workers <= alive(sums), "it knows its workers again", SLOW)

    written(sums, "the master is killed", lambda: kill(sums, "master"), healthy)
    assert {app["id"] for app in master(sums)["activeapps"]} == before
