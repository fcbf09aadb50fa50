"""Fixtures for a dedicated namespace on the cluster of $KUBECONFIG, and releases of our charts in it."""

import secrets
import shutil
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest
from kubernetes import client

from anywhere.clusters.rules import access
from tests.charts.chart import CHARTS, find_helm
from tests.cluster.charts.assigned_ids import assigning_ids
from tests.cluster.charts.release import SLOW, Release
from tests.support.bundled import copy_chart
from tests.support.power import turn


@pytest.fixture(scope="session")
def api(core_api: client.CoreV1Api) -> client.CoreV1Api:
    """Return the API of the cluster under test."""
    return core_api


@pytest.fixture(scope="session")
def packed_charts(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with each chart, the library vendored as it is published."""
    target = tmp_path_factory.mktemp("charts")
    for name in CHARTS:
        copy_chart(name, target)
    return target


@pytest.fixture(scope="module")
def namespace(api: client.CoreV1Api) -> Iterator[str]:
    """Return a namespace that enforces the restricted Pod Security Standard; it is deleted afterwards."""
    name = f"charts-{secrets.token_hex(4)}"
    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    api.create_namespace(client.V1Namespace(metadata=client.V1ObjectMeta(name=name, labels=labels)))
    yield name
    api.delete_namespace(name)


@pytest.fixture(scope="module")
def release(
    api: client.CoreV1Api, namespace: str, packed_charts: Path, tmp_path_factory: pytest.TempPathFactory
) -> Callable[[str, str], Release]:
    """Return a factory that creates a Release from a name and a chart."""
    workdir = tmp_path_factory.mktemp("values")
    helm = find_helm()
    kubectl = shutil.which("kubectl") or str(Path(helm).parent / "kubectl")

    def make(name: str, chart: str) -> Release:
        return Release(name, namespace, packed_charts / chart, helm, kubectl, api, workdir)

    return make


@pytest.fixture(scope="module")
def metrics_permissions(api: client.CoreV1Api, namespace: str) -> Iterator[None]:
    """Create the service account and permissions for Prometheus that registering a cluster creates."""
    rbac, named = client.RbacAuthorizationV1Api(api.api_client), {"metadata": {"name": namespace}}
    rbac.create_cluster_role({**named, "rules": [rule.as_policy() for rule in access.METRICS]})
    account = {"kind": "ServiceAccount", "name": access.METRICS_ACCOUNT, "namespace": namespace}
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": namespace}
    rbac.create_cluster_role_binding({**named, "roleRef": role, "subjects": [account]})
    yield
    rbac.delete_cluster_role_binding(namespace)
    rbac.delete_cluster_role(namespace)


@pytest.fixture(scope="module")
def assigned_ids(api: client.CoreV1Api, namespace: str) -> Iterator[None]:
    """Have the API server assign the user ids of the namespace's pods."""
    with assigning_ids(api, namespace):
        yield


@pytest.fixture(scope="module")
def lake(release: Callable[[str, str], Release]) -> Release:
    """Return an object store that other releases of the namespace are bound to."""
    made = release("lake", "object-store")
    made.bring_up(seconds=SLOW)
    return made


@pytest.fixture(scope="session")
def power() -> Callable[[str, str], None]:
    """Return power("off" | "on" | "cut" | "heal", node), which cuts or restores a node's power or network."""
    return partial(turn, "node")
