"""A small app for the chart webapp, and clients that count its answers."""

import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPException

from kubernetes import client

from catalog.rules.values import overlay
from tests.cluster.charts.release import Release, eventually

# It answers /NAME with that variable, /SECONDS after that time, and /work after 1 ms of computing.
# It ends at once on SIGTERM, without draining.
PROGRAM = """
import os, signal, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

class Handler(BaseHTTPRequestHandler):
    protocol_version, wbufsize = "HTTP/1.1", -1

    def do_GET(self):
        if self.path[1:].isdigit():
            time.sleep(int(self.path[1:]))
        end = self.path == "/work" and time.thread_time() + 0.001
        while end and time.thread_time() < end:
            pass
        body = os.environ.get(self.path[1:], os.environ["VERSION"]).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *_):
        pass

assert os.environ["VERSION"] != "broken", "this version is broken"
signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", int(os.environ["PORT"])), Handler).serve_forever()
"""
APP = {
    "command": 'python -c "$PROGRAM"',
    "env": {"PROGRAM": PROGRAM},
    "health": {"path": "/"},
    "resources": {"cpu": "100m", "memory": "96Mi"},
    "service": {"type": "NodePort"},
    "networkPolicy": {"clients": "anywhere"},
}


def version(name: str, *more: dict) -> dict:
    """Return the values of the app that answers with this name."""
    return overlay([APP, {"env": {"VERSION": name}}, *more])


def address(app: Release) -> tuple[str, int]:
    """Return a node's address and the node port of a release."""
    return app.machine(), app.api.read_namespaced_service(app.name, app.namespace).spec.ports[0].node_port


def send(connection: HTTPConnection, path: str = "/", **headers: str) -> str:
    """Return the body of a 200, or else the status or error. It is a POST, which no proxy repeats."""
    try:
        connection.request("POST", path, headers=headers)
        response = connection.getresponse()
        body = response.read().decode()
    except (OSError, HTTPException) as error:
        connection.close()
        return repr(error)
    return body if response.status == 200 else str(response.status)


def ask(where: tuple[str, int], path: str = "/", **headers: str) -> str:
    """Send one request over a new connection."""
    with closing(HTTPConnection(*where, timeout=90)) as connection:
        return send(connection, path, **headers)


@contextmanager
def traffic(where: tuple[str, int], keep_alive: bool) -> Iterator[Counter[str]]:
    """Send requests while the block runs, and count the answers."""
    answers, done = Counter[str](), threading.Event()

    def run() -> None:
        with closing(HTTPConnection(*where, timeout=30)) as connection:
            while not done.wait(0.01):
                answers[send(connection) if keep_alive else ask(where)] += 1

    thread = threading.Thread(target=run)
    thread.start()
    try:
        yield answers
    finally:
        done.set()
        thread.join()


def replicas(app: Release) -> int:
    """Return how many web pods are requested."""
    return client.AppsV1Api(app.api.api_client).read_namespaced_deployment(app.name, app.namespace).spec.replicas


def wait_until_asleep(app: Release) -> None:
    """Wait until the app is scaled to zero and no router knows a pod; the last one may still be stopping."""
    routers = [(pod.status.pod_ip, 8080) for pod in app.staying("router")]
    probe = {"User-Agent": "kube-probe/1.36"}
    eventually(lambda: all(ask(router, **probe) == "" for router in routers), "it sleeps", 90)
    assert replicas(app) == 0
