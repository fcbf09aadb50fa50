"""From a commit of a Flask app to its first response, beside a bare build Job and a plain Deployment.

On the cluster of $KUBECONFIG. Both start without a cache. The bare Job clones, installs and pushes, and nothing else.
"""

from __future__ import annotations

import json
import os
import statistics
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx2 as httpx

from anywhere.kubernetes.objects import secret_entries
from services.builds.rules import jobs, runtimes
from services.builds.rules.registries import ImageRegistry
from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace, wait_for
from tests.bench.result import Result
from tests.support.build_sources import BuildSources, serving_sources

PAIRS, GOAL = int(os.environ.get("ANYWHERE_BENCH_PAIRS", "5")), 1.25
PYTHON = "docker.io/library/python:3.13-slim"
APP = {
    "app.py": "import flask\napp = flask.Flask('app')\napp.get('/')(lambda: 'Hello')\n",
    "requirements.txt": "flask\ngunicorn\n",
    "Procfile": "web: gunicorn app:app\n",
}
INSTALL = (
    "python -m venv --without-pip /app/venv; pip --python /app/venv/bin/python install -r /app/src/requirements.txt"
)


def measure() -> Iterator[Result]:
    """Yield the medians of alternating runs; the first pair pulls images and does not count."""
    if not os.environ.get("KUBECONFIG"):
        print("  git to URL: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with (
        portal_on_cluster() as (_, client),
        some_namespace() as space,
        tempfile.TemporaryDirectory() as folder,
        serving_sources(Path(folder)) as sources,
    ):
        install(client, "registry", "images", space)
        client.put("/api/v1/organizations/home/build-settings/", json=sources.settings).raise_for_status()
        sources.add_wheels("flask", "gunicorn")
        bare, pairs = BareBuild(space, sources), []
        for number in range(PAIRS + 1):
            sources.commit("app", APP)
            pairs.append((_through_portal(client, space, sources, f"app{number}"), bare.seconds(f"bare{number}")))
            print("  git to URL: {:.1f} s, bare {:.1f} s".format(*pairs[-1]), flush=True)
    ours, peer = map(statistics.median, zip(*pairs[1:], strict=True))
    note = f"peer: a bare Job and a Deployment; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    yield Result("Git to URL", ours, peer, "s", f"≤ {GOAL}×", ours <= GOAL * peer, note)


def _through_portal(client: Any, space: str, sources: BuildSources, name: str) -> float:
    began, values = time.monotonic(), {"source": {"git": {"url": sources.url("app")}}}
    body = {"package": "webapp", "name": name, "cluster": "real", "namespace": space, "values": values}
    wait_for(client, client.post("/api/v1/organizations/home/services/", json=body), pause=0.25)
    return _answered_at(space, name) - began


def _answered_at(space: str, name: str) -> float:
    query = ("-l", f"app.kubernetes.io/instance={name}", "-o", "jsonpath={.items[0].status.podIP}")
    address = kubectl("-n", space, "get", "pods", *query)
    assert httpx.get(f"http://{address}:8080/", trust_env=False).text == "Hello"
    return time.monotonic()


class BareBuild:
    """The same images and registry, with kubectl."""

    def __init__(self, space: str, sources: BuildSources) -> None:
        self.space, self.sources = space, sources
        login = secret_entries(json.loads(kubectl("-n", space, "get", "secret", "images-binding", "-o", "json")))
        hosts = f"{login['host']}:{login['port']}", login["pull-host"]
        self.registry = ImageRegistry("", *hosts, login["username"], login["password"])
        config = json.dumps({"auths": self.registry.auths}).encode()
        self._create(jobs.secret("login", space, {}, {jobs.LOGINS: config, "config.json": config}))

    def seconds(self, name: str) -> float:
        """Build, deploy and ask; return how long that took."""
        began, labels = time.monotonic(), {"app.kubernetes.io/instance": name}
        spec = {"backoffLimit": 0, "template": {"spec": self._build_pod(name)}}
        self._create({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec})
        kubectl("-n", self.space, "wait", f"job/{name}", "--for=condition=Complete", "--timeout=120s", seconds=130)
        web = {
            "name": "web", "image": f"{self.registry.pull}/{name}:1", "workingDir": "/app/src",
            "command": ["/app/venv/bin/gunicorn", "-b", ":8080", "app:app"],
            "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1},
        }  # fmt: skip
        pod = {"metadata": {"labels": labels}, "spec": {"containers": [web], "imagePullSecrets": [{"name": "login"}]}}
        spec = {"selector": {"matchLabels": labels}, "template": pod}
        self._create({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec})
        kubectl("-n", self.space, "rollout", "status", f"deployment/{name}")
        return _answered_at(self.space, name) - began

    def _build_pod(self, name: str) -> dict[str, Any]:
        base = runtimes.mirrored(PYTHON, self.sources.settings["mirror"].rpartition("://")[2])
        push = f"crane mutate --insecure {base} --append /app.tar -t {self.registry.push}/{name}:1"
        variables = {**self.sources.settings["variables"], "DOCKER_CONFIG": "/login"}
        shared = {
            "env": [{"name": key, "value": value} for key, value in variables.items()],
            "volumeMounts": [{"name": key, "mountPath": f"/{key}"} for key in ("app", "login")],
            "resources": {"requests": {"cpu": "250m"}},
        }
        steps = [
            {"name": step, "image": image, "command": ["sh", "-ec", script], **shared}
            for step, image, script in (
                ("clone", runtimes.GIT, f"git clone --depth 1 {self.sources.url('app')} /app/src"),
                ("build", PYTHON, INSTALL),
                ("push", runtimes.CRANE, f"tar -C / -cf /app.tar app; {push}"),
            )
        ]
        volumes = [{"name": "app", "emptyDir": {}}, {"name": "login", "secret": {"secretName": "login"}}]
        return {"restartPolicy": "Never", "initContainers": steps[:2], "containers": steps[2:], "volumes": volumes}

    def _create(self, obj: dict[str, Any]) -> None:
        with tempfile.NamedTemporaryFile("w") as file:
            print(json.dumps(obj), file=file, flush=True)
            kubectl("-n", self.space, "create", "-f", file.name)
