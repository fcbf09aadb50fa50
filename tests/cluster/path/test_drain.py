"""A cloud's routine, on volumes that are bound to a zone: nodes are replaced in turn, and an image is missing."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from kubernetes import client

from anywhere.alerts.rules.lifecycle import MIN_DURATION
from anywhere.kubernetes.health.scheduling import MAINTENANCE
from anywhere.kubernetes.release_health.rollup import GRACE_SECONDS
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import Writer, answers, numbers, reachable, wait_for_copies
from tests.cluster.charts.release import SLOW, Release
from tests.cluster.drains import Drains, drained
from tests.cluster.path.commands import Kubectl
from tests.cluster.path.told import Told, telling_portal
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("downtime"),
    pytest.mark.alone,
    pytest.mark.usefixtures("on_cloud_disks"),
]
DRAINED_SECONDS = GRACE_SECONDS + MIN_DURATION.total_seconds() + 10  # by then, any other cause has opened an alert


@pytest.fixture(scope="module")
def told(kubeconfig: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Told]:
    with telling_portal(kubeconfig, tmp_path_factory.mktemp("drain")) as made:
        yield made


@pytest.fixture
def database(core_api: client.CoreV1Api, name: str, tmp_path: Path) -> Release:
    return Release(name, name, Path(), "helm", "kubectl", core_api, tmp_path)


def _install(told: Told, database: Release, plan: str) -> None:
    more = {"namespace": database.namespace, "plan": plan, "values": reachable(database)}
    ended = told.api.ended(told.api.install("postgresql", database.name, **more)["id"], SLOW)
    assert ended["state"] == "succeeded", ended["error"]
    wait_for(lambda: told.aw.health(database.name)["verdict"] == "healthy" and answers(database), "it serves", 60)


def _alerts(told: Told, name: str) -> list[str]:
    alerts = told.api.call("GET", "organizations/home/alerts/")["results"]
    return [f"{one['title']}: {one['detail']}" for one in alerts if name in f"{one['title']} {one['detail']}"]


def test_nodes_are_replaced_in_turn_without_an_alert_or_a_lost_write(
    told: Told, database: Release, drains: Drains, name: str
) -> None:
    _install(told, database, "standard")
    wait_for_copies(database, 2)
    nodes = sorted(database.places())
    assert len(nodes) == 3
    assert told.aw.json("services", "show", name)["availability"]["down_seconds"] == 0
    with Ledger(Writer(database), between=0.1).running() as ledger:
        for node in nodes:
            with drains.replaced(node, [name], seconds=80):
                time.sleep(DRAINED_SECONDS)
                health = told.aw.health(name)
                print(node, health["reason"])
                assert (health["verdict"], health["code"]) == ("progressing", MAINTENANCE)
                assert node in health["reason"] and ledger.is_writing()
        wait_for(lambda: told.aw.health(name)["verdict"] == "healthy", "it is healthy again", 120)
    assert database.places() == {drains.successors.get(node, node) for node in nodes}
    assert ledger.report("postgresql, three servers: each node drained", numbers(database)).lost == 0
    assert _alerts(told, name) == _alerts(told, "Node") == []


def test_the_only_server_survives_a_missing_image_and_alerts_when_it_is_drained(
    told: Told, database: Release, kubectl: Kubectl, name: str
) -> None:
    _install(told, database, "small")
    (server,) = database.pods()
    with Ledger(Writer(database), between=0.1).running() as ledger:
        error = told.aw.json("services", "change", name, "--set", "image.tag=no-such-tag", "--wait", code=1)["error"]
    assert error["code"] == "image.not_found" and "no-such-tag" in error["title"]
    assert ledger.failed == 0 and [pod.metadata.uid for pod in database.pods()] == [server.metadata.uid]
    assert told.aw.health(name)["verdict"] == "healthy"

    # The same image under another name is new to the workload.
    digest = server.status.container_statuses[0].image_id.partition("@")[2]
    changed = told.aw.json(
        "services", "change", name, "--set", "image.tag=null", "--set", f"image.digest={digest}", "--wait"
    )
    assert [step["state"] for step in changed["steps"] if step["name"] == "pull"] == ["done"]
    assert "pull-" not in kubectl("-n", name, "get", "jobs", "-o", "name")

    with drained(server.spec.node_name, [name], seconds=80):
        alerts = wait_for(lambda: _alerts(told, name), "an alert opens", 120)
        print(alerts)
        assert f"{name} has failed" in alerts[0] and server.spec.node_name in alerts[0]
