"""Tests of a cluster's monitoring under a domain with a certificate, with Traefik as the ingress controller."""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.cluster.path.chaos import Api
from tests.support.cert_manager import PROGRAM, cert_manager
from tests.support.command_line import CommandLine
from tests.support.odd_server import make_certificates
from tests.support.portal import free_ports
from tests.support.traefik import INGRESS_CONTROLLER, traefik

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("monitoring"),
    pytest.mark.images("prometheus"),
    pytest.mark.alone,
]
Kubectl = Callable[..., str]


@pytest.fixture
def name(kubectl: Kubectl) -> Iterator[str]:
    """Return the name of the service and of its namespace, the only one in which monitoring is installed."""
    kubectl("delete", "namespace", "monitoring", "--ignore-not-found")
    yield "monitoring"
    kubectl("delete", "namespace", "monitoring", "--ignore-not-found")


@pytest.fixture
def port(aw: CommandLine, kubectl: Kubectl, kubeconfig: str, name: str, tmp_path: Path) -> Iterator[int]:
    """Return Traefik's HTTPS port for the Ingresses of the class named after the service."""
    number = free_ports()
    made = {
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": name},
        "spec": {"controller": INGRESS_CONTROLLER},
    }  # fmt: skip
    kubectl("apply", "-f", "-", stdin=json.dumps(made))
    options = [
        f"--entrypoints.web.address=127.0.0.1:{number}", "--entrypoints.web.http.tls=true",
        "--providers.kubernetesingress", f"--providers.kubernetesingress.ingressclass={name}",
        "--providers.kubernetesingress.ingressendpoint.ip=127.0.0.1",
    ]  # fmt: skip
    try:
        with traefik(kubeconfig, tmp_path, *options):
            yield number
    finally:
        kubectl("delete", "ingressclass", name)
        # Otherwise the portal would use it as the cluster's monitoring in later tests.
        aw.run("services", "uninstall", name, "--delete-data", "--confirm", name, "--wait", code=None)


def install(aw: CommandLine, api: Api, name: str) -> None:
    """Install the monitoring with the ingress class of its name."""
    [cluster] = [one["id"] for one in aw.json("clusters", "list") if one["name"] == "real"]
    api.ended(api.call("POST", f"clusters/{cluster}/refresh/")["id"], 120)  # the ingress class is new
    known = ("--set", f"ingress.className={name}")
    aw.json("install", "monitoring", name, "--cluster", "real", "--namespace", name, *known, "--wait", seconds=400)


def page(host: str, port: int, folder: Path) -> str:
    """Return the page served for the host; "" unless its certificate is signed by the folder's authority.pem."""
    trusting = ("--cacert", str(folder / "authority.pem"), "--connect-to", f"{host}:443:127.0.0.1:{port}")
    command = ["curl", "-sSL", *trusting, f"https://{host}/"]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def test_the_monitoring_answers_by_https_after_a_warning(
    aw: CommandLine, api: Api, kubectl: Kubectl, name: str, port: int, tmp_path: Path
) -> None:
    host = f"{name}.test"
    install(aw, api, name)
    authority, pair = make_certificates(tmp_path, host)
    (tmp_path / "authority.pem").write_bytes(authority)
    kubectl("-n", name, "create", "secret", "tls", "web", f"--cert={pair}", f"--key={pair}")

    plan = aw.json("services", "share", name, host, "--tls-secret", "web", "--dry-run")
    assert [one["code"] for one in plan["warnings"]] == ["preflight.open_to_all"]
    aw.json("services", "share", name, host, "--tls-secret", "web", "--wait")
    shown = aw.wait_for(lambda: (found := aw.json("services", "share", name))["records"] and found)
    assert shown["records"] == [{"type": "A", "name": host, "value": "127.0.0.1"}]
    url = f"https://{host}/"
    assert url in aw.run("services", "share", name)
    assert aw.wait_for(lambda: "Prometheus" in page(host, port, tmp_path), what="an answer with a trusted certificate")


@pytest.mark.optional
@pytest.mark.skipif(not shutil.which(PROGRAM), reason=f"{PROGRAM} is not on PATH")
def test_cert_manager_makes_the_certificate_with_the_chosen_issuer(
    aw: CommandLine, api: Api, kubectl: Kubectl, kubeconfig: str, name: str, port: int, tmp_path: Path
) -> None:
    authority, key = tmp_path / "authority.pem", tmp_path / "authority.key"
    new = ("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=own", "-days", "365")
    subprocess.run([*new, "-out", authority, "-keyout", key], capture_output=True, check=True)
    with cert_manager(kubectl, kubeconfig, name, tmp_path):
        install(aw, api, name)
        kubectl("-n", name, "create", "secret", "tls", "authority", f"--cert={authority}", f"--key={key}")
        for kind in ("ClusterIssuer", "Issuer"):  # the second one also changes the domain of a service that has one
            issuer = f"{name}-{kind.lower()}"
            host = f"{issuer}.test"
            made = {"apiVersion": "cert-manager.io/v1", "kind": kind, "metadata": {"name": issuer}}
            kubectl(
                "-n", name, "apply", "-f", "-", stdin=json.dumps(made | {"spec": {"ca": {"secretName": "authority"}}})
            )
            aw.json("services", "share", name, host, "--issuer", issuer, "--wait")
            assert f"https://{host}/" in aw.run("services", "share", name)
            aw.wait_for(
                lambda host=host: "Prometheus" in page(host, port, tmp_path), 90, f"a certificate of the {kind}"
            )
            assert kubectl("-n", name, "get", "certificates", "-o", "jsonpath={..issuerRef.kind}") == kind
            kubectl("-n", name, "delete", kind, issuer)
