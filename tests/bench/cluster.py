"""What the measurements on a real cluster share: its programs, and a portal that knows it."""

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
    """Return what kubectl prints."""
    program = shutil.which("kubectl") or str(Path(os.environ["ANYWHERE_HELM"]).parent / "kubectl")
    return subprocess.run([program, *arguments], capture_output=True, text=True, check=True, timeout=seconds).stdout


def direct_access() -> ClusterAccess:
    """Return the access that $KUBECONFIG gives."""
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
    """Return a portal of its own that knows the cluster as "real", and a client that is signed in."""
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
    """Return a namespace of its own, which is removed in the end."""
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
    """Return the id of a service once it is installed."""
    body = {"package": package, "name": name, "cluster": "real", "namespace": space, **more}
    answer = client.post("/api/v1/organizations/home/services/", json=body)
    wait_for(client, answer)
    return str(answer.json()["subject"]["id"])


def register(client: Any, patience: float = 300.0) -> None:
    """Register the cluster of $KUBECONFIG as "real"."""
    kubeconfig = Path(os.environ["KUBECONFIG"]).read_text()
    body = {"name": "real", "kubeconfig": kubeconfig}
    wait_for(client, client.post("/api/v1/organizations/home/clusters/", json=body), patience)


def wait_for(client: Any, answer: Any, patience: float = 300.0) -> None:
    """Return when the operation that was answered has succeeded."""
    answer.raise_for_status()
    end = time.monotonic() + patience
    while (found := client.get(f"/api/v1/operations/{answer.json()['id']}/").json())["state"] != "succeeded":
        assert found["state"] != "failed" and time.monotonic() < end, found
        time.sleep(0.05)
