"""A cluster joins with the printed command and a kubectl that uses an exec plugin: directly and by an agent."""

from __future__ import annotations

import os
import signal
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from anywhere.gate import manifest
from tests.cluster.path.joining import is_connected, only_near, portal_elsewhere, run, signed_in_by_program
from tests.support.command_line import CommandLine
from tests.support.console import ConsolePerson
from tests.support.portal import Portal
from tests.support.relay import relay

pytestmark = [pytest.mark.cluster, pytest.mark.release("clusters")]
Kubectl = Callable[..., str]


@pytest.fixture(scope="module")
def portal(kubeconfig: str) -> Iterator[Portal]:
    """Return a portal that knows no cluster."""
    with portal_elsewhere() as started:
        yield started


@pytest.fixture(scope="module")
def aw(portal: Portal, tmp_path_factory: pytest.TempPathFactory) -> CommandLine:
    """Return its command line."""
    return CommandLine(portal, tmp_path_factory.mktemp("cli"))


@pytest.fixture
def document(kubeconfig: str, tmp_path: Path) -> dict[str, Any]:
    """Return a kubeconfig that uses an exec plugin."""
    return signed_in_by_program(kubeconfig, tmp_path)


def test_a_cluster_whose_kubeconfig_is_refused_connects_by_the_command_and_takes_a_service(
    aw: CommandLine, document: dict[str, Any], name: str, tmp_path: Path
):
    command = aw.run("clusters", "join", "cloud", "--no-wait").strip()
    done = run(command, document, tmp_path)
    assert done.returncode == 0, done.stderr
    aw.wait_for(lambda: is_connected(aw, "cloud"), 60)
    aw.json("install", "valkey", name, "--cluster", "cloud", "--namespace", name, "--wait")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy", 60)
    again = run(command, document, tmp_path)
    assert (again.returncode, "used" in again.stderr) == (1, True)
    aw.json("clusters", "remove", "cloud", "--forget")


def test_a_cluster_that_only_its_own_machine_reaches_connects_through_an_agent(
    aw: CommandLine, portal: Portal, document: dict[str, Any], name: str, tmp_path: Path, kubectl: Kubectl
):
    command = aw.run("clusters", "join", "laptop", "--no-wait").strip()
    with only_near(document) as there, relay([("127.0.0.1", portal.port)], loses=b'"token":"') as shaky:
        done = run(command.replace(f":{portal.port}/", f":{shaky}/"), there, tmp_path)
    assert done.returncode == 0, done.stderr
    assert "Created an agent" in done.stderr
    assert "Empty reply" in done.stderr, "an answer was lost, and asked for again"
    aw.wait_for(lambda: is_connected(aw, "laptop"), 120)
    _install_while_the_gate_is_killed(aw, name)
    _use_logs_and_console(aw, name)

    [agent] = [
        manifest.name_of(cluster["id"]) for cluster in aw.json("clusters", "list") if cluster["name"] == "laptop"
    ]
    objects = ("-n", manifest.NAMESPACE, "get", "deployment,configmap,secret,serviceaccount", "-o", "name")
    assert agent in kubectl(*objects)
    aw.json("clusters", "remove", "laptop", "--forget")
    aw.wait_for(lambda: agent not in kubectl(*objects), 90, "nothing of the agent is left")


def _install_while_the_gate_is_killed(aw: CommandLine, name: str) -> None:
    operation = aw.json("install", "valkey", name, "--cluster", "laptop", "--namespace", name)
    show = ("operations", "show", operation["id"])
    aw.wait_for(lambda: aw.json(*show)["state"] != "queued", 30)
    os.kill(aw.portal.find(r"web\.gate")[0], signal.SIGKILL)
    aw.wait_for(lambda: aw.json(*show)["state"] in ("succeeded", "failed"), 180)
    assert aw.json(*show)["state"] == "succeeded"
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy", 60)


def _use_logs_and_console(aw: CommandLine, name: str) -> None:
    assert "Ready to accept connections" in aw.run("logs", name)
    assert aw.run("console", name, "valkey-cli", stdin="set planet Mars\nstrlen planet\n").split() == ["OK", "4"]
    person = ConsolePerson(aw.portal, aw.portal.token(), aw.json("services", "show", name)["id"], console="valkey-cli")
    person.read(r":6379> ")
    person.type("get planet\r")
    person.read('"Mars"')
    person.type("exit\r")
    assert person.end()["exit_code"] == 0
