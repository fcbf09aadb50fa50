"""The memory of a command with long output, compared with the official client's `stream`, which keeps all of it.

On the cluster of $KUBECONFIG. Each client runs in a process of its own; the figure is the growth of its peak memory.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable, Iterator

from tests.bench.cluster import direct_access, kubectl, some_namespace
from tests.bench.memory import peak_mib
from tests.bench.result import Result

MEGABYTES, GOAL_MIB = 20, 10
IMAGE = "docker.io/library/busybox:1.38.0"
Run = Callable[[list[str]], int]


def measure() -> Iterator[Result]:
    """Return the memory that each client takes."""
    if not os.environ.get("KUBECONFIG"):
        print("  Exec: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with some_namespace() as space:
        kubectl("-n", space, "wait", "--for=create", "serviceaccount/default")
        kubectl("-n", space, "run", "shell", f"--image={IMAGE}", "--", "sleep", "600")
        kubectl("-n", space, "wait", "--for=condition=Ready", "pod/shell")
        command = [sys.executable, "-m", __name__, space]
        ours, peer = (float(subprocess.check_output([*command, name], timeout=300)) for name in CLIENTS)
    name = f"Memory for a command that prints {MEGABYTES} MB"
    yield Result(name, ours, peer, "MiB", f"≤ {GOAL_MIB} MiB", ours <= GOAL_MIB, "peer: the official client")


def _ours(space: str) -> Run:
    from anywhere.kubernetes.client import KubernetesClient

    client = KubernetesClient(direct_access())
    return lambda command: client.run(space, "shell", command, seconds=240).exit_code


def _official(space: str) -> Run:
    from kubernetes import client, config, stream

    api = client.CoreV1Api(config.new_client_from_config())

    def run(command: list[str]) -> int:
        options = {"command": command, "stdout": True, "stderr": True, "_preload_content": False}
        socket = stream.stream(api.connect_get_namespaced_pod_exec, "shell", space, **options)
        while socket.is_open():
            socket.read_stdout(timeout=1)  # and dropped
        return int(socket.returncode)

    return run


def _peak_after(run: Run, size: int) -> float:
    assert run(["sh", "-c", f"yes {'x' * 99} | head -c {size}"]) == 0
    return peak_mib()


CLIENTS = {"ours": _ours, "official": _official}

if __name__ == "__main__":
    chosen = CLIENTS[sys.argv[2]](sys.argv[1])
    at_rest = _peak_after(chosen, 100)
    print(_peak_after(chosen, MEGABYTES * 10**6) - at_rest)
