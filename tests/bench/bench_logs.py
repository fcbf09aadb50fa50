"""A container that logs over 5 MB a second: whether every line arrives, and how smoothly the log page renders.

The peer is `kubectl logs --follow` on the same container. Runs on the cluster of $KUBECONFIG.

containerd splits the line that is being written when it rotates a log, and the kubelet may drop its first part. A
fragment without a number counts as one line, at most once per rotation.
"""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.bench.cluster import install, portal_on_cluster, publish, some_namespace
from tests.bench.result import Result, percentile
from tests.support.browser import chromium, seat, sign_in
from tests.support.charts import deployment, write_chart

SECONDS = float(os.environ.get("ANYWHERE_BENCH_LOG_SECONDS", "40"))
GOAL_RATE = 5.0  # MB a second
WRITTEN = 5.25  # a little more, so that a reader who keeps up is above the goal
GOAL_MS = 50.0
LENGTH = 200  # of a line, including the newline
MOST_BEHIND = int(WRITTEN * 1e6 / LENGTH)  # received lines that the page may not show yet: one second's worth
MOST_PARTS = SECONDS / 10 + 2  # a kubelet rotates every ten seconds at most
IMAGE = "docker.io/library/python:3.13-slim"
TEXT = (
    "2030-01-31 08:00:00,123 INFO [Worker-3] com.example.shop.OrderHandler: Handled request GET /api/orders/48213 "
    "status=200 bytes=5120 duration=12ms client=10.1.2.3 agent=Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0"
)[: LENGTH - 11]
# Lines are numbered; those due are written in a batch, 20 times a second.
WRITER = f"""
import sys, time
begun, number, rate = time.monotonic(), 0, {WRITTEN * 1e6 / LENGTH}
rest = {TEXT!r}
while True:
    due = int((time.monotonic() - begun) * rate)
    sys.stdout.write("".join([f"{{n:09d}} {{rest}}\\n" for n in range(number, due)]))
    sys.stdout.flush()
    number = due
    time.sleep(0.05)
"""
TEMPLATE = deployment({"image": IMAGE, "command": ["python", "-c", WRITER]}, terminationGracePeriodSeconds=0)
FRAMES = """
(milliseconds) => new Promise((done) => {
  const times = []
  const frame = (now) => {
    times.push(now)
    if (now - times[0] < milliseconds) requestAnimationFrame(frame)
    else done(times.slice(1).map((time, at) => time - times[at]))
  }
  requestAnimationFrame(frame)
})
"""
# The page renders few of its lines and drops old ones, so line numbers are counted where it parses them.
COUNTER = """
window.logCount = { lines: 0, lost: 0, repeated: 0, last: null, parts: 0, afterPart: 0 }
const parse = JSON.parse
JSON.parse = (...given) => {
  const data = parse(...given)
  const count = window.logCount
  for (const line of Array.isArray(data?.lines) ? data.lines : []) {
    const number = Number(line.text.slice(0, 9))
    if (Number.isNaN(number) || line.text.length < 9) {
      count.parts += 1
      count.afterPart = 1
      continue
    }
    const step = count.last === null ? 1 : number - count.last
    if (step > 0) count.lost += Math.max(0, step - 1 - count.afterPart)
    else count.repeated += 1
    count.lines += 1
    count.last = number
    count.afterPart = 0
  }
  return data
}
"""
COUNTED = """
() => ({
  ...window.logCount,
  seconds: performance.now() / 1000,
  drawn: [...document.querySelectorAll('[role=log] .log-text')].map((one) => one.textContent),
})
"""


@dataclass
class Read:
    """The numbers of lines that a reader received and missed, and the time it read for."""

    lines: int
    lost: int
    seconds: float

    @property
    def rate(self) -> float:
        """Return MB a second."""
        return self.lines * LENGTH / 1e6 / self.seconds


def measure() -> Iterator[Result]:
    """Yield the lost lines, the throughput, and the frame times of the page."""
    if not os.environ.get("KUBECONFIG"):
        print("  Logs: left out, they need the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (portal, client), some_namespace() as space, tempfile.TemporaryDirectory() as folder:
        publish(client, write_chart(Path(folder), "writes", {"main.yaml": TEMPLATE}, "size: 1\n"))
        service = install(client, "writes", "writes", space)
        peer = _kubectl(space)
        ours = _stream(client, service)
        yield from _results("of a log", ours, peer)
        with chromium() as browser, seat(browser, portal.address) as taken:
            sign_in(taken.open("/"))
            taken.open(f"/o/home/services/{service}/activity")
            taken.settle()
            still = taken.page.evaluate(FRAMES, 5000)
            taken.page.add_init_script(COUNTER)
            page = taken.open(f"/o/home/services/{service}/logs")
            page.get_by_role("log").get_by_text("OrderHandler").first.wait_for()
            time.sleep(3)
            before = page.evaluate(COUNTED)
            frames = page.evaluate(FRAMES, SECONDS * 1000)
            shown = _read_by_page(before, page.evaluate(COUNTED))
    yield from _results("on its page", shown, peer)
    late, at_rest = percentile(frames, 0.95), percentile(still, 0.95)
    yield Result("Frames of the page meanwhile, p95", late, at_rest, "ms", f"≤ {GOAL_MS:.0f} ms", late <= GOAL_MS,
                 f"median {percentile(frames, 0.5):.0f} ms; the peer is a page where nothing moves")  # fmt: skip


def _results(name: str, ours: Read, peer: Read) -> Iterator[Result]:
    """Yield a reader's lost lines and throughput; the peer is shown for comparison and affects no goal."""
    note = f"of {ours.lines}; {peer.lost} of {peer.lines} by kubectl"
    yield Result(f"Lines lost {name}", ours.lost, None, "lines", "0", ours.lost == 0, note, is_required=True)
    yield Result(f"Speed {name}", ours.rate, peer.rate, "MB/s", f"≥ {GOAL_RATE:g} MB/s", ours.rate >= GOAL_RATE,
                 f"{WRITTEN} MB/s are written")  # fmt: skip


def _read_by_page(before: dict[str, Any], after: dict[str, Any]) -> Read:
    """Return the lines that the page received between two samples, and those lost since it was opened."""
    drawn = [number for number in map(_number, after["drawn"]) if number is not None]
    assert after["parts"] <= MOST_PARTS, f"{after['parts']} lines came without their numbers"
    assert after["lines"] and not after["repeated"], f"{after['repeated']} of {after['lines']} lines came twice"
    assert drawn and after["last"] - drawn[-1] <= MOST_BEHIND, "the page does not show its newest lines"
    assert after["lost"] or drawn[-1] - drawn[0] < len(after["drawn"]), "the page leaves out lines that it has"
    return Read(after["lines"] - before["lines"], after["lost"], after["seconds"] - before["seconds"])


def _number(text: str) -> int | None:
    return int(text[:9]) if len(text) >= 9 and text[:9].isdigit() else None


def _count(texts: Iterable[str]) -> Read:
    """Count received and lost lines for SECONDS, starting at the first numbered line."""
    numbers = map(_number, texts)
    last = next(number for number in numbers if number is not None)
    begun, count, lost, parts, after_part = time.monotonic(), 1, 0, 0, 0
    for number in numbers:
        if number is None:
            parts, after_part = parts + 1, 1
            continue
        assert number > last, "a line came twice"
        count += 1
        lost += max(0, number - last - 1 - after_part)
        last, after_part = number, 0
        if count % 1000 == 0 and time.monotonic() - begun > SECONDS:
            break
    assert parts <= MOST_PARTS, f"{parts} lines came without their numbers"
    return Read(count, lost, time.monotonic() - begun)


def _stream(client: Any, service: str) -> Read:
    """Read the portal's stream as the page does, skipping the existing lines."""
    address, headers = f"/api/v1/services/{service}/logs/?limit=1", {"Accept": "text/event-stream"}

    def texts() -> Iterator[str]:
        with client.stream("GET", address, headers=headers) as answer:
            for line in answer.iter_lines(max_line_length=None):
                if line.startswith('data: {"lines"'):
                    yield from (one["text"] for one in json.loads(line[6:])["lines"])

    return _count(texts())


def _kubectl(space: str) -> Read:
    command = ["kubectl", "-n", space, "logs", "deployment/writes", "--follow", "--tail=1", "--timestamps"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, bufsize=1 << 20) as process:
        assert process.stdout is not None
        read = _count(line.partition(" ")[2] for line in process.stdout)
        process.terminate()
        return read
