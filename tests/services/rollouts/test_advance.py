"""Tests of rollouts on the database: upgrades are really requested, and each test decides their outcome."""

from __future__ import annotations

from datetime import datetime, timedelta
from uuid import UUID

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from anywhere.accounts.models import AuditEntry, Membership, Role
from anywhere.lib.errors import AppError
from anywhere.operations.models import Operation, RowChange
from catalog.publishing import releases
from services.core.models import Service
from services.core.rules.providers.causes import title_of
from services.rollouts import selectors, tasks
from services.rollouts.actions import steering
from services.rollouts.actions.update_choices import choose_updates
from services.rollouts.errors import offered_to_nobody
from services.rollouts.models import Offer
from services.rollouts.observations import stopped_rollouts
from services.rollouts.operations.advance import advance, unfinished
from services.watcher.change_feed import WATCHERS
from tests.services.rollouts.world import WATCH, World, fail, succeed, until_it_ends

pytestmark = [pytest.mark.ci, pytest.mark.django_db]


def test_an_upgrade_that_a_cluster_refuses_is_rolled_back_and_not_counted_as_a_failure() -> None:
    def refuse(operation: Operation) -> None:
        fail(operation)
        operation.error["code"] = "preflight.forbidden"

    world = World(4)
    rollout = world.start(100)
    for _ in range(4):
        world.turn(rollout, refuse)
    assert selectors.tally(rollout).states["failed"] == 0
    left = rollout.offers.filter(state="left")
    assert left and all(offer.rollback and offer.service.version.version == "1.0.0" for offer in left)


def test_a_good_version_reaches_all_in_stages() -> None:
    world = World()
    assert world.offered() == 20
    rollout = world.start()
    assert world.offered() == 0
    reached = []
    for _ in range(200):
        world.turn(rollout, succeed, 3)
        under_way = rollout.offers.filter(state__in=("upgrading", "watched")).count()
        assert under_way <= 3
        reached.append(rollout.offers.count())
        if rollout.ended_at:
            break
    assert rollout.state == "done"
    assert sorted(set(reached)) == [1, 5, 20]
    assert Service.objects.filter(version=world.new).count() == 20
    world.package.refresh_from_db()
    assert world.package.latest == world.new


def test_a_bad_version_stops_after_three_failures_and_is_rolled_back() -> None:
    world = World()
    rollout = until_it_ends(world, world.start(), fail)
    assert (rollout.state, rollout.stop_reason) == ("stopped", "failures")
    failed = rollout.offers.filter(state="failed")
    assert failed.count() == 3
    assert Operation.objects.filter(kind="change").count() == 3
    assert Operation.objects.filter(kind="rollback").count() == 3
    assert not Service.objects.filter(version=world.new).exists()
    assert world.offered() == 0
    assert selectors.count_eligible_services(rollout) == 20
    [told] = stopped_rollouts((), world.now)
    assert told.organization == world.package.provider.organization_id
    assert f"{title_of('image.not_found')} (3)" in told.detail
    assert "secret-name" not in told.detail
    assert unfinished() == []


def test_a_service_that_breaks_while_it_is_watched_counts() -> None:
    world = World()
    rollout = world.start(100)
    for _ in range(20):
        world.turn(rollout, succeed)
        sick = {"verdict": "failed", "health_code": "container.exited", "health_since": world.now}
        Service.objects.filter(version=world.new, verdict="healthy").update(**sick)
        if rollout.ended_at:
            break
    assert rollout.stop_reason == "failures"
    assert Operation.objects.filter(kind="change").count() == 3
    assert selectors.tally(rollout).causes == [
        {
            "state": "failed",
            "cause_code": "container.exited",
            "title": title_of("container.exited"),
            "count": 3,
        }
    ]
    assert Operation.objects.filter(kind="rollback").count() == 3


def test_without_automatic_updates_the_user_upgrades_and_is_offered_a_rollback() -> None:
    world = World(automatic=False)
    rollout = world.start(25, 100)
    world.turn(rollout, succeed)
    assert world.offered() == 5
    assert not Operation.objects.exists()
    world.turn(rollout, succeed, 60)
    world.turn(rollout, succeed, 60)
    assert rollout.stage == 0  # nobody has upgraded yet
    service = Service.objects.filter(staged=world.new).first()
    from services.core.actions.service_requests import request_change

    request_change(service, world.consumer, {"version": world.new})
    world.turn(rollout, fail)
    world.turn(rollout, fail)
    service.refresh_from_db()
    last = selectors.updates(service)["last"]
    assert (last["state"], last["revision"], last["rollback"]) == ("failed", 1, None)
    assert not Operation.objects.filter(kind="rollback").exists()


def test_the_permissions_of_who_allowed_updates_are_checked_again() -> None:
    world = World(1)
    Membership.objects.filter(user=world.consumer).update(role=Role.VIEWER)
    rollout = world.start(100)
    world.turn(rollout, succeed)
    assert not Operation.objects.exists()
    offer = rollout.offers.get()
    assert (offer.state, offer.cause) == ("refused", "rollout.rights_lost")
    assert world.offered() == 1
    assert selectors.updates(world.services[0])["problem"]


def test_updates_wait_for_their_window() -> None:
    world = World(1)
    night = {"days": ["mon", "tue", "wed", "thu", "fri", "sat", "sun"], "time_zone": "UTC"}
    hour = world.now + timedelta(hours=2)
    night |= {"from": f"{hour:%H}:00", "to": f"{hour + timedelta(hours=1):%H}:00"}
    choose_updates(world.services[0], world.consumer, automatic=True, window=night)
    rollout = world.start(100)
    world.turn(rollout, succeed, 30)
    assert not Operation.objects.exists()
    for _ in range(5):
        world.turn(rollout, succeed, 30)
    assert Operation.objects.filter(kind="change").count() == 1


def test_a_paused_rollout_offers_nothing_and_resumes_with_the_same_services() -> None:
    world = World(automatic=False)
    rollout = world.start(25, 100)
    world.turn(rollout, succeed)
    before = set(Service.objects.filter(staged=world.new))
    steering.pause(rollout, world.publisher)
    world.turn(rollout, succeed)
    assert world.offered() == 0
    steering.continue_rollout(rollout, world.publisher)
    world.turn(rollout, succeed)
    assert set(Service.objects.filter(staged=world.new)) == before
    steering.offer_to_everybody(rollout, world.publisher)
    world.turn(rollout, succeed)
    assert world.offered() == 20
    steering.stop(rollout, world.publisher)
    assert world.offered() == 0
    with pytest.raises(AppError) as refused:
        steering.continue_rollout(rollout, world.publisher)
    assert refused.value.code == "rollout.ended"


def test_stopping_reverts_queued_upgrades() -> None:
    world = World()
    rollout = world.start(100)
    advance(rollout.pk, world.now)
    assert Operation.objects.filter(kind="change", state="queued").count() == 3
    steering.stop(rollout, world.publisher)
    assert Operation.objects.filter(kind="change", state="superseded").count() == 3
    assert not Service.objects.filter(version=world.new).exists()


def test_an_upgrade_that_cannot_be_reverted_is_watched_until_it_ends() -> None:
    world = World()
    rollout = world.start(100)
    advance(rollout.pk, world.now)
    Membership.objects.filter(user=world.consumer).delete()
    steering.stop(rollout, world.publisher)
    assert rollout.offers.filter(state="upgrading").count() == 3
    world.turn(rollout, fail)
    world.turn(rollout, fail)
    assert rollout.offers.filter(state="failed").count() == 3


def test_a_withdrawn_version_ends_its_rollout() -> None:
    world = World(automatic=False)
    rollout = world.start(25, 100)
    world.turn(rollout, succeed)
    assert world.offered() == 5
    releases.describe_version(world.new, world.publisher, {"state": "withdrawn", "reason": "It loses data."})
    assert world.offered() == 0
    assert world.turn(rollout, succeed).stop_reason == "withdrawn"


def test_a_version_on_hold_is_listed_by_its_rollout_for_nobody_else() -> None:
    world = World(automatic=False)
    world.new = world.publish("3.0.0", state="checked", position=10)
    rollout = world.start()
    world.new.refresh_from_db()
    assert world.new.state == "listed"
    world.package.refresh_from_db()
    assert world.package.latest.version == "2.0.0"
    with pytest.raises(AppError) as refused:
        world.start()
    assert refused.value.code == "rollout.in_progress" and "3.0.0" in refused.value.detail
    assert AuditEntry.objects.filter(action="rollout.start", subject_id=rollout.pk).exists()


def test_an_older_version_is_offered_to_nobody() -> None:
    world = World(1)
    world.publish("3.0.0", position=10)
    releases.order_versions(world.package)
    with pytest.raises(AppError) as refused:
        world.start()
    assert refused.value.detail == offered_to_nobody("2.0.0").detail


def test_a_service_on_a_channel_is_offered_only_the_channels_version() -> None:
    world = World(automatic=False)
    channel = releases.move_channel(
        world.package, world.publisher, "stable", world.package.versions.get(version="1.0.0")
    )
    Service.objects.filter(pk__in=[s.pk for s in world.services[:10]]).update(channel=channel)
    rollout = world.start(100)
    world.turn(rollout, succeed)
    assert world.offered() == 10
    releases.move_channel(world.package, world.publisher, "stable", world.new)
    world.turn(rollout, succeed)
    assert world.offered() == 20
    assert Offer.objects.count() == 20


def test_a_service_that_was_upgraded_further_or_uninstalled_is_skipped() -> None:
    world = World(4)
    rollout = world.start(100, max_failures=1)
    world.turn(rollout, succeed)
    newer = world.publish("2.1.0", position=10)
    waiting = [offer.service_id for offer in rollout.offers.filter(state="offered")]
    Service.objects.filter(pk=waiting[0]).update(version=newer)
    Service.objects.filter(pk=waiting[1]).update(state="uninstalled")
    until_it_ends(world, rollout, succeed)
    assert rollout.state == "done"
    assert selectors.tally(rollout).states | {"works": 2, "left": 2} == selectors.tally(rollout).states
    assert Service.objects.get(pk=waiting[0]).version == newer


def test_an_uninstalled_service_is_replaced_by_another_in_its_stage() -> None:
    world = World(4, automatic=False)
    rollout = world.start(25, 100)
    for number in range(4):
        world.turn(rollout, succeed)
        offered = rollout.offers.get(state="offered")
        assert (rollout.offers.count(), rollout.stage) == (number + 1, 0)
        Service.objects.filter(pk=offered.service_id).update(state="uninstalled")
    until_it_ends(world, rollout, succeed, 10)
    assert rollout.state == "done", "nobody is left to wait for"


def test_an_error_in_one_rollout_does_not_block_others(monkeypatch) -> None:
    rollouts = sorted((World(1).start() for _ in range(2)), key=lambda one: one.pk)

    def broken(id: UUID, now: datetime) -> None:
        if id == rollouts[0].pk:
            raise KeyError("zone")
        advance(id, now)

    monkeypatch.setattr(tasks.advance, "advance", broken)
    tasks.advance_rollouts()
    assert [rollout.offers.count() for rollout in rollouts] == [0, 1]


def test_a_turn_reads_no_chart() -> None:
    world = World(3, automatic=False)
    rollout = world.start()
    with CaptureQueriesContext(connection) as asked:
        advance(rollout.pk, world.now)
    assert rollout.offers.count() == 1
    assert not [query["sql"] for query in asked if '"values_yaml"' in query["sql"] or '"published"' in query["sql"]]


def test_a_version_that_nobody_waits_for_is_offered_at_once() -> None:
    world = World(0)
    rollout = world.start()
    for _ in range(4):
        world.turn(rollout, succeed, 0.1)
    assert rollout.state == "done"


def test_a_rollout_is_on_the_stream_of_its_provider_and_an_offer_on_that_of_its_service() -> None:
    world = World(2)
    provider = world.package.provider.organization_id

    def announced() -> set[tuple[UUID, str, UUID]]:
        rows = set(RowChange.objects.exclude(organization=WATCHERS).values_list("organization", "kind", "subject"))
        RowChange.objects.all().delete()
        return rows

    announced()
    rollout = world.start(100)
    own = {(provider, "rollout", rollout.pk)}
    started = AuditEntry.objects.get(action="rollout.start")
    assert announced() == own | {(provider, "audit", started.pk)}
    offered = {(world.home.pk, "service", service.pk) for service in world.services}
    advance(rollout.pk, world.now)
    upgrades = {(world.home.pk, "operation", upgrade.pk) for upgrade in Operation.objects.filter(kind="change")}
    entries = AuditEntry.objects.filter(action__in=("service.change", "service.automatic_update"))
    audited = {(world.home.pk, "audit", entry.pk) for entry in entries}
    assert (len(upgrades), len(audited)) == (2, 4)
    assert announced() == own | offered | upgrades | audited | {(provider, "install", world.package.pk)}
    Operation.objects.update(state="succeeded", finished_at=world.now)
    assert announced() == offered | upgrades
    advance(rollout.pk, world.now)
    assert announced() == own | offered
    advance(rollout.pk, world.now)
    assert announced() == set()
    advance(rollout.pk, world.now + 2 * WATCH)  # the upgrades count as working; no service row changes
    assert announced() == own | offered | {(provider, "audit", AuditEntry.objects.get(action="rollout.finish").pk)}
    AuditEntry.objects.all().delete()
    choose_updates(world.services[0], world.consumer, automatic=False, window=None)
    chosen = AuditEntry.objects.get(action="service.choose_updates")
    assert announced() == {(world.home.pk, "service", world.services[0].pk), (world.home.pk, "audit", chosen.pk)}
