"""The plan of a build beside a shallow clone, and a changed variable beside `kubectl set env`.

On the cluster of $KUBECONFIG. Each command is a process of its own, whose start counts. A variable is live when a
request to the app's node port is first answered with it.
"""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

import django
import httpx2 as httpx

from tests.bench.cluster import kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result
from tests.support.build_sources import serving_sources
from tests.support.command_line import CommandLine

PAIRS = int(os.environ.get("ANYWHERE_BENCH_PAIRS", "5"))
PLAN_SECONDS, MORE_SECONDS = 5, 2
PYTHON = "docker.io/library/python:3.13-slim"
SERVE = 'printf %s "$WORD" >/tmp/word; cd /tmp; exec python -m http.server 8080'
FLASK = {"app.py": "import flask\napp = flask.Flask('app')\n", "requirements.txt": "flask\n"}


def measure() -> Iterator[Result]:
    """Yield the medians of alternating runs; the first pair does not count."""
    if not os.environ.get("KUBECONFIG"):
        print("  daily work: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (portal, client), some_namespace() as space, tempfile.TemporaryDirectory() as folder:
        aw = CommandLine(portal, Path(folder))
        yield _plan(aw, Path(folder))
        yield _variable(aw, client, space)


def _run(aw: CommandLine, *arguments: str) -> str:
    command = [*aw.program, *arguments]
    return subprocess.run(command, env=aw.env, stdout=subprocess.PIPE, text=True, check=True, timeout=180).stdout


def _medians(name: str, pair: Callable[[int], tuple[float, float]]) -> tuple[float, float]:
    pairs = []
    for number in range(PAIRS + 1):
        pairs.append(pair(number))
        print("  {}: {:.2f} s, peer {:.2f} s".format(name, *pairs[-1]), flush=True)
    ours, peer = map(statistics.median, zip(*pairs[1:], strict=True))
    return ours, peer


def _plan(aw: CommandLine, folder: Path) -> Result:
    """Plan a new commit each time, of a Flask app that has Django's sources for bulk."""
    root = Path(django.__file__).parent
    bulk = {f"vendor/{path.relative_to(root)}": path.read_text() for path in root.rglob("*.py")}
    with serving_sources(folder) as sources:

        def pair(number: int) -> tuple[float, float]:
            sources.commit("app", {**bulk, **FLASK, "VERSION": str(number)})
            began = time.monotonic()
            assert "gunicorn" in _run(aw, "deploy", "shop", "--git", sources.url("app"), "--dry-run")
            planned = time.monotonic()
            subprocess.run(["git", "clone", "-q", "--depth=1", sources.url("app"), folder / str(number)], check=True)
            return planned - began, time.monotonic() - planned

        ours, peer = _medians("plan", pair)
    note = f"peer: git clone --depth 1; {len(bulk)} files; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    return Result("The plan", ours, peer, "s", f"≤ {PLAN_SECONDS} s", ours <= PLAN_SECONDS, note)


def _variable(aw: CommandLine, client: Any, space: str) -> Result:
    exposed = ("--set", "service.type=NodePort,networkPolicy.clients=anywhere")
    _run(aw, "deploy", "app", "--image", PYTHON, "--command", SERVE, *exposed, "--namespace", space, "--wait")
    _create_bare(space)

    def pair(number: int) -> tuple[float, float]:
        word, began = f"word{number}", time.monotonic()
        operation = json.loads(_run(aw, "env", "set", "app", f"WORD={word}", "--json"))
        accepted = time.monotonic() - began
        ours = _answered_at(urls["app"], word) - began
        ended = wait_for(client, client.get(f"/api/v1/operations/{operation['id']}/"), pause=0.5)
        print(f"  the command {accepted:.2f} s;", *map(_step, ended["steps"]), flush=True)
        began = time.monotonic()
        kubectl("-n", space, "set", "env", "deployment/bare", f"WORD={word}")
        peer = _answered_at(urls["bare"], word) - began
        kubectl("-n", space, "rollout", "status", "deployment/bare")
        return ours, peer

    host = kubectl("get", "nodes", "-o", "jsonpath={.items[0].status.addresses[0].address}")
    port = partial(kubectl, "-n", space, "get", "service", "-o", "jsonpath={.spec.ports[0].nodePort}")
    urls = {name: f"http://{host}:{port(name)}/word" for name in ("app", "bare")}
    ours, peer = _medians("variable", pair)
    note = f"peer: kubectl set env on a Deployment; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    return Result(
        "A changed variable", ours, peer, "s", f"≤ peer + {MORE_SECONDS} s", ours <= peer + MORE_SECONDS, note
    )


def _step(step: dict[str, Any]) -> str:
    if not (step["started_at"] and step["finished_at"]):
        return ""
    took = datetime.fromisoformat(step["finished_at"]) - datetime.fromisoformat(step["started_at"])
    return f"{step['name']} {took.total_seconds():.2f} s;"


def _create_bare(space: str) -> None:
    web = {
        "name": "web", "image": PYTHON, "command": ["sh", "-c", SERVE], "resources": {"requests": {"cpu": "100m"}},
        "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1},
    }  # fmt: skip
    labels = {"app": "bare"}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [web], "terminationGracePeriodSeconds": 1}}
    spec = {"selector": {"matchLabels": labels}, "template": pod}
    with tempfile.NamedTemporaryFile("w") as file:
        deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "bare"}, "spec": spec}
        print(json.dumps(deployment), file=file, flush=True)
        kubectl("-n", space, "create", "-f", file.name)
    kubectl("-n", space, "expose", "deployment/bare", "--type=NodePort", "--port=8080")
    kubectl("-n", space, "rollout", "status", "deployment/bare")


def _answered_at(url: str, word: str) -> float:
    end = time.monotonic() + 120
    with httpx.Client(trust_env=False, timeout=1, headers={"Connection": "close"}) as client:
        while time.monotonic() < end:
            with suppress(httpx.TransportError):
                if client.get(url).text == word:
                    return time.monotonic()
            time.sleep(0.05)
    raise TimeoutError(f"{url} has not answered with {word}.")
