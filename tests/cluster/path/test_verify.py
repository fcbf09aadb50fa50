"""`clusters verify` passes on a cluster that works, and names the cause on one that does not."""

import json

import pytest

from tests.cluster.path.test_backups import store
from tests.support.build_sources import serving_sources

__all__ = ["store"]
pytestmark = [pytest.mark.cluster, pytest.mark.slow]
NAMESPACE = "anywhere-verify"


@pytest.fixture(scope="module", autouse=True)
def _scratch_namespace(kubectl):
    yield
    kubectl("delete", "namespace", NAMESPACE, "--wait=false", "--ignore-not-found", check=False)


def verify(aw, kubectl, *arguments, code=0):
    printed = aw.run("clusters", "verify", "real", *arguments, code=code, seconds=900)
    print(printed)
    aw.wait_for(lambda: not kubectl("-n", NAMESPACE, "get", "pods,pvc,services,secrets", "-o", "name"), 60, "removal")
    return printed


def outcomes(aw):
    return {one["package"]: one["outcome"] for one in aw.json("clusters", "verify", "real", "--last")}


def test_the_default_packages_pass(aw, api, kubectl, store, tmp_path):
    with serving_sources(tmp_path) as served:
        api.call("PUT", "organizations/home/build-settings/", served.settings)
        report = verify(aw, kubectl)
    assert outcomes(aw) == {f"anywhere/{name}": "passed" for name in ("postgresql", "valkey", "webapp")}
    assert "containerd://" in report and "(sha256:" in report


def test_a_missing_image_is_named(aw, kubectl):
    report = verify(aw, kubectl, "--package", "valkey", "--image-registry", "docker.io/missing", code=1)
    assert "FAILED" in report and "docker.io/missing/valkey/valkey" in report and "not pulled" in report
    assert outcomes(aw)["anywhere/valkey"] == "failed"


def test_a_storage_class_without_a_provisioner_is_named(aw, kubectl, name):
    broken = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "example.org/missing"}
    kubectl("apply", "-f", "-", stdin=json.dumps({**broken, "metadata": {"name": name}}))
    try:
        aw.run("clusters", "refresh", "real")
        report = verify(aw, kubectl, "--package", "valkey", "--storage-class", name, code=1)
    finally:
        kubectl("delete", "storageclass", name)
    assert "FAILED" in report and "example.org/missing" in report
