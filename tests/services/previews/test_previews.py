"""The life of previews, from the events of a git host to the status of the commit."""

from __future__ import annotations

import hmac
import json
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.db import connection, transaction
from django.utils import timezone

from services.core.models import Service
from services.previews import operations
from services.previews.models import Preview, PreviewSettings
from services.projects.actions.requests import lock_projects
from services.projects.models import CopiedApp, Environment
from tests.services.previews.events import FIRST, github_event
from tests.services.projects.conftest import Shop
from tests.support import factories
from tests.support.receivers import hook
from tests.support.waiting import PATIENCE

pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]
SECOND = "b" * 40


class GitHost:
    """Sends the events of acme/shop, and receives the statuses of its commits."""

    def __init__(self, shop, statuses):
        self.shop, self.statuses, self.address = shop, statuses, f"{shop.production}previews/"
        self.secret = shop.call("post", f"{self.address}secret/")["secret"]

    def send(self, secret="", **fields):
        body = json.dumps(github_event(**fields)).encode()
        headers = {
            "X-Hub-Signature-256": "sha256=" + hmac.new((secret or self.secret).encode(), body, "sha256").hexdigest()
        }
        address = f"/api/v1/{self.address}webhook/"
        return factories.client().post(address, body, content_type="application/json", headers=headers)

    def advance(self):
        for _, preview in operations.due(timezone.now()):
            operations.advance(preview)

    def settle(self):
        """Take all steps that are due, and return the state by pull request."""
        for _ in range(3):
            self.advance()
            assert self.shop.work() == []
        self.advance()
        return {one["number"]: one["state"] for one in self.shop.call("get", self.address)["results"]}

    def told(self):
        return [(one.path.rpartition("/")[2][0], json.loads(one.body)["state"]) for one in self.statuses.requests]


@pytest.fixture
def host(service, settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    with hook() as statuses:
        yield GitHost(Shop(service, f"{statuses.url}/acme/shop.git"), statuses)


def test_a_pull_request_has_a_preview_until_it_is_closed_or_expires(host):
    shop = host.shop
    assert host.send().status_code == 400
    shop.call("put", host.address, {"enabled": True, "limit": 1, "token": "token-for-statuses"})
    assert host.send(secret="wrong").status_code == 400
    assert host.send(repository="acme/other", repository_id=2).json() == {"preview": None}
    host.send()
    assert host.settle() == {7: "ready"}
    web = shop.service("shop-pr-7", "web")
    assert (web.values["source"]["git"]["ref"], web.values["sleep"]) == (FIRST, {"enabled": True})
    assert shop.organization.mutes.get(service=web.pk).until > timezone.now() + timedelta(hours=71)
    last = host.statuses.requests[-1]
    assert (last.path, last.headers["authorization"], json.loads(last.body)["target_url"]) == (
        f"/api/v3/repos/acme/shop/statuses/{FIRST}", "Bearer token-for-statuses", "http://web-shop-pr-7.apps.test",
    )  # fmt: skip

    host.send(commit=SECOND, minute=2)
    host.send(commit=FIRST, minute=1)  # overtaken
    assert (host.settle(), shop.service("shop-pr-7", "web").builds.count()) == ({7: "ready"}, 2)
    assert host.told() == [("a", "pending"), ("a", "success"), ("b", "pending"), ("b", "success")]

    host.send(number=8)
    assert host.settle() == {7: "ready", 8: "waiting"}
    host.send(commit=SECOND, minute=3, state="closed")
    host.settle()
    Preview.objects.update(due_at=timezone.now())
    assert host.settle() == {8: "ready"}

    Preview.objects.update(due_at=timezone.now(), expires_at=timezone.now() - timedelta(seconds=1))
    assert host.settle() == {}
    assert (Preview.objects.count(), Environment.objects.count(), Service.objects.filter(state="present").count()) == (
        0, 1, 2,
    )  # fmt: skip


def test_a_preview_follows_its_settings_and_those_hold_for_one_cluster(host):
    shop = host.shop
    assert "shared" in shop.call("put", host.address, {"enabled": True, "share": ["web"]}, 409)["detail"]
    shop.call("put", host.address, {"enabled": True})
    host.send()
    host.settle()
    shop.call("put", host.address, {"enabled": True, "secrets": False})
    assert (host.settle(), list(shop.service("shop-pr-7", "web").secrets)) == ({7: "ready"}, ["source.git.token"])

    PreviewSettings.objects.update(source_cluster=factories.cluster(shop.organization).pk)
    Environment.objects.update(operation=None)
    host.send(number=8)
    host.send(state="closed", minute=1)
    assert (host.settle(), Environment.objects.count()) == ({8: "waiting"}, 1)


def test_a_fork_runs_only_an_allowed_commit_and_gets_no_secrets_unless_it_is_trusted(host):
    shop = host.shop
    shop.back_up()
    shop.call("put", host.address, {"enabled": True, "data": True})
    allow = f"previews/{host.send(is_fork=True).json()['preview']}/allow/"
    assert (host.settle(), Environment.objects.count()) == ({7: "needs_permission"}, 1)
    assert [one["action"]["href"] for one in shop.call("get", f"{shop.org}overview/")["waiting"]] == [
        "/o/acme/projects/shop/production?request=7"
    ]
    shop.call("post", allow, {"commit": SECOND[:7]}, 409)
    shop.call("post", allow, {"commit": FIRST[:7]})
    assert host.settle() == {7: "ready"}
    db, web = (shop.service("shop-pr-7", name) for name in ("db", "web"))
    assert (list(web.secrets or ()), db.origins) == ([], [])
    assert web.values["env"] == {"ANYWHERE_COMMIT": FIRST, "ANYWHERE_PULL_REQUEST": "7"}

    host.send(is_fork=True, commit=SECOND, minute=2)
    assert (host.settle(), web.builds.count()) == ({7: "needs_permission"}, 1)
    shop.call("post", allow, {"commit": SECOND, "trusted": True})
    assert host.settle() == {7: "ready"}
    db, web = (shop.service("shop-pr-7", name) for name in ("db", "web"))
    assert "secrets.API_KEY" in web.secrets and db.origins == [str(shop.cluster.pk)]

    host.statuses.status = 403
    host.send(is_fork=True, commit="c" * 40, minute=3)
    assert (host.settle(), web.builds.count()) == ({7: "needs_permission"}, 1)
    assert "403" in shop.call("get", host.address)["results"][0]["report_problem"]
    shop.call("put", host.address, {"enabled": False})
    assert (host.settle(), Environment.objects.count()) == ({}, 1)


def test_a_bot_waits_and_gets_only_the_chosen_variables(host):
    shop = host.shop
    shop.change_web({"env": {"MAILGUN_KEY": "key-3c9a71e5b0d4", "THEME": "dark"}})
    own = {"secret_variables": {"API_KEY": "sandbox", "OTHER": "for members"}}
    shop.call("put", host.address, {"enabled": True, "fork_variables": ["THEME", "web/API_KEY"], **own})
    allow = f"previews/{host.send(author='dependabot[bot]').json()['preview']}/allow/"
    assert (host.settle(), Environment.objects.count()) == ({7: "needs_permission"}, 1)
    assert len(shop.call("get", f"{shop.org}overview/")["waiting"]) == 1
    shop.call("post", allow, {"commit": FIRST})
    assert host.settle() == {7: "ready"}
    web = shop.service("shop-pr-7", "web")
    assert web.values["env"].keys() == {"THEME", "ANYWHERE_COMMIT", "ANYWHERE_PULL_REQUEST"}
    assert web.secrets == {"secrets.API_KEY": "sandbox", "source.git.token": "token-of-the-repository"}

    host.send(commit=SECOND, minute=1)  # the author is not named again
    assert host.settle() == {7: "needs_permission"}
    shop.call("post", allow, {"commit": SECOND})
    assert host.settle() == {7: "ready"}
    next_web = shop.service("shop-pr-7", "web")
    assert (next_web.values["env"].keys(), next_web.secrets) == (web.values["env"].keys(), web.secrets)

    shop.call("put", host.address, {"enabled": True, "fork_variables": []})
    assert (host.settle(), list(shop.service("shop-pr-7", "web").secrets)) == ({7: "ready"}, ["source.git.token"])


def test_a_commit_brings_the_variables_of_the_source_unless_they_were_changed_in_the_preview(host):
    shop = host.shop
    shop.add_work(env={"FOLLOWS": "old", "EDITED": "old", "GOES": "old", "UNSET": "old"})
    shop.call("put", host.address, {"enabled": True})
    host.send()
    host.settle()

    def workers_and_holds():
        (preview,) = shop.call("get", host.address)["results"]
        return shop.service("shop-pr-7", "web").values["workers"][0]["replicas"], preview["is_held"]

    assert workers_and_holds() == (0, True)
    own = {"secret_variables": {"API_KEY": "sandbox"}, "variables": {"MODE": "test", "SMTP_PASSWORD": "hunter22"}}
    saved = shop.call("put", host.address, {"enabled": True, **own})
    assert [tuple(one.values()) for one in saved["variables"]] == [
        ("API_KEY", None), ("MODE", "test"), ("SMTP_PASSWORD", None),
    ]  # fmt: skip
    assert not any(text in str([saved, *PreviewSettings.objects.values()]) for text in ("sandbox", "hunter22"))
    assert (host.settle(), workers_and_holds()) == ({7: "ready"}, (2, False))

    shop.change_web({"env": {"EDITED": "mine", "UNSET": None}}, "shop-pr-7")
    changed = {"FOLLOWS": "new", "EDITED": "new", "GOES": None, "UNSET": "new", "ADDED": "db.db.svc"}
    shop.change_web({"env": changed, "secrets": {"API_KEY": "rotated", "SMS_KEY": "of-production"}})
    shop.call("put", host.address, {"enabled": True, "variables": {"SMTP_PASSWORD": None}})
    host.send(commit=SECOND, minute=1)
    assert (host.settle(), workers_and_holds()) == ({7: "ready"}, (0, True))
    web = shop.service("shop-pr-7", "web")
    assert web.values["env"] == {
        "FOLLOWS": "new", "EDITED": "mine", "ADDED": "db.shop-pr-7.svc", "MODE": "test",
        "REPORTS": "db-read.shop-pr-7.svc:5432", "ANYWHERE_COMMIT": SECOND, "ANYWHERE_PULL_REQUEST": "7",
    }  # fmt: skip
    assert web.secrets["secrets.API_KEY"] == "sandbox" and "env.SMTP_PASSWORD" not in web.secrets

    shop.call("post", f"environments/{Preview.objects.get().environment_id}/accept-credentials/")
    host.settle()
    host.send(commit="c" * 40, minute=2)
    assert (host.settle(), workers_and_holds()) == ({7: "ready"}, (2, False))


def test_a_variable_that_replaces_a_secret_is_not_shown(host):
    own = {"API_KEY": "", "web/PIN": "4-7-11", "MODE": "test"}
    host.shop.change_web({"secrets": {"PIN": "0-8-15"}})
    saved = host.shop.call("put", host.address, {"enabled": True, "variables": own})
    assert {one["name"]: one["value"] for one in saved["variables"]} == own | {"web/PIN": None}


def test_a_new_credential_holds_back_the_work_that_a_person_has_started(host):
    def workers_after(commit, minute):
        host.send(commit=commit, minute=minute)
        assert host.settle() == {7: "ready"}
        return shop.service("shop-pr-7", "web").values["workers"][0]["replicas"]

    shop = host.shop
    shop.add_work()
    shop.call("put", host.address, {"enabled": True})
    assert workers_after(FIRST, 0) == 0
    shop.change_web({"workers": [{"name": "charge", "replicas": 1, "command": "work"}]}, "shop-pr-7")
    assert workers_after(SECOND, 1) == 1
    shop.change_web({"secrets": {"SMS_KEY": "of-production"}})
    assert workers_after("c" * 40, 2) == 0
    assert CopiedApp.objects.get().held == {"workers": {"charge": 1}, "release": "migrate"}


def test_a_preview_outlives_the_renaming_of_its_repository(host):
    host.shop.call("put", host.address, {"enabled": True})
    first = host.send().json()
    host.settle()
    assert host.send(repository="acme/store", commit=SECOND, minute=1).json() == first
    assert host.settle() == {7: "ready"}
    assert host.shop.service("shop-pr-7", "web").values["source"]["git"]["ref"] == SECOND
    assert host.statuses.requests[-1].path == f"/api/v3/repos/acme/store/statuses/{SECOND}"
    host.send(repository="acme/store", commit=SECOND, minute=2, state="closed")
    assert (host.settle(), Environment.objects.count()) == ({}, 1)


def test_a_status_is_repeated_after_a_conflict_and_each_one_is_ended(host):
    def told_after(answer=201, **event):
        host.statuses.requests.clear()
        host.statuses.status = answer
        if event:
            host.send(is_fork=True, **event)
        Preview.objects.update(due_at=timezone.now())
        host.advance()
        return host.told()

    host.shop.call("put", host.address, {"enabled": True})
    assert told_after(409, commit=FIRST) == told_after() == [("a", "pending")]
    assert (told_after(), Preview.objects.get().report_problem) == ([], "")
    host.statuses.answer = b'{"message": "You have exceeded a secondary rate limit."}'
    assert told_after(403, commit=SECOND, minute=1) == [("a", "error")]
    assert told_after() == [("a", "error"), ("b", "pending")]
    assert told_after(409, commit=SECOND, minute=2, state="closed") == told_after() == [("b", "error")]
    assert told_after(commit=SECOND, minute=3) == [("b", "pending")]
    Preview.objects.update(expires_at=timezone.now())
    assert (told_after(), told_after(), Preview.objects.count()) == ([("b", "error")], [], 0)


def test_the_webhook_answers_while_another_copy_is_planned(host):
    def send():
        try:
            return host.send().json()["preview"]
        finally:
            connection.close()

    host.shop.call("put", host.address, {"enabled": True})
    with ThreadPoolExecutor(1) as pool, transaction.atomic():
        lock_projects(host.shop.organization)
        assert pool.submit(send).result(PATIENCE)
    assert Environment.objects.count() == 1


def test_an_upgrade_keeps_previews_working_and_makes_those_of_forks_anew(host):
    shop = host.shop
    shop.add_work(env={"FOLLOWS": "old"})
    shop.call("put", host.address, {"enabled": True, "accept_credentials": True})
    host.send()
    shop.call("post", f"previews/{host.send(number=8, is_fork=True).json()['preview']}/allow/", {"commit": FIRST})
    host.send(number=9, is_fork=True)
    host.settle()
    before = {number: shop.service(f"shop-pr-{number}", "web").pk for number in (7, 8)}
    released = {"cluster": "", "data": False, "scrub": {}, "share": [], "secrets": True, "keep_plans": False}
    PreviewSettings.objects.update(options=released)
    Preview.objects.update(options=released, unfinished_commit="")
    CopiedApp.objects.all().delete()

    import_module("services.previews.migrations.0002_bots_and_variables").update_existing(apps, None)
    assert [preview.number for preview in Preview.objects.filter(unfinished_commit=FIRST)] == [9]
    shop.change_web({"env": {"FOLLOWS": "new"}})
    host.send(commit=SECOND, minute=1)
    assert host.settle() == {7: "ready", 8: "ready", 9: "needs_permission"}
    web = shop.service("shop-pr-7", "web")
    assert (web.pk, web.values["env"]["FOLLOWS"], web.values["workers"][0]["replicas"]) == (before[7], "new", 2)
    assert shop.service("shop-pr-8", "web").pk != before[8]
