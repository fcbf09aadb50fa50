"""Tests of objects that a real cluster rejects, the recovery actions, and autoscaled replica counts."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tests.charts.chart import find_helm
from tests.cluster.path.chaos import Api, assert_one_release
from tests.support.charts import write_chart
from tests.support.command_line import CommandLine
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.ci]
Kubectl = Callable[..., str]

SHELL = "docker.io/library/busybox:1.38.0"
SETTINGS = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {size: "{{ .Values.size }}"}
"""
JOB = """\
apiVersion: batch/v1
kind: Job
metadata: {name: "{{ .Release.Name }}-seed"}
spec:
  template:
    metadata: {labels: {size: "{{ .Values.size }}"}}
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 0
      containers: [{name: seed, image: "SHELL", command: ["true"]}]
"""
HOOK = """\
apiVersion: batch/v1
kind: Job
metadata:
  name: "{{ .Release.Name }}-migrate"
  annotations: {helm.sh/hook: "post-install,pre-upgrade", helm.sh/hook-delete-policy: "HOOK_POLICY"}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 0
      containers: [{name: migrate, image: "SHELL", command: [sh, -c, {{ .Values.migrate | quote }}]}]
"""
WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}"}
spec:
  {{- if not .Values.autoscaled }}
  replicas: {{ .Values.size }}
  {{- end }}
  selector: {matchLabels: {web: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {web: "{{ .Release.Name }}"}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: web, image: "SHELL", command: [sleep, "100000"], resources: {requests: {cpu: 5m}}}]
{{- if .Values.autoscaled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: "{{ .Release.Name }}"}
spec:
  minReplicas: 1
  maxReplicas: 4
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "{{ .Release.Name }}"}
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
{{- end }}
"""
VALUES = 'size: 1\nautoscaled: false\nmigrate: "true"\nnote: a\n'


@pytest.fixture
def chart(package: Any) -> Callable[..., str]:
    """Return a function that publishes a chart of these templates and returns its package's name."""

    def publish(*templates: str) -> str:
        files = {f"{number}.yaml": text.replace("SHELL", SHELL) for number, text in enumerate(templates)}

        def make(folder: Path, name: str) -> Path:
            return write_chart(folder, name, files, VALUES)

        name: str = package(make)
        return name

    return publish


def actions(operation: dict[str, Any]) -> list[str]:
    """Return the recovery actions that an error offers."""
    return [way["action"] for way in operation["error"]["next"]]


def test_an_existing_object_is_adopted_on_request(
    chart: Any, aw: CommandLine, kubectl: Kubectl, kubeconfig: str, name: str
) -> None:
    kubectl("create", "namespace", name)
    kubectl("-n", name, "create", "configmap", "settings", "--from-literal=size=9")
    refused = aw.json("install", chart(SETTINGS), name, "--cluster", "real", "--wait", code=1)
    assert refused["attempt"] == 1, "it is not tried again and again"
    assert "ConfigMap settings" in refused["error"]["title"]
    assert actions(refused)[0] == "adopt"
    size = ("-n", name, "get", "configmap", "settings", "-o", "jsonpath={.data.size}")
    assert kubectl(*size) == "9"
    aw.json("services", "retry", name, "--adopt", "--wait")
    assert kubectl(*size) == "1"
    assert_one_release(kubeconfig, name)


def test_an_immutable_finished_job_is_recreated_on_request(
    chart: Any, aw: CommandLine, kubectl: Kubectl, kubeconfig: str, name: str
) -> None:
    aw.json("install", chart(JOB), name, "--cluster", "real", "--wait")
    refused = aw.json("services", "change", name, "--set", "size=2", "--wait", code=1)
    assert f"Job {name}-seed" in refused["error"]["title"]
    assert actions(refused)[0] == "recreate_jobs"
    aw.json("services", "retry", name, "--recreate-jobs", "--wait")
    label = ("-n", name, "get", "job", f"{name}-seed", "-o", "jsonpath={.spec.template.metadata.labels.size}")
    assert kubectl(*label) == "2"
    assert_one_release(kubeconfig, name)


@pytest.mark.parametrize("policy", ["before-hook-creation", "hook-failed"])
def test_a_failed_hook_shows_its_log_tail_and_can_be_skipped(
    chart: Any, aw: CommandLine, kubeconfig: str, name: str, policy: str
) -> None:
    script = "echo moving users; sleep 4; echo there is no table users >&2; sleep 3; exit 3"
    package = chart(HOOK.replace("HOOK_POLICY", policy), SETTINGS)
    failed = aw.json("install", package, name, "--cluster", "real", "--set", f"migrate={script}", "--wait", code=1)
    assert failed["error"]["code"] == "helm.hook_failed" and f"{name}-migrate" in failed["error"]["title"]
    assert "there is no table users" in failed["error"]["cause"]["log_tail"]
    assert "skip_hooks" in actions(failed)
    aw.json("services", "retry", name, "--skip-hooks", "--wait")
    assert_one_release(kubeconfig, name)


@pytest.mark.release("lifecycle")
def test_a_hook_gets_its_configured_timeout(chart: Any, aw: CommandLine, kubeconfig: str, name: str) -> None:
    package = chart(HOOK.replace("HOOK_POLICY", "before-hook-creation"), SETTINGS)
    slow = ("--set", "migrate=echo begun; sleep 35; echo done", "--wait")  # longer than the lease of an operation
    late = aw.json("install", package, name, "--cluster", "real", "--hook-timeout", "15", *slow, code=1)
    assert late["error"]["code"] == "helm.hook_failed" and f"{name}-migrate" in late["error"]["title"]
    assert late["error"]["cause"]["log_tail"] == ["begun"]
    aw.json("services", "retry", name, "--hook-timeout", "120", "--wait")
    assert_one_release(kubeconfig, name)


def test_a_release_last_applied_client_side_can_be_changed(
    chart: Any, aw: CommandLine, api: Api, kubectl: Kubectl, kubeconfig: str, name: str, tmp_path: Path
) -> None:
    package = chart(SETTINGS)
    aw.json("install", package, name, "--cluster", "real", "--wait")
    archive = write_chart(tmp_path, package, {"0.yaml": SETTINGS}, VALUES)
    by_hand = [find_helm(), "upgrade", name, str(archive), "-n", name, "--server-side=false", "--set", "size=5"]
    subprocess.run(by_hand, check=True, capture_output=True, timeout=60, env={**os.environ, "KUBECONFIG": kubeconfig})
    aw.json("services", "change", name, "--set", "size=3", "--wait")
    assert kubectl("-n", name, "get", "configmap", "settings", "-o", "jsonpath={.data.size}") == "3"


def test_an_autoscaler_starts_from_the_current_replica_count_and_keeps_its_own(
    chart: Any, aw: CommandLine, kubectl: Kubectl, name: str
) -> None:
    def replicas() -> int:
        return int(kubectl("-n", name, "get", "deployment", name, "-o", "jsonpath={.spec.replicas}"))

    def was_scaled_down() -> bool:
        return "Scaled down" in kubectl("-n", name, "get", "events", "-o", "jsonpath={.items[*].message}")

    aw.json("install", chart(WEB), name, "--cluster", "real", "--set", "size=3", "--wait")
    aw.json("services", "change", name, "--set", "autoscaled=true", "--wait")
    assert (replicas(), was_scaled_down()) == (3, False), "switched on without a dip"
    kubectl("-n", name, "scale", "deployment", name, "--replicas=4")
    aw.json("services", "change", name, "--set", "note=b", "--wait")
    assert (replicas(), was_scaled_down()) == (4, False), "a change leaves the number alone"
    aw.json("services", "change", name, "--set", "autoscaled=false", "--set", "size=2", "--wait")
    wait_for(lambda: replicas() == 2, "without an autoscaler the release says the number")
