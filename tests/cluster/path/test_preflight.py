"""Preflight and plans predict what the cluster then does."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tests.cluster.path import foreign
from tests.cluster.path.chaos import Api
from tests.cluster.path.commands import preflight
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.ci]
Kubectl = Callable[..., str]


def test_a_plan_lists_only_what_changes(package: Any, aw: CommandLine, name: str) -> None:
    """A token read by `lookup` is unchanged, hours stay strings, and a dry run changes nothing."""
    aw.json("install", package(foreign.shift), name, "--cluster", "real", "--wait")
    assert aw.json("services", "change", name, "--set", "workers=1", "--dry-run")["changes"] == []
    [change] = aw.json("services", "change", name, "--set", "workers=2", "--dry-run")["changes"]
    assert (change["object"]["kind"], change["action"], change["effect"]) == ("Deployment", "change", "Adds 1 pod")
    assert [line for line in change["diff"].splitlines() if line[0] in "+-"] == ["-  replicas: 1", "+  replicas: 2"]


def test_what_a_namespace_refuses_is_reported_before_an_install(
    package: Any, aw: CommandLine, api: Api, kubectl: Kubectl, name: str
) -> None:
    chart = package(foreign.shift)
    assert preflight(aw, api, chart, name, workers=5) == {}, "the namespace is not there yet"
    kubectl("create", "namespace", name)
    kubectl("-n", name, "create", "quota", "cores", "--hard=limits.cpu=25m,count/configmaps=5")
    assert preflight(aw, api, chart, name, workers=2) == {}
    found = preflight(aw, api, chart, name, workers=5)
    assert all(one in found["preflight.quota"]["detail"] for one in ("0.025 cores", "limits.cpu", "0.05 cores"))
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted")
    found = preflight(aw, api, chart, name)
    assert "capabilities" in found["preflight.pod_security"]["detail"]
    kubectl("-n", name, "create", "configmap", f"{name}-hours")
    assert preflight(aw, api, chart, name)["preflight.object_exists"]["level"] == "warning"
    assert "0.1 cores are requested" in preflight(aw, api, "valkey", name)["preflight.quota"]["detail"], "its sidecar"
    kubectl("-n", name, "patch", "quota", "cores", "--patch", '{"spec": {"hard": {"limits.cpu": "1"}}}')
    kubectl("-n", name, "wait", "quota/cores", r"--for=jsonpath={.status.hard.limits\.cpu}=1")
    found = preflight(aw, api, "valkey", name)
    assert "must specify limits.cpu for: probe,valkey" in found["preflight.quota"]["detail"]
    kubectl("-n", name, "delete", "quota", "cores")
    assert preflight(aw, api, "valkey", name) == {}, "a bundled package keeps to the strictest level"


def test_access_to_one_namespace_is_enough_for_a_bundled_package(
    aw: CommandLine, api: Api, kubectl: Kubectl, kubeconfig: str, name: str
) -> None:
    kubectl("create", "namespace", name)
    aw.json("clusters", "add", name, "--kubeconfig", kubeconfig, "--namespace", name)
    installed = aw.json("install", "valkey", name, "--cluster", name, "--namespace", name, "--wait")
    assert installed["state"] == "succeeded"
    plan = aw.json("services", "change", name, "--set", "resources.memory=200Mi", "--dry-run")
    assert {change["object"]["kind"] for change in plan["changes"]} <= {"StatefulSet", "ConfigMap"}
