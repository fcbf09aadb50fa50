"""A portal started as a person starts it, the cluster of $KUBECONFIG registered in it, and the command line."""

from __future__ import annotations

import base64
import os
import secrets
import shutil
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from tests.charts.chart import find_helm
from tests.cluster.path.chaos import Api
from tests.support.command_line import CommandLine
from tests.support.portal import Portal, running_portal
from tests.support.waiting import PATIENCE

VIEWER = {"email": "viewer@example.com", "password": "wrong-horse-battery"}
POWER_CUTS = [
    "test_outages.py",
    "test_node_alert.py",
    "test_healing.py",
    "test_rebuild.py",
    "test_downtime.py",
    "test_full_volume.py",
    "test_conformance.py",
]
collect_ignore = [] if os.environ.get("ANYWHERE_CLUSTER_TOOL") else POWER_CUTS


@pytest.fixture(scope="session")
def kubeconfig() -> str:
    """Return the path of the kubeconfig."""
    assert os.environ.get("KUBECONFIG"), "These tests need a cluster: set KUBECONFIG."
    return os.environ["KUBECONFIG"]


@pytest.fixture(scope="session")
def portal() -> Iterator[Portal]:
    """Return a running portal."""
    with running_portal(is_first_start=True) as started:
        yield started


@pytest.fixture(scope="module")
def fresh() -> Iterator[Portal]:
    """Return a portal without clusters, for tests that connect one; all but a module's last test remove it again."""
    with running_portal(is_first_start=True) as started:
        yield started


@pytest.fixture(scope="session")
def aw(portal: Portal, kubeconfig: str, tmp_path_factory: pytest.TempPathFactory) -> CommandLine:
    """Return the command line, with the cluster registered as `real`."""
    command = CommandLine(portal, tmp_path_factory.mktemp("cli"))
    cluster = command.json("clusters", "add", "real", "--kubeconfig", kubeconfig)
    assert cluster["reachability"]["reachable"] is True
    return command


@pytest.fixture(scope="session")
def viewer(portal: Portal, aw: CommandLine) -> str:
    """Return the token of a person who has the viewer role."""
    organization = aw.json("organizations", "list")[0]["slug"]
    with portal.client() as owner:
        body = {**VIEWER, "role": "viewer"}
        assert owner.post(f"/api/v1/organizations/{organization}/members/", json=body).is_success
    token: str = httpx.post(f"{portal.address}/api/v1/auth/tokens/", json=VIEWER, timeout=PATIENCE).json()["token"]
    with httpx.Client(
        base_url=portal.address, headers={"Authorization": f"Bearer {token}"}, timeout=PATIENCE
    ) as person:
        for invitation in person.get("/api/v1/invitations/").json()["results"]:
            person.post(f"/api/v1/invitations/{invitation['id']}/accept/", json={})
    return token


@pytest.fixture(scope="session")
def kubectl(kubeconfig: str) -> Callable[..., str]:
    """Return a function that runs kubectl as the cluster's administrator, bypassing the portal."""
    program = shutil.which("kubectl") or str(Path(find_helm()).parent / "kubectl")

    def run(*arguments: str, stdin: str = "", check: bool = True) -> str:
        done = subprocess.run(  # noqa: PLW1510
            [program, *arguments], input=stdin, capture_output=True, text=True, timeout=90,
            env={**os.environ, "KUBECONFIG": kubeconfig},
        )  # fmt: skip
        assert not check or done.returncode == 0, done.stderr
        return done.stdout

    return run


@pytest.fixture
def name(kubectl: Callable[..., str], aw: CommandLine) -> Iterator[str]:
    """Return a unique name for a service and its namespace; the namespace is deleted after the test.

    On a shared cluster, $ANYWHERE_CLUSTER_PREFIX identifies the namespace's owner.
    """
    chosen = f"{os.environ.get('ANYWHERE_CLUSTER_PREFIX', 't')}-{secrets.token_hex(3)}"
    yield chosen
    kubectl("delete", "namespace", chosen, "--wait=false", "--ignore-not-found", check=False)


@pytest.fixture(scope="session")
def api(portal: Portal, aw: CommandLine) -> Api:
    """Return a client with a provider of its own to publish under."""
    api = Api(portal)
    api.call("POST", "providers/", {"organization": "home", "slug": "others", "name": "Others"})
    return api


def publish(api: Api, archive: Path) -> None:
    """Publish a chart as a third-party provider."""
    body = {"archive": base64.b64encode(archive.read_bytes()).decode()}
    ended = api.ended(api.call("POST", "providers/others/versions/", body)["id"], 60)
    assert ended["state"] == "succeeded", ended["error"]


@pytest.fixture
def package(api: Api, tmp_path: Path, kubectl: Callable[..., str]) -> Iterator[Callable[[Callable[..., Path]], str]]:
    """Return a function that builds a chart, publishes it as a third-party provider, and returns its name."""
    made: list[str] = []

    def make_and_publish(make: Callable[[Path, str], Path]) -> str:
        name = f"foreign-{secrets.token_hex(2)}"
        made.append(name)
        publish(api, make(tmp_path, name))
        return name

    yield make_and_publish
    for name in made:
        kubectl("delete", "crd", f"gadgets.{name}.example.com", "--ignore-not-found", check=False)


def free_port() -> int:
    """Return a free port."""
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return int(found.getsockname()[1])


@pytest.fixture(scope="session")
def forward(kubeconfig: str) -> Callable[..., Any]:
    """Return a context manager that forwards a Service's port to localhost, as the Connect page describes."""
    program = shutil.which("kubectl") or str(Path(find_helm()).parent / "kubectl")

    @contextmanager
    def open_(namespace: str, service: str, port: int, kubeconfig: str = kubeconfig) -> Iterator[int]:
        local = free_port()
        process = subprocess.Popen(
            [program, "-n", namespace, "port-forward", f"service/{service}", f"{local}:{port}"],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env={**os.environ, "KUBECONFIG": kubeconfig},
        )  # fmt: skip
        assert process.stdout is not None
        line = process.stdout.readline()
        assert "Forwarding" in line, line
        try:
            yield local
        finally:
            process.terminate()
            process.wait(PATIENCE)

    return open_
