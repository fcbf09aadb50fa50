"""What many tests ask of the command line, the REST API and kubectl."""

from __future__ import annotations

import base64
import json
import signal
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

from tests.cluster.path.chaos import Api
from tests.support.command_line import CommandLine
from tests.support.waiting import PATIENCE, wait_for

Kubectl = Callable[..., str]
SMALL = ("--cluster", "real", "--plan", "small", "--set", "resources.cpu=50m")
NOTHING = {"differences": [], "signs": [], "unchecked": []}


def done(aw: CommandLine, *arguments: str) -> Any:
    """Run a command to the end of its operation, which must succeed, and return the result."""
    ended = aw.json(*arguments, "--wait", seconds=600, code=None)
    assert ended.get("state") == "succeeded", ended.get("error", ended)
    return ended["result"]


def first_backup(aw: CommandLine, name: str) -> None:
    """Wait for the backup that a new service gets without being asked."""
    listed = aw.wait_for(lambda: aw.json("backups", "list", name)["operation"], 90, "the first backup begins")
    aw.run("operations", "watch", listed["id"])


def binding(kubectl: Kubectl, namespace: str, secret: str) -> dict[str, str]:
    """Return the entries of a binding Secret."""
    data = json.loads(kubectl("-n", namespace, "get", "secret", secret, "-o", "json"))["data"]
    return {key: base64.b64decode(value).decode() for key, value in data.items()}


def address(kubectl: Kubectl, namespace: str, pod: str) -> str:
    return kubectl("-n", namespace, "get", "pod", pod, "-o", "jsonpath={.status.podIP}")


def node_port(kubectl, name: str) -> tuple[str, int]:
    """Return a node's address and the node port of a service, once kube-proxy has followed its endpoints."""
    host = kubectl("get", "nodes", "-o", "jsonpath={.items[0].status.addresses[0].address}")
    port = int(kubectl("-n", name, "get", "service", name, "-o", "jsonpath={.spec.ports[0].nodePort}"))
    connect = partial(socket.create_connection, (host, port), PATIENCE)
    wait_for(connect, "the node port is open", 10, despite=ConnectionRefusedError).close()
    return host, port


def preflight(aw: CommandLine, api: Api, package: str, name: str, **values: Any) -> dict[str, dict[str, Any]]:
    """Return the findings of an install into the namespace of its name, by their codes."""
    real = next(one["id"] for one in aw.json("clusters", "list") if one["name"] == "real")
    body = {"package": package, "name": name, "namespace": name, "clusters": [real], "values": values}
    operation = api.ended(api.call("POST", "organizations/home/preflight/", body)["id"], 60)
    (answer,) = operation["result"]["clusters"]
    return {finding["code"]: finding for finding in answer["findings"]}


def rows(aw, name, report):
    return [[row["id"], *row["cells"]] for row in aw.json("report", name, report)["rows"]]


@contextmanager
def forwarded(
    aw: CommandLine, name: str, *options: str
) -> Iterator[tuple[subprocess.Popen[str], list[dict[str, Any]]]]:
    """Run `anywhere connect NAME --forward` and yield its process and ports."""
    command = [*aw.program, "connect", name, "--json", "--forward", *options]
    running = subprocess.Popen(command, env=aw.env, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    assert running.stdout and running.stderr
    output = ""
    while not output.endswith("}\n") or output.count("{") != output.count("}"):
        line = running.stdout.readline()
        assert line, running.stderr.read()
        output += line
    yield running, json.loads(output)["ports"]
    running.send_signal(signal.SIGINT)
    assert running.wait(PATIENCE) == 0, running.stderr.read()


def publish(api: Api, archive: Path) -> None:
    """Publish a chart as a third-party provider."""
    body = {"archive": base64.b64encode(archive.read_bytes()).decode()}
    ended = api.ended(api.call("POST", "providers/others/versions/", body)["id"], 60)
    assert ended["state"] == "succeeded", ended["error"]


def forget(aw: CommandLine, service: str) -> None:
    """Remove a service from the portal, unless that is refused, as in the middle of a move."""
    aw.run("services", "uninstall", service, "--forget", "--force", "--wait", "--timeout", "30", code=None)
