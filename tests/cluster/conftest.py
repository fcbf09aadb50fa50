"""Every test leaves the cluster's nodes as it found them, and one that fails shows the state of the pods."""

from __future__ import annotations

import os
from collections.abc import Generator, Iterator
from contextlib import ExitStack

import pytest
from kubernetes import client, config

from tests.cluster.diagnosis import describe_cluster
from tests.cluster.drains import Drains
from tests.support.power import cloud_disks, turn
from tests.support.waiting import wait_for

UNREADY_TAINTS = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")  # they outlast the condition


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the cluster's state to a failure, before the fixtures delete their namespaces."""
    report = yield
    if report.failed and os.environ.get("KUBECONFIG"):
        report.sections.append(("The cluster", describe_cluster(os.environ["KUBECONFIG"])))
    return report


@pytest.fixture(scope="session")
def core_api() -> client.CoreV1Api:
    """Return the API of the cluster under test."""
    assert os.environ.get("KUBECONFIG"), "These tests need a cluster: set KUBECONFIG."
    return client.CoreV1Api(config.new_client_from_config(os.environ["KUBECONFIG"]))


@pytest.fixture(autouse=True)
def _ready_nodes(core_api: client.CoreV1Api) -> Iterator[None]:
    """After the test, bring back the nodes that it has left off, and wait for those that still start."""

    def unready() -> list[str]:
        return [
            node.metadata.name
            for node in core_api.list_node(_request_timeout=30).items
            if not any(state.type == "Ready" and state.status == "True" for state in node.status.conditions)
            or any(taint.key in UNREADY_TAINTS for taint in node.spec.taints or ())
        ]

    yield
    for node in unready():
        turn("node", "on", node)
        turn("node", "heal", node)
    wait_for(lambda: not unready(), "all nodes are ready", 180)


@pytest.fixture(scope="module")
def on_cloud_disks() -> Iterator[None]:
    """Put a file's new volumes on cloud disks. This changes the default StorageClass, so its tests must run alone."""
    with cloud_disks():
        yield


@pytest.fixture
def drains(_ready_nodes: None) -> Iterator[Drains]:
    """Return the means to replace nodes. After the test, the cluster has its own again."""
    with ExitStack() as undo:
        yield Drains(undo)
