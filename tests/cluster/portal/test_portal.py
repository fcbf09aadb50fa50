"""Tests of the portal on Kubernetes: build its image, install its chart, and use it to manage that same cluster."""

from __future__ import annotations

import base64
import json
import os
import secrets
import shutil
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest
import redis

from tests.bench.cluster import publish
from tests.charts.chart import ROOT as CHARTS
from tests.charts.chart import find_helm
from tests.cluster.portal.conftest import ROOT, finished, run
from tests.support.charts import deployment, write_chart
from tests.support.ingress import gateway
from tests.support.waiting import wait_for

# Alone: its twelve pods fill two cores, and each worker would build the image.
pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("hosting"),
    pytest.mark.alone,
    pytest.mark.images("portal-bases"),
]
HOST = "portal.test"
RESTRICTED = {
    "runAsUser": 1000, "runAsNonRoot": True, "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]},
    "seccompProfile": {"type": "RuntimeDefault"},
}  # fmt: skip
# Prints the statement timeout of each session that 20 clients reach, after PgBouncer was killed.
POOL_CLIENT = """
import concurrent.futures, os, pathlib, psycopg2, time
variables = dict(one.split("=", 1) for one in open("/proc/1/environ").read().split(chr(0)) if one)
(pool,) = [int(one.parent.name) for one in pathlib.Path("/proc").glob("[0-9]*/comm") if "pgbouncer" in one.read_text()]
os.kill(pool, 9)
def session(_):
    for _ in range(60):
        time.sleep(1)
        try:
            with psycopg2.connect(variables["DATABASE_URL"]) as connection, connection.cursor() as cursor:
                cursor.execute("SELECT pg_backend_pid(), current_setting('statement_timeout') FROM pg_sleep(0.3)")
                return cursor.fetchone()
        except psycopg2.OperationalError:
            continue
print(*dict(concurrent.futures.ThreadPoolExecutor(20).map(session, range(20))).values())
"""


@dataclass(frozen=True)
class Place:
    """The portal's namespace, with helpers to inspect it."""

    namespace: str
    helm: str
    kubectl: str
    charts: Path
    tag: str

    def install(self, name: str, chart: Path, *arguments: str) -> None:
        run(
            self.helm,
            "upgrade",
            "--install",
            name,
            chart,
            "-n",
            self.namespace,
            "--wait",
            "--timeout",
            "5m",
            *arguments,
        )

    def get(self, *arguments: str) -> Any:
        return json.loads(run(self.kubectl, "-n", self.namespace, "get", *arguments, "-o", "json"))

    def secret(self, name: str, key: str) -> str:
        return base64.b64decode(self.get("secret", name)["data"][key]).decode()


@pytest.fixture(scope="module")
def place(image: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Place]:
    charts = tmp_path_factory.mktemp("charts")
    for name in ("postgresql", "valkey"):
        shutil.copytree(CHARTS / name, charts / name)
        shutil.copytree(CHARTS / "common", charts / name / "charts" / "common")
    helm = find_helm()
    kubectl = shutil.which("kubectl") or str(Path(helm).parent / "kubectl")
    made = Place(f"portal-{secrets.token_hex(3)}", helm, kubectl, charts, image)
    run(kubectl, "create", "namespace", made.namespace)
    run(kubectl, "label", "namespace", made.namespace, "pod-security.kubernetes.io/enforce=restricted")
    yield made
    run(kubectl, "delete", "namespace", made.namespace, "--wait=false")


@pytest.fixture(scope="module")
def portal(place: Place) -> Place:
    """Return the portal installed from its image, on a database and a broker from our own charts."""
    for name, chart, *more in (
        ("portal-db", "postgresql", "--set=settings.maxConnections=100"),
        ("portal-broker", "valkey"),
    ):
        place.install(name, place.charts / chart, "-f", str(place.charts / chart / "plans" / "small.yaml"), *more)
    settings = {
        "publicUrl": f"http://{HOST}",
        "image.registry": "registry.test",
        "image.tag": place.tag,
        "database.existingSecret": "portal-db-binding",
        "redis.existingSecret": "portal-broker-binding",
        "ingress.enabled": "true",
    }
    arguments = [part for name, value in settings.items() for part in ("--set", f"{name}={value}")]
    place.install("anywhere", ROOT / "helm-charts" / "anywhere", *arguments)
    return place


@pytest.fixture(scope="module")
def client(portal: Place) -> Iterator[httpx.Client]:
    """Return an HTTP client that connects through the ingress, signed in as the first administrator."""
    login = {"email": "admin@anywhere.local", "password": portal.secret("anywhere-keys", "admin-password")}
    address = gateway(partial(run, portal.kubectl), portal.namespace)
    with httpx.Client(base_url=f"http://{address}", headers={"Host": HOST}, timeout=30) as http:
        wait_for(lambda: http.get("/readyz").status_code == 200, f"the portal is ready at {address}", seconds=60)
        answer = http.post("/api/v1/auth/tokens/", json=login)
        assert answer.status_code == 201, answer.text
        http.headers["Authorization"] = f"Bearer {answer.json()['token']}"
        yield http


@pytest.fixture(scope="module")
def organization(client: httpx.Client) -> str:
    slug: str = client.get("/api/v1/account/").json()["organizations"][0]["slug"]
    return slug


@pytest.fixture(scope="module")
def cluster(client: httpx.Client, organization: str) -> dict[str, Any]:
    """Return the cluster the portal runs on, registered with itself."""
    kubeconfig = Path(os.environ["KUBECONFIG"]).read_text()
    answer = client.post(
        f"/api/v1/organizations/{organization}/clusters/", json={"name": "home", "kubeconfig": kubeconfig}
    )
    assert answer.status_code == 202, answer.text
    done = finished(client, answer.json())
    found: dict[str, Any] = client.get(f"/api/v1/clusters/{done['subject']['id']}/").json()
    return found


def test_every_part_runs_and_the_database_is_up_to_date(client: httpx.Client, portal: Place) -> None:
    pods = portal.get("pods", "-l", "app.kubernetes.io/name=anywhere")["items"]
    components = [pod["metadata"]["labels"]["app.kubernetes.io/component"] for pod in pods]
    assert sorted(components) == sorted(["beat", "events", "gate", "watcher", "web", "worker"] * 2)
    assert {name for name, check in client.get("/readyz").json()["checks"].items() if check["ok"]} == {
        "database", "broker", "migrations", "worker", "queues",
    }  # fmt: skip


def test_the_browser_app_is_served_through_the_ingress(client: httpx.Client) -> None:
    page = client.get("/")
    assert page.status_code == 200 and '<div id="root">' in page.text


def test_the_portal_connects_the_cluster_it_runs_on(cluster: dict[str, Any]) -> None:
    assert cluster["state"] == "registered"
    assert len(cluster["inventory"]["nodes"]) >= 1


def test_the_portal_installs_valkey_on_its_own_cluster_and_a_client_uses_it(
    client: httpx.Client, cluster: dict[str, Any], organization: str, portal: Place
) -> None:
    name, space = f"cache-{secrets.token_hex(3)}", f"services-{secrets.token_hex(3)}"
    answer = client.post(
        f"/api/v1/organizations/{organization}/services/",
        json={"package": "valkey", "plan": "small", "name": name, "cluster": cluster["id"], "namespace": space},
    )
    assert answer.status_code == 202, answer.text
    try:
        service = finished(client, answer.json())["subject"]["id"]
        shown = client.post(f"/api/v1/services/{service}/connect/reveal/", json={}).json()["credentials"]
        pod = json.loads(run(portal.kubectl, "-n", space, "get", "pod", f"{name}-0", "-o", "json"))["status"]["podIP"]
        login = {"username": shown.get("username"), "password": shown["password"]}
        server = redis.Redis(host=pod, port=6379, socket_timeout=5, **login)
        assert server.set("from", "the portal") and server.get("from") == b"the portal"
        wait_for(
            lambda: client.get(f"/api/v1/services/{service}/").json()["health"]["verdict"] == "healthy", seconds=60
        )
        gone = client.post(f"/api/v1/services/{service}/uninstall/", json={"delete_data": True, "confirm": name})
        assert gone.status_code == 202, gone.text
        finished(client, gone.json())
    finally:
        run(portal.kubectl, "delete", "namespace", space, "--ignore-not-found", "--wait=false")


def test_threads_share_the_pool_with_time_limits_and_a_killed_pool_starts_again(portal: Place) -> None:
    printed = run(
        portal.kubectl, "-n", portal.namespace, "exec", "deploy/anywhere-gate", "--", "python", "-c", POOL_CLIENT
    )
    assert printed.split() == ["15s", "15s"]


@pytest.mark.timeout(900)
def test_an_upgrade_that_replaces_every_pod_loses_no_request_and_no_operation(
    client: httpx.Client, cluster: dict[str, Any], organization: str, portal: Place, tmp_path: Path
) -> None:
    def pods() -> set[str]:
        return {pod["metadata"]["name"] for pod in portal.get("pods", "-l", "app.kubernetes.io/name=anywhere")["items"]}

    def install(name: str, package: str = "valkey") -> Any:
        body = {"package": package, "cluster": cluster["id"], "namespace": portal.namespace}
        answer = client.post(f"/api/v1/organizations/{organization}/services/", json={**body, "name": name})
        assert answer.status_code == 202, answer.text
        return answer.json()

    main = {"image": "busybox:1.38.0", "command": ["sleep", "inf"], "securityContext": RESTRICTED}
    gate = {**main, "name": "gate", "command": ["sh", "-c", "until [ -e /tmp/open ]; do sleep 1; done; sleep 1"]}
    publish(client, write_chart(tmp_path, "gated", {"main.yaml": deployment(main, initContainers=[gate])}))
    spanning = install("spanning", "gated")
    former, operations, requests = pods(), [], 0
    with ThreadPoolExecutor(1) as beside:
        changes = "--reuse-values", "--set=podAnnotations.upgraded=yes,web.replicas=1"
        upgrade = beside.submit(portal.install, "anywhere", ROOT / "helm-charts" / "anywhere", *changes)
        while not upgrade.done() or (not upgrade.exception() and former & pods()):
            states = [
                client.get(f"/api/v1/operations/{one['id']}/").raise_for_status().json()["state"]
                for one in operations[-1:]
            ]
            if states in ([], ["succeeded"]) and len(operations) < 12:
                operations.append(install(f"during-{len(operations)}"))
            requests += 1
            time.sleep(1)
    upgrade.result()
    assert client.get(f"/api/v1/operations/{spanning['id']}/").json()["state"] in ("running", "verifying")
    run(portal.kubectl, "-n", portal.namespace, "exec", "deploy/spanning", "-c", "gate", "--", "touch", "/tmp/open")
    finished(client, spanning)
    for number, operation in enumerate(operations):
        service = f"/api/v1/services/{finished(client, operation)['subject']['id']}/"
        wait_for(lambda service=service: client.get(service).json()["health"]["verdict"] == "healthy", seconds=90)
        assert len(portal.get("secrets", "-l", f"owner=helm,name=during-{number}")["items"]) == 1
    logs = run(portal.kubectl, "-n", portal.namespace, "logs", "-l", "app.kubernetes.io/name=anywhere", "--tail=-1")
    print(f"{len(operations)} installs, {requests} requests", client.get("/api/v1/status/").json()["database"])
    assert len(operations) > 1
    assert [line for line in logs.splitlines() if "psycopg2" in line or "not pooled" in line] == []
