"""Copying, promoting and removing environments, through the API."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connection, transaction

from anywhere.accounts.models import Role
from anywhere.clusters.models import Cluster
from anywhere.helm import storage
from anywhere.kubernetes.errors import Invalid
from catalog.charts.bundled import application_chart
from catalog.publishing.actions import bundled_provider, publish_archive
from catalog.rules.packing import pack
from services.backups.models import BackupSchedule, ServiceArchive
from services.builds.actions import expire_images
from services.builds.selectors import orphaned_images
from services.core.models import Service
from services.projects.models import Environment
from tests.services.projects.conftest import API_KEY
from tests.support import factories
from tests.support.bundled import CHARTS
from tests.support.row_locks import wait_until_blocking
from tests.support.waiting import PATIENCE

pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]


def copied(shop, **body):
    operation = shop.call("post", f"{shop.production}copy/", {"name": "staging", **body}, 202)["operation"]
    return f"environments/{operation['subject']['id']}/"


def test_a_copy_has_nothing_of_production_and_its_image_is_promoted(shop, practice, monkeypatch):
    plan = shop.call("post", f"{shop.production}copy/", {"name": "staging", "dry_run": True}, 200)
    assert [(one["name"], one["plan"], one["url"]) for one in plan["services"]] == [
        ("db", "small", ""), ("web", "small", "http://web-shop-staging.apps.test"),
    ]  # fmt: skip
    assert plan["services"][1]["credentials"] == ["API_KEY"] and API_KEY not in str(plan)
    assert (Environment.objects.count(), Service.objects.count()) == (1, 2)

    factories.defaults_for_new(shop.service("shop", "web"), env={"ONLY_IF_NEW": "yes"})
    staging = copied(shop)
    assert shop.work() == []
    db, web = (shop.service("shop-staging", name) for name in ("db", "web"))
    assert not set(db.secrets.values()) & set(shop.service("db", "db").secrets.values())
    assert (web.values["env"], web.secrets["secrets.API_KEY"]) == (
        {"REPORTS": "db-read.shop-staging.svc:5432"},
        API_KEY,
    )
    assert not web.values.keys() & {"cron", "replicas"}
    assert [step["title"] for step in web.operation.steps[:2]] == ["Build the image", "Wait for the install of db"]
    pod = practice.get("/apis/apps/v1/namespaces/shop-staging/deployments/web")["spec"]["template"]["spec"]
    assert "db-binding-app-web'" in str(pod) and "db-binding-app-web.db" not in str(pod)
    assert [one["bound_to"] for one in shop.call("get", staging)["services"]] == [[], [str(db.pk)]]

    def image(namespace):
        deployment = practice.get(f"/apis/apps/v1/namespaces/{namespace}/deployments/web")
        return deployment["spec"]["template"]["spec"]["containers"][0]["image"]

    before, tested = image("shop"), image("shop-staging")
    (app,) = shop.call("post", f"{staging}promote/", {}, 202)["apps"]
    assert (app["before"], app["after"], shop.work(), image("shop")) == (before, tested, [], tested)
    assert shop.call("post", f"{staging}promote/", {}, 200)["operation"] is None
    production = shop.service("shop", "web")
    shop.call("patch", f"services/{production.pk}/", {"values": {"env": {"WORD": "a"}}})
    assert (shop.work(), image("shop"), production.builds.count()) == ([], tested, 2)

    monkeypatch.setattr("services.builds.actions.KEPT_IMAGES", 1)
    web.revisions.all().delete()
    web.values = {}
    assert expire_images(web, "practice") == []

    assert shop.call("post", f"{staging}remove/", {"confirm": "shop"}, 409)["fields"].keys() == {"confirm"}
    shop.call("post", f"{staging}remove/", {"confirm": "staging"}, 202)
    assert shop.work() == []
    assert sorted(Service.objects.filter(state="present").values_list("namespace", flat=True)) == ["db", "shop"]
    assert "shop-staging" not in [one["metadata"]["name"] for one in practice.get("/api/v1/namespaces")["items"]]
    shop.call("get", staging, status=404)
    assert orphaned_images(shop.organization.pk, "practice") == []  # production runs it
    production.builds.update(is_expired=True)
    assert orphaned_images(shop.organization.pk, "practice") == ["shop-staging.web:cache", tested.rpartition("/")[2]]


def test_data_whose_scrub_fails_is_deleted_and_no_app_sees_it(shop, practice):
    for body, field in (
        ({"data": True}, "data"), ({"share": ["other"]}, "share"), ({"namespace": "db"}, "namespace"),
        ({"name": "production"}, "name"),
    ):  # fmt: skip
        assert field in shop.call("post", f"{shop.production}copy/", {"name": "staging", **body}, 409)["fields"]
    shop.back_up()
    wrong = {"name": "staging", "data": True, "scrub": {"web": "true"}}
    assert "scrub" in shop.call("post", f"{shop.production}copy/", wrong, 409)["fields"]

    staging = copied(shop, data=True, scrub={"db": "psql -c 'DELETE FROM people'"})
    fork = shop.service("shop-staging", "db")
    assert ServiceArchive.objects.get(service=fork).source == shop.service("db", "db")
    assert (fork.values["persistence"]["size"], BackupSchedule.objects.get(service=fork).enabled) == ("8Gi", False)
    practice.configure(fail="command")
    web = shop.service("shop-staging", "web")
    Service.objects.filter(pk=web.pk).update(
        values=web.values | {"source": {}, "bindings": {}, "image": {"repository": "a", "tag": "1"}}
    )
    failures = shop.work()
    assert any("Scrub the data" in one for one in failures) and any("is not scrubbed" in one for one in failures)
    assert [one["name"] for one in shop.call("get", staging)["services"]] == ["web"]
    for kind in (
        "/apis/apps/v1/namespaces/shop-staging/deployments",
        "/api/v1/namespaces/shop-staging/persistentvolumeclaims",
    ):
        assert practice.get(kind)["items"] == []


def test_no_app_starts_while_its_copied_database_can_read_the_backups_of_production(shop, practice, monkeypatch):
    def refuse(*arguments):
        raise Invalid("denied by a policy")

    def in_staging():
        secrets = practice.get("/api/v1/namespaces/shop-staging/secrets")["items"]
        history = [storage.decode(secret) for secret in secrets if secret["type"] == "helm.sh/release.v1"]
        return str([secrets, history, practice.get("/api/v1/namespaces/shop-staging/pods")])

    shop.back_up()
    folder = shop.service("db", "db").backup_repositories.get().folder
    copied(shop, data=True)
    with monkeypatch.context() as patch:
        patch.setattr("services.projects.operations.detaching.apply_release", refuse)
        shop.work()
    assert shop.service("shop-staging", "web").operation.error["code"] == "environment.not_detached"
    assert folder in in_staging() and "db-archive-" in in_staging()

    shop.call("post", f"services/{shop.service('shop-staging', 'db').pk}/retry/")
    assert shop.work() == []
    assert folder not in in_staging() and "db-archive-" not in in_staging()


def test_a_namespace_whose_deletion_takes_too_long_does_not_hold_up_the_removal(shop, monkeypatch):
    monkeypatch.setattr("services.projects.operations.handlers.NAMESPACE_SECONDS", -1)
    Environment.objects.update(is_copy=True)
    removal = shop.call("post", f"{shop.production}remove/", {"confirm": "production"})["id"]
    assert (shop.work(), Environment.objects.count()) == ([], 0)
    assert "still deleting" in shop.call("get", f"operations/{removal}/")["steps"][-1]["detail"]


def test_a_removal_that_is_cancelled_in_the_queue_uninstalls_nothing(shop):
    removal = shop.call("post", f"{shop.production}remove/", {"confirm": "production"})["id"]
    shop.call("post", f"operations/{removal}/cancel/")
    assert (shop.work(), shop.call("get", f"operations/{removal}/")["state"]) == ([], "cancelled")
    assert [one["name"] for one in shop.call("get", shop.production)["services"]] == ["web", "db"]


def test_a_removal_leaves_out_a_service_whose_uninstall_ends_during_the_request(shop):
    def remove():
        try:
            return shop.call("post", f"{shop.production}remove/", {"confirm": "production"}, 202)
        finally:
            connection.close()

    shop.install("postgresql", "old", "shop", {})
    assert shop.work() == []
    with ThreadPoolExecutor(1) as pool, transaction.atomic():
        Service.objects.filter(name="old").update(state="uninstalled")
        removal = pool.submit(remove)
        wait_until_blocking()
    assert [step["title"].partition(":")[0] for step in removal.result(PATIENCE)["steps"]] == ["web"]
    assert (shop.work(), Environment.objects.count()) == ([], 0)


def test_the_guard_of_the_source_holds_a_copy_on_another_cluster(shop):
    other = factories.cluster(shop.organization, "elsewhere", is_practice=True)
    shop.back_up()
    Cluster.objects.filter(pk=shop.cluster.pk).update(needs_approval=True)
    body = {"name": "staging", "cluster": other.name, "data": True, "scrub": {"db": "scrub-it"}}
    shop.call("post", f"{shop.production}copy/", {**body, "dry_run": True}, 200)
    approval = f"{shop.org}approvals/" + shop.call("post", f"{shop.production}copy/", body, 409)["approval"]["id"]
    assert "scrub-it" in str(shop.call("get", f"{approval}/")) and Environment.objects.count() == 1
    second = shop.organization.memberships.create(user=factories.user(), role=Role.MEMBER)
    assert factories.client(second.user).post(f"/api/v1/{approval}/approve/", {}).json()["state"] == "approved"
    fork = shop.service("shop-staging", "db")
    assert shop.call("patch", f"services/{fork.pk}/", {"values": {"replicas": 2}}, 409)["code"] == "approval.required"


def test_a_copied_application_keeps_the_keys_of_its_data_is_paused_and_is_not_promoted(shop):
    publish_archive(bundled_provider(), pack(*application_chart(CHARTS / "stacks/airflow.yaml")), listing="public")
    shop.install("airflow-app", "flows", "shop", {"bindings": {"database": "db-binding.db"}})
    assert shop.work() == []
    shop.back_up()
    staging = copied(shop, data=True, secrets=False)
    assert shop.work() == []
    original, copy = (shop.service(namespace, "flows") for namespace in ("shop", "shop-staging"))
    assert (copy.secrets, copy.values["env"]) == (original.secrets, {"ANYWHERE_PAUSED": "1"})
    assert len(shop.call("post", f"{staging}promote/", {}, 202)["apps"]) == 1
