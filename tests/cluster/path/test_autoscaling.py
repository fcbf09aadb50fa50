"""Load takes a third-party Deployment from 1 to 4 replicas and back, and no request fails."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.catalog.archives import chart
from tests.cluster.path.foreign import NGINX, SHELL
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("policies")]
OBJECTS = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: {{ .Values.replicaCount }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: {{ .Values.image }}
          resources: {requests: {cpu: 10m, memory: 16Mi}}
          readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2}
          lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 8080}]}
"""
REQUEST = "wget -q -T 5 -O /dev/null http://web:8080/ && echo ok || echo failed"
POLICY = ("--min", "1", "--max", "4", "--target", "50", "--down-after", "1")


def web(folder: Path, name: str) -> Path:
    values = f"replicaCount: 1\nimage: {NGINX['repository']}:{NGINX['tag']}\n"
    files = {"templates/deployment.yaml": OBJECTS, "values.yaml": values}
    archive = folder / "web.tgz"
    archive.write_bytes(chart(files, name, f"apiVersion: v2\nname: {name}\nversion: 1.0.0\ndescription: A site.\n"))
    return archive


def test_load_scales_out_and_in_and_no_handover_removes_a_pod(
    aw: CommandLine, name: str, kubectl: Callable[..., str], package: Callable[..., str]
) -> None:
    def get(what: str, path: str) -> str:
        return kubectl("-n", name, "get", what, "-o", f"jsonpath={path}")

    def policies() -> list[dict[str, str]]:
        return [one for one in aw.json("policies", "list", name)["policies"] if one["kind"] != "healing"]

    def hand_over() -> None:
        aw.run("policies", "autoscale", name, *POLICY)
        aw.wait_for(lambda: aw.json("policies", "history", name)[:1] and policies()[0]["last_action"], 60)
        aw.wait_for(lambda: policies()[0]["last_action"]["outcome"] not in ("queued", "running"), 90)
        assert policies()[0]["last_action"]["outcome"] == "succeeded", policies()

    def client(pod: str, pause: str) -> None:
        script = f"trap exit TERM; while [ ! -e /tmp/stop ]; do {REQUEST}; {pause}; done"
        kubectl("-n", name, "run", pod, f"--image={SHELL}", "--restart=Never", "--", "sh", "-c", script)

    aw.json("install", f"others/{package(web)}", name, "--cluster", "real", "--namespace", name, "--wait")
    client("steady", "sleep 0.5")
    client("load", "true")
    hand_over()
    aw.wait_for(lambda: get("deployment/web", "{.status.readyReplicas}") == "4", 150, "four replicas")

    generation = get("deployment/web", "{.metadata.generation}")
    aw.run("policies", "remove", name, "load")
    aw.wait_for(lambda: not policies(), 90, "the policy is gone")
    assert get("hpa", "{.items}") == "[]"
    assert aw.json("services", "show", name)["desired"]["replicas"] == {"replicas": 4}
    hand_over()
    assert get("deployment/web", "{.metadata.generation}") == generation, "a handover changed the Deployment"

    kubectl("-n", name, "exec", "load", "--", "touch", "/tmp/stop")
    aw.wait_for(lambda: get("deployment/web", "{.status.replicas}") == "1", 240, "one replica")
    aw.wait_for(lambda: len(get("pods", "{.items[*].metadata.name}").split()) == 3, 60, "the others are gone")
    for pod in ("steady", "load"):
        answers = kubectl("-n", name, "logs", pod).splitlines()
        assert len(answers) > 100 and set(answers) == {"ok"}
    assert aw.health(name)["verdict"] == "healthy"
    aw.json("services", "uninstall", name, "--wait")
    aw.wait_for(lambda: get("hpa", "{.items}") == "[]", 30, "the autoscaler is deleted")
