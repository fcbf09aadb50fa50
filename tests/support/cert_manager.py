"""The controller of cert-manager for a cluster: it runs on this machine, without its webhook."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.definitions import Kubectl, defined, definition

PROGRAM = "cert-manager-controller"  # cmd/controller of its source
KINDS = (
    definition("cert-manager.io", "Issuer", "issuers"),
    definition("cert-manager.io", "ClusterIssuer", "clusterissuers", "Cluster"),
    definition("cert-manager.io", "Certificate", "certificates"),
    definition("cert-manager.io", "CertificateRequest", "certificaterequests"),
    definition("acme.cert-manager.io", "Order", "orders"),
    definition("acme.cert-manager.io", "Challenge", "challenges"),
)


@contextmanager
def cert_manager(kubectl: Kubectl, kubeconfig: str, namespace: str, folder: Path) -> Iterator[None]:
    """Run the controller for the cluster; ClusterIssuers' Secrets are in `namespace`, the log is in `folder`."""
    program = shutil.which(PROGRAM)
    assert program, f"This test needs the program {PROGRAM} on PATH."
    command = [
        program, f"--kubeconfig={kubeconfig}", f"--cluster-resource-namespace={namespace}", "--leader-elect=false",
        "--metrics-listen-address=127.0.0.1:0", "--internal-healthz-listen-address=127.0.0.1:0",
        "--cluster-issuer-ambient-credentials=false",
    ]  # fmt: skip
    with defined(kubectl, KINDS), (folder / "cert-manager.log").open("w") as log:
        process = subprocess.Popen(command, stdout=log, stderr=log, cwd=folder)
        try:
            yield
        finally:
            process.terminate()
            process.wait(30)
