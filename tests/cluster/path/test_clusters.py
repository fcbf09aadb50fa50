"""Tests of clusters with the CLI: choosing a context, inspecting, rejecting dangerous kubeconfigs, removing."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml

from tests.cluster.path.joining import account_of
from tests.support.build_sources import MIRROR
from tests.support.command_line import CommandLine
from tests.support.portal import Portal
from tests.support.relay import relay
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("clusters")]


@pytest.fixture
def command(fresh: Portal, tmp_path: Path) -> CommandLine:
    """Return the command line of a portal that knows no cluster."""
    return CommandLine(fresh, tmp_path)


def with_another_context(kubeconfig: str) -> dict[str, Any]:
    """Return the kubeconfig with a second, nonexistent cluster as its current context."""
    source: dict[str, Any] = yaml.safe_load(Path(kubeconfig).read_text())
    good = source["contexts"][0]
    source["clusters"].append({"name": "away", "cluster": {"server": "https://192.0.2.1:6443"}})
    source["contexts"].append({"name": "away", "context": {"cluster": "away", "user": good["context"]["user"]}})
    return {**source, "current-context": "away"}


@pytest.mark.skipif(not MIRROR, reason="needs the registry of ANYWHERE_CLUSTER_MIRROR")
def test_the_facts_are_learnt_and_a_new_service_takes_the_mirror(
    command: CommandLine, kubeconfig: str, kubectl: Callable[..., str], name: str
) -> None:
    def of_server(path: str) -> str:
        return kubectl("-n", name, "get", "pod", f"{name}-0", "-o", f"jsonpath={{{path}}}")

    seen = command.json("clusters", "add", "home", "--kubeconfig", kubeconfig)["inventory"]
    assert [seen[key] for key in ("dns_domain", "ip_family", "openshift", "selinux")] == [
        "cluster.local", "IPv4", False, False,
    ]  # fmt: skip
    command.run("clusters", "change", "home", "--image-mirror", mirror := urlsplit(MIRROR).netloc)
    command.run("install", "valkey", name, "--set", "global.seLinux=true", "--wait")
    image, uid = of_server(".spec.containers[0].image"), of_server(".metadata.uid")
    assert image.startswith(f"{mirror}/valkey/valkey:")
    assert of_server(".spec.securityContext.seLinuxOptions.level").startswith("s0:c")
    assert f" {image}\n" in command.run("catalog", "downloads", "valkey", "--cluster", "home")

    command.run("clusters", "change", "home", "--image-mirror", "")
    command.run("services", "retry", name, "--wait")
    assert of_server(".metadata.uid") == uid
    command.run("services", "change", name, "--use-cluster-settings", "--wait")
    assert of_server(".spec.containers[0].image") == image.replace(mirror, "docker.io")
    command.run("clusters", "remove", "home", "--forget")


def test_the_context_is_chosen_and_the_cluster_read_and_removed(
    command: CommandLine, kubeconfig: str, kubectl: Callable[..., str], tmp_path: Path
) -> None:
    source = with_another_context(kubeconfig)
    (file := tmp_path / "two.yaml").write_text(yaml.safe_dump(source))
    add = ("clusters", "add", "home", "--kubeconfig", str(file))
    assert command.json(*add, "--context", "nowhere", code=4)["error"]["code"] == "kubeconfig.context_unknown"
    cluster = command.json(*add, "--context", source["contexts"][0]["name"])
    assert cluster["reachability"]["reachable"] is True
    assert (cluster["credential"]["kind"], cluster["access"]) == (
        "service-account", {"mode": "cluster", "namespace": None, "limits": [], "outdated": False},
    )  # fmt: skip

    seen = command.json("clusters", "show", "home")["inventory"]
    nodes = {node["metadata"]["name"]: node for node in json.loads(kubectl("get", "nodes", "-o", "json"))["items"]}
    assert {node["name"] for node in seen["nodes"]} == set(nodes)
    for node in seen["nodes"]:
        assert node["zone"] == nodes[node["name"]]["metadata"]["labels"].get("topology.kubernetes.io/zone", "")
        assert node["allocatable"]["cpu"] > 0 and node["allocatable"]["memory"] > 2**30
    assert kubectl("version", "-o", "json").count(seen["version"].lstrip("v")) >= 1
    assert [c["name"] for c in seen["storage_classes"] if c["is_default"]] == ["standard"]
    assert [c["name"] for c in seen["ingress_classes"]] == ["standard"]
    assert seen["metrics_api"] is True and seen["snapshots"] is False and seen["unseen"] == []

    account = ("-n", "anywhere-system", "get", "serviceaccount", account_of(command.portal, kubeconfig))
    assert kubectl(*account)
    assert json.loads(command.run("clusters", "remove", "home", "--json"))["state"] == "succeeded"
    wait_for(lambda: not kubectl(*account, "--ignore-not-found"), "our account is gone", 30)
    assert command.json("clusters", "list") == []


def test_a_kubeconfig_from_powershell_with_a_tunnel_and_two_credentials_is_accepted(
    command: CommandLine, kubeconfig: str, kubectl: Callable[..., str], tmp_path: Path
) -> None:
    source = yaml.safe_load(Path(kubeconfig).read_text())
    server = urlsplit(source["clusters"][0]["cluster"]["server"])
    source["users"][0]["user"].setdefault("token", kubectl("create", "token", "default").strip())
    with relay([(server.hostname, server.port or 443)], "127.0.0.2") as port:
        source["clusters"][0]["cluster"] |= {"server": f"https://127.0.0.2:{port}", "tls-server-name": server.hostname}
        (file := tmp_path / "config").write_text(yaml.safe_dump(source), encoding="utf-16", newline="\r\n")
        assert command.json("clusters", "add", "far", "--kubeconfig", str(file))["reachability"]["reachable"] is True
        assert command.json("clusters", "remove", "far")["state"] == "succeeded"


def test_a_kubeconfig_that_runs_a_program_is_refused_with_an_alternative(
    command: CommandLine, kubeconfig: str, tmp_path: Path
) -> None:
    source = yaml.safe_load(Path(kubeconfig).read_text())
    marker = tmp_path / "ran"
    plugin = {"apiVersion": "client.authentication.k8s.io/v1", "command": "touch", "args": [str(marker)]}
    source["users"][0]["user"] = {"exec": plugin}
    (file := tmp_path / "exec.yaml").write_text(yaml.safe_dump(source))
    error = command.json("clusters", "add", "odd", "--kubeconfig", str(file), code=4)["error"]
    assert error["code"] == "kubeconfig.exec_not_allowed" and "clusters join" in json.dumps(error)
    assert not marker.exists() and command.json("clusters", "list") == []
