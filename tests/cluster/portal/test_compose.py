"""Runs docker-compose.yml on Kubernetes: each service with its image, command, environment and volumes.

This shows that the components reach each other. Docker-only features are not tested: published ports and health checks.
"""

from __future__ import annotations

import json
import secrets
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from tests.charts.chart import find_helm
from tests.cluster.portal.conftest import finished
from tests.support.compose import compose_services
from tests.support.waiting import PATIENCE, wait_for

# Alone: each worker would build the image.
pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("hosting"),
    pytest.mark.alone,
    pytest.mark.images("portal-bases"),
]
PASSWORD = "correct-horse-battery"
SERVERS = {"postgres": "docker.io/library/postgres:18.6", "valkey": "docker.io/valkey/valkey:9.1.2"}
ACCOUNT = 10001


@pytest.fixture(scope="module")
def compose(image: str) -> dict[str, dict[str, Any]]:
    """Return the services of the file that start without a profile, with their variables filled in."""
    described = compose_services(ANYWHERE_ADMIN_PASSWORD=PASSWORD)
    services = {name: one for name, one in described.items() if "profiles" not in one}
    for name, one in services.items():
        one["image"] = SERVERS.get(name, f"registry.test/anywhere/anywhere:{image}")
    return services


def objects(name: str, service: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the pod of a service, and the name by which the others find it."""
    mounts = [volume.split(":")[:2] for volume in service.get("volumes", [])]
    memory = [one.split(":")[0] for one in service.get("tmpfs", [])]
    is_ours = name not in SERVERS
    container = {
        "resources": {"requests": {"cpu": "200m"}},  # without it they starve on a busy node
        "name": name, "image": service["image"], "args": [str(word) for word in service.get("command", [])],
        "env": [{"name": key, "value": str(value)} for key, value in service.get("environment", {}).items()],
        "securityContext": {"readOnlyRootFilesystem": service.get("read_only", False)}
        | ({"allowPrivilegeEscalation": False, "capabilities": {"drop": service["cap_drop"]}} if is_ours else {}),
        "volumeMounts": [{"name": volume, "mountPath": path} for volume, path in mounts]
        + [{"name": f"memory-{number}", "mountPath": path} for number, path in enumerate(memory)],
    }  # fmt: skip
    volumes = [{"name": volume, "persistentVolumeClaim": {"claimName": volume}} for volume, _ in mounts]
    volumes += [{"name": f"memory-{number}", "emptyDir": {"medium": "Memory"}} for number in range(len(memory))]
    pod = {
        "containers": [container], "volumes": volumes, "enableServiceLinks": False,
        "restartPolicy": "Never" if service.get("restart") == "no" else "Always",
        "securityContext": {"fsGroup": ACCOUNT} if is_ours else {},
    }  # fmt: skip
    owned = [number for number, one in enumerate(service.get("tmpfs", [])) if f"uid={ACCOUNT}" in one]
    if owned:  # Kubernetes does not set their owner
        paths = [f"/{number}" for number in owned]
        mine = [{"name": f"memory-{number}", "mountPath": f"/{number}"} for number in owned]
        give = {"name": "own", "image": service["image"], "command": ["chown", f"{ACCOUNT}:{ACCOUNT}", *paths]}
        pod["initContainers"] = [give | {"volumeMounts": mine, "securityContext": {"runAsUser": 0}}]
    labels = {"compose": name}
    return [
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
         "spec": {"clusterIP": "None", "selector": labels, "publishNotReadyAddresses": True}},
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": labels}, "spec": pod},
    ]  # fmt: skip


class Space:
    """The namespace that all the services run in."""

    def __init__(self) -> None:
        self.name = f"compose-{secrets.token_hex(3)}"
        self.program = shutil.which("kubectl") or str(Path(find_helm()).parent / "kubectl")
        self.run("create", "namespace", self.name)

    def run(self, *arguments: str, stdin: str = "") -> str:
        """Return what kubectl prints."""
        command = [self.program, "-n", self.name, *arguments]
        done = subprocess.run(command, input=stdin, capture_output=True, text=True, timeout=300, check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def apply(self, *items: dict[str, Any]) -> None:
        """Create objects."""
        self.run("apply", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": list(items)}))

    def address(self, pod: str) -> str:
        """Return the address of a pod."""
        return self.run("get", "pod", pod, "-o", "jsonpath={.status.podIP}")


@pytest.fixture(scope="module")
def space(compose: dict[str, dict[str, Any]]) -> Iterator[Space]:
    """Return the namespace with everything started, in the order that the file asks for."""
    space = Space()
    try:
        for volume in ("home", "postgres", "valkey"):
            spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
            metadata = {"name": volume}
            space.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec})
        space.apply(*(item for name in SERVERS for item in objects(name, compose[name])))
        space.run("wait", "--for=condition=Ready", "pod", *SERVERS, "--timeout=120s")
        wait_for(
            lambda: "accepting" in space.run("exec", "postgres", "--", "sh", "-c", "pg_isready -h postgres || :"),
            seconds=90,
        )
        space.apply(*objects("prepare", compose["prepare"]))
        space.run("wait", "--for=jsonpath={.status.phase}=Succeeded", "pod/prepare", "--timeout=290s")
        others = [name for name in compose if name not in (*SERVERS, "prepare")]
        space.apply(*(item for name in others for item in objects(name, compose[name])))
        space.run("wait", "--for=condition=Ready", "pod", *others, "--timeout=290s")
        yield space
    finally:
        space.run("delete", "namespace", space.name, "--wait=false")


def test_the_parts_find_each_other_and_install_a_service(space: Space) -> None:
    with httpx.Client(
        base_url=f"http://{space.address('events')}:8000", headers={"Host": "127.0.0.1:8000"}, timeout=PATIENCE
    ) as http:
        http.timeout = 60
        wait_for(lambda: http.get("/readyz").status_code == 200, seconds=240, despite=httpx.TransportError)
        login = {"email": "admin@anywhere.local", "password": PASSWORD}
        http.headers["Authorization"] = f"Bearer {http.post('/api/v1/auth/tokens/', json=login).json()['token']}"
        organization = http.get("/api/v1/account/").json()["organizations"][0]["slug"]
        home = f"/api/v1/organizations/{organization}"
        cluster = finished(http, http.post(f"{home}/clusters/practice/", json={"name": "try"}).json())["subject"]["id"]
        body = {"package": "valkey", "plan": "small", "name": "cache", "cluster": cluster, "namespace": "cache"}
        finished(http, http.post(f"{home}/services/", json=body).json())
    gate = f"http://{space.address('gate')}:8000"
    assert httpx.get(f"{gate}/livez", timeout=PATIENCE).json() == {"status": "ok"}
    unknown = httpx.get(f"{gate}/agent/00000000-0000-0000-0000-000000000000", timeout=PATIENCE)
    assert (unknown.status_code, "has an agent" in unknown.text) == (404, True), "it reads the database"
