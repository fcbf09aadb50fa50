"""Home lists what needs a person over all services, and each item ends with its cause."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from anywhere.alerts.models import Alert, Channel
from anywhere.clusters.models import Cluster
from anywhere.operations.errors import OperationFailed
from catalog.models import Version
from services.approvals.models import HeldRequest
from services.backups.models import BackupSchedule, VolumeBackup, VolumeRepository
from services.core.models import Service
from services.home import selectors
from services.projects.models import Environment, Project
from tests.services.protection.bundled_services import BACKED_UP, installed
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
WITH_VOLUME = {"claims": [{"name": "data"}]}


class Shop:
    """An organization whose channel gets all alerts."""

    def __init__(self) -> None:
        self.owner = factories.user()
        self.organization = factories.organization("shop", owner=self.owner)
        self.cluster, self.package = factories.cluster(self.organization), factories.package()
        self.client, self.address = factories.client(self.owner), "/api/v1/organizations/shop/attention/"
        Channel.objects.create(organization=self.organization, name="team", kind="webhook")

    def service(self, name: str, **fields: Any) -> Service:
        facts = {"package": self.package, "cluster": self.cluster, "namespace": "shop", "verdict": "healthy"}
        return factories.service(self.organization, name, **(facts | fields))

    def items(self) -> list[Any]:
        return list(self.client.get(self.address).json()["results"])

    def titles(self) -> list[str]:
        return [one["title"] for one in self.items()]

    def dismiss(self, key: str) -> int:
        return int(self.client.post(f"{self.address}dismissals/", {"key": key}).status_code)


@pytest.fixture
def shop() -> Shop:
    return Shop()


def test_a_gap_in_backups_is_found_among_all_services_until_a_backup_exists(shop: Shop) -> None:
    for number in range(9):
        shop.service(f"app{number}")
    last = shop.service("zebra", objects_seen=WITH_VOLUME)
    assert [(one["title"], one["action"]["label"]) for one in shop.items()] == [
        ("zebra has no backups", "Set up backups")
    ]
    BackupSchedule.objects.create(service=last, enabled=True, cron="0 3 * * *", saved_at=timezone.now())
    assert [one["action"]["label"] for one in shop.items()] == ["Open backups"]
    repository = VolumeRepository.objects.create(service=last, volume="data")
    VolumeBackup.objects.create(repository=repository, snapshot="a", taken_at=timezone.now(), bytes=1)
    assert shop.items() == []
    BackupSchedule.objects.update(enabled=False)
    assert shop.titles() == ["zebra has no backups"]


@pytest.mark.parametrize(("values", "is_gap"), [({}, True), (BACKED_UP, False), ({"restore": {"follow": True}}, False)])
def test_a_database_with_backups_of_its_own_or_a_standby_has_no_gap(values: dict[str, Any], is_gap: bool) -> None:
    service = installed("postgresql", values)
    Service.objects.update(objects_seen=WITH_VOLUME)
    assert ("no_backups" in [one["kind"] for one in selectors.everything(service.organization)]) == is_gap


def test_many_gaps_take_no_more_queries_and_the_list_says_when_it_is_cut(shop: Shop, monkeypatch: Any) -> None:
    counts = []
    for names in ("a", "bcde"):
        for name in names:
            shop.service(name, objects_seen=WITH_VOLUME)
        with CaptureQueriesContext(connection) as queries:
            selectors.everything(shop.organization)
        counts.append(len(queries))
    assert counts[0] == counts[1]
    monkeypatch.setattr(selectors, "MOST", 2)
    assert [one["kind"] for one in shop.items()] == ["no_backups", "no_backups", "more"]


def test_gaps_are_dismissed_and_brought_back_and_a_new_service_is_a_new_gap(shop: Shop) -> None:
    shop.service("cache", objects_seen=WITH_VOLUME)
    shop.service("paid", labels={"team": "payments"})
    Channel.objects.update(labels={"team": "payments"})
    backups, alerts = shop.items()
    assert alerts["detail"].endswith(" of cache.")
    assert [shop.dismiss(one["key"]) for one in (backups, alerts, backups)] == [204, 204, 409]
    assert (shop.items(), shop.client.get(shop.address).json()["has_dismissed"]) == ([], True)
    shop.service("web")
    assert shop.items()[0]["detail"].endswith(" of web.")
    shop.client.delete(f"{shop.address}dismissals/")
    assert len(shop.items()) == 2


def test_a_failed_restart_ends_with_the_recovery_and_another_failure_can_be_dismissed(shop: Shop) -> None:
    now, error = timezone.now(), OperationFailed("Back-off.", code="x", title="It does not start").as_error()
    for name, kind in (("db", "restart"), ("kv", "change")):
        operation = factories.operation(shop.organization, kind, state="failed", error=error, finished_at=now)
        shop.service(name, operation=operation, health_since=now - timedelta(minutes=1))
    Service.objects.filter(name="kv").update(generation=2)
    assert sorted(shop.titles()) == ["db: restart failed", "kv: change failed"]
    Service.objects.update(health_since=now + timedelta(minutes=1))
    [unapplied] = shop.items()
    assert (unapplied["title"], shop.dismiss(unapplied["key"]), shop.items()) == ("kv: change failed", 204, [])
    assert shop.client.get("/api/v1/organizations/shop/overview/").json()["needs_attention"] == []


def test_an_app_is_listed_under_its_broken_database(shop: Shop) -> None:
    Version.objects.update(definition={"binding": {"secret": "{fullname}-binding"}, "fullname": "{release}"})
    shop.service("db", verdict="failed")
    shop.service("api", verdict="failed", values={"bindings": {"database": "db-binding"}})
    shop.service("web", verdict="degraded", namespace="front", values={"bindings": {"api": "api-binding.shop"}})
    shop.service("other", verdict="degraded")
    found = {one["service"]["name"]: [other["name"] for other in one["affected"]] for one in shop.items()}
    assert found == {"db": ["api", "web"], "other": []}
    Service.objects.filter(name="db").update(verdict="healthy")
    assert shop.titles() == ["api has failed", "other is degraded"]


def test_approvals_and_failing_backups_are_listed_while_they_last(shop: Shop) -> None:
    service, now = shop.service("db"), timezone.now()
    Cluster.objects.update(needs_approval=True)
    assert shop.client.post(f"/api/v1/services/{service.pk}/suspend/").json()["code"] == "approval.required"
    Alert.objects.create(
        organization=shop.organization, key="k", state="open", code="backup.failing", title="Failing", started_at=now,
        service_id=service.pk, service_name="db", changed_at=now, is_failing_since=now,
    )  # fmt: skip
    assert [one["kind"] for one in shop.items()] == ["approval", "backups_failing"]
    assert shop.items()[0]["action"]["href"] == HeldRequest.objects.get().page
    assert shop.client.get("/api/v1/organizations/shop/overview/").json()["waiting"] == shop.items()[:1]
    HeldRequest.objects.update(expires_at=now)
    Alert.objects.update(is_failing=False)
    assert shop.items() == []


def test_previews_and_the_sample_have_no_gaps_and_their_failures_name_the_environment(shop: Shop) -> None:
    Channel.objects.all().delete()
    for name in ("production", "staging", "pr-1"):
        factories.environment(shop.service("db", namespace=name, objects_seen=WITH_VOLUME), name)
    factories.environment(shop.service("events", namespace="demo", objects_seen=WITH_VOLUME), project="demo")
    Environment.objects.filter(name="pr-1").update(expires_at=timezone.now())
    Project.objects.filter(name="demo").update(is_sample=True)
    Service.objects.filter(namespace="pr-1").update(verdict="failed")
    assert sorted((one["kind"], one.get("environment", "")) for one in shop.items()) == [
        ("no_backups", "shop/production"), ("no_backups", "shop/staging"), ("no_channel", ""),
        ("service_failed", "shop/pr-1"),
    ]  # fmt: skip
    assert shop.items()[-1]["detail"].endswith(" of db.")
    Service.objects.filter(namespace__in=("production", "staging")).update(state="uninstalled")
    assert shop.titles() == ["db has failed"]


def test_the_first_steps_are_ticked_off_one_by_one_and_then_go_away(shop: Shop) -> None:
    def left() -> list[str] | None:
        steps = shop.client.get(shop.address).json()["first_steps"]
        return steps and [name.removeprefix("has_") for name, is_done in steps.items() if not is_done]

    Cluster.objects.update(state="failed")
    Channel.objects.update(enabled=False)
    assert left() == ["cluster", "database", "backups", "app", "channel"]
    Cluster.objects.update(state="registered")
    factories.environment(shop.service("sample", namespace="demo"))
    Project.objects.update(is_sample=True)
    assert left() == ["database", "backups", "app", "channel"]
    BackupSchedule.objects.create(service=shop.service("db"), enabled=True, cron="0 3 * * *", saved_at=timezone.now())
    assert left() == ["app", "channel"]
    apps = factories.package(category="web")
    apps.versions.update(definition={"build": {}, "domain": {}})
    shop.service("web", package=apps)
    assert left() == ["channel"]
    Channel.objects.update(enabled=True)
    assert left() is None


def test_an_older_organization_is_shown_its_first_steps_only_without_a_cluster(shop: Shop) -> None:
    shop.organization.created_at -= selectors.NEW_FOR
    assert selectors.first_steps(shop.organization) is None
    Cluster.objects.update(state="removed")
    assert (selectors.first_steps(shop.organization) or {})["has_cluster"] is False


def test_home_takes_no_more_queries_for_more_projects_and_services(shop: Shop) -> None:
    database, app = installed("postgresql").package, installed("webapp").package
    error = OperationFailed("Back-off.", code="x", title="It does not start").as_error()

    def add_project(name: str) -> None:
        done = factories.operation(shop.organization, "install", state="succeeded")
        failed = factories.operation(shop.organization, "change", state="failed", error=error)
        data = {"package": database, "namespace": name, "objects_seen": WITH_VOLUME, "generation": 1}
        shop.service("db", verdict="failed", **data)
        shop.service("archived", values=BACKED_UP, operation=done, **data)
        shop.service("worker", package=app, namespace=name, operation=failed)
        bound = {"bindings": {"database": "db-binding"}}
        factories.environment(
            shop.service("web", package=app, namespace=name, verdict="failed", values=bound), project=name
        )

    def queries() -> list[int]:
        counts = []
        for part in ("overview", "attention", "projects"):
            with CaptureQueriesContext(connection) as captured:
                assert shop.client.get(f"/api/v1/organizations/shop/{part}/").status_code == 200
            counts.append(len(captured))
        return counts

    add_project("first")
    queries()  # the session's own queries
    few = queries()
    for name in ("second", "third", "fourth"):
        add_project(name)
    assert queries() == few
    assert sorted(shop.titles()) == sorted(["db has failed", "worker: change failed", "db has no backups"] * 4)
