"""Helpers for benchmarks on a real cluster: kubectl, and a portal connected to the cluster."""

from __future__ import annotations

import base64
import os
import secrets
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from anywhere.kubernetes.access import ClusterAccess
from anywhere.lib.addresses import AddressPolicy
from tests.support.portal import Portal, free_ports

PREFIX = os.environ.get("ANYWHERE_BENCH_PREFIX", "bench")


def kubectl(*arguments: str, seconds: float = 60) -> str:
    """Run kubectl and return its standard output."""
    program = shutil.which("kubectl") or str(Path(os.environ["ANYWHERE_HELM"]).parent / "kubectl")
    return subprocess.run([program, *arguments], capture_output=True, text=True, check=True, timeout=seconds).stdout


def direct_access() -> ClusterAccess:
    """Return the connection details from $KUBECONFIG."""
    config = yaml.safe_load(Path(os.environ["KUBECONFIG"]).read_text())
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    keys = {
        f"client_{name}": base64.b64decode(user.get(f"client-{name}-data", "")) or None
        for name in ("certificate", "key")
    }
    ca = base64.b64decode(cluster["certificate-authority-data"])
    return ClusterAccess(cluster["server"], ca, user.get("token"), policy=AddressPolicy(allow_loopback=True), **keys)


@contextmanager
def portal_on_cluster() -> Iterator[tuple[Portal, Any]]:
    """Yield a new portal with the cluster registered as "real", and a signed-in client."""
    home = Path("/tmp") / f"anywhere-bench-{secrets.token_hex(4)}"
    portal = Portal(home, free_ports()).start(300)
    try:
        with portal.client() as client:
            register(client)
            yield portal, client
    finally:
        portal.stop(seconds=30)
        shutil.rmtree(home, ignore_errors=True)


@contextmanager
def some_namespace() -> Iterator[str]:
    """Yield a new namespace and delete it afterwards."""
    space = f"{PREFIX}-{secrets.token_hex(3)}"
    kubectl("create", "namespace", space)
    try:
        yield space
    finally:
        kubectl("delete", "namespace", "--wait=false", "--ignore-not-found", space)


def publish(client: Any, archive: Path) -> None:
    """Publish a chart under a provider of its own."""
    client.post("/api/v1/providers/", json={"organization": "home", "slug": "bench", "name": "Bench"})
    packed = base64.b64encode(archive.read_bytes()).decode()
    wait_for(client, client.post("/api/v1/providers/bench/versions/", json={"archive": packed}))


def install(client: Any, package: str, name: str, space: str, **more: Any) -> str:
    """Install a service, wait for the operation, and return the service's ID."""
    body = {"package": package, "name": name, "cluster": "real", "namespace": space, **more}
    answer = client.post("/api/v1/organizations/home/services/", json=body)
    wait_for(client, answer)
    return str(answer.json()["subject"]["id"])


def register(client: Any, patience: float = 300.0) -> None:
    """Register the cluster of $KUBECONFIG as "real"."""
    kubeconfig = Path(os.environ["KUBECONFIG"]).read_text()
    body = {"name": "real", "kubeconfig": kubeconfig}
    wait_for(client, client.post("/api/v1/organizations/home/clusters/", json=body), patience)


def wait_for(client: Any, answer: Any, patience: float = 300.0, pause: float = 0.05) -> Any:
    """Wait until the operation in the response has succeeded, and return it."""
    answer.raise_for_status()
    end = time.monotonic() + patience
    while (found := client.get(f"/api/v1/operations/{answer.json()['id']}/").json())["state"] != "succeeded":
        assert found["state"] != "failed" and time.monotonic() < end, found
        time.sleep(pause)
    return found
