"""A cluster behind an HTTP proxy joins a portal that has a private CA; the portal then upgrades the agent."""

from __future__ import annotations

import hashlib
import json
from base64 import b64encode
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from subprocess import CompletedProcess

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from anywhere.gate import manifest
from anywhere.launcher.options import GATE
from tests.cluster.path.joining import is_connected, run, signed_in_by_program
from tests.support.build_sources import address_for_pods
from tests.support.command_line import CommandLine
from tests.support.company_proxy import company_proxy
from tests.support.odd_server import make_certificates
from tests.support.portal import Portal, running_portal

pytestmark = [pytest.mark.cluster, pytest.mark.release("clusters")]
Kubectl = Callable[..., str]
HOST = "portal.test"  # only the proxy can resolve this name


@dataclass(frozen=True)
class Company:
    """A portal, and the setup of users who reach it through the proxy."""

    portal: Portal
    proxy: str
    folder: Path
    certificate: Path
    kubeconfig: str
    api_host: str

    def join(self, aw: CommandLine, cluster: str, *options: str) -> CompletedProcess[str]:
        """Run the printed command on a machine behind the proxy and return the result."""
        way = ("--agent", "--agent-proxy", self.proxy, "--agent-ca", str(self.folder / "authority.pem"))
        printed = aw.run("clusters", "join", cluster, *way, *options, "--no-wait").strip()
        settings = (f"{name}={self.proxy}" for name in ("https_proxy", "HTTPS_PROXY"))
        enter = ("env", *settings, f"no_proxy={self.api_host}", f"NO_PROXY={self.api_host}")
        document = signed_in_by_program(self.kubeconfig, self.folder)
        return run(printed.replace(self.portal.address, f"https://{HOST}"), document, self.folder, enter)


@pytest.fixture(scope="module")
def company(kubeconfig: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Company]:
    """Return a portal on the loopback interface, which no pod reaches without the proxy."""
    folder, host = tmp_path_factory.mktemp("company"), address_for_pods()
    authority, certificate = make_certificates(folder, HOST)
    (folder / "authority.pem").write_bytes(authority)
    key = x509.load_pem_x509_certificate(certificate.read_bytes()).public_key()
    pin = hashlib.sha256(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)).digest()
    settings = {
        "ANYWHERE_PUBLIC_URL": f"https://{HOST}",
        "ANYWHERE_GATE_URL": f"https://{HOST}:8443",
        "ANYWHERE_ALLOWED_HOSTS": f"127.0.0.1,{HOST}",
        "ANYWHERE_PUBLIC_KEY_PIN": f"sha256//{b64encode(pin).decode()}",
    }
    with running_portal(is_first_start=True, **settings) as portal:
        ports = {f"{HOST}:443": portal.port, f"{HOST}:8443": portal.port + GATE}
        with company_proxy(host, ports, certificate) as proxy:
            yield Company(portal, proxy, folder, certificate, kubeconfig, host)


@pytest.fixture(scope="module")
def aw(company: Company, tmp_path_factory: pytest.TempPathFactory) -> CommandLine:
    """Return the portal's command line."""
    return CommandLine(company.portal, tmp_path_factory.mktemp("cli"))


@pytest.fixture
def agent(company: Company, aw: CommandLine, kubectl: Kubectl, name: str) -> Iterator[tuple[str, str]]:
    """Return the namespace and name of the agent of a cluster that joined with one namespace, the least access."""
    kubectl("create", "namespace", name)
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted")
    done = company.join(aw, name, "--namespace", name)
    assert done.returncode == 0, done.stderr
    aw.wait_for(lambda: is_connected(aw, name), 120)
    [cluster] = [one["id"] for one in aw.json("clusters", "list") if one["name"] == name]
    space, agent = name, manifest.name_of(cluster)
    yield space, agent
    aw.json("clusters", "remove", name, "--forget")
    aw.wait_for(lambda: agent not in kubectl("-n", space, "get", "deployments"), 90, "the agent is removed")


def test_the_join_command_fails_when_the_pinned_key_does_not_match(
    company: Company, aw: CommandLine, tmp_path: Path
) -> None:
    pinned = company.certificate.read_bytes()
    company.certificate.write_bytes(make_certificates(tmp_path, HOST)[1].read_bytes())
    try:
        done = company.join(aw, "misled")
    finally:
        company.certificate.write_bytes(pinned)
    assert "curl: (90)" in done.stderr and "Connecting" not in done.stderr


def test_an_older_agent_is_upgraded_through_its_own_tunnel_and_keeps_its_proxy_settings(
    aw: CommandLine, kubectl: Kubectl, agent: tuple[str, str], name: str
) -> None:
    space, called = agent
    code = {"data": {"agent.py": manifest.FILES["agent.py"].read_text() + "# of an earlier portal\n"}}
    template = {"spec": {"template": {"metadata": {"annotations": {"anywhere/code": "earlier"}}}}}
    kubectl("-n", space, "patch", "configmap", called, "-p", json.dumps(code))
    kubectl("-n", space, "patch", "deployment", called, "-p", json.dumps(template))

    def versions() -> list[str]:
        noted = "jsonpath={.items[*].metadata.annotations.anywhere/code}"
        return kubectl("-n", space, "get", "pods", "-l", f"app.kubernetes.io/instance={called}", "-o", noted).split()

    aw.wait_for(lambda: "earlier" in versions(), 60, "an earlier agent starts")
    aw.wait_for(lambda: versions() == [manifest.CODE_DIGEST] * 2, 240, "only agents of this portal run")
    digest = ("python3", "-c", "from anywhere.gate.agent import digest; print(digest())")
    assert kubectl("-n", space, "exec", f"deployment/{called}", "--", *digest).strip() == manifest.CODE_DIGEST
    aw.json("install", "valkey", name, "--cluster", name, "--namespace", name, "--wait")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy", 60)
