"""An uninstall can be undone for 14 days; data that waits for deletion is deleted then, and never anyone else's."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from anywhere.clusters import actions as clusters
from anywhere.clusters.errors import ClusterHasProtectedServices
from anywhere.operations.models import Operation
from services.core import errors
from services.core.actions import service_requests, undo_requests, volume_requests
from services.core.models import Service, Volume
from services.core.rules.undo import PERIOD
from tests.services.core.operations.conftest import Killed, MortalHelm, World, finish, render, work_until_killed

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]

CLAIM = ("v1", "PersistentVolumeClaim", "db", "data-db-0")


def uninstalled(world: World, **options: Any) -> Service:
    service = world.installed(values={"replicas": 2})
    if CLAIM not in world.cell.objects:
        world.cell.put({"apiVersion": "v1", "kind": CLAIM[1], "metadata": {"name": CLAIM[3], "namespace": "db"}})
    return uninstall(world, service, **options)


def uninstall(world: World, service: Service, delete_data: bool = False, **options: Any) -> Service:
    operation = service_requests.request_uninstall(
        service, world.owner, delete_data=delete_data, confirm="db", **options
    )
    assert finish(operation).error is None
    return Service.objects.get(pk=service.pk)


def restore(world: World, service: Service) -> Operation:
    return finish(undo_requests.request_restore(service, world.owner))


def let_days_pass(days: int, *refusals: str) -> None:
    undo_requests.expire(timezone.now() + timedelta(days=days, seconds=1))
    ended = [finish(operation) for operation in Operation.objects.filter(state="queued")]
    assert tuple(operation.error["code"] for operation in ended if operation.error) == refusals


def test_a_service_comes_back_as_it_was_and_its_data_is_no_longer_due(world):
    service = uninstalled(world, delete_data_later=True)
    let_days_pass(PERIOD.days - 1)
    assert restore(world, service).error is None
    assert world.cell.applied[1] == world.cell.applied[0] and world.cell.applied[1]["auth"]["password"]
    let_days_pass(100)
    back = Service.objects.get()
    assert (back.state, back.data_kept, back.kept_secrets, back.revisions.count()) == ("present", [], None, 2)
    assert CLAIM in world.cell.objects and not Volume.objects.exists()
    assert back.sightings.get(kind="uptime").reason == "uninstalled"
    with pytest.raises(errors.NotRestorable):
        restore(world, service)


def test_a_password_that_the_chart_generated_survives_a_worker_killed_at_any_call(world):
    def with_lookup(request: Any) -> list[dict[str, Any]]:
        live = world.cell.objects.get(("v1", "Secret", "db", "own")) or {"data": {"key": f"{len(world.cell.calls):08}"}}
        own = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "own", "namespace": "db"}}
        return [*render(request), {**own, "data": live["data"]}]

    def die() -> None:
        raise Killed

    world.cell.render = with_lookup
    service = uninstalled(world)
    start = len(world.cell.calls)
    restore(world, service)
    calls, password = len(world.cell.calls) - start, world.cell.objects["v1", "Secret", "db", "own"]["data"]
    for number in range(1, calls + 1, 2):
        uninstall(world, service)
        assert ("v1", "Secret", "db", "own") not in world.cell.objects
        operation = undo_requests.request_restore(service, world.owner)
        world.cell.plan(number, die)
        work_until_killed(operation)
        assert finish(operation).error is None, number
        assert (world.cell.objects["v1", "Secret", "db", "own"]["data"], world.cell.states()) == (
            password,
            ["deployed"],
        )


@pytest.mark.parametrize(("options", "is_kept"), [({}, True), ({"delete_data_later": True}, False)])
def test_after_14_days_only_the_data_that_was_to_be_deleted_is(world, options, is_kept):
    service = uninstalled(world, **options)
    let_days_pass(PERIOD.days)
    service.refresh_from_db()
    assert (CLAIM in world.cell.objects, Volume.objects.exists(), bool(service.secrets)) == (is_kept,) * 3
    assert (service.kept_secrets, service.delete_data_at) == (None, None)
    with pytest.raises(errors.NotRestorable):
        restore(world, service)


def test_data_is_deleted_although_its_uninstall_has_left_the_history(world):
    uninstalled(world, delete_data_later=True)
    Operation.objects.all().delete()
    let_days_pass(PERIOD.days)
    assert CLAIM not in world.cell.objects


def test_a_taken_name_is_said_and_the_data_that_its_service_uses_is_not_deleted(world):
    first = uninstalled(world, delete_data_later=True)
    second = world.installed()
    with pytest.raises(errors.ServiceNameTaken):
        restore(world, first)
    let_days_pass(PERIOD.days)
    uninstall(world, second)
    let_days_pass(PERIOD.days + 2)
    assert CLAIM in world.cell.objects


def test_a_new_service_of_the_name_cancels_the_deletion_and_keeps_the_data_that_it_leaves(world):
    first = uninstalled(world, delete_data_later=True)
    second = world.installed()
    assert Service.objects.get(pk=first.pk).delete_data_at is None
    uninstall(world, second)
    refused = finish(undo_requests.request_delete_data(first, world.owner, confirm="db"))
    assert refused.error["code"] == "volume.in_use" and CLAIM in world.cell.objects
    assert restore(world, second).error is None


MOUNTS = {"volumes": [{"persistentVolumeClaim": {"claimName": CLAIM[3]}}]}


def test_the_last_of_two_requests_decides_whether_the_data_is_deleted_later(world):
    for is_later in (False, True):
        service = uninstalled(world, delete_data_later=not is_later)
        second = service_requests.start_operation(
            service, world.owner, "uninstall", "", {"delete_data_later": is_later}
        )
        assert finish(second).error is None
        let_days_pass(PERIOD.days)
        assert (CLAIM in world.cell.objects) is not is_later


def test_data_is_not_called_deleted_while_a_release_of_another_owner_has_the_name(world):
    service = uninstalled(world, delete_data_later=True)
    world.cell.begin("db", "by hand")
    let_days_pass(PERIOD.days, "volume.in_use")
    service.refresh_from_db()
    assert ([claim["name"] for claim in service.data_kept], service.delete_data_at) == ([CLAIM[3]], None)


OTHER_USERS = pytest.mark.parametrize(
    ("version", "kind", "spec"),
    [
        ("v1", "Pod", MOUNTS),
        ("apps/v1", "Deployment", {"replicas": 0, "template": {"spec": MOUNTS}}),
        ("apps/v1", "StatefulSet", {"replicas": 0, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}),
        ("batch/v1", "CronJob", {"jobTemplate": {"spec": {"template": {"spec": MOUNTS}}}}),
    ],
)


@OTHER_USERS
def test_a_restore_does_not_share_a_volume_without_saying_so(world, version, kind, spec):
    service = uninstalled(world)
    world.cell.put({"apiVersion": version, "kind": kind, "metadata": {"name": "db", "namespace": "db"}, "spec": spec})
    assert (restore(world, service).error["code"], world.cell.states()) == ("restore.volume_in_use", [])
    del world.cell.objects[version, kind, "db", "db"]
    assert finish(service_requests.request_retry(service, world.owner)).error is None


@OTHER_USERS
def test_a_volume_that_something_else_uses_by_now_is_never_deleted_by_the_schedule(world, version, kind, spec):
    uninstalled(world, delete_data_later=True)
    world.cell.put({"apiVersion": version, "kind": kind, "metadata": {"name": "db", "namespace": "db"}, "spec": spec})
    let_days_pass(PERIOD.days, "volume.in_use")
    del world.cell.objects[version, kind, "db", "db"]
    let_days_pass(100)
    assert CLAIM in world.cell.objects and Volume.objects.exists() and Service.objects.get().secrets


def test_nothing_is_restored_once_data_was_deleted(world):
    for delete in (
        lambda service: undo_requests.request_delete_data(service, world.owner, confirm="db"),
        lambda service: volume_requests.request_delete(service.volumes.get(), world.owner, confirm=CLAIM[3]),
    ):
        service = uninstalled(world)
        assert finish(delete(service)).error is None and CLAIM not in world.cell.objects
        with pytest.raises(errors.NotRestorable):
            restore(world, service)
    assert uninstalled(world, delete_data=True).restorable_until is None


def test_a_restore_does_not_start_empty_without_saying_so(world):
    service = uninstalled(world)
    del world.cell.objects[CLAIM]
    assert (restore(world, service).error["code"], world.cell.states()) == ("restore.data_lost", [])
    assert finish(service_requests.request_retry(service, world.owner)).error is None


def test_a_restore_that_is_given_up_keeps_the_data_and_can_be_tried_again(world):
    service = uninstalled(world)
    undo_requests.request_restore(service, world.owner)
    assert [claim["name"] for claim in uninstall(world, service).data_kept] == [CLAIM[3]]
    assert restore(world, service).error is None


def test_a_protected_service_is_not_removed_in_any_way(world):
    service = world.installed()
    undo_requests.set_deletion_protection(service, world.owner, enabled=True)
    for options in ({}, {"forget": True}, {"force": True, "delete_data": True}):
        with pytest.raises(errors.ServiceProtected):
            uninstall(world, service, **options)
    with pytest.raises(ClusterHasProtectedServices):
        clusters.request_remove(world.cluster, world.owner, forget=True)
    undo_requests.set_deletion_protection(service, world.owner, enabled=False)
    assert uninstall(world, service).state == "uninstalled"


def test_helm_does_not_begin_a_restore_before_the_secrets_are_back(world, monkeypatch):
    had_secret, secret = [], ("v1", "Secret", "db", "db-binding")
    service = uninstalled(world)
    monkeypatch.setattr(MortalHelm, "begin_install", lambda *_: had_secret.append(secret in world.cell.objects))
    assert restore(world, service).error is None
    assert False not in had_secret


def test_a_withdrawn_version_comes_back_only_with_a_retry(world):
    service = uninstalled(world)
    world.version.package.versions.update(state="withdrawn", state_reason="It leaks passwords.")
    error = restore(world, service).error
    assert (error["code"], len(world.cell.applied)) == ("restore.version_withdrawn", 1)
    assert "It leaks passwords." in error["detail"]
    assert finish(service_requests.request_retry(service, world.owner)).error is None
    assert world.cell.applied[1] == world.cell.applied[0] and CLAIM in world.cell.objects
