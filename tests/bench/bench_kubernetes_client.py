"""The portal's Kubernetes client versus the plain official one: lists of 2 000 pods and GETs to a practice cluster.

Each measurement runs in a process of its own, so processor time and memory are those of the client alone.
"""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from tests.bench.memory import peak_mib
from tests.bench.result import Result

PODS, LISTS, GETS, ROUNDS = 2000, 5, 300, 3
PEERS = {  # description, and the highest allowed ratio of our figures to the peer's
    "official": ("the official client, raw answers", 1.25),
    "dynamic": ("the official dynamic client", 1.0),
}
READ_PODS, READ_ONE = "/api/v1/pods", "/api/v1/namespaces/default"


def measure() -> Iterator[Result]:
    """Yield CPU time and memory of both kinds of calls, compared with each peer."""
    from practice import client
    from tests.practice.conftest import PracticeServer

    with tempfile.TemporaryDirectory(prefix="anywhere-bench-") as folder:
        server = PracticeServer(Path(folder))
        server.start()
        try:
            session = server.cluster(Path(folder))
            client.seed(server.home, session.id, PODS // 2, pods=2)
            # interleaved, so that all clients run under the same machine load
            runs = [{name: _run(name, session.kubeconfig) for name in ("ours", *PEERS)} for _ in range(ROUNDS)]
        finally:
            server.end()
    for peer, (description, limit) in PEERS.items():
        for figure in runs[0]["ours"]:
            ours, other = (min(run[name][figure] for run in runs) for name in ("ours", peer))
            unit = "MiB" if figure == "memory" else "ms"
            met = ours <= limit * other
            yield Result(f"{figure}, beside the {peer} client", ours, other, unit, f"≤ {limit:g}×", met, description)


def _run(name: str, kubeconfig: Path) -> dict[str, float]:
    command = [sys.executable, "-m", "tests.bench.bench_kubernetes_client", name, str(kubeconfig)]
    return json.loads(subprocess.run(command, check=True, capture_output=True, timeout=300).stdout)


def _figures(name: str, kubeconfig: Path) -> dict[str, float]:
    get, pods = _clients()[name](kubeconfig)
    get()
    figures = {}
    for what, call, count in (("one GET", get, GETS), ("list of 2 000 pods", pods, LISTS)):
        started = time.process_time()
        for _ in range(count):
            call()
        figures[f"{what}, CPU"] = (time.process_time() - started) / count * 1000
    return figures | {"memory": peak_mib()}


Calls = tuple[Callable[[], Any], Callable[[], Any]]


def _clients() -> dict[str, Callable[[Path], Calls]]:
    return {"ours": _ours, "official": _official, "dynamic": _dynamic}


def _ours(kubeconfig: Path) -> Calls:
    import base64

    import yaml

    from anywhere.kubernetes.access import ClusterAccess
    from anywhere.kubernetes.client import KubernetesClient
    from anywhere.lib.addresses import AddressPolicy

    config = yaml.safe_load(kubeconfig.read_text())
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    authority = base64.b64decode(cluster["certificate-authority-data"])
    access = ClusterAccess(cluster["server"], authority, user["token"], policy=AddressPolicy(allow_loopback=True))
    client = KubernetesClient(access)
    return lambda: client.get(READ_ONE), lambda: _check(client.list("v1/pods", limit=PODS))


def _official(kubeconfig: Path) -> Calls:
    from kubernetes import config

    client = config.new_client_from_config(str(kubeconfig))

    def call(path: str) -> Any:
        request = client.param_serialize("GET", path, auth_settings=["BearerToken"])
        return json.loads(client.call_api(*request).response.data)

    return lambda: call(READ_ONE), lambda: _check(call(f"{READ_PODS}?limit={PODS}")["items"])


def _dynamic(kubeconfig: Path) -> Calls:
    from kubernetes import config, dynamic

    client = dynamic.DynamicClient(config.new_client_from_config(str(kubeconfig)))
    namespaces = client.resources.get(api_version="v1", kind="Namespace")
    pods = client.resources.get(api_version="v1", kind="Pod")
    return lambda: namespaces.get(name="default"), lambda: _check(pods.get(limit=PODS).items)


def _check(found: list[Any]) -> None:
    assert len(found) == PODS, len(found)


if __name__ == "__main__":
    print(json.dumps(_figures(sys.argv[1], Path(sys.argv[2]))))
