"""A second real cluster, and backup storage that both reach. A test file imports the fixtures that it uses.

$ANYWHERE_CLUSTER_TOOL starts that cluster: `TOOL --name second up` prints KUBECONFIG=PATH, `TOOL --name second down`
stops it. Its pods must reach the load balancers of the first one.
"""

from __future__ import annotations

import os
import re
import subprocess
import time
from collections.abc import Callable, Iterator

import pytest

from tests.support.command_line import CommandLine

Kubectl = Callable[..., str]


def _tool(*arguments: str) -> str:
    command = [*os.environ["ANYWHERE_CLUSTER_TOOL"].split(), "--name", "second", *arguments]
    return subprocess.run(command, check=True, timeout=300, capture_output=True, text=True).stdout


def second_kubeconfig() -> str:
    """Start what is missing of the cluster, and return the path of its kubeconfig."""
    (kubeconfig,) = re.findall(r"KUBECONFIG=(\S+)", _tool("up"))
    return kubeconfig


def stop_second(kubectl: Kubectl) -> None:
    """Delete what the tests have put on the cluster, with its volumes, and stop it."""
    try:
        made = ("namespaces", "-l", "app.kubernetes.io/managed-by=anywhere")
        kubectl("--kubeconfig", second_kubeconfig(), "delete", *made, "--timeout=60s", check=False)
    finally:
        _tool("down")


@pytest.fixture(scope="module")
def second(aw: CommandLine, kubectl: Kubectl) -> Iterator[Kubectl]:
    """Return kubectl for a cluster that is registered as `second`; what the tests put on it is deleted."""
    if not os.environ.get("ANYWHERE_CLUSTER_TOOL"):
        pytest.skip("ANYWHERE_CLUSTER_TOOL is not set, so no second cluster can be started.")
    try:
        kubeconfig = second_kubeconfig()

        def run(*arguments: str, **options: object) -> str:
            return kubectl("--kubeconfig", kubeconfig, *arguments, **options)

        if "second" not in [cluster["name"] for cluster in aw.json("clusters", "list")]:
            aw.run("clusters", "add", "second", "--kubeconfig", kubeconfig)
        yield run
    finally:
        stop_second(kubectl)


@pytest.fixture(scope="module")
def shared_store(aw: CommandLine, kubectl: Kubectl) -> Iterator[str]:
    """Return the name of an object store on the first cluster that is the backup storage, at its load balancer."""
    name = f"store-{time.time_ns() % 10**6}"
    exposed = "resources.cpu=50m,service.type=LoadBalancer,networkPolicy.clients=anywhere"
    try:
        aw.run("install", "object-store", name, "--cluster", "real", "--plan", "small", "--set", exposed, "--wait")
        address = kubectl("-n", name, "get", "service", name, "-o", "jsonpath={.status.loadBalancer.ingress[0].ip}")
        aw.run("backups", "storage", "set", "--service", name, "--endpoint", f"http://{address}:8333", "--moved")
        yield name
    finally:
        kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found", check=False)
