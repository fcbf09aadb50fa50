"""The model server as a process of this machine, installed from the package index by the chart's own script."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from anywhere.launcher.ports import is_free
from tests.charts.chart import ROOT
from tests.support.portal import free_ports
from tests.support.waiting import wait_for

FILES = ROOT / "model-server/files"
QUIET = {"MLFLOW_DISABLE_TELEMETRY": "true", "OMP_NUM_THREADS": "1", "PIP_QUIET": "1"}


class ModelNotServed(Exception):
    """The server has ended before it listened. The message is its log."""


def image_python(folder: Path) -> Path:
    """Return a Python with pip in the version of the chart's image, which `make release-test` puts on PATH."""
    subprocess.run(["python3.13", "-m", "venv", folder / "image"], check=True, timeout=120)
    return folder / "image/bin/python"


def install(folder: Path, *requirements: str) -> Path:
    """Install the server and a model's requirements, and return their Python."""
    (folder / "requirements.txt").write_text("\n".join(["mlflow==3.17.2", *requirements, ""]))
    path = f"{image_python(folder).parent}{os.pathsep}{os.environ['PATH']}"
    command = ["sh", str(FILES / "install.sh"), str(folder / "venv"), str(folder / "requirements.txt")]
    subprocess.run(command, env={**os.environ, **QUIET, "PATH": path}, check=True, timeout=900)
    return folder / "venv/bin/python"


def run_script(python: Path, *arguments: Path | str) -> None:
    """Run a script in a model's environment."""
    subprocess.run([python, "-I", *arguments], env=QUIET, check=True, timeout=900)


@contextmanager
def serving(python: Path, model: Path, counts_drift: bool = True) -> Iterator[int]:
    """Yield the port of a server of the model, named `model`, version 1.

    The next port has its metrics. Its log and its request to try are files beside the model.
    """
    port, log = free_ports(), model.with_suffix(".log")
    drift = {"enabled": counts_drift, "windowRows": 500, "windowSeconds": 0, "threshold": 0.2}
    settings = {"name": "model", "version": "1", "folder": str(model), "threads": 0, "drift": drift}
    settings |= {"metricsPort": port + 1, "exampleFile": str(model.with_suffix(".example"))}
    environment = {**QUIET, "SETTINGS": json.dumps(settings)}
    command = [str(python), "-uB", str(FILES / "serve.py"), f"--http_port={port}"]
    with log.open("w") as file, subprocess.Popen(command, env=environment, stdout=file, stderr=file) as process:
        try:
            wait_for(lambda: process.poll() is not None or not is_free(port), "the model server listens", 120)
            if process.poll() is not None:
                raise ModelNotServed(log.read_text())
            yield port
        finally:
            process.kill()
