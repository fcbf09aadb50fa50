"""Tests of a service exposed under a domain through the Gateway API, with Traefik as the controller."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.browser import chromium, seat, sign_in
from tests.support.command_line import CommandLine
from tests.support.definitions import defined, definition
from tests.support.portal import free_ports
from tests.support.traefik import CONTROLLER, traefik

# Alone: its Gateway would become the default for another test's domain.
pytestmark = [pytest.mark.cluster, pytest.mark.release("access"), pytest.mark.alone]
Kubectl = Callable[..., str]
GROUP = "gateway.networking.k8s.io"
KINDS = {
    "Gateway": "gateways", "HTTPRoute": "httproutes", "GRPCRoute": "grpcroutes", "TLSRoute": "tlsroutes",
    "TCPRoute": "tcproutes", "ReferenceGrant": "referencegrants", "BackendTLSPolicy": "backendtlspolicies",
    "ListenerSet": "listenersets",
}  # fmt: skip
VERSIONS = ("v1", "v1beta1", "v1alpha3", "v1alpha2")


@pytest.fixture
def port(kubectl: Kubectl, kubeconfig: str, tmp_path: Path) -> Iterator[int]:
    """Return the port at which Traefik answers for the Gateways of the cluster."""
    number = free_ports()
    kinds = [definition(GROUP, name, plural, versions=VERSIONS) for name, plural in KINDS.items()]
    kinds.append(definition(GROUP, "GatewayClass", "gatewayclasses", "Cluster", VERSIONS))
    options = [
        f"--entrypoints.web.address=127.0.0.1:{number}", "--providers.kubernetesgateway",
        "--providers.kubernetesgateway.statusaddress.ip=127.0.0.1",
    ]  # fmt: skip
    with defined(kubectl, kinds), traefik(kubeconfig, tmp_path, *options):
        yield number


@pytest.fixture
def gateway(kubectl: Kubectl, name: str, port: int) -> Iterator[str]:
    """Return a Gateway that accepts routes for *.test from the namespace of this test."""
    home = f"{name}-infra"
    allowed = {"from": "Selector", "selector": {"matchLabels": {"kubernetes.io/metadata.name": name}}}
    listener = {
        "name": "web", "protocol": "HTTP", "port": port, "hostname": "*.test", "allowedRoutes": {"namespaces": allowed}
    }  # fmt: skip
    api = f"{GROUP}/v1"
    objects = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": home}},
        {"apiVersion": api, "kind": "GatewayClass", "metadata": {"name": name},
         "spec": {"controllerName": CONTROLLER}},
        {"apiVersion": api, "kind": "Gateway", "metadata": {"name": "web", "namespace": home},
         "spec": {"gatewayClassName": name, "listeners": [listener]}},
    ]  # fmt: skip
    for one in objects:
        kubectl("apply", "-f", "-", stdin=json.dumps(one))
    yield f"{home}/web"
    kubectl("delete", "namespace", home, "--wait=false")


def test_a_gateway_routes_a_domain_to_the_service(
    aw: CommandLine, kubectl: Kubectl, name: str, gateway: str, port: int
) -> None:
    aw.json("install", "object-store", name, "--cluster", "real", "--namespace", name, "--plan", "small", "--wait")
    for domain, through, code in (
        ("a.example.org", gateway, "preflight.gateway_without_host"),
        ("a.test", f"{name}/none", "preflight.gateway_missing"),
    ):
        refused = aw.json("services", "share", name, domain, "--gateway", through, "--dry-run", code=None)
        assert [one["code"] for one in refused["refusals"]] == [code]

    host = f"{name}.test"
    assert "create HTTPRoute" in aw.run("services", "share", name, host, "--gateway", gateway, "--dry-run")
    aw.json("services", "share", name, host, "--gateway", gateway, "--wait")
    shown = aw.wait_for(lambda: (found := aw.json("services", "share", name))["records"] and found)
    assert shown["records"] == [{"type": "A", "name": host, "value": "127.0.0.1"}]
    url = f"http://{host}:{port}/"
    assert url in aw.run("services", "share", name)

    service = aw.json("services", "show", name)
    with chromium(f"--host-resolver-rules=MAP {host} 127.0.0.1") as browser, seat(browser, aw.portal.address) as here:
        sign_in(here.open(f"/o/{service['organization']}/services/{service['id']}/connect"))
        with here.page.expect_popup() as opened:
            here.page.get_by_role("link", name=url).click()
        opened.value.wait_for_load_state()
        assert opened.value.url == url and "AccessDenied" in opened.value.content()

    def health() -> dict:
        return aw.json("services", "show", name)["health"]

    assert aw.wait_for(lambda: health()["verdict"] == "healthy")
    elsewhere = json.dumps({"spec": {"listeners": [{"name": "web", "protocol": "HTTP", "port": port}]}})
    home, _, short = gateway.partition("/")
    kubectl("-n", home, "patch", "gateway", short, "--type=merge", "-p", elsewhere)
    assert aw.wait_for(lambda: health()["code"] == "network.route_refused"), "the Gateway lets the namespace in no more"
