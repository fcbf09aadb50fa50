"""Runs the driver of a stream, and answers for its queries.

stream.py run COMMAND…       run the driver, and serve /ready, /alive, /report and /metrics
stream.py ready | report     print that answer; exit with 1 if it is a problem
"""

from __future__ import annotations

import json
import os
import shutil
import signal
import ssl
import subprocess
import sys
import threading
import time
import traceback
from http import HTTPStatus
from http.client import HTTPConnection, HTTPSConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import quote

from lag import Queries

PORT = 9090
EVENTS = Path("/run/spark/events")
ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
queries = Queries(float(os.environ["MAX_LAG_SECONDS"]))


class Status(BaseHTTPRequestHandler):
    """Answers probes, the report and Prometheus."""

    def do_GET(self) -> None:
        """Answer with 503 for a problem."""
        now = time.time()
        is_judged = self.path == "/ready" or (self.path == "/alive" and queries.has_failed())
        problem = queries.problem(now) if is_judged else ""
        self.send_response_only(HTTPStatus.SERVICE_UNAVAILABLE if problem else HTTPStatus.OK)
        self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        self.end_headers()
        pages = {"/report": queries.report, "/metrics": queries.metrics}
        self.wfile.write((pages[self.path](now) if self.path in pages else problem).encode())


def follow_events() -> None:
    """Read the listener's pipe for ever. It is open for writing too, so that it does not end with a writer."""
    with os.fdopen(os.open(EVENTS, os.O_RDWR), encoding="utf-8") as pipe:
        for line in pipe:
            kind, _, event = line.partition(" ")
            try:
                queries.record(kind, json.loads(event))
            except (AttributeError, KeyError, TypeError, ValueError):
                traceback.print_exc()


def compile_listener() -> None:
    """Compile QueryEvents.java against the image's Spark."""
    javac = shutil.which("javac", path=f"{os.environ.get('JAVA_HOME', '/usr')}/bin:{os.environ['PATH']}")
    if not javac:
        sys.exit("A stream needs an image with a JDK, such as apache/spark. This one has no javac.")
    jars, source = f"{os.environ.get('SPARK_HOME', '/opt/spark')}/jars/*", Path(__file__).with_name("QueryEvents.java")
    options = ["-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", jars, "-d", "/tmp/listener"]
    subprocess.run([javac, *options, source], check=True)


def remove_leftovers() -> None:
    """Delete the executors and files of a driver that was killed. They belong to the pod, which outlives it."""
    for folder in filter(Path.is_dir, Path("/scratch").iterdir()):
        shutil.rmtree(folder, ignore_errors=True)
    context = ssl.create_default_context(cafile=ACCOUNT / "ca.crt")
    connection = HTTPSConnection("kubernetes.default.svc", context=context, timeout=30)
    pods = f"/api/v1/namespaces/{(ACCOUNT / 'namespace').read_text()}/pods"
    login = {"Authorization": f"Bearer {(ACCOUNT / 'token').read_text()}"}
    connection.request("DELETE", f"{pods}?labelSelector={quote(os.environ['EXECUTORS'])}", headers=login)
    if (answer := connection.getresponse()).status != HTTPStatus.OK:
        sys.exit(f"The former executors cannot be deleted: the API server answers {answer.status} {answer.reason}.")


def run(command: list[str]) -> int | str:
    """Run the driver; return its exit code, or why its end is a fault."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    remove_leftovers()
    compile_listener()
    EVENTS.unlink(missing_ok=True)
    os.mkfifo(EVENTS)
    for work in (follow_events, ThreadingHTTPServer(("", PORT), Status).serve_forever):
        threading.Thread(target=work, daemon=True).start()
    driver = subprocess.Popen(command)
    signal.signal(signal.SIGTERM, lambda *_: driver.terminate())
    if (code := driver.wait()) == 0:
        return "The program has ended. Make spark.streams.awaitAnyTermination() its last statement."
    return code if code > 0 else 128 - code


def ask(page: str) -> int | str:
    """Print a page, or return its problem."""
    connection = HTTPConnection("127.0.0.1", PORT, timeout=8)
    try:
        connection.request("GET", f"/{page}")
    except ConnectionRefusedError:
        return "The driver is starting."
    answer = connection.getresponse()
    text = answer.read().decode()
    if answer.status != HTTPStatus.OK:
        return text
    print(text, end="")
    return 0


if __name__ == "__main__":
    sys.exit(run(sys.argv[2:]) if sys.argv[1] == "run" else ask(sys.argv[1]))
