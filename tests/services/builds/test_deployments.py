"""When a service is built, and when it is not: on a practice cluster, through the API."""

from __future__ import annotations

import hmac
import json
from datetime import timedelta
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from anywhere.kubernetes.objects import secret_entries
from anywhere.operations import runner
from anywhere.operations.clock import Clock
from catalog.publishing.actions import publish_archive
from services.builds import actions
from services.builds.models import BuildSettings, SourceUpload
from services.builds.operations import polling
from services.builds.rules.recipes import archive_of
from services.core.actions.service_requests import request_install
from services.core.models import Service
from tests.catalog.archives import chart
from tests.support import factories
from tests.support.build_sources import TOKEN, serving_sources
from tests.support.clock import SkippingClock
from tests.support.odd_server import make_certificates

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
FILES = {
    "values.yaml": "source: {}\nbuilt: {}\n",
    "templates/deployment.yaml": (
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {image: '{{ .Values.built.image }}'}}"
    ),
}


class BuiltApp:
    """A service from a private repository, whose install is requested."""

    def __init__(self, beside: Service, url: str) -> None:
        organization = beside.organization
        owner = organization.memberships.get().user
        version = publish_archive(factories.provider(organization), chart(FILES, "app"))
        version.definition["build"] = {}
        version.secret_paths = ["source.git.token"]
        version.save(update_fields=["definition", "secret_paths"])
        self.source = {"source": {"git": {"url": url, "token": TOKEN}}}
        place = {"cluster": beside.cluster, "name": "app", "namespace": "default"}
        self.row, _ = request_install(organization, owner, version=version, values=self.source, **place)
        self.client, self.address = factories.client(owner), f"/api/v1/services/{self.row.pk}/"

    def call(self, method: str, path: str, body: Any = None) -> Any:
        response = getattr(self.client, method)(self.address + path, body or {})
        assert response.status_code < 300, response.content
        return response.json()

    def work(self) -> list[str]:
        """Run the latest operation, and return the states of the deployments."""
        self.row.refresh_from_db()
        runner.run(str(self.row.operation_id), Clock())
        return [one["state"] for one in self.call("get", "deployments/")["results"]]

    def push(self, secret: str, commit: str, branch: str = "main") -> Any:
        event = {"ref": f"refs/heads/{branch}", "after": commit, "repository": {"default_branch": "main"}}
        body = json.dumps(event).encode()
        headers = {"X-Hub-Signature-256": "sha256=" + hmac.new(secret.encode(), body, "sha256").hexdigest()}
        address = f"{self.address}deploy-on-push/webhook/"
        return factories.client().post(address, body, content_type="application/json", headers=headers)


@pytest.fixture
def sources(tmp_path):
    with serving_sources(tmp_path, "127.0.0.1") as served:
        yield served


@pytest.fixture
def app(service, sources):
    return BuiltApp(service, sources.url("private"))


def test_only_a_deployment_or_its_retry_builds(app, practice, monkeypatch):
    def image():
        return practice.get("/api/v1/namespaces/default/configmaps/app")["data"]["image"]

    assert app.work() == ["live"]
    first, stale = image(), app.call("get", "values/")["values"]
    assert app.call("get", "deployments/1/log/")["lines"][-1] == f"Image: {first}"
    app.call("post", "change/", {"values": app.source})
    assert (app.work(), image()) == (["live"], first)

    practice.configure(fail="command")
    app.call("post", "deployments/")
    assert (app.work(), image()) == (["failed", "live"], first)
    assert Service.objects.get(pk=app.row.pk).applied_generation == app.row.generation
    practice.configure(fail=None)
    app.call("post", "retry/")
    assert app.work() == ["live", "failed", "superseded"] and image() != first

    app.call("post", "change/", {"values": stale})
    assert app.work() == ["live", "failed", "superseded"]

    app.call("post", "rollback/", {"revision": 1})
    assert (app.work(), image()) == (["superseded", "failed", "live"], first)
    assert practice.get("/apis/batch/v1/namespaces/default/jobs")["items"] == []

    second = app.call("get", "deployments/")["results"][0]
    app.call("post", "deployments/")
    app.call("patch", "", {"values": {"note": "supersedes the deployment"}})
    assert app.work()[:2] == ["live", "cancelled"]
    monkeypatch.setattr(actions, "KEPT_IMAGES", 1)
    assert actions.expire_images(app.row, "practice") == [second["image"].partition("@")[2]]


def test_a_build_gets_the_mirrors_that_its_service_has_from_the_cluster(app, practice, monkeypatch):
    monkeypatch.setattr("services.builds.operations.images.delete_jobs", lambda *_: None)
    Service.objects.update(cluster_facts={"pypi_mirror": "https://pypi.test/simple"})
    assert app.work() == ["live"]
    jobs = practice.get("/apis/batch/v1/namespaces/default/jobs")["items"]
    steps = [step for job in jobs for step in job["spec"]["template"]["spec"]["initContainers"]]
    assert [step["name"] for step in steps if "variable.PIP_INDEX_URL" in str(step["env"])] == ["build"]


def test_a_signed_push_waits_for_other_operations_and_deploys_once(app):
    secret = app.call("post", "deploy-on-push/secret/")["secret"]
    assert app.push(secret, "a" * 40).status_code == 400
    app.call("put", "deploy-on-push/", {"webhook": True})
    assert app.push("wrong", "a" * 40).status_code == 400
    assert app.push(secret, "a" * 40).json() == {"operation": None}
    assert app.work() == ["live"]
    polling.check(app.row.pk)
    assert app.work() == ["live", "superseded"]
    for commit, branch in (("a" * 40, "main"), ("b" * 40, "other"), ("0" * 40, "main")):
        assert app.push(secret, commit, branch).json() == {"operation": None}
    assert app.push(secret, "b" * 40).json()["operation"]


def test_polling_says_what_it_has_seen(app, sources, settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    app.call("put", "deploy-on-push/", {"poll": True})
    assert [len(polling.claim_due(timezone.now())) for _ in range(2)] == [1, 0]
    polling.check(app.row.pk)
    assert "answered 404" in app.call("get", "deploy-on-push/")["problem"]
    commit = sources.commit("private", {})
    polling.check(app.row.pk)
    assert f"{commit[:7]} waits" in app.call("get", "deploy-on-push/")["problem"]


def test_polling_trusts_the_authorities_of_the_organization(app, settings, tmp_path):
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    ca, certificate = make_certificates(tmp_path, "git")
    with serving_sources(tmp_path, "127.0.0.1", certificate) as served:
        commit = served.commit("public", {})
        app.call("patch", "", {"values": {"source": {"git": {"url": served.url("public")}}}})
        app.call("put", "deploy-on-push/", {"poll": True})
        polling.check(app.row.pk)
        assert "not trusted" in app.call("get", "deploy-on-push/")["problem"]
        BuildSettings.objects.create(organization=app.row.organization, ca=ca.decode())
        polling.check(app.row.pk)
    assert f"{commit[:7]} waits" in app.call("get", "deploy-on-push/")["problem"]


def test_an_image_from_elsewhere_is_pulled_with_the_login_for_its_host(app, practice):
    own = BuildSettings(organization=app.row.organization)
    own.logins = {host: {"username": "reader", "password": TOKEN} for host in ("a.test", "b.test")}
    own.save()
    app.call("patch", "", {"values": {"source": None, "image": {"registry": "a.test", "repository": "shop"}}})
    assert app.work() == []
    name = app.call("get", "values/")["values"]["built"]["pullSecret"]
    config = secret_entries(practice.get(f"/api/v1/namespaces/default/secrets/{name}"))[".dockerconfigjson"]
    assert list(json.loads(config)["auths"]) == ["a.test"]
    app.call("patch", "", {"values": {"image": {"registry": "c.test"}}})
    app.work()
    assert "built" not in app.call("get", "values/")["values"]


def test_a_login_is_neither_shown_nor_kept_for_another_registry():
    owner = factories.user()
    address = f"/api/v1/organizations/{factories.organization(owner=owner).slug}/build-settings/"
    put = factories.client(owner).put
    saved = put(address, {"registry": "a.example/x", "username": "ci", "password": TOKEN, "variables": {"A": TOKEN}})
    assert saved.json()["variable_names"] == ["A"] and TOKEN not in saved.text
    assert put(address, {"registry": "a.example/y"}).json()["has_password"]
    assert not put(address, {"registry": "b.example/y"}).json()["has_password"]
    assert put(address, {"variables": {"A=B": ""}}).status_code == 422


def test_uploads_are_archives_and_stay_while_they_are_used():
    organization = factories.organization(owner=(owner := factories.user()))

    def upload(content):
        body = {"archive": SimpleUploadedFile("source", content)}
        return factories.client(owner).post(f"/api/v1/organizations/{organization.slug}/uploads/", body, "multipart")

    assert upload(b"PK").status_code == 422
    used, _ = (upload(archive_of({"a": "b"})).json()["id"] for _ in range(2))
    factories.service(organization, values={"source": {"upload": used}})
    SourceUpload.objects.update(created_at=timezone.now() - timedelta(hours=2))
    actions.delete_unused_uploads()
    assert str(SourceUpload.objects.get().pk) == used


def test_a_token_does_not_follow_the_source_to_another_host(app, sources):
    for url, is_kept in ((sources.url("other"), True), ("https://git.invalid/app", False)):
        app.call("patch", "", {"values": {"source": {"git": {"url": url}}}})
        assert (TOKEN in Service.objects.get(pk=app.row.pk).secret_texts) is is_kept


class SlowerSkippingClock(SkippingClock):
    """Counts whole seconds for each wait, and leaves the practice cluster's controllers a moment."""

    def wait(self, event, seconds):
        event.wait(0.1)
        super().wait(event, max(seconds, 1))


def test_a_build_under_a_quota_quotes_the_cluster_after_half_a_minute(app, practice):
    app.work()
    practice.configure(fail="quota")
    app.call("post", "deployments/")
    app.row.refresh_from_db()
    runner.run(str(app.row.operation_id), clock := SlowerSkippingClock())
    error = app.row.builds.get(number=2).operation.error
    assert error["code"] == "build.not_started" and "exceeded quota: practice-quota" in error["detail"]
    assert 30 < clock.now() < 120
    assert practice.get("/apis/batch/v1/namespaces/default/jobs")["items"] == []
