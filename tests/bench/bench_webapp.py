"""A web app that scales to zero, beside its own pod: the time to wake, and the requests per second when it is awake.

On the cluster of $KUBECONFIG. The app is Python's http.server.
"""

from __future__ import annotations

import os
import select
import shutil
import socket
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from kubernetes import client, config, watch

from tests.bench.cluster import some_namespace
from tests.bench.result import Result
from tests.charts.chart import ROOT, find_helm
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.webapp_client import address, ask, version

ROUNDS, CONNECTIONS, SECONDS = 5, 8, 2


def measure() -> Iterator[Result]:
    """Return the medians of rounds that alternate with the peer's."""
    if not os.environ.get("KUBECONFIG"):
        print("  webapp: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    api = client.CoreV1Api(config.new_client_from_config())
    with some_namespace() as space, tempfile.TemporaryDirectory() as folder:
        chart = shutil.copytree(ROOT / "webapp", Path(folder, "webapp"))
        shutil.copytree(ROOT / "common", chart / "charts/common")
        plain, sleepy = (Release(name, space, chart, find_helm(), "kubectl", api, Path(folder)) for name in "ab")
        plain.bring_up(version("one"))
        sleepy.bring_up(version("one", {"sleep": {"enabled": True, "idleSeconds": 1}}))
        peer, ours = map(median, zip(*((_start(plain, sleepy), _wake(sleepy)) for _ in range(ROUNDS)), strict=True))
        note = "peer: a Deployment from 0 to a ready pod"
        yield Result("wake from zero", ours, peer, "s", "≤ peer + 1 s", ours <= peer + 1, note)

        sleepy.bring_up(version("one", {"sleep": {"enabled": True}}))
        places = (plain.staying()[0].status.pod_ip, 8080), address(plain), address(sleepy)
        for path, work in (("/work", "1 ms a request"), ("/", "no work")):
            rounds = [[_rate(where, path) for where in places] for _ in range(ROUNDS)]
            bare, *rates = map(median, zip(*rounds, strict=True))
            for name, rate in zip((f"warm app, {work}", f"warm app behind a router, {work}"), rates, strict=True):
                yield Result(name, rate, bare, "per s", "ratio ≥ 0.9", rate >= 0.9 * bare, "peer: the bare pod")


def _start(app: Release, other: Release) -> float:
    apps = client.AppsV1Api(app.api.api_client)
    apps.patch_namespaced_deployment_scale(app.name, app.namespace, {"spec": {"replicas": 0}})
    eventually(lambda: not app.pods() and not other.pods(), "the pods of both apps are gone")
    started = time.monotonic()
    apps.patch_namespaced_deployment_scale(app.name, app.namespace, {"spec": {"replicas": 1}})
    events = watch.Watch().stream(
        apps.list_namespaced_deployment, app.namespace, field_selector=f"metadata.name={app.name}", timeout_seconds=120
    )
    assert any(event["object"].status.ready_replicas for event in events)
    return time.monotonic() - started


def _wake(app: Release) -> float:
    where, started = address(app), time.monotonic()
    assert ask(where) == "one"
    return time.monotonic() - started


def _rate(where: tuple[str, int], path: str) -> float:
    """Return the answers per second. Plain sockets, since an HTTP library would take more CPU than the app."""
    with ExitStack() as stack:
        idle = connections = [stack.enter_context(socket.create_connection(where, 30)) for _ in range(CONNECTIONS)]
        answers, end = 0, time.monotonic() + SECONDS
        while time.monotonic() < end:
            for connection in idle:
                connection.sendall(f"GET {path} HTTP/1.1\r\nHost: shop\r\n\r\n".encode())
            idle = select.select(connections, [], [], 30)[0]
            assert all(connection.recv(4096).endswith(b"\r\n\r\none") for connection in idle)
            answers += len(idle)
    return answers / SECONDS
