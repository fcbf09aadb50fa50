"""Two portals share a database: an agent connects to one, users call the other, and one is killed."""

from __future__ import annotations

import base64
import os
import secrets
import signal
from collections.abc import Iterator
from contextlib import ExitStack
from urllib.parse import urlsplit

import psycopg2
import pytest

from anywhere.launcher.options import GATE
from tests.cluster.path.joining import arrivals, is_connected, run, signed_in_by_program
from tests.support.build_sources import address_for_pods
from tests.support.command_line import CommandLine
from tests.support.portal import Portal, running_portal
from tests.support.relay import Address, relay

pytestmark = [pytest.mark.cluster, pytest.mark.release("clusters")]
AGENT_BACK_WITHIN = 10.0


@pytest.fixture(scope="module")
def replicas(kubeconfig: str) -> Iterator[tuple[Portal, Portal]]:
    """Return two portals that share everything; agents dial the first one, and the second when that is gone."""
    host = address_for_pods()
    gates: list[Address] = []
    with ExitStack() as stack:
        balancer = stack.enter_context(relay(gates, "0.0.0.0"))
        shared = {
            "DATABASE_URL": new_database(),
            "REDIS_URL": os.environ["REDIS_URL"].rsplit("/", 1)[0] + "/15",
            "ANYWHERE_SECRET_KEY": secrets.token_urlsafe(40),
            "ANYWHERE_FIELD_KEYS": "k1:" + base64.urlsafe_b64encode(secrets.token_bytes(32)).decode(),
            "ANYWHERE_GATE_URL": f"http://{host}:{balancer}",
        }
        portals = [stack.enter_context(running_portal(is_first_start=True, **shared)) for _ in range(2)]
        gates += [("127.0.0.1", portal.port + GATE) for portal in portals]
        yield portals[0], portals[1]


def new_database() -> str:
    """Return the address of an empty database on the server of this test run."""
    server, name = urlsplit(os.environ["DATABASE_URL"]), f"replicas_{secrets.token_hex(4)}"
    connection = psycopg2.connect(server._replace(path="/postgres").geturl())
    connection.autocommit = True
    connection.cursor().execute(f"create database {name}")
    connection.close()
    return server._replace(path=f"/{name}").geturl()


@pytest.fixture(scope="module")
def aw(
    replicas: tuple[Portal, Portal], kubeconfig: str, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[CommandLine]:
    """Return the command line of the second portal, with the cluster joined through an agent on the first."""
    folder = tmp_path_factory.mktemp("laptop")
    command = CommandLine(replicas[1], tmp_path_factory.mktemp("cli"))
    printed = command.run("clusters", "join", "shared", "--agent", "--no-wait").strip()
    done = run(printed, signed_in_by_program(kubeconfig, folder), folder)
    assert done.returncode == 0, done.stderr
    command.wait_for(lambda: is_connected(command, "shared"), 120)
    yield command
    command.json("clusters", "remove", "shared", "--forget")


def kill(portal: Portal) -> None:
    """Kill every process of a portal at once, as a power cut would."""
    assert portal.process
    for pid in [portal.process.pid, *portal.processes()]:
        try:
            os.kill(pid, signal.SIGKILL)
        except ProcessLookupError:
            continue


def test_one_of_two_portals_is_killed_and_nothing_is_lost(
    aw: CommandLine, replicas: tuple[Portal, Portal], name: str
) -> None:
    first, second = replicas
    assert (arrivals(first), arrivals(second)) == (2, 0), "both pods of the agent are at the first portal"
    before, during = f"{name}-a", f"{name}-b"
    aw.json("install", "valkey", before, "--cluster", "shared", "--namespace", name, "--wait")
    assert "Ready to accept connections" in aw.run("logs", before)

    operation = aw.json("install", "valkey", during, "--cluster", "shared", "--namespace", name)
    aw.wait_for(lambda: aw.json("operations", "show", operation["id"])["state"] != "queued", 60)
    kill(first)
    aw.wait_for(lambda: arrivals(second), AGENT_BACK_WITHIN, "the agent is back")
    aw.wait_for(lambda: aw.json("operations", "show", operation["id"])["state"] in ("succeeded", "failed"), 240)
    assert aw.json("operations", "show", operation["id"])["state"] == "succeeded"
    for service in (before, during):
        aw.wait_for(lambda service=service: aw.health(service)["verdict"] == "healthy", 60)
        assert "Ready to accept connections" in aw.run("logs", service)
