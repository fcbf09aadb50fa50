"""Time from a container's crash until an open page shows it, compared with a concurrent `kubectl get --watch`.

Each service crashes only once, because the restart back-off grows. Runs on the cluster of $KUBECONFIG.
"""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.bench.cluster import install, kubectl, portal_on_cluster, publish, some_namespace
from tests.bench.result import Result, percentile
from tests.support.browser import chromium, seat, sign_in
from tests.support.charts import deployment, write_chart

CRASHES = int(os.environ.get("ANYWHERE_BENCH_CRASHES", "12"))
GOAL = 1.5
PATIENCE = 20.0
IMAGE = "docker.io/library/python:3.13-slim"  # its `date` prints fractions of a second
# The container becomes ready again only after a delay, so that the crash stays visible.
RUNS = (
    'test -e /state/crashed && sleep 30; touch /tmp/ready; trap "touch /state/crashed; exit 1" TERM; sleep 99999 & wait'
)
LATER = 0.5  # seconds, so that the command has ended by then
CRASH = f"(sleep {LATER}; kill -TERM 1) >/dev/null 2>&1 & date +%s.%N"
TEMPLATE = deployment(
    {
        "image": IMAGE,
        "command": ["sh", "-c", RUNS],
        "readinessProbe": {"exec": {"command": ["test", "-e", "/tmp/ready"]}, "periodSeconds": 1},
        "volumeMounts": [{"name": "state", "mountPath": "/state"}],
    },
    terminationGracePeriodSeconds=0,
    volumes=[{"name": "state", "emptyDir": {}}],
)
NOTE = """
() => {
  const shown = () => document.querySelector('.head span.v')?.textContent
  const before = shown()
  window.noticed = null
  new MutationObserver(() => {
    if (window.noticed === null && shown() !== before) window.noticed = Date.now() / 1000
  }).observe(document.body, { subtree: true, childList: true, characterData: true })
  return before
}
"""


def measure() -> Iterator[Result]:
    """Yield the seconds until the page and kubectl report that the service is not running."""
    if not os.environ.get("KUBECONFIG"):
        print("  Crash notice: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (portal, client), some_namespace() as space, tempfile.TemporaryDirectory() as folder:
        publish(client, write_chart(Path(folder), "crashes", {"main.yaml": TEMPLATE}, "size: 1\n"))
        services = {name: install(client, "crashes", name, space) for name in (f"c{n}" for n in range(CRASHES))}
        with chromium() as browser, seat(browser, portal.address) as taken:
            sign_in(taken.open("/"))
            found = [_crash(taken, space, name, id_) for name, id_ in services.items()]
    for share, name, goal in ((0.5, "median", None), (0.95, "p95", GOAL)):
        ours, peer = (percentile([one[side] for one in found], share) for side in (0, 1))
        met, goal_text = goal is None or ours <= goal, f"≤ {goal} s" if goal else "none"
        note = f"{CRASHES} crashes; the peer is kubectl get --watch"
        yield Result(f"Crash to notice on an open page, {name}", ours, peer, "s", goal_text, met, note)


def _crash(taken: Any, space: str, name: str, id_: str) -> tuple[float, float]:
    """Return the seconds from a crash until the page and kubectl report it."""
    page = taken.open(f"/o/home/services/{id_}")
    page.locator(".head span.v-healthy").wait_for()
    watching = _Watch(space, name)
    assert page.evaluate(NOTE) == "Healthy"
    time.sleep(1)
    crashed = float(kubectl("-n", space, "exec", f"deployment/{name}", "--", "sh", "-c", CRASH)) + LATER
    page.wait_for_function("() => window.noticed !== null", timeout=PATIENCE * 1000)
    return page.evaluate("window.noticed") - crashed, watching.end() - crashed


class _Watch:
    """Runs `kubectl get pods --watch` and records when it first reports the pod as not ready."""

    def __init__(self, space: str, name: str) -> None:
        command = ["kubectl", "-n", space, "get", "pods", "--selector", f"app={name}", "--watch", "--no-headers"]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        self.noticed = 0.0
        self.thread = threading.Thread(target=self._read, daemon=True)
        self.thread.start()

    def _read(self) -> None:
        assert self.process.stdout is not None
        for line in self.process.stdout:
            if re.search(r"\s0/1\s", line):
                self.noticed = time.time()
                return

    def end(self) -> float:
        """Stop the watch and return the time at which it reported the crash."""
        self.thread.join(PATIENCE)
        self.process.terminate()
        self.process.wait()
        assert self.noticed, "kubectl did not tell the crash"
        return self.noticed
