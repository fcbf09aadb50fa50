"""The setup for joining a cluster with the printed command: a machine with kubectl, and a remote portal."""

from __future__ import annotations

import json
import os
import subprocess
from base64 import b64decode
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from anywhere.clusters.rules.access import account_name
from anywhere.launcher.options import GATE
from tests.charts.chart import find_helm
from tests.support.build_sources import address_for_pods
from tests.support.command_line import CommandLine
from tests.support.firewall import Inside, firewall, without_a_way_out
from tests.support.portal import Portal, running_portal
from tests.support.relay import relay

EXEC = "client.authentication.k8s.io/v1"


@contextmanager
def portal_elsewhere() -> Iterator[Portal]:
    """Return a portal that connects to no loopback address, and whose gate the pods of the cluster reach."""
    host = address_for_pods()
    with running_portal(is_first_start=True, ANYWHERE_HOST="0.0.0.0") as started:
        started.stop()
        started.environment["ANYWHERE_GATE_URL"] = f"http://{host}:{started.port + 2}"
        started.environment["ANYWHERE_ALLOWED_HOSTS"] = f"127.0.0.1,localhost,{host}"
        started.environment["ANYWHERE_ALLOW_LOOPBACK_CLUSTERS"] = "false"
        yield started.start(300)


@contextmanager
def portal_that_dials_nothing() -> Iterator[tuple[Portal, Inside]]:
    """Return a portal and its network, which allows no outbound connection; two local ports forward to the portal."""
    host = address_for_pods()
    with without_a_way_out() as inside, running_portal(is_first_start=True, ANYWHERE_HOST="0.0.0.0") as started:
        started.stop(seconds=60)
        door, gate = started.port, started.port + GATE
        started.program = (*inside.enter, *started.program)
        started.environment["ANYWHERE_GATE_URL"] = f"http://{host}:{gate}"
        started.environment["ANYWHERE_ALLOWED_HOSTS"] = f"127.0.0.1,localhost,{host}"
        with relay([(inside.address, door)], "0.0.0.0", door), relay([(inside.address, gate)], "0.0.0.0", gate):
            yield started.start(300), inside


def signed_in_by_program(kubeconfig: str, folder: Path) -> dict[str, Any]:
    """Return the administrator's kubeconfig, changed to use an exec plugin as cloud kubeconfigs do."""
    found: dict[str, Any] = yaml.safe_load(Path(kubeconfig).read_text())
    user = found["users"][0]["user"]
    names = {"clientCertificateData": "client-certificate-data", "clientKeyData": "client-key-data"}
    status = {name: b64decode(user[key]).decode() for name, key in names.items()}
    answer, program = folder / "answer.json", folder / "sign-in"
    answer.write_text(json.dumps({"apiVersion": EXEC, "kind": "ExecCredential", "status": status}))
    program.write_text(f"#!/bin/sh\ncat '{answer}'\n")
    program.chmod(0o700)
    found["users"][0]["user"] = {
        "exec": {"apiVersion": EXEC, "command": str(program), "interactiveMode": "IfAvailable"}
    }
    return found


@contextmanager
def only_near(document: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Return the kubeconfig with a local-only address that is relayed to the API server."""
    cluster = document["clusters"][0]["cluster"]
    host, port = cluster["server"].removeprefix("https://").split(":")

    with relay([(host, int(port))]) as near:
        there = {**cluster, "server": f"https://127.0.0.1:{near}", "tls-server-name": host}
        yield {**document, "clusters": [{**document["clusters"][0], "cluster": there}]}


@contextmanager
def behind_a_firewall(document: dict[str, Any]) -> Iterator[tuple[dict[str, Any], Inside]]:
    """Return the kubeconfig for a network whose firewall drops inbound traffic, and that network."""
    cluster = document["clusters"][0]["cluster"]
    host, port = cluster["server"].removeprefix("https://").split(":")
    with firewall(host, int(port)) as inside:
        there = {**cluster, "server": f"https://{inside.address}:{port}", "tls-server-name": host}
        yield {**document, "clusters": [{**document["clusters"][0], "cluster": there}]}, inside


def run(
    command: str, document: dict[str, Any], folder: Path, enter: Sequence[str] = ()
) -> subprocess.CompletedProcess[str]:
    """Run the printed command with this kubeconfig and return the result; `enter` enters the machine's network."""
    file = folder / "kubeconfig"
    file.write_text(yaml.safe_dump(document))
    environment = {**os.environ, "KUBECONFIG": str(file), "PATH": f"{Path(find_helm()).parent}:{os.environ['PATH']}"}
    return subprocess.run(
        [*enter, "sh", "-c", command], env=environment, capture_output=True, text=True, timeout=400,
        start_new_session=True, check=False,
    )  # fmt: skip


def is_connected(aw: CommandLine, cluster: str) -> bool:
    """Return whether the cluster is registered."""
    found = [one for one in aw.json("clusters", "list") if one["name"] == cluster]
    return bool(found) and found[0]["state"] == "registered"


def arrivals(portal: Portal) -> int:
    """Return how often an agent has connected to the portal's gate."""
    return (portal.home / "logs" / "gate.log").read_text().count("agent.connected")


def account_of(portal: Portal, kubeconfig: str) -> str:
    """Return the name of the service account that a portal makes when this kubeconfig is uploaded."""
    with portal.client() as owner:
        [organization] = owner.get("/api/v1/organizations/").json()["results"]
    server = yaml.safe_load(Path(kubeconfig).read_text())["clusters"][0]["cluster"]["server"]
    return account_name(organization["id"], server)
