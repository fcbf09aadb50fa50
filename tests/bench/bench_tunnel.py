"""Access through a gate and an agent versus direct access, on the cluster of $KUBECONFIG; and a thousand idle agents.

All processes run on one host and connect over the loopback interface. Both routes alternate, and the fastest run of
each counts, because other load disturbed it least.
"""

from __future__ import annotations

import json
import os
import secrets
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import django
import yaml

from tests.bench.cluster import direct_access, kubectl
from tests.bench.gate import cluster_id
from tests.bench.memory import resident_mib
from tests.bench.result import Result
from tests.support.odd_server import Conversation, OddServer
from tests.support.portal import free_ports

ROUNDS = int(os.environ.get("ANYWHERE_BENCH_PAIRS", "8"))
OBJECTS, OBJECT_BYTES = 25, 800_000
AGENTS, IDLE_SECONDS = 1000, 60
DOWN_SECONDS = 2.0
CHART = {
    "Chart.yaml": {"apiVersion": "v2", "name": "small", "version": "1.0.0"},
    "templates/all.yaml": {
        "apiVersion": "v1",
        "kind": "List",
        "items": [
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"small-{number}"}, "data": {"a": "b"}}
            for number in range(5)
        ],
    },
}


def measure() -> Iterator[Result]:
    """Yield each figure compared with direct access."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
    django.setup()
    yield from _idle_agents()
    if not os.environ.get("KUBECONFIG"):
        print("  Through the tunnel: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with ExitStack() as stack:
        space = f"bench-{secrets.token_hex(4)}"
        kubectl("create", "namespace", space)
        stack.callback(kubectl, "delete", "namespace", space, "--wait=false")
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        yield from _through_an_agent(stack, folder, space)


def _through_an_agent(stack: ExitStack, folder: Path, space: str) -> Iterator[Result]:
    from anywhere.gate.proxy_url import proxy_url

    direct = direct_access()
    server = urlsplit(direct.server)
    kubectl("-n", space, "create", "serviceaccount", "agent")
    told = {
        "server": direct.server,
        "ca": direct.ca_data.decode(),
        "name": None,
        "user": f"system:serviceaccount:{space}:agent",
        "token": kubectl("-n", space, "create", "token", "agent").strip(),
        "api": {"KUBERNETES_SERVICE_HOST": server.hostname, "KUBERNETES_SERVICE_PORT": str(server.port)},
    }
    port = free_ports()
    gate = stack.enter_context(_process(folder, told, "serve", port))
    agent = stack.enter_context(_process(folder, told, "agents", port, 1))
    _told_seconds(agent)
    via = proxy_url(cluster_id(0), f"http://127.0.0.1:{port + 1}")

    yield _helm(folder, space, via)
    yield from _lists(space, direct, replace(direct, via=via))

    gate.kill()
    gate.wait()
    time.sleep(DOWN_SECONDS)
    started = time.monotonic()
    stack.enter_context(_process(folder, told, "serve", port))
    _told_seconds(agent)
    back = time.monotonic() - started
    yield Result(
        "Agent back after a gate was killed", back, None, "s", "≤ 10 s", back <= 10, f"down for {DOWN_SECONDS:.0f} s"
    )


def _helm(folder: Path, space: str, via: str) -> Result:
    for name, content in CHART.items():
        (folder / "small" / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / "small" / name).write_text(yaml.safe_dump(content))

    def upgrade(**way: str) -> None:
        command = [os.environ["ANYWHERE_HELM"], "upgrade", "--install", "small", str(folder / "small"), "--wait"]
        environment = {**os.environ, "NO_PROXY": "", "no_proxy": "", **way}
        subprocess.run([*command, "-n", space], env=environment, check=True, capture_output=True, timeout=120)

    ours, peer = _in_turns(lambda: upgrade(HTTPS_PROXY=via), upgrade)
    return Result("helm upgrade through the tunnel", ours, peer, "s", "≤ 1.2×", ours <= 1.2 * peer)


def _lists(space: str, direct: Any, tunnel: Any) -> Iterator[Result]:
    from anywhere.kubernetes.client import KubernetesClient

    with KubernetesClient(direct) as client:
        for number in range(OBJECTS):
            data = {"a": secrets.token_hex(OBJECT_BYTES // 2)}
            kind = {
                "apiVersion": "v1",
                "kind": "ConfigMap",
                "metadata": {"name": f"large-{number}", "namespace": space},
            }
            client.create(kind | {"data": data})

    def read(access: Any) -> Callable[[], None]:
        client = KubernetesClient(access)

        def once() -> None:
            assert len(client.list("v1/configmaps", space)) >= OBJECTS

        return once

    size = OBJECTS * OBJECT_BYTES / 1e6
    ours, peer = (size / seconds for seconds in _in_turns(read(tunnel), read(direct)))
    yield Result("LIST of 20 MB through the tunnel", ours, peer, "MB/s", "≥ 0.8×", ours >= 0.8 * peer)
    with _stalled(tunnel, space):
        beside, alone = (size / seconds for seconds in _in_turns(read(tunnel), read(tunnel)))
    note = f"{ours:.0f} MB/s without it"
    yield Result("The same beside a stream that nobody reads", max(beside, alone), ours, "MB/s", "≥ 0.8×",
                 max(beside, alone) >= 0.8 * ours, note)  # fmt: skip


@contextmanager
def _stalled(access: Any, space: str) -> Iterator[None]:
    """Hold a connection open on which a large response was requested but is not read."""
    from anywhere.kubernetes.connection import Call
    from anywhere.kubernetes.transport import Transport

    transport = Transport(access, lambda: False)
    with Call(60, lambda: False):
        sock = transport._server().connect()
        token = f"Authorization: Bearer {access.token}\r\n" if access.token else ""
        target = f"/api/v1/namespaces/{space}/configmaps"
        sock.sendall(f"GET {target} HTTP/1.1\r\nHost: {transport.endpoint.host}\r\n{token}\r\n".encode())
    time.sleep(1)
    try:
        yield
    finally:
        sock.close()


def _in_turns(ours: Callable[[], None], peer: Callable[[], None]) -> tuple[float, float]:
    """Return the seconds of each side's fastest run, after one warm-up run."""
    found: dict[bool, list[float]] = {True: [], False: []}
    ours(), peer()
    for number in range(ROUNDS):
        for is_ours in (True, False) if number % 2 else (False, True):
            started = time.monotonic()
            (ours if is_ours else peer)()
            found[is_ours].append(time.monotonic() - started)
    return min(found[True]), min(found[False])


def _idle_agents() -> Iterator[Result]:
    def answer(conversation: Conversation) -> None:
        while conversation.hear():
            conversation.answer("201 Created", b'{"status": {"userInfo": {"username": "agent"}}}')

    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        api = OddServer(folder, answer)
        stack.callback(api.close)
        where = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(api.port)}
        told = {
            "server": api.url,
            "ca": api.ca.decode(),
            "name": "odd.test",
            "user": "agent",
            "token": "t",
            "api": where,
        }
        port = free_ports()
        gate = stack.enter_context(_process(folder, told, "serve", port))
        time.sleep(5)
        agents = stack.enter_context(_process(folder, told, "agents", port, AGENTS))
        joined = _told_seconds(agents, 300)
        time.sleep(5)
        before = _processor_seconds(gate.pid)
        time.sleep(IDLE_SECONDS)
        share = (_processor_seconds(gate.pid) - before) / IDLE_SECONDS * 100
        memory = resident_mib(gate.pid) * 2**20 / 1e6
    note = f"all joined after {joined:.1f} s"
    yield Result(f"Gate with {AGENTS} idle agents, memory", memory, None, "MB", "≤ 200 MB", memory <= 200, note)
    yield Result(f"Gate with {AGENTS} idle agents, processor", share, None, "% of a core", "≤ 1 %", share <= 1)


def _processor_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


@contextmanager
def _process(folder: Path, told: dict[str, Any], *arguments: object) -> Iterator[subprocess.Popen[str]]:
    file = folder / "told.json"
    file.write_text(json.dumps(told))
    command = [sys.executable, "-m", "tests.bench.gate", str(arguments[0]), str(file), *map(str, arguments[1:])]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    try:
        yield process
    finally:
        process.kill()
        process.wait()


def _told_seconds(process: subprocess.Popen[str], seconds: float = 60) -> float:
    """Wait until all agents are connected and return the seconds that they report."""
    import select

    assert process.stdout is not None
    ready, _, _ = select.select([process.stdout], [], [], seconds)
    assert ready, "the agents are not connected"
    return float(process.stdout.readline())
