"""Give HAProxy the app's ready pods, wake the app for a request, and scale it to zero when all routers are idle.

    activator.py DEPLOYMENT SERVICE_OF_PODS SERVICE_OF_ROUTERS

No request passes through this process. The settings are in the Deployment's annotation anywhere/sleep.
"""

import json
import os
import re
import signal
import socket
import ssl
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

ACCOUNT, RUN = Path("/var/run/secrets/kubernetes.io/serviceaccount"), Path("/run/router")
FAILURES = (OSError, HTTPException, ValueError)
CHANGE_SECONDS = 60  # how long an app that was woken for a change waits for it
Object = dict[str, Any]


@contextmanager
def kubernetes(path: str, patch: Object | None = None, timeout: int = 5) -> Iterator[HTTPResponse]:
    """Yield the API server's response; raise OSError for a refusal."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(ACCOUNT / "ca.crt")
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])
    token = (ACCOUNT / "token").read_text()
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/merge-patch+json"}
    with closing(HTTPSConnection(host, port, timeout=timeout, context=context)) as connection:
        connection.request("PATCH" if patch else "GET", path, patch and json.dumps(patch), headers)
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(f"the API server answered {response.status} {response.reason}")
        yield response


def haproxy(command: str) -> str:
    """Return the output of a command of HAProxy's runtime API."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(5)
        connection.connect(str(RUN / "haproxy.sock"))
        connection.sendall(f"{command}\n".encode())
        with connection.makefile() as output:
            return output.read()


class Informer:
    """Objects by name, kept current; the last known ones while the API server is away."""

    def __init__(self, path: str, changed: threading.Event, **selector: str) -> None:
        self.path, self.changed = f"{path}?{urlencode(selector)}", changed
        self.objects: dict[str, Object] = {}
        self.listed = threading.Event()
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self) -> None:
        while True:
            try:
                self._follow()
            except FAILURES as error:
                print(f"Cannot watch {self.path}: {error}")
                time.sleep(1)

    def _follow(self) -> None:
        with kubernetes(self.path) as response:
            listing = json.load(response)
        self.objects = {item["metadata"]["name"]: item for item in listing["items"]}
        self.listed.set()
        self.changed.set()
        query = f"watch=1&timeoutSeconds=30&resourceVersion={listing['metadata']['resourceVersion']}"
        with kubernetes(f"{self.path}&{query}", timeout=35) as response:
            for event in map(json.loads, response):
                if event["type"] == "ERROR":
                    raise OSError(event["object"].get("message"))
                name = event["object"]["metadata"]["name"]
                others = {key: item for key, item in self.objects.items() if key != name}
                self.objects = others if event["type"] == "DELETED" else {**others, name: event["object"]}
                self.changed.set()


def route_to(addresses: set[str]) -> None:
    """Send new requests only to these servers. HAProxy refuses to delete a server until its requests have ended."""
    rows = [line.split() for line in haproxy("show servers state app").splitlines()[2:] if line]
    known, enabled = {row[3] for row in rows}, {row[3] for row in rows if row[6] == "0"}
    for address in addresses - known:
        haproxy(f"add server app/{address} {address}")
    for address in addresses - enabled:
        haproxy(f"enable server app/{address}")
    for address in known - addresses:
        haproxy(f"disable server app/{address}; del server app/{address}")


def is_rolled_out(deployment: Object) -> bool:
    """Return whether all pods are available and of the newest version."""
    status = deployment.get("status", {})
    counts = {status.get(key, 0) for key in ("replicas", "updatedReplicas", "availableReplicas")}
    is_observed = status.get("observedGeneration") == deployment["metadata"]["generation"]
    return is_observed and counts == {deployment["spec"]["replicas"]}


def idle_seconds_of(router: str) -> float:
    """Return how long a router has had no request; one that does not answer may have some."""
    host, _, port = router.rpartition(":")
    try:
        with closing(HTTPConnection(host, int(port), timeout=1)) as connection:
            connection.request("GET", "/idle")
            return float(connection.getresponse().read())
    except FAILURES:
        return 0


class Activator:
    """The control loop of one router."""

    def __init__(self, app: str, pods: str, routers: str) -> None:
        namespace = (ACCOUNT / "namespace").read_text()
        self.app, self.pods, self.routers = app, pods, routers
        self.path = f"/apis/apps/v1/namespaces/{namespace}/deployments"
        self.changed, self.stopping, self.lock = threading.Event(), threading.Event(), threading.Lock()
        self.deployments = Informer(self.path, self.changed, fieldSelector=f"metadata.name={app}")
        self.slices = Informer(
            f"/apis/discovery.k8s.io/v1/namespaces/{namespace}/endpointslices",
            self.changed,
            labelSelector=f"kubernetes.io/service-name in ({pods},{routers})",
        )
        self.requests, self.active_at, self.expects_change_until = 0, time.monotonic(), 0.0
        self.template: Object = {}
        self.applied: Object = {}

    def addresses(self, service: str) -> set[str]:
        """Return HOST:PORT of the ready endpoints of a Service."""
        return {
            f"{endpoint['addresses'][0]}:{port['port']}"
            for item in self.slices.objects.values()
            if item["metadata"]["labels"]["kubernetes.io/service-name"] == service
            for endpoint in item.get("endpoints") or []
            if endpoint["conditions"].get("ready")
            for port in item.get("ports") or []
        }

    def observe(self) -> bool:
        """Note the requests since the last call; return whether the app is needed right now."""
        with self.lock:
            counters = dict(re.findall(r"(conn_cur|http_req_cnt)=(\d+)", haproxy("show table app")))
            requests = int(counters.get("http_req_cnt", 0))
            is_needed = int(counters.get("conn_cur", 0)) > 0 or time.monotonic() < self.expects_change_until
            if is_needed or requests != self.requests:
                self.requests, self.active_at = requests, time.monotonic()
            return is_needed

    def replicas(self, deployment: Object, is_needed: bool) -> int:
        """Return how many pods the app should have."""
        annotations, current = deployment["metadata"].get("annotations", {}), deployment["spec"]["replicas"]
        if "anywhere/sleep" not in annotations or "anywhere/resume" in annotations:  # the latter: it is suspended
            return current
        sleep = json.loads(annotations["anywhere/sleep"])
        if current == 0:
            return sleep["replicas"] if is_needed else 0
        if not is_rolled_out(deployment):  # after a sleep only the new version would start, which may be broken
            self.active_at = time.monotonic()
        if time.monotonic() - self.active_at >= sleep["idleSeconds"]:
            if all(idle_seconds_of(router) >= sleep["idleSeconds"] for router in self.addresses(self.routers)):
                return 0
        if sleep["autoscaled"] or sleep == self.applied:
            self.applied = sleep
            return current
        # A new number is set once, so that the activator never fights an autoscaler that is not the chart's.
        wanted = sleep["replicas"] if self.applied else max(current, sleep["replicas"])
        if wanted == current:
            self.applied = sleep
        return wanted

    def reconcile(self) -> None:
        """Update the servers and the number of pods."""
        pods, deployment = self.addresses(self.pods), self.deployments.objects.get(self.app)
        route_to(pods)
        is_needed = self.observe()
        if is_needed and not pods:
            (RUN / "holding").touch()
        else:
            (RUN / "holding").unlink(missing_ok=True)
        if deployment is None:
            return
        if deployment["spec"]["template"] != self.template:
            self.template, self.expects_change_until = deployment["spec"]["template"], 0
        if pods or deployment["spec"]["replicas"] == 0:  # while it wakes, a load balancer's probe must still pass
            haproxy(f"experimental-mode on; set var proc.asleep int({int(deployment['spec']['replicas'] == 0)})")
        replicas = self.replicas(deployment, is_needed)
        if replicas != deployment["spec"]["replicas"]:
            # The version makes it fail if another router, a deployment or a suspension came first.
            version = {"resourceVersion": deployment["metadata"]["resourceVersion"]}
            patch = {"metadata": version, "spec": {"replicas": replicas}}
            with kubernetes(f"{self.path}/{self.app}/scale?fieldManager=anywhere-activator", patch):
                print(f"Scaled {self.app} to {replicas}.")

    def run(self) -> None:
        """Reconcile until the pod stops and HAProxy has ended."""
        while True:
            self.changed.clear()
            try:
                self.reconcile()
                self.changed.wait(1 if self.addresses(self.pods) else 0.1)
            except FAILURES as error:
                if self.stopping.is_set() and isinstance(error, ConnectionRefusedError | FileNotFoundError):
                    (RUN / "holding").unlink(missing_ok=True)
                    return
                print(f"Trying again: {error}")
                self.changed.wait(1)


class ActivatorHandler(BaseHTTPRequestHandler):
    """GET /idle for the other routers, POST /wake before a change."""

    activator: Activator
    timeout = 5

    def do_GET(self) -> None:
        """Answer with the seconds since the last request."""
        try:
            self.activator.observe()
        except OSError:
            self._answer(503)
        else:
            self._answer(200, str(time.monotonic() - self.activator.active_at))

    def do_POST(self) -> None:
        """Wake the app; answer with 200 once it has a pod."""
        self.activator.expects_change_until = time.monotonic() + CHANGE_SECONDS
        deployment = self.activator.deployments.objects.get(self.activator.app)
        self._answer(
            200 if deployment and deployment["spec"]["replicas"] and deployment["status"].get("replicas") else 503
        )

    def _answer(self, status: int, text: str = "") -> None:
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(text.encode())


if __name__ == "__main__":
    activator = ActivatorHandler.activator = Activator(*sys.argv[1:])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    activator.slices.listed.wait()
    activator.deployments.listed.wait()
    signal.signal(signal.SIGTERM, lambda *_: activator.stopping.set())
    threading.Thread(target=ThreadingHTTPServer(("", 8081), ActivatorHandler).serve_forever, daemon=True).start()
    activator.run()
