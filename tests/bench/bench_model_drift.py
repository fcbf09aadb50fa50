"""Predictions per second of the model server while it counts drift, beside the same server that does not.

The model is a linear regression of 20 features: the cheaper the model, the larger the share of counting. Windows are as
short as they can be. The servers are processes, installed from PyPI, and get their requests in turns.
"""

from __future__ import annotations

import http.client
import json
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path

import numpy as np

from tests.bench.result import Result
from tests.charts.chart import REPOSITORY
from tests.support.model_processes import install, run_script, serving

REQUESTS = {1: 1500, 100: 600, 1000: 200}  # by the rows of one


@contextmanager
def connected(python: Path, model: Path, counts_drift: bool) -> Iterator[http.client.HTTPConnection]:
    """Return a connection to a server of the model."""
    with (
        serving(python, model, counts_drift) as port,
        closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection,
    ):
        yield connection


def rates(servers: Sequence[http.client.HTTPConnection], rows: int, requests: int) -> list[float]:
    """Return the requests per second of each server."""
    data = np.random.default_rng(1).normal(size=rows * 20).tolist()
    body = json.dumps({"inputs": [{"name": "x", "shape": [rows, 20], "datatype": "FP32", "data": data}]}).encode()
    seconds = dict.fromkeys(servers, 0.0)
    for server in [*servers] * requests:
        started = time.perf_counter()
        server.request("POST", "/v2/models/model/infer", body)
        response = server.getresponse()
        text = response.read()
        seconds[server] += time.perf_counter() - started
        assert response.status == 200, text
    return [requests / spent for spent in seconds.values()]


def compare(python: Path, model: Path) -> Iterator[Result]:
    """Yield a result for each size of request."""
    with connected(python, model, True) as counting, connected(python, model, False) as plain:
        rates([counting, plain], 1, 100)
        for rows, requests in REQUESTS.items():
            ours, peer = rates([counting, plain], rows, requests)
            name = f"drift counting, {rows} rows a request"
            yield Result(name, ours, peer, "requests/s", "≥ 0.9 of the server without it", ours >= 0.9 * peer)


def measure() -> Iterator[Result]:
    """Install the server, save a model and compare."""
    with tempfile.TemporaryDirectory() as folder:
        python = install(Path(folder), "scikit-learn", "skops")
        run_script(python, REPOSITORY / "tests/support/mlflow_models.py", folder, "sklearn")
        yield from compare(python, Path(folder, "sklearn"))
