"""A node that is off for minutes causes one message, and its return another, whatever ran on it."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from anywhere.alerts.rules.lifecycle import LASTING
from tests.cluster.path.commands import publish
from tests.cluster.path.shell_chart import SERVICE, chart
from tests.cluster.path.told import Told, telling_portal
from tests.support.power import off
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("alerts"), pytest.mark.alone]
SERVICES = 3
OFF_SECONDS = LASTING.total_seconds() + 60  # by then, a service that the node does not cover has its own alert
PREFERS = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}"}
spec:
  selector: {matchLabels: {app: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {app: "{{ .Release.Name }}"}}
    spec:
      terminationGracePeriodSeconds: 1
      tolerations:  # the default of Kubernetes, which a cluster for tests may have shortened
        - {key: node.kubernetes.io/unreachable, effect: NoExecute, operator: Exists, tolerationSeconds: 300}
        - {key: node.kubernetes.io/not-ready, effect: NoExecute, operator: Exists, tolerationSeconds: 300}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [NODE]}]}
      containers: [{name: main, image: IMAGE, command: [sleep, "100000"]}]
"""


def test_a_node_that_is_down_is_reported_once(
    kubeconfig: str, kubectl: Callable[..., str], name: str, tmp_path: Path
) -> None:  # fmt: skip
    node = kubectl("get", "nodes", "-o", "name").split()[-1].removeprefix("node/")
    with telling_portal(kubeconfig, tmp_path) as told:
        told.api.call("POST", "providers/", {"organization": "home", "slug": "others", "name": "Others"})
        template = PREFERS.replace("NODE", node)
        publish(told.api, chart({"service.yaml": SERVICE, "main.yaml": template}, "a: 1\n", tmp_path, "prefers"))
        for number in range(SERVICES):
            told.aw.json("install", "prefers", f"s{number}", "--cluster", "real", "--namespace", name, "--wait")
        places = kubectl("-n", name, "get", "pods", "-o", "jsonpath={.items[*].spec.nodeName}")
        assert places.split() == [node] * SERVICES
        with off("node", node):
            time.sleep(OFF_SECONDS)
            wait_for(lambda: told.hook.requests, "its loss is told", 120)
            assert _told(told) == [("opened", "cluster.node_away")]
            (alert,) = json.loads(told.hook.requests[0].body)["data"]["alerts"]
            assert node in alert["title"] and alert["cluster"] == "real"
            alert = told.api.call("GET", f"alerts/{alert['alert']}/")
            assert [service["name"] for service in alert["affected"]] == [f"s{number}" for number in range(SERVICES)]
            assert (alert["affected_count"], alert["severity"]) == (SERVICES, "critical")
        wait_for(lambda: len(told.hook.requests) > 1 and len(told.box.mails) > 1, "its return is told", 300)
        time.sleep(30)  # no further message arrives
        assert [event for event, _ in _told(told)] == ["opened", "resolved"]
        assert len(told.box.mails) == len(told.hook.requests) == 2


def _told(told: Told) -> list[tuple[str, str]]:
    """Return (event, code) of every message that the webhook received."""
    alerts = [one for request in told.hook.requests for one in json.loads(request.body)["data"]["alerts"]]
    return [(one["event"], one["code"]) for one in alerts]
