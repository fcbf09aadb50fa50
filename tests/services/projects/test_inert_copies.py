"""A copy's own variables, the work that it holds back, and the choice of its data, through the API."""

from __future__ import annotations

import base64

import pytest

from anywhere.accounts.models import AuditEntry
from anywhere.lib.inheritance import Occasion
from anywhere.operations.models import Operation
from catalog.publishing.actions import bundled_provider, publish_archive
from services.backups.models import RepositoryMethod, VolumeBackup, VolumeRepository
from services.builds.models import Build
from services.core.actions import succession
from services.core.models import Service
from services.projects.actions.holds import start_where_replaced
from services.projects.models import CopiedApp
from services.projects.selectors import copied_apps
from tests.services.projects.conftest import API_KEY, packed

pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]
TEST_KEY = "key-of-the-sandbox"


def copy(shop, name, status=202, source="", **body):
    return shop.call("post", f"{source or shop.production}copy/", {"name": name, **body}, status)


def address(plan):
    return f"environments/{plan['operation']['subject']['id']}/"


def running(practice, namespace):
    """Return the replicas of the worker and the payment key in the cluster."""
    worker = practice.get(f"/apis/apps/v1/namespaces/{namespace}/deployments/web-worker-charge")
    secret = practice.get(f"/api/v1/namespaces/{namespace}/secrets/web-env")
    return worker["spec"]["replicas"], base64.b64decode(secret["data"]["API_KEY"]).decode()


def release_command(shop, namespace):
    return shop.service(namespace, "web").values["release"]["command"]


def test_work_waits_until_the_last_credential_is_replaced(shop, practice):
    shop.add_work(env={"MAILGUN_KEY": "key-3c9a71e5b0d4", "LOG_LEVEL": "info"})
    plan = copy(shop, "staging")
    assert [plan["services"][1][key] for key in ("kept_variables", "credentials", "held")] == [
        ["API_KEY", "LOG_LEVEL", "MAILGUN_KEY", "REPORTS"],
        ["API_KEY", "MAILGUN_KEY"],
        ["the release command", "the worker charge"],
    ]
    assert (shop.work(), running(practice, "shop-staging")) == ([], (0, API_KEY))
    assert release_command(shop, "shop-staging").startswith("echo ")

    def change(values):
        shop.call("patch", f"services/{shop.service('shop-staging', 'web').pk}/", {"values": values})
        assert shop.work() == []
        start_where_replaced()
        assert shop.work() == []
        return [hold["credentials"] for hold in shop.call("get", address(plan))["held"]]

    assert change({"secrets": {"API_KEY": TEST_KEY}}) == [["MAILGUN_KEY"]]
    assert change({"env": {"MAILGUN_KEY": None}, "secrets": {"MAILGUN_KEY": "key-3c9a71e5b0d4"}}) == [["MAILGUN_KEY"]]
    assert running(practice, "shop-staging") == (0, TEST_KEY)
    assert change({"secrets": {"MAILGUN_KEY": None}}) == []
    assert (running(practice, "shop-staging"), release_command(shop, "shop-staging")) == ((2, TEST_KEY), "migrate")
    assert running(practice, "shop") == (2, API_KEY)


def test_a_copy_with_its_own_keys_holds_nothing_back_and_shows_none_of_them(shop, practice):
    shop.add_work()
    for status, body in (
        (400, {"variables": {f"API_KEY={TEST_KEY}": ""}}),
        (400, {"variables": {"A": "1"}, "secret_variables": {"A": TEST_KEY}}),
        (409, {"secret_variables": {"db/A": TEST_KEY}}),
    ):
        refusal = copy(shop, "staging", status, **body)
        assert "variables" in refusal["fields"] and TEST_KEY not in str(refusal)
    plan = copy(
        shop, "staging", variables={"API_KEY": TEST_KEY, "web/MODE": "test"}, secret_variables={"PIN": "4-7-11"}
    )
    assert (shop.work(), running(practice, "shop-staging")) == ([], (2, TEST_KEY))
    web = shop.service("shop-staging", "web")
    assert (web.values["env"]["MODE"], web.secrets["secrets.PIN"], web.revisions.count()) == ("test", "4-7-11", 1)
    stored = str([plan, *(list(model.objects.values()) for model in (Service, Operation, AuditEntry, CopiedApp))])
    assert TEST_KEY not in stored and "4-7-11" not in stored


def test_a_member_accepts_the_credentials_and_a_copy_of_a_held_copy_decides_anew(shop, practice):
    shop.add_work()
    staging = address(copy(shop, "staging"))
    assert shop.work() == []
    copy(shop, "trial", source=staging, accept_credentials=True)
    assert (shop.work(), running(practice, "shop-trial")) == ([], (2, API_KEY))
    assert release_command(shop, "shop-trial") == "migrate"

    heir = shop.service("shop", "web")
    for occasion in (Occasion.MOVE, Occasion.RESTORE, Occasion.COPY):
        succession.inherit(shop.service("shop-staging", "web"), heir, occasion)
        assert copied_apps.holding().get(service=heir).held == {"workers": {"charge": 2}, "release": "migrate"}
        CopiedApp.objects.filter(service=heir).delete()

    shop.call("post", f"{staging}accept-credentials/", status=202)
    assert (shop.work(), running(practice, "shop-staging")) == ([], (2, API_KEY))
    assert AuditEntry.objects.get(action="environment.accept_credentials").detail == {"accepted": {"web": ["API_KEY"]}}
    shop.call("post", f"{staging}accept-credentials/", status=409)


def test_accepting_leaves_out_an_app_whose_uninstall_ends_just_after_it_was_read(shop, practice, monkeypatch):
    def read_before_the_end(environment):
        apps = list(holding_in(environment))
        Service.objects.filter(pk=gone.pk).update(state="uninstalled")
        return apps

    shop.add_work()
    staging, holding_in = address(copy(shop, "staging")), copied_apps.holding_in
    shop.install("webapp", "old", "shop-staging", {"image": {"repository": "a", "tag": "1"}})
    assert shop.work() == []
    gone = shop.service("shop-staging", "old")
    succession.inherit(shop.service("shop-staging", "web"), gone, Occasion.COPY)
    assert copied_apps.holding().count() == 2
    monkeypatch.setattr(copied_apps, "holding_in", read_before_the_end)
    shop.call("post", f"{staging}accept-credentials/", status=202)
    assert (shop.work(), running(practice, "shop-staging")) == ([], (2, API_KEY))


def test_a_release_command_that_a_later_image_brings_is_held_too(shop):
    staging = address(copy(shop, "staging"))
    assert (shop.work(), shop.call("get", staging)["held"]) == ([], [])
    build = Build.objects.get(service=shop.service("shop", "web"))
    build.built |= {"image": f"{build.built['image'][:-8]}12345678", "processes": {"web": "serve", "release": "bill"}}
    build.save()
    shop.change_web({"env": {"LOG_LEVEL": "info"}})
    shop.call("post", f"{shop.production}promote/", {"to": "staging"}, 202)
    assert shop.work() == []
    assert shop.call("get", staging)["held"] == [
        {"service": "web", "credentials": ["API_KEY"], "work": ["the release command"]}
    ]
    assert shop.service("shop-staging", "web").revisions.latest("number").values["release"]["command"][:5] == "echo "

    shop.change_web({"release": {"command": None}}, "shop-staging")  # a person starts it
    assert not shop.service("shop-staging", "web").values.get("release")


def test_data_is_chosen_by_service_and_a_queue_starts_empty(shop):
    publish_archive(bundled_provider(), packed("valkey"), listing="public")
    shop.install("valkey", "jobs", "shop", {})
    assert shop.work() == []
    shop.back_up()
    assert "jobs has no backup" in copy(shop, "staging", 409, data_of=["jobs"])["detail"]
    jobs = shop.service("shop", "jobs")
    volume = VolumeRepository.objects.create(service=jobs, volume="data-jobs-0", method=RepositoryMethod.VOLUMES)
    VolumeBackup.objects.create(repository=volume, snapshot="first", taken_at=jobs.operation.finished_at, bytes=1)

    def with_data(**body):
        return {one["name"] for one in copy(shop, "staging", 200, dry_run=True, **body)["services"] if one["has_data"]}

    assert with_data(data=True) == with_data(data_of=["db"]) == {"db"}
    assert with_data(data=True, data_of=["jobs"]) == {"db", "jobs"}
    assert with_data(data=True, data_of=["jobs"], empty=["db"]) == with_data(data_of=["jobs"]) == {"jobs"}
    assert "empty" in copy(shop, "staging", 400, data_of=["db"], empty=["db"])["fields"]
    assert "empty" in copy(shop, "staging", 409, data=True, empty=["bd"])["fields"]
