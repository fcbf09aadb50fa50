"""Models to serve, and a real client outside the cluster that asks for predictions in the V2 protocol."""

import base64
import json
import logging
import re
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

import httpx2 as httpx
from kubernetes import client

from tests.charts.chart import ROOT
from tests.cluster.charts.ledger import Report, keep
from tests.cluster.charts.release import Release, eventually
from tests.support.build_sources import BuildSources

logging.getLogger("httpx2").setLevel(logging.WARNING)  # otherwise it logs each of thousands of requests
MODEL = "plane"
IMAGE = "docker.io/seldonio/mlserver:1.7.1"
SEEN = "Seen-By"
REPEATS = 3
TRIES = 20  # for one connection
REQUEST = {"inputs": [{"name": "x", "shape": [1, 2], "datatype": "FP64", "data": [1.0, 1.0]}]}
UNMADE = (httpx.ConnectError, httpx.ConnectTimeout)
# The predictions for [1, 1]: the model of version V returns V + 10 V.
ANSWERS = {"1": 11.0, "2": 22.0}
TRAIN = """
import base64, io, os, joblib
from sklearn.linear_model import LinearRegression

for version in (1, 2):
    model = LinearRegression().fit([[0.0, 0.0], [1.0, 0.0], [0.0, 1.0]], [0.0, version, version * 10.0])
    os.makedirs(f"/claim/{version}", exist_ok=True)
    joblib.dump(model, f"/claim/{version}/model.joblib")
    print(version, base64.b64encode(open(f"/claim/{version}/model.joblib", "rb").read()).decode())
"""
RULES = """
import numpy
from mlserver import MLModel
from mlserver.codecs import NumpyCodec
from mlserver.types import InferenceResponse


class Rules(MLModel):
    async def load(self):
        self.factor = self.settings.parameters.extra["factor"]
        return True

    async def predict(self, payload):
        given = NumpyCodec.decode_input(payload.inputs[0])
        output = NumpyCodec.encode_output("y", given.sum(axis=1) * self.factor)
        return InferenceResponse(model_name=self.name, model_version=self.version, outputs=[output])
"""


def train(release: Release, image: str, more: str = "") -> dict[str, bytes]:
    """Train the two models with the server image's libraries, store them in the claim "trained" and return them.

    `more` is a program that adds files to the claim, mounted at /claim.
    """
    create_claim(release)
    logs = run_on_claim(release, "train", image, TRAIN + more)
    return {version: base64.b64decode(text) for version, text in (line.split() for line in logs.splitlines())}


def create_claim(release: Release) -> None:
    """Create the claim "trained"."""
    claim = {
        "metadata": {"name": "trained"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "16Mi"}}},
    }
    release.api.create_namespaced_persistent_volume_claim(release.namespace, claim)


def run_on_claim(release: Release, name: str, image: str, *program: str) -> str:
    """Run a Python program with its arguments in a pod that has the claim at /claim, and return its output."""
    ids = {"runAsNonRoot": True, "runAsUser": 1000, "fsGroup": 1000, "seccompProfile": {"type": "RuntimeDefault"}}
    container = {
        "name": "train", "image": image, "command": ["python", "-c", *program],
        "env": [{"name": "MLFLOW_DISABLE_TELEMETRY", "value": "true"}, {"name": "HOME", "value": "/tmp"}],
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
        "volumeMounts": [{"name": "claim", "mountPath": "/claim"}],
    }  # fmt: skip
    volumes = [{"name": "claim", "persistentVolumeClaim": {"claimName": "trained"}}]
    pod = {
        "metadata": {"name": name},
        "spec": {"restartPolicy": "Never", "securityContext": ids, "containers": [container], "volumes": volumes},
    }
    release.api.create_namespaced_pod(release.namespace, pod)
    read = lambda: release.api.read_namespaced_pod(name, release.namespace)  # noqa: E731
    eventually(lambda: read().status.phase in ("Succeeded", "Failed"), "the models are trained", 300)
    logs = release.api.read_namespaced_pod_log(name, release.namespace)
    assert read().status.phase == "Succeeded", logs
    return logs


def fill_index(sources: BuildSources, *requirements: str) -> None:
    """Make the sources a package index with the server, these requirements and the wheels that they have already."""
    sources.add_wheels(*re.findall(r"\w+[<=]=[\d.]+", (ROOT / "model-server/files/install.sh").read_text()))
    sources.add_wheels("mlflow-skinny==3.17.2", "pandas>=3", *requirements)
    for name in {wheel.name.partition("-")[0].lower() for wheel in (sources.root / "wheels").iterdir()}:
        (sources.root / re.sub("[_.]", "-", name)).symlink_to("wheels")


def address(release: Release, node: str = "") -> str:
    """Return the endpoint's external address: a node port on the given node, by default the first."""
    service = release.api.read_namespaced_service(release.name, release.namespace)
    return f"http://{release.machine(node)}:{service.spec.ports[0].node_port}"


@dataclass
class Client:
    """A client of the endpoint; it keeps connections alive as long as the server allows, and does not retry.

    With `again` it retries as a client with idempotent requests may: a connection that is not established within a
    second is retried before anything is sent (`reconnected`), and a request whose connection breaks, or that gets no
    response within `patience` seconds, is retried up to three times (`repeated`). Any response is final; a 504
    for a request from before `cut_at` is kept in `in_transit`, not in `failures`.
    """

    base: str
    again: bool = False
    patience: float = 60.0
    answers: dict[str, float] = field(default_factory=ANSWERS.copy)
    answered: Counter = field(default_factory=Counter)
    failures: list[str] = field(default_factory=list)
    repeated: list[str] = field(default_factory=list)
    in_transit: list[str] = field(default_factory=list)
    cut_at: float = 0.0  # when a machine had lost its power
    reconnected: int = 0
    longest: float = 0.0
    _over: threading.Event = field(default_factory=threading.Event)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def __post_init__(self) -> None:
        """Open the connections and wait until a router responds."""
        self.http = httpx.Client(timeout=httpx.Timeout(self.patience, connect=1 if self.again else 60))
        eventually(self.reached, "the machine leads to the endpoint", 60)

    def reached(self) -> bool:
        """Return whether a router responds; a node may learn of the router later than the test does."""
        try:
            return self.http.get(f"{self.base}/-/healthy").status_code == 200
        except httpx.TransportError:
            return False

    def infer(self, version: str = "", body: object = REQUEST, **headers: str) -> tuple[str, list]:
        """Return the version that answered and its output."""
        path = f"/v2/models/{MODEL}{f'/versions/{version}' if version else ''}/infer"
        answer = self._made(path, json=body, headers=headers)
        assert answer.status_code == 200, f"{answer.status_code} {answer.text[:200]}"
        result = answer.json()
        return result["model_version"], result["outputs"][0]["data"]

    def servers(self, requests: int = 30) -> set[str]:
        """Return the server versions that answer this many requests."""
        return {self.http.get(f"{self.base}/v2").json()["version"] for _ in range(requests)}

    def status(self, path: str, body: object = None) -> int:
        """Return the status code of the endpoint's response."""
        method = "GET" if body is None else "POST"
        return self.http.request(method, self.base + path, content=None if body is None else json.dumps(body),
                                 headers={"Content-Type": "application/json"}).status_code  # fmt: skip

    def share(self, requests: int, **headers: str) -> Counter:
        """Return how many of the requests each version answered; assert that each prediction matches its version."""
        found: Counter = Counter()
        for _ in range(requests):
            version, data = self.infer(**headers)
            assert abs(data[0] - self.answers[version]) < 1e-6, (version, data)
            found[version] += 1
        return found

    @contextmanager
    def asking(self, threads: int = 2, between: float = 0.05) -> Iterator[Client]:
        """Send requests from several threads while the block runs."""
        running = [threading.Thread(target=self._on, args=(between,), daemon=True) for _ in range(threads)]
        for thread in running:
            thread.start()
        try:
            self.wait_for(20)
            yield self
            self.wait_for(20)
        finally:
            self._over.set()
            for thread in running:
                thread.join(90)

    def wait_for(self, more: int, seconds: float = 120) -> None:
        """Wait until this many more requests are answered."""
        goal = self.answered.total() + more
        eventually(lambda: self.answered.total() >= goal, f"{more} more answers; {self.failures[-1:]}", seconds)

    def report(self, what: str, seconds: float | None = None) -> Report:
        """Return the report of the requests: each either got the right answer or counts as failed."""
        tried = (len(self.repeated), self.reconnected) if self.again else (None, None)
        report = Report(what, self.answered.total(), len(self.failures), None, None, self.longest, seconds, *tried)
        keep(report)
        return report

    def _made(self, path: str, **request: object) -> httpx.Response:
        """Return the response to a request; with `again`, retry the request if its connection breaks."""
        for _ in range(REPEATS if self.again else 0):
            try:
                return self._post(path, **request)
            except UNMADE:
                raise
            except httpx.TransportError as error:
                with self._lock:
                    self.repeated.append(f"{type(error).__name__}: {error}")
        return self._post(path, **request)

    def _post(self, path: str, **request: object) -> httpx.Response:
        """Return the response to one request; with `again`, retry a failed connection attempt."""
        for _ in range(TRIES - 1 if self.again else 0):
            try:
                return self.http.post(self.base + path, **request)
            except UNMADE:
                with self._lock:
                    self.reconnected += 1
                time.sleep(0.1)
        return self.http.post(self.base + path, **request)

    def _on(self, between: float) -> None:
        last = time.monotonic()
        while not self._over.is_set():
            begun = time.monotonic()
            try:
                found = self.share(1)
            except (AssertionError, httpx.HTTPError, KeyError, ValueError) as error:
                if begun < self.cut_at and str(error).startswith("504"):
                    self.in_transit.append(str(error))
                    last = time.monotonic()
                    continue
                with self._lock:
                    self.failures.append(f"{type(error).__name__}: {error}")
                time.sleep(0.2)
                continue
            now = time.monotonic()
            with self._lock:
                self.answered += found
                self.longest = max(self.longest, now - last)
            last = now
            time.sleep(between)


def deployment(release: Release, version: str) -> client.V1Deployment:
    """Return the Deployment of a version."""
    return client.AppsV1Api(release.api.api_client).read_namespaced_deployment(
        f"{release.name}-version-{version}", release.namespace
    )
