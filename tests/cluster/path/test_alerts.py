"""One notice is sent when a service fails, and one more when it recovers."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.cluster.path.commands import publish
from tests.cluster.path.shell_chart import SERVICE, chart
from tests.cluster.path.told import Told, telling_portal
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("alerts")]
MAY_CRASH = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}"}
spec:
  selector: {matchLabels: {app: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {app: "{{ .Release.Name }}"}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: IMAGE
          command: [sh, -c, 'test "$MODE" = broken && exit 1; sleep 100000']
          env: [{name: MODE, valueFrom: {configMapKeyRef: {name: mode, key: is, optional: true}}}]
"""


def test_a_crash_and_its_recovery_each_send_one_notice(
    kubeconfig: str, kubectl: Callable[..., str], name: str, tmp_path: Path
) -> None:
    with telling_portal(kubeconfig, tmp_path) as told:
        box, hook = told.box, told.hook
        _install_and_break(told, kubectl, name, tmp_path)
        wait_for(lambda: box.mails and hook.requests, "the crash is told", 300)
        kubectl("-n", name, "delete", "configmap", "mode")
        kubectl("-n", name, "delete", "pod", "--selector", f"app={name}", "--wait=false")
        wait_for(lambda: len(box.mails) > 1 and len(hook.requests) > 1, "the repair is told", 180)
        time.sleep(20)  # no further message arrives

        text = box.mails[0].get_body(("plain",)).get_content()  # type: ignore[union-attr]
        events = [json.loads(request.body)["data"]["alerts"] for request in hook.requests]
        assert [[(one["event"], one["service"]) for one in alerts] for alerts in events] == [
            [("opened", name)],
            [("resolved", name)],
        ]
        [opened], [resolved] = events
        assert opened["severity"] == "critical" and name in opened["title"]
        first, last = (str(mail["Subject"]) for mail in box.mails)
        assert first != last and opened["title"] in first and resolved["title"] in last
        assert opened["next"] and opened["next"] in text and f"{told.portal.address}/o/home/services/" in text, text


def _install_and_break(told: Told, kubectl: Callable[..., str], name: str, folder: Path) -> None:
    told.api.call("POST", "providers/", {"organization": "home", "slug": "others", "name": "Others"})
    publish(told.api, chart({"service.yaml": SERVICE, "main.yaml": MAY_CRASH}, "a: 1\n", folder, "may-crash"))
    told.aw.json("install", "may-crash", name, "--cluster", "real", "--wait")
    kubectl("-n", name, "create", "configmap", "mode", "--from-literal=is=broken")
    kubectl("-n", name, "delete", "pod", "--selector", f"app={name}", "--wait=false")
