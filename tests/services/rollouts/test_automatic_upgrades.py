"""Whom a rollout upgrades and counts: broken, skipped, managed and simulated services."""

from __future__ import annotations

from datetime import timedelta

import pytest

from anywhere.accounts.models import Membership, Role
from anywhere.cli.catalog.rollouts import state_text
from anywhere.clusters.models import Cluster
from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.publishing import releases
from services.core.actions.grants import end_management
from services.core.models import ProviderAction, Service
from services.core.selectors import provider_adoption, provider_packages
from services.core.selectors.grants import allows_operation
from services.rollouts import selectors, tasks
from services.rollouts.actions.update_choices import choose_updates
from services.rollouts.observations import stopped_rollouts
from services.rollouts.operations.advance import advance, catching_up
from services.rollouts.rules.windows import DAYS
from tests.services.rollouts.world import DEFINITION, World, fail, succeed, until_it_ends
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
CRASHING = {"verdict": "failed", "health_code": "container.exited"}


def change(service, **fields):
    Service.objects.filter(pk=service.pk).update(**fields)


def upgraded():
    return set(Service.objects.filter(version__version="2.0.0"))


@pytest.fixture
def managed():
    world = World(1, automatic=False)
    factories.grant(world.services[0])
    return world


def test_the_broken_go_first_and_count_as_working_only_when_repaired():
    world = World(8)
    repaired, incurable, without_room, *_ = world.services
    change(repaired, verdict="degraded", health_code="container.exited")
    change(incurable, **CRASHING)
    change(without_room, verdict="failed", health_code="capacity.memory")
    rollout = world.turn(world.start(5, 100, max_failures=2, broken_first=True), succeed, 5)
    assert upgraded() == {repaired, incurable}
    world.turn(rollout, succeed, 6)
    change(repaired, verdict="healthy")
    world.turn(rollout, succeed)
    assert (repaired.offers.get().state, incurable.offers.get().state) == ("works", "failed")
    assert until_it_ends(world, rollout, succeed).state == "done"
    assert upgraded() == set(world.services) - {incurable, without_room}


def test_the_skipped_catch_up_after_the_rollout_is_done():
    world = World(5)
    healthy, failed, degraded, suspended, away = world.services
    change(failed, **CRASHING)
    change(degraded, verdict="degraded")
    change(suspended, suspension="suspended")
    change(away, cluster=factories.cluster(world.home, reachable=False))
    rollout = until_it_ends(world, world.start(100, max_failures=5), succeed)
    assert (rollout.state, upgraded()) == ("done", {healthy})
    tasks.catch_up()
    assert upgraded() == {healthy, failed}
    Service.objects.update(verdict="healthy", suspension="")
    Cluster.objects.update(reachable=True)
    world.turn(rollout, succeed, 11)
    world.turn(rollout, succeed)
    assert (selectors.tally(rollout).states["works"], catching_up()) == (5, [])


def done_without_anybody(world):
    Cluster.objects.update(reachable=False)
    rollout = until_it_ends(world, world.start(100, max_failures=1), succeed)
    Cluster.objects.update(reachable=True)
    assert catching_up() == [rollout.pk]
    return rollout


def test_failures_stop_the_catching_up_and_alert_the_provider():
    world = World(3)
    rollout = done_without_anybody(world)
    for _ in range(3):
        world.turn(rollout, fail)
    assert (Operation.objects.filter(kind="change").count(), upgraded(), catching_up()) == (1, set(), [])
    assert [alert.code for alert in stopped_rollouts((), world.now)] == ["rollout.stopped"]


def test_an_owner_stops_the_catching_up():
    world = World(2)
    client, route = factories.client(world.publisher), f"/api/v1/rollouts/{done_without_anybody(world).pk}/stop/"
    tasks.catch_up()
    assert state_text(client.post(route).json()).endswith("catching up was stopped")
    tasks.catch_up()
    assert (upgraded(), catching_up(), world.offered()) == (set(), [], 2)
    assert client.post(route).status_code == 409


def test_nobody_catches_up_with_a_withdrawn_version():
    world = World(1)
    done_without_anybody(world)
    releases.describe_version(world.new, world.publisher, {"state": "withdrawn", "reason": "It loses data."})
    tasks.catch_up()
    assert (upgraded(), catching_up()) == (set(), [])


def test_a_managed_service_is_updated_and_rolled_back_as_its_providers_action(managed):
    rollout = managed.turn(managed.start(100), fail)
    managed.turn(rollout, fail)
    actions = ProviderAction.objects.order_by("created_at")
    assert [action.action for action in actions] == ["update", "rollback"]
    for action in actions:
        assert action.operation.requested_by == managed.publisher and "2.0.0" in action.reason
        assert allows_operation(action.operation, Role.MEMBER)
    shown = factories.client(managed.consumer).get(f"/api/v1/services/{managed.services[0].pk}/updates/").json()
    assert shown["managed"] == {"provider": managed.package.provider.name, "window": None, "needs_approval": False}


def test_a_policy_decides_for_a_managed_service_until_that_is_broken(managed):
    [service] = managed.services
    choose_updates(service, managed.consumer, automatic=True, window=None, level="patch")
    rollout = managed.turn(managed.start(100, broken_first=True), succeed)
    assert not upgraded()
    change(service, **CRASHING)
    managed.turn(rollout, succeed)
    assert upgraded() == {service}


@pytest.mark.parametrize("automatic", [False, True])
def test_a_provider_waits_for_the_window_and_for_the_customers_operation(managed, automatic):
    choose_updates(managed.services[0], managed.consumer, automatic=automatic, window=None)
    [service], opens = managed.services, managed.now + timedelta(hours=2)
    hours = {"from": f"{opens:%H:%M}", "to": f"{opens + timedelta(hours=1):%H:%M}"}
    service.grants.update(window={"days": DAYS, "time_zone": "UTC", **hours})
    rollout = managed.turn(managed.start(100), succeed, 125)
    upkeep = factories.operation(managed.home, "upkeep", state="queued", subject_type="upkeep", subject_id=service.pk)
    managed.turn(rollout, succeed)
    assert not upgraded()
    Operation.objects.filter(pk=upkeep.pk).update(state="succeeded")
    managed.turn(rollout, succeed)
    assert upgraded() == {service}


def need_approval(world):
    Cluster.objects.update(needs_approval=True)


def dismiss_the_starter(world):
    Membership.objects.filter(user=world.publisher).update(role=Role.VIEWER)


def end_the_grant(world):
    end_management(world.services[0], world.consumer)


@pytest.mark.parametrize(
    ("obstruct", "cause"),
    [
        (need_approval, "rollout.needs_approval"),
        (dismiss_the_starter, "rollout.starter_rights_lost"),
        (end_the_grant, ""),
    ],
)
def test_a_provider_that_may_not_act_updates_nothing(managed, obstruct, cause):
    rollout = managed.start(100)
    obstruct(managed)
    advance(rollout.pk, managed.now)
    assert (rollout.offers.get().cause, Operation.objects.count()) == (cause, 0)


@pytest.mark.parametrize("obstruct", [need_approval, dismiss_the_starter, end_the_grant])
def test_a_provider_that_may_no_longer_act_rolls_nothing_back(managed, obstruct):
    rollout = managed.turn(managed.start(100), fail)
    obstruct(managed)
    managed.turn(rollout, fail)
    assert [operation.kind for operation in Operation.objects.all()] == ["change"]


@pytest.mark.parametrize("automatic", [False, True])
def test_a_version_with_larger_volumes_is_refused_until_the_limit_allows_it(managed, automatic):
    choose_updates(managed.services[0], managed.consumer, automatic=automatic, window=None)
    volumes = [{"name": "data", "title": "Data", "path": "size"}]
    Version.objects.update(definition=DEFINITION | {"volumes": volumes}, values={"size": "1Gi"})
    Version.objects.filter(pk=managed.new.pk).update(values={"size": "50Gi"})
    rollout = managed.turn(managed.start(100), succeed, 90)
    assert (rollout.offers.get().cause, upgraded()) == ("management.beyond_limits", set())
    managed.services[0].grants.update(max_volume_gib=50)
    managed.turn(rollout, succeed)
    assert upgraded() == set(managed.services)


def test_simulated_and_scratch_services_count_nowhere():
    world = World(3)
    (real, simulated, scratch), provider = world.services, world.package.provider
    change(simulated, cluster=factories.cluster(world.home, is_practice=True))
    change(scratch, is_trial=True)
    rollout = until_it_ends(world, world.start(100), succeed)
    assert (rollout.total, upgraded()) == (1, {real})
    world.turn(rollout, succeed, 11)
    world.turn(rollout, succeed)
    assert (upgraded(), selectors.tally(rollout).states["works"]) == ({real, simulated}, 1)
    assert provider_adoption.adoption(provider)[0]["installs"] == 1
    assert provider_packages.provider_packages(provider, [world.package])[0]["installs"] == 1
    installs = factories.client(world.publisher).get(f"/api/v1/providers/{provider.slug}/installs/").json()
    assert sorted(install["is_simulated"] for install in installs["results"]) == [False, True]


def test_a_rollout_waits_for_a_move(managed):
    (service,) = managed.services
    move = factories.operation(service.organization, "move", state="running")
    move.input = {"services": [{"id": str(service.pk)}], "cluster": str(service.cluster_id)}
    move.save()
    rollout = managed.turn(managed.start(100), lambda *_: None, 3)
    assert upgraded() == set()
    Operation.objects.filter(pk=move.pk).update(state="failed")
    managed.turn(rollout, succeed, 3)
    assert upgraded() == {service}
