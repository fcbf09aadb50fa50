"""MLflow models on a real cluster that has no MLflow server. The tests run in order on one release."""

import re
from collections.abc import Callable, Iterator
from urllib.parse import urlsplit

import numpy as np
import pytest
import tritonclient.http as triton

from tests.charts.chart import REPOSITORY
from tests.cluster.charts import model_client
from tests.cluster.charts.model_client import MODEL, Client
from tests.cluster.charts.prometheus_client import Prometheus, alerts, hasty, panels
from tests.cluster.charts.release import Release, eventually
from tests.support.build_sources import serving_sources

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("model-servers"),
    pytest.mark.images("prometheus", "model-runtime", "tensorflow"),
]
RUNTIME = "anywhere/model-runtime"
SAVE = (REPOSITORY / "tests/support/mlflow_models.py").read_text()
SMALL = {
    "modelName": MODEL, "drift": {"windowSeconds": 0}, "resources": {"cpu": "100m"},
    "service": {"type": "NodePort"}, "networkPolicy": {"clients": "anywhere"},
}  # fmt: skip


def entry(flavour: str, weight: int = 0, tag: str = "1") -> dict:
    """Return a version that is named as its flavour; without a tag, it has no image."""
    image = {"image": {"repository": RUNTIME, "tag": tag}} if tag else {}
    return {"version": flavour, "weight": weight, "format": "mlflow", "claim": "trained", "path": flavour, **image}


def request(rows: np.ndarray) -> dict:
    """Return the request for these rows."""
    return {"inputs": [{"name": "x", "shape": rows.shape, "datatype": "FP64", "data": rows.ravel().tolist()}]}


def save_keras(models: Release, index: str) -> None:
    """Save the Keras model to the claim, in an image that has TensorFlow but not MLflow."""
    pip = f"pip install -q --no-compile -t /tmp/lib -i {index} --trusted-host {urlsplit(index).netloc}"
    prelude = f"import os, sys; os.system('{pip} mlflow-skinny pandas scipy'); sys.path.append('/tmp/lib')\n"
    model_client.run_on_claim(
        models, "keras", "docker.io/library/python:3.13-tensorflow", prelude + SAVE, "/claim", "keras"
    )


def serve(models: Release, *more: dict, **values: object) -> Client:
    """Serve the table with all weight, and these versions; return a client once only the new router is left."""
    models.bring_up({**SMALL, "models": [entry("table", 100), *more], **values})
    eventually(lambda: len(models.pods()) == 1, "the former router is gone", 60)
    return Client(model_client.address(models))


@pytest.fixture(scope="module")
def models(release: Callable[[str, str], Release]) -> Release:
    """Return a release without a version, beside a claim with models."""
    made = release("model-server", "model-server")
    made.bring_up({**SMALL, "models": []}, seconds=120)
    model_client.create_claim(made)
    model_client.run_on_claim(made, "save", f"docker.io/{RUNTIME}:1", SAVE, "/claim", "sklearn", "table", "onnx")
    return made


@pytest.fixture(scope="module")
def index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Return a package index with the server and the requirements of the models."""
    with serving_sources(tmp_path_factory.mktemp("index")) as sources:
        sources.add_wheels(
            "--platform=manylinux_2_27_x86_64", "--platform=manylinux2010_x86_64", "tensorflow-cpu==2.22.*"
        )
        model_client.fill_index(sources, "scikit-learn==1.10.0", "skops", "numpy==2.4.*")
        yield sources.address


def test_a_service_without_a_version_answers_503(models: Release) -> None:
    assert Client(model_client.address(models)).status(f"/v2/models/{MODEL}/infer", {}) == 503
    models.test()


def test_models_answer_with_their_own_requirements(models: Release, index: str) -> None:
    client = serve(models, entry("onnx"), entry("sklearn", tag=""), pip={"index": index})
    for version in ("table", "onnx", "sklearn"):
        assert client.infer(version, request(np.ones((1, 20)))) == (version, [pytest.approx(11, abs=1e-3)])
        assert client.status(f"/v2/models/{MODEL}/versions/{version}/infer", model_client.REQUEST) == 400
    pod = models.pods("version-sklearn")[0].metadata.name
    assert "pandas-2" not in models.execute(pod, "sh", "-c", "ls /mnt/work/venv/lib/*/site-packages")
    given = triton.InferInput("x", [1, 20], "FP32").set_data_from_numpy(np.ones((1, 20), "float32"))
    with triton.InferenceServerClient(client.base.removeprefix("http://")) as binary:
        assert binary.infer(MODEL, [given], model_version="onnx").as_numpy("y").tolist() == [[11]]


def test_shifted_inputs_alert_after_two_windows_and_100_clean_ones_never(models: Release) -> None:
    prometheus, random = Prometheus(models.api, models.namespace), np.random.default_rng(1)
    prometheus.start([hasty(alerts(models))])
    client = Client(model_client.address(models))

    def drifted_after_a_window(shift: float) -> dict[str, str]:
        client.infer(body=request(random.normal(size=(500, 20)) + shift * np.eye(20)[5]))
        return dict(re.findall(r'model_drift_windows{feature="(\w+)".* ([1-9])', models.numbers("version-table", 8082)))

    assert [drifted_after_a_window(0) for _ in range(100)] == [{}] * 100
    assert drifted_after_a_window(1) == {"x5": "1"}
    eventually(lambda: prometheus.series("model_drift_windows == 1"), "the first window is scraped", 60)
    assert not prometheus.series('ALERTS{alertname=~".*Drift"}')
    assert drifted_after_a_window(1) == {"x5": "2"}
    eventually(lambda: prometheus.firing() == {"ModelInputsDrift"}, "the alert fires", 60)
    assert not models.without_numbers(models.numbers("version-table", 8082))
    assert [query for query in panels(models.name, models.namespace) if not prometheus.series(query)] == []


def test_a_keras_model_answers(models: Release, index: str) -> None:
    save_keras(models, index)
    client = serve(models, {**entry("keras", tag=""), "memory": "1536Mi"}, pip={"index": index})
    assert client.infer("keras", request(np.ones((1, 20)))) == ("keras", [pytest.approx(11)])
    assert "model_training_share{" in models.numbers("version-keras", 8082)


def test_a_model_with_another_digest_does_not_start_and_gets_no_request(models: Release) -> None:
    changed = {**entry("onnx", 100), "version": "changed", "sha256": "0" * 64}
    assert models.apply({**SMALL, "models": [entry("table"), changed]}).returncode == 0
    statuses = lambda: str([pod.status.to_dict() for pod in models.pods("version-changed")])  # noqa: E731
    eventually(lambda: "Cannot use the model: its SHA-256" in statuses(), "the model is refused", 90)
    assert Client(model_client.address(models)).infer(body=request(np.ones((1, 20))))[0] == "table"
