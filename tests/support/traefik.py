"""Traefik as the controller of a cluster's Gateways and Ingresses: it runs on this machine, which reaches the pods."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

CONTROLLER = "traefik.io/gateway-controller"
INGRESS_CONTROLLER = "traefik.io/ingress-controller"


@contextmanager
def traefik(kubeconfig: str, folder: Path, *options: str) -> Iterator[None]:
    """Run Traefik for the cluster with these options; its log is in the folder."""
    program = shutil.which("traefik")
    assert program, "These tests need the program traefik on PATH."
    command = [program, "--global.checknewversion=false", "--log.level=INFO", *options]
    with (folder / "traefik.log").open("w") as log:
        process = subprocess.Popen(
            command, stdout=log, stderr=log, env={**os.environ, "KUBECONFIG": kubeconfig}, cwd=folder
        )
        try:
            yield
        finally:
            process.terminate()
            process.wait(30)
