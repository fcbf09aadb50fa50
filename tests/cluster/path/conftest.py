"""A portal started as a person starts it, the cluster of $KUBECONFIG registered in it, and the command line."""

from __future__ import annotations

import os
import secrets
import shutil
import socket
import subprocess
from base64 import b64decode
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest
from kubernetes import client, config

from tests.charts.chart import find_helm
from tests.cluster.charts.certificates import Authority
from tests.cluster.charts.maven import serve_jars
from tests.cluster.node_ports import free_node_port
from tests.cluster.path.backup_storage import BEHIND_PROXY, backup_store
from tests.cluster.path.chaos import Api
from tests.cluster.path.commands import Kubectl, done, forget, publish
from tests.cluster.path.deployed_app import DeployedApp
from tests.cluster.path.package_index import serving_client
from tests.cluster.path.second_cluster import second_kubeconfig, stop_second
from tests.cluster.path.told import install_monitoring
from tests.support import s3_server
from tests.support.build_sources import address_for_pods, serving_sources
from tests.support.command_line import CommandLine
from tests.support.portal import Portal, running_portal
from tests.support.waiting import PATIENCE, wait_for

VIEWER = {"email": "viewer@example.com", "password": "wrong-horse-battery"}
# Fixtures that change the shared portal for good: backup storage can be replaced, but not taken away.
STAGES = {"monitored": 1, "store": 2, "shared_store": 3, "certificate": 3}


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run the tests without backup storage first, then those with the shared one, then those that set their own."""

    def stage(item: pytest.Item) -> int:
        fixtures = getattr(item, "fixturenames", ())
        is_shared = item.path.parent == Path(__file__).parent and "portal" in fixtures
        return max(STAGES.get(fixture, 0) for fixture in fixtures) if is_shared else 0

    items.sort(key=stage)


@pytest.fixture(autouse=True)
def _forgotten_services(request: pytest.FixtureRequest) -> Iterator[None]:
    """Remove a test's services from the shared portal, which would go on repairing them and backing them up."""
    if not {"portal", "aw"} <= set(request.fixturenames):
        yield
        return
    aw = request.getfixturevalue("aw")
    earlier = {service["id"] for service in aw.json("services", "list")}
    yield
    wait_for(aw.portal.is_ready, "the processes that the test has killed are back", 120)
    for service in aw.json("services", "list"):
        if service["id"] not in earlier:
            forget(aw, service["id"])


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
    with portal.client() as owner:
        body = {**VIEWER, "role": "viewer"}
        assert owner.post("/api/v1/organizations/home/members/", json=body).is_success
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
def name(kubectl: Callable[..., str]) -> Iterator[str]:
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


@pytest.fixture(scope="session")
def store(aw: CommandLine, kubectl: Kubectl) -> Iterator[str]:
    """Return the name of the object store that is the organization's backup storage."""
    with backup_store(aw, kubectl) as name:
        yield name


@pytest.fixture(scope="session")
def monitored(api: Api, kubectl: Kubectl) -> Iterator[str]:
    """Return the id of the cluster, on which the portal has installed monitoring."""
    try:
        yield install_monitoring(api)
    finally:
        kubectl("delete", "namespace", "monitoring", "--wait=false", "--ignore-not-found", check=False)


@pytest.fixture(scope="session")
def index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Return the address of a package index with what the engines' pods install."""
    with serving_client(tmp_path_factory.mktemp("index")) as address:
        yield address


@pytest.fixture(scope="session")
def kafka_index(index: str) -> tuple[str, ...]:
    """Return the options with which Kafka's backups find their client on a cluster without internet."""
    return "--set", f"backup.index={index}"


@pytest.fixture(scope="module")
def spark_mirror(kubeconfig: str, kubectl: Kubectl) -> Iterator[str]:
    """Return the address of a Maven repository with Spark's connectors."""
    namespace = f"maven-{secrets.token_hex(3)}"
    kubectl("create", "namespace", namespace)
    yield serve_jars(client.CoreV1Api(config.new_client_from_config(kubeconfig)), namespace)
    kubectl("delete", "namespace", namespace, "--wait=false")


@pytest.fixture(scope="module")
def sources(aw, api, kubectl, core_api, tmp_path_factory):
    registry = f"images-{secrets.token_hex(3)}"
    try:
        done(aw, "install", "registry", registry, "--set", f"service.nodePort={free_node_port(core_api)}")
        with serving_sources(tmp_path_factory.mktemp("sources")) as served:
            api.call("PUT", "organizations/home/build-settings/", served.settings)
            yield served
        done(aw, "services", "uninstall", registry, "--force")
    finally:
        kubectl("delete", "namespace", registry, "--wait=false", check=False)


@pytest.fixture
def app(aw, kubectl, name, sources):
    with (deployed := DeployedApp(aw, kubectl, name)).http:
        yield deployed


@pytest.fixture
def files(kubectl: Kubectl, name: str) -> Iterator[str]:
    """Return the name of an object store and its namespace, which is removed in the end."""
    yield f"{name}-files"
    kubectl("delete", "namespace", f"{name}-files", "--wait=false", "--ignore-not-found", check=False)


@pytest.fixture
def certificate(aw, tmp_path):
    """Return the file with a server's certificate and key; ca.pem beside it has the authority."""
    authority = Authority()
    signed = authority.secret_data(BEHIND_PROXY, [address_for_pods()])
    (tmp_path / "server.pem").write_bytes(b64decode(signed["tls.crt"]) + b64decode(signed["tls.key"]))
    (tmp_path / "ca.pem").write_text(authority.certificate)
    yield tmp_path / "server.pem"
    aw.run("deployments", "settings", "--ca", "", "--proxy", "")


@pytest.fixture
def bucket(certificate):
    with s3_server.strict_bucket(address_for_pods(), certificate) as served:
        served.throttles_every = 10
        yield served


@pytest.fixture(scope="module")
def second(aw: CommandLine, kubectl: Kubectl) -> Iterator[Kubectl]:
    """Return kubectl for a cluster that is registered as `second`; what the tests put on it is deleted."""
    assert os.environ.get("ANYWHERE_CLUSTER_TOOL"), "Set ANYWHERE_CLUSTER_TOOL, which starts the second cluster."
    try:
        kubeconfig = second_kubeconfig()

        def run(*arguments: str, **options: object) -> str:
            return kubectl("--kubeconfig", kubeconfig, *arguments, **options)

        if "second" not in [cluster["name"] for cluster in aw.json("clusters", "list")]:
            aw.run("clusters", "add", "second", "--kubeconfig", kubeconfig)
        else:
            aw.run("clusters", "refresh", "second")  # it was stopped in between
        yield run
    finally:
        stop_second(kubectl)


@pytest.fixture(scope="session")
def shared_store(aw: CommandLine, kubectl: Kubectl) -> Iterator[str]:
    """Return the name of an object store on the first cluster that is the backup storage, at its load balancer."""
    with backup_store(aw, kubectl, is_exposed=True) as name:
        yield name
