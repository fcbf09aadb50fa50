"""A chart with one workload per restart method, and the assertions that a restart must pass on any cluster."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from tests.support.charts import write_chart
from tests.support.command_line import CommandLine

Pods = Callable[[], Sequence[dict[str, Any]]]
WORKLOAD = """\
apiVersion: apps/v1
kind: KIND
metadata: {name: NAME, labels: {note: "{{ .Values.note }}"}}
spec:
  replicas: 2
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - {name: main, image: "docker.io/library/busybox:1.38.0", command: [sleep, "100000"]}
"""
CLAIMS = """\
  {{- if .Values.size }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "{{ .Values.size }}"}}}
  {{- end }}
"""


def chart(folder: Path, name: str) -> Path:
    """Return the archive of a Deployment, a StatefulSet that rolls, and one with the strategy OnDelete."""
    stateful = WORKLOAD.replace("KIND", "StatefulSet") + "  serviceName: NAME\n"
    templates = {
        "web": WORKLOAD.replace("KIND", "Deployment"),
        "rolling": stateful + CLAIMS,
        "manual": stateful + "  updateStrategy: {type: OnDelete}\n",
    }
    files = {f"{workload}.yaml": text.replace("NAME", workload) for workload, text in templates.items()}
    return write_chart(folder, name, files, 'note: a\nsize: ""\n')


def uids(pods: Pods) -> set[str]:
    """Return the uids of the pods that are not being deleted."""
    return {pod["metadata"]["uid"] for pod in pods() if "deletionTimestamp" not in pod["metadata"]}


def assert_restarted_once(aw: CommandLine, name: str, pods: Pods, *change: str) -> None:
    """Assert that a restart replaces every pod, and that the change after it replaces none."""
    before = uids(pods)
    ended = aw.json("services", "restart", name, "--wait")
    assert {one["name"] for one in ended["result"]["restarted"]} == {"web", "rolling", "manual"}
    restarted = uids(pods)
    assert (len(restarted), restarted & before) == (6, set())
    plan = aw.json("services", "change", name, *change, "--dry-run")
    assert {one["severity"] for one in plan["changes"]} == {"none"}
    aw.json("services", "change", name, *change, "--wait")
    assert uids(pods) == restarted
