"""Edits with kubectl are found and reverted, a deleted object returns by itself, and a pod leaves a dead node.

They need $ANYWHERE_CLUSTER_TOOL, the command that switches a node off and on.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial

import pytest

from tests.cluster.path.commands import NOTHING
from tests.support.command_line import CommandLine
from tests.support.power import IS_KIND, off

pytestmark = [pytest.mark.cluster, pytest.mark.release("policies")]
Kubectl = Callable[..., str]


def install(aw: CommandLine, name: str, package: str) -> None:
    aw.json("install", package, name, "--cluster", "real", "--plan", "small", "--wait")


def valkey(aw: CommandLine, kubectl: Kubectl, name: str, *command: str) -> str:
    login = aw.json("services", "connect", name)["credentials"]
    lines = f"AUTH {login['username']} {login['password']}\n{' '.join(command)}\n"
    return kubectl("-n", name, "exec", "-i", f"{name}-0", "--", "valkey-cli", stdin=lines).split()[-1]


def test_what_the_portal_does_is_no_drift(aw: CommandLine, name: str) -> None:
    install(aw, name, "object-store")
    assert aw.json("healing", "check", name) == NOTHING
    for command in ("restart", "suspend", "resume"):
        aw.json("services", command, name, "--wait")
        assert aw.json("healing", "check", name) == NOTHING, command


def test_edits_are_reverted_and_a_deleted_service_returns(aw: CommandLine, kubectl: Kubectl, name: str) -> None:
    here, store = partial(kubectl, "-n", name), f"statefulset/{name}"
    install(aw, name, "valkey")
    assert valkey(aw, kubectl, name, "SET", "a", "before") == "OK"
    before = json.loads(here("get", store, "-o", "json"))["spec"]
    container = before["template"]["spec"]["containers"][0]["name"]
    here("rollout", "restart", store)
    here("label", store, "team=a")
    assert aw.json("healing", "check", name) == NOTHING

    here("set", "env", store, "-c", container, "DEBUG=1")
    here("set", "resources", store, "-c", container, "--requests=cpu=11m")
    probe = "/spec/template/spec/containers/0/readinessProbe"
    swapped = [
        {"op": "remove", "path": f"{probe}/exec"},
        {"op": "add", "path": f"{probe}/tcpSocket", "value": {"port": 6379}},
    ]
    here("patch", store, "--type=json", "-p", json.dumps(swapped))
    here("patch", f"service/{name}", "-p", '{"spec": {"type": "NodePort"}}')
    here("patch", f"secret/{name}-binding", "-p", '{"stringData": {"port": "1"}}')
    found = aw.json("healing", "check", name)
    print(aw.run("healing", "check", name))
    seen = {(one["path"].rpartition(".")[2], one["what"], one["manager"]) for one in found["differences"]}
    assert found["unchecked"] == [] and seen >= {
        ("env[name=DEBUG]", "added", "kubectl-set"),
        ("cpu", "changed", "kubectl-set"),
        ("exec", "removed", ""),
        ("tcpSocket", "added", "kubectl-patch"),
        ("type", "changed", "kubectl-patch"),
        ("port", "changed", "kubectl-patch"),
    }
    aw.json("healing", "revert", name, *(one["id"] for one in found["differences"]), "--wait")
    assert aw.json("healing", "check", name) == NOTHING
    assert json.loads(here("get", store, "-o", "json"))["spec"]["template"]["spec"] == before["template"]["spec"]
    aw.json("services", "retry", name, "--wait")
    assert valkey(aw, kubectl, name, "GET", "a") == "before"

    here("delete", f"service/{name}")
    aw.wait_for(lambda: aw.health(name)["code"] == "objects.missing", 30, "the loss is seen")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy", 150, "it is restored without a person")
    assert "Restore 1 object" in aw.run("policies", "history", name)


@pytest.mark.alone
@pytest.mark.optional
@pytest.mark.skipif(IS_KIND, reason="a volume of kind stays on its node")
def test_a_pod_leaves_a_dead_node_once_a_person_confirms(aw: CommandLine, kubectl: Kubectl, name: str) -> None:
    install(aw, name, "valkey")
    assert valkey(aw, kubectl, name, "SET", "a", "before") == valkey(aw, kubectl, name, "SAVE") == "OK"
    node = kubectl("-n", name, "get", "pod", f"{name}-0", "-o", "jsonpath={.spec.nodeName}")
    with off("node", node):
        kubectl("-n", name, "delete", "pod", f"{name}-0", "--wait=false", "--grace-period=1")  # the eviction, sooner
        [sign] = aw.wait_for(lambda: aw.json("healing", "check", name)["signs"], 90, "the silent node is named")
        assert (sign["playbook"], sign["node"]) == ("lost_node", node)
        refused = aw.json("healing", "repair", name, "lost_node", code=None)
        assert refused["error"]["code"] == "healing.node_not_confirmed"
        aw.json("healing", "repair", name, "lost_node", "--confirm", node, "--wait")
        ready = 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'
        aw.wait_for(lambda: kubectl("-n", name, "get", "pod", f"{name}-0", "-o", ready, check=False) == "True", 150)
        assert valkey(aw, kubectl, name, "GET", "a") == "before"
