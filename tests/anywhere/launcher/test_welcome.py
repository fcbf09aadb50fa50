"""`anywhere up` signs the command line in and connects a context, with the real kubectl and a simulated cluster."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from anywhere.launcher.paths import ROOT
from anywhere.lib.installation import python_path
from practice import client
from tests.support.portal import OF_THE_TEST_RUN, Portal, running_portal
from tests.support.up import Newcomer
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("commands")
ARN = "arn:aws:eks:eu-central-1:123456789012:cluster/shop"
CONNECTED = "install kafka demo --cluster shop --wait"


@pytest.fixture(scope="module")
def simulator() -> Iterator[Portal]:
    """Return another portal, whose practice clusters stand in for real ones."""
    with running_portal(is_first_start=True) as portal:
        wait_for(lambda: client.is_ready(portal.home), seconds=60)
        yield portal


@pytest.fixture
def person(tmp_path: Path) -> Newcomer:
    return Newcomer(tmp_path, inherited={**os.environ, "PYTHONPATH": python_path()})


def write_kubeconfig(person: Newcomer, document: dict[str, Any], encoding: str = "utf-8") -> bytes:
    """Write the kubeconfig with its context named as by EKS, and another as the current one."""
    document["contexts"] = [document["contexts"][0] | {"name": ARN}, {"name": "other", "context": {"cluster": "none"}}]
    content = yaml.safe_dump(document | {"current-context": "other"}).encode(encoding)
    (person.folder / "kubeconfig").write_bytes(content)
    return content


def at(server: str) -> dict[str, Any]:
    return {"clusters": [{"name": "a", "cluster": {"server": server}}], "contexts": [{"context": {"cluster": "a"}}]}


def clusters(person: Newcomer, **environment: str) -> list[tuple[str, str]]:
    return [(one["name"], one["state"]) for one in json.loads(person.run("clusters", "list", "--json", **environment))]


def test_a_context_is_connected_only_when_asked_and_only_once(person: Newcomer, simulator: Portal) -> None:
    written = write_kubeconfig(person, client.create_cluster(simulator.home).kubeconfig, "utf-16")
    with person.up(until="anywhere up --cluster other") as portal:
        assert ARN in portal.output and clusters(person) == []
        variables = [Path(f"/proc/{pid}/environ").read_bytes() for pid in portal.find("granian|celery")]
        assert variables and not [one for one in variables if b"KUBECONFIG=" in one]
    saved = (person.folder / "config/anywhere/config.json").read_text()
    with person.up("--cluster", ARN, until=CONNECTED) as portal:
        assert json.loads(person.run("install", "valkey", "cache", "--wait", "--json"))["state"] == "succeeded"
        logs = portal.output + "".join(file.read_text() for file in (portal.home / "logs").iterdir())
        for secret in (json.loads(saved)["token"], (portal.home / "admin-password").read_text().strip()):
            assert secret not in logs
    with person.up("--cluster", ARN, until=CONNECTED) as portal:
        assert "Created the" not in portal.output and clusters(person) == [("shop", "registered")]
    state = json.loads((portal.home / "state.json").read_text())
    (portal.home / "state.json").write_text(json.dumps(state | {"clusters": {}}))  # as if connected in the browser
    with person.up("--cluster", ARN, until=CONNECTED):
        assert clusters(person) == [("shop", "registered")]
        assert (person.folder / "config/anywhere/config.json").read_text() == saved
        person.run("logout")
    with person.up("--cluster", ARN, until="connected at an earlier start") as portal:
        assert "login --server" in portal.output
    assert (person.folder / "kubeconfig").read_bytes() == written


def test_a_sign_in_to_another_portal_stays(person: Newcomer, simulator: Portal) -> None:
    document = client.create_cluster(simulator.home).kubeconfig
    cluster = document["clusters"][0]["cluster"]
    cluster["server"] = cluster["server"].replace("127.0.0.1", "0.0.0.0")  # as k3d writes it
    write_kubeconfig(person, document)
    usual = person.folder / "config/anywhere/config.json"
    usual.parent.mkdir(parents=True)
    usual.write_text(theirs := json.dumps({"server": simulator.address, "token": simulator.token()}))
    with person.up("--cluster", ARN, until=CONNECTED, JOURNAL_STREAM="8:1") as portal:
        own = portal.home / "cli.json"
        assert f"export ANYWHERE_CONFIG={own}\n" in portal.output and own.stat().st_mode & 0o077 == 0
        assert clusters(person, ANYWHERE_CONFIG=str(own)) == [("shop", "registered")]
        assert (usual.read_text(), clusters(person)) == (theirs, [])
        assert (portal.home / "admin-password").read_text().strip() not in portal.output


def test_an_unknown_context_is_refused_before_the_start(person: Newcomer) -> None:
    write_kubeconfig(person, at("https://127.0.0.1:1"))
    told = person.run("up", "--cluster", "shop", "--home", "data", code=1)
    assert "no kubeconfig context 'shop'" in told and f"{ARN}, other" in told
    assert not (person.folder / "data").exists()


def test_a_cluster_that_is_down_or_silent_neither_stops_the_portal_nor_holds_it(person: Newcomer) -> None:
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        write_kubeconfig(person, at(f"https://127.0.0.1:{server.getsockname()[1]}"))
        with person.up("--cluster", ARN, until="keeps running") as portal:
            assert "is unreachable: Connection refused" in portal.output and clusters(person) == []
            person.run("logout")
        with person.up(until="anywhere up --cluster") as portal:
            assert "login --server" in portal.output, "a logout lasts"
        server.listen()
        document = at(f"https://127.0.0.1:{server.getsockname()[1]}") | {
            "users": [{"name": "a", "user": {"token": "a"}}]
        }
        document["contexts"][0]["context"]["user"] = "a"
        write_kubeconfig(person, document)
        with person.up("--cluster", ARN, until=f"Connecting {ARN}") as portal:
            os.kill(first := portal.find(r"celery .* beat")[0], 9)
            wait_for(lambda: set(portal.find(r"celery .* beat")) - {first}, "it is still supervised", 30)
            assert portal.stop(15) < 15 and "Traceback" not in portal.output


def test_the_one_off_container_of_compose_connects_k3s_once(simulator: Portal, tmp_path: Path) -> None:
    document = client.create_cluster(simulator.home).kubeconfig
    (file := tmp_path / "kubeconfig.yaml").write_text(yaml.safe_dump(document))
    command = [sys.executable, "-m", "anywhere.launcher.inside", "-m", "anywhere.launcher.k3s", file, "localhost"]
    given = {name: value for name, value in os.environ.items() if name not in OF_THE_TEST_RUN}
    given |= {"ANYWHERE_HOME": str(simulator.home), "ANYWHERE_PORT": str(simulator.port), "PYTHONPATH": python_path()}
    told = [subprocess.check_output(command, env=given, cwd=ROOT, text=True, timeout=200) for _ in range(2)]
    assert told == ["k3s is connected.\n", "k3s is connected already.\n"]
    (cluster,) = simulator.client().get("/api/v1/organizations/home/clusters/").json()["results"]
    assert (cluster["state"], cluster["server_host"].partition(":")[0]) == ("registered", "localhost")
