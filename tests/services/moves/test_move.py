"""Services move between two clusters in memory, whatever fails, is cancelled or is killed meanwhile."""

from __future__ import annotations

from datetime import timedelta

import pytest
from django.db import transaction
from django.utils import timezone

from anywhere.alerts.models import Mute
from anywhere.clusters.models import Cluster
from anywhere.lib.inheritance import Occasion
from anywhere.operations import actions as operations
from anywhere.operations.errors import OperationFailed
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from services.backups.models import Storage, VolumeBackup
from services.backups.rules import jobs
from services.core import extensions
from services.core.actions import service_requests, succession, undo_requests
from services.core.errors import SecondPrimary
from services.core.models import ManagementGrant, Service
from services.core.selectors import grants
from services.healing.models import Exemption
from services.moves import errors, rules
from services.moves.operations import failures, volumes
from services.policies.actions import policies
from services.policies.actions.overrides import request_override
from services.policies.operations import sweep
from services.policies.selectors import overrides
from tests.services.backups.jobs import post
from tests.services.core.operations.conftest import Cell, Killed, work, world
from tests.services.moves.two_clusters import cell, end, west
from tests.services.standbys.pair import Pair
from tests.support import factories, fakes

__all__ = ["cell", "west", "world"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def observe():
    Service.objects.update(objects_seen={"claims": [{"name": "data"}], "requested": {"storage": 2**30}})


@pytest.fixture
def db(world, west):
    service = world.installed("db", labels={"team": "shop"})
    observe()
    return service


@pytest.fixture
def app(world, db):
    service = world.installed("app", values={"bindings": {"store": "db-binding.db"}})
    observe()
    return service


def plan(world, service, cluster="west"):
    return post(world, f"services/{service.pk}/move/plan/", {"cluster": cluster}).json()


def move(world, service, *others):
    answer = post(world, f"services/{service.pk}/move/", {"cluster": "west", "services": [one.pk for one in others]})
    assert answer.status_code == 202, answer.json()
    return Operation.objects.get(pk=answer.json()["id"])


def present():
    rows = Service.objects.filter(state="present")
    return sorted((one.name, "west" if one.cluster.name == "west" else "home", one.suspension) for one in rows)


def children(operation):
    return [f"{one.kind} {one.subject_name}" for one in operation.children.order_by("created_at")]


def test_the_target_gets_the_copy_of_the_stopped_service_and_its_settings(world, west, db):
    Service.objects.update(deletion_protection=True)
    policy = policies.add(db, world.owner, "healing", {"deleted": "off"})
    assert plan(world, db)["interruption_seconds"] >= rules.interruption("volumes", 2**30, 0) == 71
    moved = end(move(world, db))
    assert moved.state == "succeeded", moved.error
    assert world.cell.running == [1, 0]
    assert west.jobs[0]["containers"][0]["command"][-2:] == ["restore", f"{1:064x}"]
    assert west.applied == world.cell.applied and present() == [("db", "west", "")]
    new = Service.objects.get(pk=moved.result["services"][str(db.pk)])
    assert (new.labels, new.deletion_protection, new.policies.get().spec) == (db.labels, True, policy.spec)
    assert world.cell.claims("db") == ["data-db-0"] and not VolumeBackup.objects.exists()
    observe()
    assert plan(world, new, world.cluster.name)["refusals"] == [f"db: {errors.data_there('db', world.cluster.name)}"]


def test_a_move_takes_the_facts_of_the_target_and_the_copy_is_made_with_those_of_the_source(world, west, db):
    Service.objects.update(cluster_facts={"image_mirror": "home.test", "dns_domain": "home.internal"})
    Cluster.objects.filter(name="west").update(image_mirror="west.test")
    assert end(move(world, db)).state == "succeeded"
    assert Service.objects.get(state="present").cluster_facts == {"image_mirror": "west.test"}
    registries = [cell.jobs[0]["containers"][0]["image"].partition("/")[0] for cell in (world.cell, west)]
    assert registries == ["home.test", "west.test"]


def test_a_moved_service_does_not_get_the_defaults_for_new_ones(world, west, db):
    factories.defaults_for_new(db, note="new")
    assert end(move(world, db)).state == "succeeded"
    assert Service.objects.get(state="present").values == db.values and west.applied == world.cell.applied


def test_a_providers_grant_follows_a_move_and_no_copy(world, db):
    before = factories.grant(db, max_replicas=3, availability_targets={"*": 99.9})
    for occasion in (Occasion.COPY, Occasion.RESTORE):
        succession.inherit(db, factories.service(world.organization, package=db.package), occasion)
    assert grants.active().get() == before
    assert end(move(world, db)).state == "succeeded"
    after = ManagementGrant.objects.get(ended_at=None)
    assert (after.service.cluster.name, after.max_replicas, after.availability_targets) == ("west", 3, {"*": 99.9})


def test_a_persons_value_beneath_a_policys_follows_with_mutes_and_exemptions(world, db):
    policy = policies.add(db, world.owner, "healing", {"deleted": "off"})
    with transaction.atomic():
        scaling = request_override(db, policy, "replicas", {"values": {"replicas": 3}, "merge": True}, "change", "More")
    assert end(scaling).state == "succeeded"
    until = timezone.now() + timedelta(days=1)
    Mute.objects.create(organization=world.organization, until=until, service=db.pk, cluster=db.cluster_id)
    Exemption.objects.create(service=db, difference="abcd")
    new = Service.objects.get(pk=end(move(world, db)).result["services"][str(db.pk)])
    succession.inherit(db, new, Occasion.MOVE)  # as after a worker was killed
    assert [(one.path, one.value, one.own) for one in overrides(new)] == [("replicas", 3, 1)]
    assert Mute.objects.values_list("until", "cluster").get(service=new.pk) == (until, None)
    assert Exemption.objects.get(service=new).difference == "abcd"


@pytest.mark.parametrize("is_undone", [True, False])
def test_only_one_of_a_moved_service_and_its_successor_runs(world, db, is_undone):
    new = Service.objects.get(pk=end(move(world, db)).result["services"][str(db.pk)])
    assert post(world, f"services/{db.pk}/restore/").json()["code"] == "service.second_primary"
    with pytest.raises(SecondPrimary):
        world.install("db")
    end(service_requests.request_suspend(new, world.owner))
    back = undo_requests.request_restore(db, world.owner) if is_undone else world.install("db")[1]
    assert end(back).state == "succeeded"
    assert post(world, f"services/{new.pk}/resume/").json()["code"] == "service.second_primary"


def test_a_moved_app_keeps_the_main_user_that_it_was_bound_by(world, west, db, app):
    for version in {db.version, app.version}:
        version.definition |= {"ownLogins": True, "users": {"access": {"write": {}}, "forBindings": True}}
        version.values.setdefault("bindings", {})
        version.save()
    assert end(move(world, db, app)).state == "succeeded"
    assert [request.values["bindings"] for request in west.requests if request.release == "app"] == [
        app.values["bindings"]
    ]


def test_bound_services_follow_in_order_though_each_step_is_killed(world, west, db, app, monkeypatch):
    assert post(world, f"services/{db.pk}/move/", {"cluster": "west"}).json()["code"] == "move.not_possible"
    seen, append = set(), Run._append

    def append_and_die(run, event, **fields):
        what = (fields.get("step"), str(fields.get("data", {}).get("state")))
        if run.operation.kind == "move" and what not in seen:
            seen.add(what)
            raise Killed
        append(run, event, **fields)

    monkeypatch.setattr(Run, "_append", append_and_die)
    requested = move(world, db, app)
    assert plan(world, app)["refusals"] == [f"db: {errors.BEING_MOVED}", f"app: {errors.BEING_MOVED}"]
    moved = end(requested)
    assert moved.state == "succeeded" and len(seen) > 20, moved.error
    assert children(moved) == [
        "suspend app",
        "suspend db",
        "install db",
        "install app",
        "uninstall app",
        "uninstall db",
    ]
    assert "db-binding.db" in [one["metadata"]["name"] for one in west.of("Secret")]


def test_a_storage_that_fails_interrupts_nothing(world, db):
    world.cell.exit_code = 1
    moved = end(move(world, db))
    assert (moved.error["code"], children(moved)) == ("move.not_copied", [])


def test_a_failure_on_the_target_is_undone_and_the_move_can_be_repeated(world, west, db):
    west.exit_code = 1
    moved = end(move(world, db))
    assert (moved.state, moved.error["kept"]) == ("failed", failures.undone(world.cluster.name, []))
    assert (present(), west.claims("db")) == ([("db", "home", "")], [])
    west.exit_code = 0
    assert end(move(world, db)).state == "succeeded"


@pytest.mark.parametrize(
    ("before", "state", "place"),
    [("suspend", "cancelled", "home"), ("install", "cancelled", "home"), ("uninstall", "succeeded", "west")],
)
def test_cancelling_undoes_the_move_until_data_is_served_on_the_target(world, db, before, state, place):
    moving = end(move(world, db), until=lambda active: active.kind == before)
    operations.cancel(moving, world.owner)
    work(moving)
    assert (end(moving).state, present()) == (state, [("db", place, "")])


def test_nothing_is_undone_once_data_is_served_on_the_target(world, west, db, app):
    moving = end(move(world, db, app), until=lambda active: (active.kind, active.subject_name) == ("install", "app"))
    west.exit_code = 1
    assert end(moving).error["kept"] == failures.partly_moved(["app"], world.cluster.name, "west")
    assert present() == [("app", "home", "suspended"), ("app", "west", ""), ("db", "west", "")]
    west.exit_code, jobs_before = 0, len(west.jobs)
    retry = service_requests.request_retry(Service.objects.get(name="app", cluster__name="west"), world.owner)
    assert (end(retry).state, len(west.jobs)) == ("succeeded", jobs_before + 1)


def test_a_stopped_source_cannot_be_resumed_beside_its_successor(world, db):
    moving = end(move(world, db), until=lambda active: active.kind == "install")
    assert post(world, f"services/{db.pk}/resume/").status_code == 409
    assert (end(moving).state, present()) == ("succeeded", [("db", "west", "")])


def test_a_source_that_was_changed_meanwhile_is_not_stopped(world, db):
    moving = move(world, db)
    world.change(db, values={"replicas": 2})
    assert (end(moving).error["detail"], children(moving)) == (errors.refused("db", errors.CHANGED).detail, [])


def test_a_schedule_waits_for_the_move_and_runs_on_the_target(world, db):
    def requested(cluster, hours):
        sweep.sweep(Cluster.objects.get(name=cluster).pk, timezone.now() + timedelta(hours=hours))
        return [one.kind for one in Operation.objects.exclude(policy=None)]

    run = timezone.now() - timedelta(minutes=1)
    spec = {"action": "suspend", "cron": f"{run.minute} {run.hour} * * *", "time_zone": "UTC"}
    policies.add(db, world.owner, "schedule", spec)
    db.policies.update(saved_at=run - timedelta(hours=1))
    Operation.objects.update(created_at=run - timedelta(hours=2))
    moving = move(world, db)
    assert requested(world.cluster.name, 2) == []
    assert (end(moving).state, requested("west", 2)) == ("succeeded", ["suspend"])


def test_a_successor_that_has_run_is_stopped_first_and_keeps_its_volumes(world, west, db, monkeypatch):
    def fail(*_):
        raise OperationFailed("One of three is not ready.", code="operation.failed", title="Not ready")

    monkeypatch.setattr(extensions, "AFTER_SETTLE", [fail])
    assert children(end(move(world, db))) == ["suspend db", "install db", "uninstall db", "resume db"]
    assert (present(), west.claims("db")) == ([("db", "home", "")], ["data-db-0"])
    with pytest.raises(SecondPrimary):
        undo_requests.request_restore(Service.objects.get(state="uninstalled"), world.owner)


@pytest.mark.parametrize(("verb", "left"), [("carry", "db"), ("fence", "db"), ("promote", "copy db"), ("", "copy")])
def test_a_standby_is_deleted_only_if_it_was_not_promoted(world, west, verb, left):
    world.cell = fakes.FAKES.clusters[world.cluster.server] = Cell()
    pair = Pair(world)
    pair.failing.add(verb)
    steps = [(name, name) for name in ("check", "prepare-0", "start-0", "remove-0")]
    source = {"id": str(pair.source.pk), "method": "standby", "generation": pair.source.generation}
    moving = operations.request(
        kind="move", organization=world.organization, requested_by=world.owner, steps=steps,
        subject=("move", pair.source.pk, "db"),
        input={"cluster": str(Cluster.objects.get(name="west").pk), "services": [source]},
    )  # fmt: skip
    Operation.objects.filter(pk=moving.pk).update(memory={"prepare-0": str(pair.standby.operation_id)})
    Operation.objects.filter(pk=pair.standby.operation_id).update(parent=moving)
    assert pair.end(moving).state == ("failed" if verb else "succeeded")
    assert [name for name, *_ in present()] == left.split()


def test_volumes_on_the_target_and_volumes_not_yet_seen_stop_it_at_the_check(world, west, db):
    west.put(world.cell.of("PersistentVolumeClaim")[0])
    assert end(move(world, db)).error["detail"] == errors.refused("db", errors.data_there("db", "west")).detail
    Service.objects.update(objects_seen={"claims": []})
    assert end(move(world, db)).error["detail"] == errors.refused("db", errors.not_copied(["data-db-0"])).detail
    assert west.claims("db") == ["data-db-0"]


def test_the_plan_says_what_is_in_the_way(world, db):
    assert plan(world, db, world.cluster.name)["refusals"] == [errors.SAME_CLUSTER]
    Storage.objects.update(endpoint="http://files.files.svc.cluster.local:8333")
    assert plan(world, db)["refusals"] == [f"db: {errors.LOCAL_STORAGE}"]
    Storage.objects.all().delete()
    assert plan(world, db)["refusals"] == [f"db: {errors.NO_STORAGE}"]


def test_rules():
    kinds = {"Cluster": "postgresql.cnpg.io/v1", "HTTPRoute": "gateway.networking.k8s.io/v1", "Job": "batch/v1"}
    manifest = [{"apiVersion": version, "kind": kind, "metadata": {"name": "x"}} for kind, version in kinds.items()]
    assert rules.unmovable(manifest) == ["Cluster x"]
    assert not rules.is_local("https://s3.eu.svc.example.com") and volumes.FILES_CHANGED in jobs.SCRIPT
