"""Tests of a cluster whose firewall drops inbound traffic, from the join command to a client of Kafka."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from urllib.parse import urlsplit

import pytest

from anywhere.launcher.options import GATE
from tests.cluster.path.joining import (
    arrivals,
    behind_a_firewall,
    is_connected,
    portal_that_dials_nothing,
    run,
    signed_in_by_program,
)
from tests.cluster.path.kafka_clients import write_and_read
from tests.support.command_line import CommandLine
from tests.support.firewall import Inside
from tests.support.portal import Portal

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("clusters"),
    pytest.mark.alone,
    pytest.mark.optional,
    pytest.mark.skipif(os.geteuid() != 0, reason="only root can create network namespaces"),
]
Kubectl = Callable[..., str]
AGENT_BACK_WITHIN = 10.0


@pytest.fixture(scope="module")
def apart(kubeconfig: str) -> Iterator[tuple[Portal, Inside]]:
    """Return a portal that does not reach the cluster for as long as the tests last, and its network."""
    with portal_that_dials_nothing() as started:
        yield started


@pytest.fixture(scope="module")
def portal(apart: tuple[Portal, Inside]) -> Portal:
    """Return that portal."""
    return apart[0]


@pytest.fixture(scope="module")
def aw(portal: Portal, kubeconfig: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[CommandLine]:
    """Return the command line, with the cluster joined as `hidden` by the command that the portal prints."""
    folder = tmp_path_factory.mktemp("laptop")
    command = CommandLine(portal, tmp_path_factory.mktemp("cli"))
    printed = command.run("clusters", "join", "hidden", "--no-wait").strip()
    reached = urlsplit(portal.environment["ANYWHERE_GATE_URL"]).hostname
    with behind_a_firewall(signed_in_by_program(kubeconfig, folder)) as (document, inside):
        done = run(printed.replace("127.0.0.1", str(reached)), document, folder, inside.enter)
    assert done.returncode == 0 and "Created an agent" in done.stderr, done.stderr
    command.wait_for(lambda: is_connected(command, "hidden"), 120)
    yield command
    command.json("clusters", "remove", "hidden", "--forget")


def test_the_agent_is_the_only_way_to_the_cluster(
    aw: CommandLine, apart: tuple[Portal, Inside], kubectl: Kubectl
) -> None:
    portal, network = apart
    assert portal.process and {portal.process.pid, *portal.find(r"web\.gate")} <= network.processes()
    assert network.reaches("127.0.0.1", portal.port)
    [cluster] = [one for one in aw.json("clusters", "list") if one["name"] == "hidden"]
    of_kubectl = kubectl("config", "view", "--minify", "-o", "jsonpath={.clusters[0].cluster.server}")
    for server in map(urlsplit, (f"//{cluster['server_host']}", of_kubectl)):
        assert server.hostname and not network.reaches(server.hostname, server.port or 443)
    assert cluster["reachability"]["reachable"] is True


def test_kafka_is_installed_during_a_portal_restart_then_watched_and_used(
    aw: CommandLine, apart: tuple[Portal, Inside], kubectl: Kubectl, name: str
) -> None:
    portal, network = apart
    small = ("--set", "replicas=3", "--set", "resources.cpu=100m", "--set", "topics.autoCreate=true")
    operation = aw.json("install", "kafka", name, "--cluster", "hidden", "--namespace", name, *small)
    aw.wait_for(lambda: kubectl("-n", name, "get", "pods", "-o", "name", check=False), 180, "the install has begun")
    assert aw.json("operations", "show", operation["id"])["state"] in ("running", "verifying")
    portal.stop(seconds=60)
    connected = arrivals(portal)
    portal.start(300)
    aw.wait_for(lambda: network.reaches("127.0.0.1", portal.port + GATE), 60, "the gate listens")
    aw.wait_for(lambda: arrivals(portal) > connected, AGENT_BACK_WITHIN, "the agent is back")

    def ended() -> str:
        state: str = aw.json("operations", "show", operation["id"])["state"]
        return state if state in ("succeeded", "failed", "cancelled") else ""

    assert aw.wait_for(ended, 300) == "succeeded"
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy", 60)
    assert kubectl("-n", name, "get", "statefulset", name, "-o", "jsonpath={.status.readyReplicas}") == "3"
    write_and_read(aw, name)

    kubectl("-n", name, "delete", "pod", f"{name}-0", "--wait=false")
    aw.wait_for(lambda: aw.health(name)["verdict"] != "healthy", what="it is seen that a pod is lost")
