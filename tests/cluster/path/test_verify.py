"""`clusters verify` passes on a cluster that works, and names the cause on one that does not."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browser import chromium, seat, sign_in
from tests.support.build_sources import serving_sources

pytestmark = [pytest.mark.cluster, pytest.mark.release("backups"), pytest.mark.alone, pytest.mark.usefixtures("store")]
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


@pytest.mark.browser
def test_a_missing_image_is_named_in_the_browser(aw, portal, tmp_path):
    def look(name):
        taken.settle()
        for scheme in ("light", "dark"):
            assert taken.overflow() <= 0 and taken.violations(scheme) == []
            page.screenshot(path=tmp_path / f"{name}-{scheme}.png", full_page=True)

    with chromium() as browser, seat(browser, portal.address, width=360) as taken:
        sign_in(page := taken.open("/"))
        cluster = f"/o/home/clusters/{aw.json('clusters', 'show', 'real')['id']}"
        taken.open(cluster).get_by_role("button", name="Verify…").click()
        page.get_by_role("textbox", name="Packages").fill("valkey")
        page.get_by_label("Image mirror").fill("docker.io/missing")
        look("dialog")
        page.get_by_role("dialog").get_by_role("button", name="Verify").click()
        report = page.get_by_role("group", name="the report")
        expect(report).to_contain_text("FAILED", timeout=300_000)
        expect(report).to_contain_text("docker.io/missing/valkey/valkey")
        look("operation")
        expect(taken.open(cluster).get_by_role("button", name="Valkey")).to_be_visible()
        look("cluster")
        taken.open("/o/home/catalogue?cluster=real&q=valkey")
        expect(page.get_by_text("Verification failed on this cluster")).to_be_visible()
        look("catalogue")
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
