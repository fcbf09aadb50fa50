"""Versions go from MLflow's real client through the gate to traffic; drift retrains, and no worse version stays."""

from __future__ import annotations

import json
import random
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest
from playwright.sync_api import expect

from tests.cluster.path.chaos import Api
from tests.support.browser import chromium, open_tab, seat, sign_in
from tests.support.build_sources import serving_sources
from tests.support.command_line import CommandLine

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("models"),
    pytest.mark.images("mlflow", "prometheus"),
    pytest.mark.browser,
]
# Each run registers the next versions. 2 is worse, 3 needs an input that clients do not send, 4 has the shifted data.
TRAIN = """python - <<'END'
import mlflow, numpy, pandas

MODEL = '''import mlflow
class Prices(mlflow.pyfunc.PythonModel):
    def predict(self, context, model_input, params=None):
        return model_input.to_numpy().sum(axis=1)
mlflow.models.set_model(Prices())
'''
open("/tmp/model.py", "w").write(MODEL)
RUNS = {0: [(0.8, 2, 0)], 1: [(0.85, 2, 0), (0.7, 3, 0)], 3: [(0.75, 2, 1)]}
for rmse, inputs, shift in RUNS[len(mlflow.search_model_versions())]:
    rows = numpy.random.default_rng(0).normal(size=(2000, inputs))
    data = pandas.DataFrame(rows, columns=["area", "age", "rooms"][:inputs])
    data["area"] += shift
    with mlflow.start_run():
        mlflow.log_metric("diverged", float("nan"))
        mlflow.pyfunc.log_model(
            name="model", python_model="/tmp/model.py", registered_model_name="prices", input_example=data,
            signature=mlflow.models.infer_signature(data, rows[:, 0]), pip_requirements=["humanize"],
        )
        mlflow.log_metric("rmse", rmse)
END"""
JOB = {
    "image": {"registry": "ghcr.io", "repository": "mlflow/mlflow", "tag": "v3.17.2-full"},
    "command": TRAIN,
    "retries": 0,
    "bindings": {"mlflow": "tracking-binding"},
    "env": {"MLFLOW_DISABLE_TELEMETRY": "true"},
}
SERVER = {
    "bindings": {"mlflow": "tracking-binding", "objectStore": "files-binding"},
    "promotion": {
        "model": "prices",
        "thresholds": [{"metric": "rmse", "atMost": 0.9}],
        "canary": {"percent": 30, "minutes": 0, "requests": 10},
        "retraining": {"job": "train"},
    },
    "drift": {"windowSeconds": 0},
    "service": {"type": "NodePort"},
    "networkPolicy": {"clients": "anywhere"},
}


class PriceClient:
    """Sends 100 rows four times a second, and counts the answers by version, or by status if they fail."""

    def __init__(self, address: str) -> None:
        self.address, self.shift, self.answers = address, 0, Counter[str]()

    def ask(self) -> str:
        inputs = [
            {"name": name, "shape": [100], "datatype": "FP64", "data": [random.gauss(mean, 1) for _ in range(100)]}
            for name, mean in (("area", self.shift), ("age", 0))
        ]
        try:
            response = httpx.post(self.address, json={"inputs": inputs}, timeout=30, trust_env=False)
        except httpx.TransportError as error:
            return repr(error)
        return response.json()["model_version"] if response.is_success else str(response.status_code)

    @contextmanager
    def asking(self) -> Iterator[None]:
        def repeat() -> None:
            while not done.wait(0.25):
                self.answers[self.ask()] += 1

        done = threading.Event()
        (thread := threading.Thread(target=repeat)).start()
        try:
            yield
        finally:
            done.set()
            thread.join()


@pytest.fixture
def prices(aw: CommandLine, api: Api, name: str, kubectl: Callable[..., str], tmp_path: Path) -> Iterator[str]:
    """Return the id of a gated model server, with all that it needs and one finished training."""

    def install(package: str, service: str, values: Any = None, namespace: str = name) -> str:
        return api.install(package, service, namespace=namespace, values=values or {})["id"]

    def finish(*operations: str) -> None:
        for operation in operations:
            ended = api.ended(operation, 300)
            assert ended["state"] == "succeeded", ended["error"]

    kubectl("create", "namespace", name)
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted")
    stores = install("postgresql", "runs"), install("object-store", "files")
    others = (
        install("registry", "images"),
        install("monitoring", "monitoring", {"scrape": {"seconds": 10}}, "monitoring"),
    )
    try:
        with serving_sources(tmp_path) as sources:
            sources.add_wheels("kserve==0.21.0", "fastapi<=0.168.5", "mlflow-skinny==3.17.2", "humanize")
            api.call("PUT", "organizations/home/build-settings/", sources.settings)
            finish(*stores)
            finish(
                install(
                    "mlflow", "tracking", {"bindings": {"database": "runs-binding", "objectStore": "files-binding"}}
                )
            )
            finish(install("model-server", "prices", SERVER), install("job", "train", JOB), *others)
            yield api.service("prices")["id"]
    finally:
        kubectl("delete", "namespace", "monitoring", "--ignore-not-found", check=False)


def test_the_loop_from_training_to_retraining(
    aw: CommandLine, api: Api, prices: str, name: str, kubectl: Callable[..., str], tmp_path: Path
) -> None:
    def gate() -> Any:
        return api.call("GET", f"services/{prices}/model-versions/")

    def reached(number: int, stage: str) -> Any:
        def version() -> Any:
            time.sleep(1)
            ends = (stage, "failed", "rejected", "rolled_back", "live")
            return next((one for one in gate()["results"] if one["number"] == number and one["stage"] in ends), None)

        found = aw.wait_for(version, 400, f"version {number} is {stage}")
        print(time.strftime("%X"), number, found["stage"], found["reason"], dict(client.answers))
        assert found["stage"] == stage
        return found

    def get(what: str, path: str) -> str:
        return kubectl("-n", name, "get", what, "-o", f"jsonpath={path}")

    node = get("nodes", '{.items[0].status.addresses[?(@.type=="InternalIP")].address}')
    client = PriceClient(f"http://{node}:{get('service/prices', '{.spec.ports[0].nodePort}')}/v2/models/model/infer")
    first = reached(1, "waiting")
    assert (first["metrics"], client.ask()) == ({"rmse": 0.8}, "503")
    assert "succeeded" in aw.run("runs", "list", "train").lower()
    aw.run("runs", "start", "train")
    aw.run("models", "approve", "prices", "1", "--digest", first["digest"][:12], "--wait", seconds=600)
    reached(1, "live")
    assert "@sha256:" in get("deployment/prices-version-1", "{.spec.template.spec.containers[0].image}")
    in_model = ("-n", name, "exec", "deployment/prices-version-1", "-c", "kserve", "--")
    kubectl(*in_model, "python", "-c", "import ctypes; ctypes.CDLL('libgomp.so.1')")  # LightGBM links to it
    python = aw.json("connect", "prices")["snippets"][1]["text"]
    assert "predictions" in kubectl(*in_model, "python", "-c", python)

    aw.run("models", "approve", "prices", "2", code=None)  # refused if it came after 1 went live
    assert reached(2, "rejected")["reason"] == "rmse 0.85 is worse than the live 0.8."
    with client.asking():
        reached(3, "waiting")
        assert set(client.answers) <= {"1"}
        aw.run("models", "approve", "prices", "3")
        assert "requests failed" in reached(3, "rolled_back")["reason"]
        assert not any(one["has_drifted"] for one in aw.json("models", "drift", "prices")["features"])
        assert gate()["retrainings"] == []

        client.shift = 1
        reached(4, "waiting")
        print(aw.run("models", "drift", "prices"))
        assert [one["reason"] for one in gate()["retrainings"]] == ["The inputs of prices have drifted: area."]
        _approve_in_browser(aw, prices, tmp_path)
        refused = client.answers["400"]
        reached(4, "live")
    print(aw.run("models", "list", "prices"))
    assert "rooms" in aw.run("models", "drift", "prices", "3"), "a version that was rolled back keeps its evidence"
    assert (set(client.answers), client.answers["400"]) == ({"1", "400", "4"}, refused)

    (file := tmp_path / "values.json").write_text(
        json.dumps({"models": [{"version": "2", "weight": 100, "claim": "a"}]})
    )
    assert "Promotion rules set" in aw.run("services", "change", "prices", "--values", str(file), "--json", code=4)
    alias = "import registry; print(registry.call('registered-models/alias', name='prices', alias='live-prices'))"
    command = ("-n", name, "exec", "deployment/tracking", "--", "env", "-C", "/etc/anywhere", "python", "-c", alias)
    aw.wait_for(lambda: "'version': '4'" in kubectl(*command), 60, "the alias follows")


def _approve_in_browser(aw: CommandLine, service: str, pictures: Path) -> None:
    with chromium() as browser, seat(browser, aw.portal.address) as taken:
        page = taken.open(f"/o/home/services/{service}")
        sign_in(page)
        open_tab(page, "Versions")
        expect(page.get_by_role("figure").filter(has_text="area")).to_contain_text("Drifted", timeout=60_000)
        page.screenshot(path=pictures / "versions.png", full_page=True)
        page.get_by_role("button", name="Approve version 4").click()
        page.get_by_role("dialog").get_by_role("button", name="Approve").click()
        expect(page.get_by_role("dialog")).to_have_count(0, timeout=60_000)
