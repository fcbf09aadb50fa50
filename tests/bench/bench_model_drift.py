"""Predictions per second of the model server while it counts drift, beside the same server that does not.

The model is a linear regression of 20 features: the cheaper the model, the larger the share of counting. Windows are as
short as they can be. The servers are processes, installed from PyPI, and get their requests in turns.
"""

from __future__ import annotations

import http.client
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path

import numpy as np

from anywhere.launcher.ports import is_free
from tests.bench.result import Result
from tests.charts.chart import REPOSITORY, ROOT
from tests.support.portal import free_ports
from tests.support.waiting import wait_for

FILES = ROOT / "model-server/files"
REQUESTS = {1: 1500, 100: 600, 1000: 200}  # by the rows of one


@contextmanager
def serving(python: Path, model: Path, counts_drift: bool) -> Iterator[http.client.HTTPConnection]:
    """Return a connection to a server of the model."""
    port = free_ports()
    drift = {"enabled": counts_drift, "windowRows": 500, "windowSeconds": 0, "threshold": 0.2}
    settings = {"name": "m", "version": "1", "folder": str(model), "threads": 0, "drift": drift, "metricsPort": 0}
    environment = {"SETTINGS": json.dumps(settings), "MLFLOW_DISABLE_TELEMETRY": "true", "OMP_NUM_THREADS": "1"}
    with subprocess.Popen([python, "-B", FILES / "serve.py", f"--http_port={port}"], env=environment) as process:
        try:
            wait_for(lambda: not is_free(port), "the model server listens", 120)
            with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
                yield connection
        finally:
            process.kill()


def rates(servers: Sequence[http.client.HTTPConnection], rows: int, requests: int) -> list[float]:
    """Return the requests per second of each server."""
    data = np.random.default_rng(1).normal(size=rows * 20).tolist()
    body = json.dumps({"inputs": [{"name": "x", "shape": [rows, 20], "datatype": "FP32", "data": data}]}).encode()
    seconds = dict.fromkeys(servers, 0.0)
    for server in [*servers] * requests:
        started = time.perf_counter()
        server.request("POST", "/v2/models/m/infer", body)
        response = server.getresponse()
        text = response.read()
        seconds[server] += time.perf_counter() - started
        assert response.status == 200, text
    return [requests / spent for spent in seconds.values()]


def compare(python: Path, model: Path) -> Iterator[Result]:
    """Yield a result for each size of request."""
    with serving(python, model, True) as counting, serving(python, model, False) as plain:
        rates([counting, plain], 1, 100)
        for rows, requests in REQUESTS.items():
            ours, peer = rates([counting, plain], rows, requests)
            name = f"drift counting, {rows} rows a request"
            yield Result(name, ours, peer, "requests/s", "≥ 0.9 of the server without it", ours >= 0.9 * peer)


def measure() -> Iterator[Result]:
    """Install the server, save a model and compare."""
    with tempfile.TemporaryDirectory() as folder:
        requirements, python = Path(folder, "requirements.txt"), Path(folder, "venv/bin/python")
        requirements.write_text("mlflow==3.17.2\nscikit-learn\nskops\n")
        path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
        environment = {**os.environ, "PATH": path, "PIP_QUIET": "1", "MLFLOW_DISABLE_TELEMETRY": "true"}
        install = ["sh", FILES / "install.sh", Path(folder, "venv"), requirements]
        for command in (install, [python, "-I", REPOSITORY / "tests/support/mlflow_models.py", folder, "sklearn"]):
            subprocess.run(command, env=environment, check=True, timeout=900)
        yield from compare(python, Path(folder, "sklearn"))
