"""Tests of patch and minor updates: operations are really requested, and each test decides their outcome."""

from __future__ import annotations

import logging
from datetime import timedelta

import pytest
from django.db import transaction

from anywhere.operations.models import Operation
from catalog.publishing import releases
from catalog.repositories import fetching, refreshing
from catalog.repositories.errors import RepositoryFault
from services.core.actions.service_requests import request_change, request_restart, request_rollback, start_operation
from services.core.models import Service
from services.policies import selectors as policy_selectors
from services.policies.actions import policies
from services.policies.models import Policy
from services.policies.registry import YIELDING
from services.rollouts import selectors
from services.rollouts.actions import steering, update_steps
from services.rollouts.actions.update_choices import choose_updates
from services.rollouts.models import UpdateChoice
from services.rollouts.rules import windows
from tests.catalog.archives import chart
from tests.services.policies.world import value
from tests.services.rollouts.updating import Updating, shown, version_of
from tests.support import factories
from tests.support.chart_repository import HttpRepository, served

pytestmark = pytest.mark.ci

BACK = "Roll back to revision 1"
CRASH = "container.exited"


def to(version: str, of: str = "package") -> str:
    return f"Update to {of} version {version} automatically"


def outcomes(service: Service) -> list[str]:
    actions = policy_selectors.actions().filter(service=service).reverse()
    return [action.operation.state if action.operation else action.outcome for action in actions]


@pytest.fixture
def world(db, caplog, monkeypatch):
    on_commit = transaction.on_commit
    # The test's transaction never commits; policies are woken at once, and operations stay queued.
    monkeypatch.setattr(transaction, "on_commit", lambda then, robust=False: then() if robust else on_commit(then))
    yield Updating()
    assert not [record for record in caplog.get_records("call") if record.levelno >= logging.ERROR]


@pytest.fixture
def shop(world) -> Service:
    service = world.service("shop")
    world.choose(service)
    return service


def test_a_new_patch_is_installed_at_once_and_watched(world, shop):
    others = [world.service(), world.service()]
    choose_updates(others[1], world.owner, automatic=True, window=None)
    assert world.run(minutes=1) == []
    for version in ("1.0.1", "1.0.2", "1.1.0"):
        world.publish(version)
    assert world.run(minutes=14) == [to("1.0.2")]
    assert shown(shop)["last"]["state"] == "watched"
    world.publish("1.0.3")
    assert world.run(seconds=30) == []
    assert world.run(hours=1) == [to("1.0.3")]
    assert (shown(shop)["last"]["state"], shown(shop)["policy"].note) == ("works", update_steps.UP_TO_DATE)
    assert update_steps.NO_BACKUP in policy_selectors.actions().first().reason
    assert [version_of(other) for other in others] == ["1.0.0", "1.0.0"]
    world.choose(shop, "minor")
    world.publish("2.0.0")
    assert world.run(hours=5) == [to("1.1.0")]


@pytest.mark.parametrize(
    ("version", "fields"),
    [
        ("1.0.1-rc.1", {}),
        ("1.0.1", {"state": "deprecated"}),
        ("1.0.1", {"state": "withdrawn"}),
        ("1.0.1", {"state": "checked"}),
        ("1.0.1", {"is_staged": True}),
        ("1.0.1", {"metadata": {"deprecated": True}}),
    ],
)
def test_a_version_that_is_not_offered_to_everybody_is_ignored(world, shop, version, fields):
    world.publish(version, **fields)
    assert world.run(minutes=1) == []


@pytest.mark.parametrize(
    ("own", "fields", "why"),
    [
        ({}, {"values": {"server": "18.4"}}, "It cannot read newer files."),
        ({}, {"values": {"server": "19.0"}}, "no patch update"),
        ({"replicas": 3}, {"schema": {"properties": {"replicas": {"maximum": 2}}}}, "values do not fit"),
    ],
)
def test_a_version_that_needs_a_person_is_left_with_its_reason(world, shop, own, fields, why):
    Service.objects.update(values=own)
    world.publish("1.0.1", **fields)
    assert world.run(hours=1) == []
    assert why in shown(shop)["policy"].note and shown(shop)["policy"].failures == 0


def test_a_service_that_follows_a_channel_gets_only_its_version(world, shop):
    first, stable = world.package.latest, world.publish("1.0.1")
    world.publish("1.0.2")
    Service.objects.update(channel=releases.move_channel(world.package, None, "stable", first))
    assert world.run(minutes=1) == []
    releases.move_channel(world.package, None, "stable", stable)
    assert world.run(minutes=1) == [to("1.0.1")]


def test_it_waits_for_the_window_for_health_and_for_the_end_of_a_pause(world, shop):
    day = windows.DAYS[(world.now.weekday() + 2) % 7]
    window = {"days": [day], "from": "02:00", "to": "05:00", "time_zone": "UTC"}
    world.choose(shop, window=window)
    world.publish("1.0.1")
    assert world.run(seconds=(windows.next_opening(window, world.now) - world.now).total_seconds() - 1) == []
    world.health(shop, "degraded")
    assert world.run(minutes=3) == [] and shown(shop)["policy"].note == update_steps.UNHEALTHY
    world.health(shop, "healthy")
    policies.set_paused(world.organization, None, world.owner, True)
    assert world.run(minutes=3) == []
    policies.set_paused(world.organization, None, world.owner, False)
    assert world.run(minutes=1) == [to("1.0.1")]


def test_each_update_follows_a_backup_that_has_succeeded(world, shop):
    Service.objects.update(values={"saves": True})
    world.publish("1.0.1")
    assert shown(shop)["backup"] == "Saves it."
    assert world.run(hours=1) == ["Back up", to("1.0.1")]
    world.publish("1.0.2")
    world.errors["Back up"] = "command.failed"
    assert world.run(hours=5) == ["Back up"] * 3
    assert version_of(shop) == "1.0.1" and shown(shop)["problem"]


def test_a_failed_version_is_rolled_back_and_never_tried_again(world, shop):
    world.publish("1.0.1")
    world.publish("1.0.2")
    world.errors["1.0.2"] = CRASH
    assert world.run(minutes=1) == [to("1.0.2"), BACK]
    assert world.run(days=1) == []
    choose_updates(shop, world.owner, automatic=False, window=None)
    shop.revisions.filter(status="failed").delete()
    world.choose(shop)
    assert world.run(hours=7) == []
    assert (version_of(shop), outcomes(shop)) == ("1.0.0", ["failed", "succeeded"])
    assert "1.0.2" in shown(shop)["policy"].note and shown(shop)["last"]["rollback"]
    world.publish("1.0.3")
    assert world.run(minutes=1) == [to("1.0.3")]


def test_a_service_that_becomes_unhealthy_is_rolled_back_once_also_during_a_pause(world, shop):
    world.publish("1.0.1")
    world.run(minutes=10)
    policies.set_paused(world.organization, None, world.owner, True)
    world.health(shop, "failed", CRASH)
    world.errors[BACK] = CRASH
    assert world.run(seconds=10) == []
    assert world.run(minutes=1) == [BACK]
    assert Operation.objects.get(kind="rollback").policy == shown(shop)["policy"].pk
    policies.set_paused(world.organization, None, world.owner, False)
    world.publish("1.0.2")
    assert world.run(hours=7) == [] and shown(shop)["problem"]


def test_a_short_watch_lasts_until_pods_that_are_not_ready_have_failed(world, shop):
    choose_updates(shop, world.owner, automatic=True, window=None, watch_minutes=1)
    Policy.objects.update(saved_at=world.now)
    world.publish("1.0.1")
    assert world.run(seconds=30) == [to("1.0.1")]
    world.health(shop, "progressing", "container.not_ready")
    assert world.run(minutes=10) == []
    world.health(shop, "failed", "workload.no_progress")
    assert world.run(minutes=1) == [BACK]


def test_a_pull_error_is_rolled_back_and_tried_again_later(world, shop):
    world.publish("1.0.1")
    world.errors["1.0.1"] = "image.not_found"
    assert world.run(hours=5) == [to("1.0.1"), BACK]
    assert shown(shop)["last"]["is_temporary"] is True
    world.errors.clear()
    assert world.run(hours=2) == [to("1.0.1")]
    assert shown(shop)["last"]["state"] == "works"


def test_three_failed_updates_stop_the_policy_although_their_backups_succeed(world, shop):
    Service.objects.update(values={"saves": True})
    shop.revisions.update(values={"saves": True})
    world.publish("1.0.1")
    world.errors["1.0.1"] = "image.not_found"
    assert world.run(days=2).count(to("1.0.1")) == 3
    assert version_of(shop) == "1.0.0" and shown(shop)["policy"].stopped_at
    world.errors.clear()
    world.choose(shop)
    assert world.run(hours=1) == ["Back up", to("1.0.1")]


def test_nothing_is_rolled_back_after_a_person_has_acted(world, shop):
    world.publish("1.0.1")
    world.run(minutes=1)
    request_restart(shop, world.owner)
    world.health(shop, "failed", CRASH)
    assert world.run(hours=1) == ["Restart"]


@pytest.mark.parametrize(("kind", "then"), [("heal", [BACK]), ("scale", [])])
def test_a_repair_leaves_the_rollback_in_force_and_another_policys_change_does_not(world, shop, kind, then):
    world.publish("1.0.1")
    world.run(minutes=1)
    start_operation(Service.objects.get(), None, kind, "Automatic")
    world.health(shop, "failed", CRASH)
    assert world.run(hours=1) == ["Automatic", *then]


def test_a_failed_update_is_left_to_a_person_who_has_just_changed_the_service(world, shop):
    world.publish("1.0.1")
    world.errors["1.0.1"] = CRASH
    world.run(seconds=0)
    request_change(shop, world.owner, {"values": {"replicas": 2}})
    assert world.run(hours=1) == ["Change values"]
    assert outcomes(shop) == ["failed", "skipped"]


def test_a_version_that_a_person_took_back_stays_away_and_the_next_waits_an_hour(world, shop):
    world.publish("1.0.1")
    world.run(minutes=20)
    world.by_person(request_rollback, shop, 1)
    assert world.run(minutes=5) == [BACK]
    world.publish("1.0.2")
    assert world.run(minutes=50) == [] and shown(shop)["policy"].note == YIELDING
    assert world.run(minutes=10) == [to("1.0.2")]


@pytest.mark.parametrize(("own", "expected"), [("18.4", "18.6"), ("17.11", "17.12"), ("19.0", "19.0")])
def test_the_server_is_updated_within_its_series_where_that_is_rolling(world, shop, own, expected):
    world.package.versions.update(schema={"properties": {"server": {"examples": ["19.1", "18.6", "17.12"]}}})
    Service.objects.update(values={"server": own})
    shop.revisions.update(values={"server": own})
    world.run(hours=1)
    assert value(shop, "server") == expected


def test_a_server_that_never_started_is_rolled_back(world, shop):
    world.package.versions.update(schema={"properties": {"server": {"enum": ["18.6", "18.5"]}}})
    world.errors["18.6"] = CRASH
    assert world.run(hours=7) == [to("18.6", "server"), BACK]
    assert value(shop, "server") == "18.5" and shown(shop)["last"]["of_server"] is True


def test_a_server_that_has_run_is_not_rolled_back_against_its_guard(world, shop):
    world.publish("1.0.1", {"server": "18.6"})
    assert world.run(minutes=2) == [to("1.0.1")]
    world.health(shop, "failed", CRASH)
    assert world.run(minutes=5) == []
    assert (outcomes(shop), shown(shop)["last"]["state"]) == (["succeeded", "refused"], "failed")


def test_a_rollout_begins_the_updates_of_policies_within_its_failure_limit(world):
    services = [world.service() for _ in range(4)]
    for service in services:
        world.choose(service)
    world.errors["1.0.1"] = CRASH
    rollout = steering.start(world.publish("1.0.1"), world.owner, [100], timedelta(minutes=5), 2)
    assert world.run(minutes=10) == [to("1.0.1")] * 2 + [BACK] * 2
    rollout.refresh_from_db()
    assert (rollout.state, selectors.tally(rollout).states["failed"]) == ("stopped", 2)

    rollout = steering.start(world.publish("1.0.2"), world.owner, [100], timedelta(minutes=5), 2)
    assert world.run(minutes=4) == [to("1.0.2")] * 2
    assert world.run(minutes=20) == [to("1.0.2")] * 2
    assert selectors.tally(rollout).states["works"] == 4

    rollout = steering.start(world.publish("2.0.0"), world.owner, [100], timedelta(minutes=5), 2)
    assert world.run(minutes=10) == []
    rollout.refresh_from_db()
    assert rollout.state == "done"


def test_the_last_stage_of_a_rollout_waits_for_the_window_of_a_policy(world, shop):
    day = windows.DAYS[(world.now.weekday() + 2) % 7]
    window = {"days": [day], "from": "02:00", "to": "05:00", "time_zone": "UTC"}
    world.choose(shop, window=window)
    rollout = steering.start(world.publish("1.0.1"), world.owner, [100], timedelta(minutes=5), 2)
    assert world.run(minutes=10) == []
    world.now = windows.next_opening(window, world.now)
    assert world.run(minutes=10) == [to("1.0.1")]
    rollout.refresh_from_db()
    assert (rollout.state, selectors.tally(rollout).states["works"]) == ("done", 1)


def test_a_pause_holds_for_versions_that_are_rolled_out(world):
    choose_updates(world.service(), world.owner, automatic=True, window=None)
    policies.set_paused(world.organization, world.cluster, world.owner, True)
    steering.start(world.publish("2.0.0"), world.owner, [100], timedelta(minutes=5), 2)
    assert world.run(minutes=2) == []
    policies.set_paused(world.organization, world.cluster, world.owner, False)
    assert len(world.run(minutes=1)) == 1


def test_a_patch_of_an_older_series_is_fetched_from_its_repository(world, settings):
    def publish(version: str, app: str = "1.0", **entry: object) -> None:
        about = f"apiVersion: v2\nname: web\nversion: {version}\nappVersion: '{app}'\ndescription: A site.\n"
        charts.publish(chart(metadata=about), **entry)

    settings.ALLOW_LOOPBACK_CLUSTERS = True
    with served(HttpRepository()) as charts:
        repository = factories.repository(world.organization, url=charts.url)
        for version in ("1.0.0", "1.0.1", "2.0.0"):
            publish(version)
        publish("1.0.2", deprecated=True)
        refreshing.refresh(repository)
        world.package = repository.provider.packages.get()
        web = world.service(version=fetching.fetch(world.package, "1.0.0"))
        world.choose(web)
        fetch = f"Fetch {world.package.reference} "
        world.errors[fetch] = RepositoryFault.code
        assert world.run(days=1) == [f"{fetch}1.0.1"]
        world.errors.clear()
        type(repository).objects.update(refreshed_at=world.now)
        assert world.run(hours=2) == [f"{fetch}1.0.1", to("1.0.1")]
        publish("1.0.3", app="2.0")
        refreshing.refresh(repository)
        assert world.run(minutes=5) == [f"{fetch}1.0.3"]
    assert "another major version" in shown(web)["policy"].note


def test_the_api_has_one_setting_and_an_older_client_keeps_its_level(world):
    client, address = factories.client(world.owner), f"/api/v1/services/{world.service().pk}/"

    def choose(**body: object) -> tuple[object, ...]:
        chosen = client.post(f"{address}updates/", {"automatic": True, **body}, format="json").json()
        return chosen["level"], chosen["watch_minutes"], UpdateChoice.objects.count(), Policy.objects.count()

    assert choose() == ("rollouts", 15, 1, 0)
    body = {"kind": "updates", "spec": {"level": "patch"}}
    assert client.post(f"{address}policies/", body, format="json").json()["code"] == "policy.conflict"
    assert choose(level="minor", watch_minutes=5) == ("minor", 5, 0, 1)
    assert choose() == ("minor", 5, 0, 1)
    for wrong in ({"level": "major"}, {"watch_minutes": 0}):
        refused = client.post(f"{address}updates/", {"automatic": True, **wrong}, format="json")
        assert (refused.status_code, list(refused.json()["fields"])) == (400, list(wrong))
    assert choose(level="rollouts") == ("rollouts", 15, 1, 0)
    assert choose(automatic=False, level="patch") == (None, 15, 0, 0)
    added = client.post(f"{address}policies/", body, format="json").json()
    assert client.get(f"{address}updates/").json()["policy"] == added
    client.delete(f"/api/v1/policies/{added['id']}/")
    assert client.get(f"{address}updates/").json()["automatic"] is False


@pytest.mark.parametrize(("size", "updates"), [("1Gi", 1), ("50Gi", 0)])
def test_a_rollout_keeps_to_the_window_and_limits_of_a_grant(world, shop, size, updates):
    window = {"days": [windows.DAYS[(world.now.weekday() + 2) % 7]], "from": "02:00", "to": "05:00", "time_zone": "UTC"}
    factories.grant(shop, window=window, max_volume_gib=10)
    world.choose(shop)
    definition = shop.version.definition | {"volumes": [{"name": "data", "title": "Data", "path": "size"}]}
    version = world.publish("1.0.1", {"size": size}, definition=definition)
    steering.start(version, world.owner, [100], timedelta(minutes=5), 2)
    assert world.run(minutes=10) == []
    world.now = windows.next_opening(window, world.now)
    assert len(world.run(minutes=10)) == updates
