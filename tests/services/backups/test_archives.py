"""A package that writes an archive to the backup storage, on a cluster in memory."""

from __future__ import annotations

from datetime import timedelta
from typing import Any
from uuid import UUID

import pytest
from django.utils import timezone

from anywhere.clusters import actions as clusters
from anywhere.helm.gateway import ReleaseRequest
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.objects import secret_entries
from anywhere.lib.errors import UserFault
from anywhere.operations.models import Operation
from catalog.publishing.actions import publish_archive
from practice.simulated import STDOUT, SimulatedResult
from services.backups import actions, errors, restore_plans, selectors
from services.backups.models import BackupSchedule, VolumeBackup
from services.backups.operations import sync
from services.backups.rules import archives, jobs
from services.core.actions import service_requests, undo_requests
from services.core.models import Revision, Service
from services.core.operations.apply import late_success
from services.policies.actions.policies import set_paused
from services.projects.models import Environment, Project
from services.projects.tasks import detach_copies
from services.standbys.models import Standby
from tests.catalog.archives import chart
from tests.services.backups.before_changes import DELETE, requested, with_backup
from tests.services.backups.jobs import STORAGE, JobCell, healthy, listed, post, problems, run
from tests.services.core.operations.conftest import (
    CHART,
    PACKAGE,
    SCHEMA,
    TEMPLATE,
    VALUES,
    Killed,
    World,
    due,
    finish,
    render,
    work,
    work_until_killed,
)
from tests.services.core.operations.procedures.ring import claim
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
LABEL = "20260102T030000Z"
ARCHIVE_VALUES = """\
serverVersion: "2.1"
bound: {enabled: false, store: ""}
archive: {login: "", to: "", restores: false, from: "", time: ""}
"""
DECLARATION = """\
upgrades: [{path: serverVersion, from: ">=2.0", to: ">=2.0", how: rolling, reason: It restarts.}]
backups:
  enabled: bound.enabled
  destination: bound.store
  restore: {folder: archive.from, time: archive.time, without: [size]}
  archive: {secret: archive.login, folder: archive.to, restores: archive.restores, container: main,
            command: [archive.sh], unit: rows}
"""


def render_with_archive(request: ReleaseRequest) -> list[dict[str, Any]]:
    secret, workload = render(request)
    variables = [{"name": key, "value": str(value)} for key, value in request.values.get("archive", {}).items()]
    workload["spec"]["template"]["spec"]["containers"][0]["env"] = variables
    return [secret, workload]


@pytest.fixture
def cell() -> JobCell:
    return JobCell(render=render_with_archive, output=[f"snapshot {LABEL} 2026-01-02T03:00:09Z 20"])


@pytest.fixture(autouse=True)
def _package(world: World) -> None:
    files = {
        "values.yaml": VALUES + ARCHIVE_VALUES, "values.schema.json": SCHEMA, "package.yaml": PACKAGE + DECLARATION,
        "templates/set.yaml": TEMPLATE, "plans/small.yaml": "replicas: 1\n", "templates/deployment.yaml": "",
    }  # fmt: skip
    archive = chart(files, "store", CHART.replace("1.0.0", "1.1.0"))
    world.version = publish_archive(world.version.package.provider, archive)


def set_storage(world: World, **changes: str) -> None:
    actions.set_storage(world.organization, world.owner, STORAGE | changes, is_moved=False)


def look_after(service: Service, after: timedelta = timedelta()) -> list[str]:
    """Sync the service, and run what that requests."""
    sync.look_after(service.pk, timezone.now() + after)
    return [f"{one.kind} {work(one)}" for one in Operation.objects.filter(subject_type="backups", state="queued")]


def secrets(world: World) -> dict[str, Any]:
    found = [one for one in world.cell.of("Secret") if "-archive-" in one["metadata"]["name"]]
    return {one["metadata"]["namespace"]: secret_entries(one) for one in found}


def last_operation(service: Service) -> Operation:
    return Operation.objects.filter(subject_type="service", subject_id=service.pk).latest("created_at")


@pytest.fixture
def service(world: World) -> Service:
    set_storage(world)
    service = world.installed(values={"size": "2Gi"})
    assert look_after(service) == ["back_up succeeded"]
    return service


def test_a_new_service_archives_from_its_install_whatever_its_own_values_become(world, service):
    (first,), (backup,) = world.cell.applied, listed(world, service)["results"]
    key = jobs.password(actions.reveal_recovery_key(world.organization, world.owner), backup["folder"])
    assert (first["archive"]["to"], secrets(world)["db"]["key"]) == (backup["folder"], key)
    assert key not in str(first) and "archive" not in service.values
    assert work(world.change(service, values={"replicas": 2})) == "succeeded"
    assert world.cell.applied[-1]["archive"] == first["archive"]
    set_storage(world, secret_access_key="rotated")
    assert (look_after(service), secrets(world)["db"]["secret-access-key"]) == ([], "rotated")
    assert len(world.cell.of("CronJob")) == 1


def claimed(after: timedelta = timedelta()) -> list[UUID]:
    return [service_id for *_, service_id in sync.claim_due(timezone.now() + after)]


@pytest.mark.parametrize("fault", ["lost task", "killed worker", "outage"])
def test_a_first_backup_follows_two_minutes_after_its_sync_was_cut_off(world, monkeypatch, fault):
    def die(*arguments):
        raise Killed

    set_storage(world)
    service = world.installed()
    assert claimed() == [service.pk]
    with monkeypatch.context() as patch:
        if fault == "killed worker":
            patch.setattr(sync.archive, "check", die)
            with pytest.raises(Killed):
                look_after(service)
        elif fault == "outage":
            patch.setattr(world.cell, "reachable", False)
            assert look_after(service) == []
    assert (claimed(timedelta(minutes=1)), claimed(timedelta(minutes=2))) == ([], [service.pk])
    assert look_after(service) == ["back_up succeeded"]


def test_a_finished_sync_is_repeated_after_ten_minutes(service):
    look_after(service)  # starts the job that writes the recovery record
    assert claimed(timedelta(seconds=5)) == [service.pk]
    look_after(service)
    assert (claimed(timedelta(minutes=9)), claimed(timedelta(minutes=10))) == ([], [service.pk])


def test_a_schedule_that_is_off_is_not_synced_again(service):
    BackupSchedule.objects.update(enabled=False)
    look_after(service)
    look_after(service)  # the first has started the job that writes the recovery record
    assert claimed(timedelta(days=1)) == []


@pytest.mark.parametrize("enabled", [True, False])
def test_a_storage_that_is_changed_during_a_sync_gets_another_sync_at_once(world, service, monkeypatch, enabled):
    def sync_secret(*arguments):
        set_storage(world, secret_access_key="rotated")

    look_after(service)
    BackupSchedule.objects.update(enabled=enabled)
    monkeypatch.setattr(sync.archive, "sync_secret", sync_secret)
    look_after(service)
    assert claimed() == [service.pk]


def test_an_existing_service_restarts_only_when_a_person_turns_its_backups_on(world):
    service = healthy(world, "db")
    set_storage(world)
    Service.objects.filter(pk=service.pk).update(created_at=timezone.now())
    assert work(world.change(service, values={"replicas": 2})) == "succeeded"
    sync.turn_on_for_new_services()
    assert post(world, f"services/{service.pk}/volume-backups/").json()["code"] == "backup.unsupported"
    assert ("archive" in world.cell.applied[-1], listed(world, service)["status"]["state"]) == (False, "off")

    actions.set_schedule(service, world.owner, enabled=True)
    backup = actions.request_backup(service, world.owner)
    assert (work(backup), work(last_operation(service))) == ("waiting", "succeeded")
    due(backup)
    assert work(backup) == "succeeded"
    actions.set_schedule(service, world.owner, enabled=True, schedule="0 4 * * *")
    assert last_operation(service).state == "succeeded"


def test_turning_it_off_removes_the_keys_and_turning_it_on_again_takes_a_base_backup(world, service):
    actions.set_schedule(service, world.owner, enabled=False)
    assert (work(last_operation(service)), look_after(service)) == ("succeeded", [])
    assert ("archive" in world.cell.applied[-1], secrets(world), world.cell.of("CronJob")) == (False, {}, [])
    actions.set_schedule(service, world.owner, enabled=True)
    assert (work(last_operation(service)), look_after(service)) == ("succeeded", ["back_up succeeded"])


def test_its_first_base_backup_is_taken_while_policies_are_paused(world):
    set_storage(world)
    set_paused(world.organization, None, world.owner, True)
    assert look_after(world.installed()) == ["back_up succeeded"]


def test_a_base_backup_is_due_after_a_change_of_the_major_version(world, service):
    assert with_backup(world.change(service, values={"serverVersion": "3.0"})) == "succeeded"
    assert look_after(service) == ["back_up succeeded"]


def test_it_stays_on_while_a_standby_reads_it(world, service):
    world.version.definition["standby"] = {"enabled": "follow"}
    world.version.save()
    place = {"name": "copy", "namespace": "copy", "cluster": world.cluster}
    actions.request_restore(service, world.owner, **place, at=None, values={"follow": True})
    with pytest.raises(errors.NotBackedUp):
        actions.set_schedule(service, world.owner, enabled=False)


def test_a_bound_object_store_takes_the_place_of_the_storage(world, service):
    assert work(world.change(service, values={"bound": {"enabled": True}})) == "succeeded"
    assert (look_after(service), "archive" in world.cell.applied[-1], problems(timedelta(days=3))) == ([], False, [])
    assert listed(world, service)["status"]["detail"] == selectors.BOUND_ARCHIVE


def test_a_log_that_is_not_archived_alerts_and_a_new_history_gets_a_base_backup(world, service):
    world.cell.answers["archive.sh"] = SimulatedResult(exit_code=1, output=[(STDOUT, "status 403\n")])
    assert (look_after(service), problems()) == ([], ["status 403"])
    world.cell.answers["archive.sh"] = SimulatedResult(exit_code=archives.NEEDS_BACKUP)
    assert (look_after(service), problems()) == (["back_up succeeded"], [])
    assert "is overdue" in problems(timedelta(days=2))[0]
    world.cell.exit_code = 1
    assert (look_after(service), look_after(service)) == (["back_up failed"], [])


def test_the_drill_counts_on_a_volume_of_its_own(world, service):
    world.cell.output = ["510000"]
    assert look_after(service, timedelta(hours=2)) == ["drill succeeded"]
    assert listed(world, service)["results"][0]["counted"] == "510 000 rows"
    pod = world.cell.jobs[-1]
    assert pod["containers"][0]["command"] == ["archive.sh", "drill", LABEL]
    assert [list(volume) for volume in pod["volumes"]] == [["name", "ephemeral"]]


def test_a_deleted_service_is_restored_to_a_moment_with_its_password_and_a_folder_of_its_own(world, service):
    old, key = world.cell.applied[0], secrets(world)["db"]["key"]
    assert (with_backup(requested(world, service, "uninstall", DELETE)), secrets(world)) == ("succeeded", {})
    assert run(world, service, "restore/", {"name": "db", "at": "2026-01-02T12:00:00+02:00"}).state == "succeeded"
    new = world.cell.applied[-1]
    assert (new["auth"], "size" in new, new["archive"]["time"]) == (old["auth"], False, "2026-01-02T10:00:00+00:00")
    assert new["archive"]["to"] != new["archive"]["from"] == old["archive"]["to"]
    assert secrets(world)["db"]["key"] != secrets(world)["db"]["restore-key"] == key


def test_a_restore_takes_values_and_lets_the_source_archive_its_last_writes(world, service):
    world.cell.ran.clear()
    place = {"name": "copy", "namespace": "copy", "cluster": world.cluster}
    assert work(actions.request_restore(service, world.owner, **place, at=None, values={"replicas": 3})) == "succeeded"
    assert (world.cell.applied[-1]["replicas"], world.cell.words()) == (3, ["db-0: archive.sh check"])


def test_a_restore_does_not_start_on_a_kept_volume(world, service):
    world.cell.put(claim("data-copy-0", "db"))
    assert run(world, service, "restore/", {"name": "copy"}).error["code"] == "backup.restore_failed"
    assert work(service_requests.request_retry(Service.objects.get(name="copy"), world.owner)) == "failed"


def test_moments_that_the_archive_cannot_have_are_refused(world, service):
    def refusal(**body: str) -> str:
        return post(world, f"services/{service.pk}/volume-backups/restore/", {"name": "copy", **body}).json()["code"]

    before = timezone.now().isoformat()
    assert (refusal(at="2026-01-01T00:00:00Z"), refusal(at="2099-01-01T00:00:00Z")) == ("backup.none", "backup.invalid")
    assert with_backup(world.change(service, values={"serverVersion": "3.0"})) == "succeeded"
    assert refusal() == "backup.none"
    assert run(world, service, "restore/", {"name": "copy", "namespace": "copy", "at": before}).state == "succeeded"
    assert "serverVersion" not in world.cell.applied[-1]


@pytest.mark.parametrize(
    ("host", "region"),
    [("s3.eu-central-1.amazonaws.com", "eu-central-1"), ("s3.amazonaws.com", "us-east-1"), ("files:8333", "us-east-1")],
)
def test_the_region_follows_from_the_endpoint(host, region):
    assert archives.signing_region(f"https://{host}") == region


def test_it_is_restored_after_its_cluster_was_removed_from_the_portal(world, service):
    lost = factories.cluster(world.organization, "lost")
    Service.objects.filter(pk=service.pk).update(cluster=lost)
    assert work(clusters.request_remove(lost, world.owner, forget=True)) == "succeeded"
    body = {"name": "copy", "namespace": "copy", "cluster": str(world.cluster.pk)}
    assert run(world, service, "restore/", body).state == "succeeded"


def test_the_windows_end_at_the_last_check_and_leave_out_a_gap(world, service):
    look_after(service)
    world.cell.answers["archive.sh"] = SimulatedResult(exit_code=archives.NEEDS_BACKUP)
    later = timezone.now() + timedelta(minutes=1)
    world.cell.output = [*world.cell.output, f"snapshot 20300101-030000F {later:%Y-%m-%dT%H:%M:%SZ} 20"]
    assert look_after(service) == ["back_up succeeded"]
    del world.cell.answers["archive.sh"]
    look_after(service, timedelta(minutes=10))
    before, after = selectors.windows(service)
    assert before.start < before.end < timezone.now() < after.start < after.end

    VolumeBackup.objects.update(has_gap=False)
    assert selectors.windows(service) == [selectors.RestoreWindow(before.start, after.end)]
    VolumeBackup.objects.filter(snapshot=LABEL).update(log_until=None)
    assert selectors.windows(service) == [after]


@pytest.mark.parametrize(
    ("host", "is_proxied"),
    [("s3.example.com", True), ("files.shop.svc:8333", False), ("10.1.2.3", False), ("11.1.2.3", True),
     ("own.example.org", False), ("shown.example.org", True)],
)  # fmt: skip
def test_the_proxy_is_for_hosts_that_are_no_exception(host, is_proxied):
    assert archives.is_proxied(f"https://{host}", ".svc,10.0.0.0/8,own.example.org") == is_proxied


@pytest.fixture
def later(world):
    """Return a version that writes the next format."""
    declaration = DECLARATION.replace("unit: rows", "format: 2, assumesRole: true")
    files = {
        "values.yaml": VALUES + ARCHIVE_VALUES, "values.schema.json": SCHEMA, "templates/set.yaml": TEMPLATE,
        "package.yaml": PACKAGE + declaration, "plans/small.yaml": "replicas: 1\n", "templates/deployment.yaml": "",
    }  # fmt: skip
    return publish_archive(world.version.package.provider, chart(files, "store", CHART.replace("1.0.0", "2.0.0")))


def test_a_restore_reads_the_format_of_an_upgrade_that_has_not_ended(world, service, later):
    assert restore_plans.plan(service, world.cluster, None).version == world.version
    world.change(service, version=later)
    assert restore_plans.plan(Service.objects.get(pk=service.pk), world.cluster, None).version == later


def test_with_a_role_a_restore_takes_a_version_that_can_assume_it(world, service, later):
    given = {"endpoint": "https://s3.example.org", "bucket": "copies", "role": "arn:aws:iam::123456789012:role/backups"}
    with pytest.raises(UserFault, match="cannot assume a role"):
        actions.set_storage(world.organization, None, given, is_moved=True)
    Service.objects.update(state="uninstalled")
    actions.set_storage(world.organization, None, given, is_moved=True)
    assert restore_plans.plan(Service.objects.get(pk=service.pk), world.cluster, None).version == later


def test_a_source_gets_a_later_format_only_after_its_standby(world, service, later):
    standby = world.installed("copy")
    Standby.objects.create(service=standby, source=service)
    with pytest.raises(UserFault, match="could not read the archive"):
        world.change(service, version=later)
    Revision.objects.filter(service=standby).update(version=later)
    assert world.change(service, version=later).state == "queued"


def restore_as_copy(world: World, source: Service, **values: Any) -> tuple[Service, Operation]:
    place = {"name": "copy", "namespace": "copy", "cluster": world.cluster}
    install = actions.request_restore(source, world.owner, **place, at=None, values=values)
    return Service.objects.get(name="copy"), install


def mark_as_copied_environment(world: World) -> None:
    project = Project.objects.create(organization=world.organization, name="shop")
    Environment.objects.create(project=project, name="staging", cluster=world.cluster, namespace="copy", is_copy=True)


def traces_in_copy(world: World) -> set[str]:
    """Return what the namespace `copy` has of the archive of `db`."""
    folder, keys = world.cell.applied[0]["archive"]["to"], secrets(world)
    history = [world.cell.release_values["copy", "copy", kept.revision] for kept in world.cell.releases["copy", "copy"]]
    traces = {
        "key": keys["db"]["key"] in keys.get("copy", {}).values(),
        "folder": folder in str(world.cell.objects["apps/v1", "StatefulSet", "copy", "copy"]),
        "history": folder in str(history),
    }
    return {name for name, is_there in traces.items() if is_there}


def test_a_restored_service_loses_the_key_of_its_source_without_a_restart_and_an_undo_gets_none(world, service):
    copy, install = restore_as_copy(world, service)
    assert (work(install), "key" in traces_in_copy(world)) == ("succeeded", True)
    detach_copies()
    look_after(copy)
    assert ("key" in traces_in_copy(world), last_operation(copy), len(world.cell.applied)) == (False, install, 2)
    assert work(service_requests.request_uninstall(copy, world.owner, delete_data=False, confirm="")) == "succeeded"
    del world.cell.objects["v1", "Pod", "copy", "copy-0"]  # the fake has no garbage collector
    undo = finish(undo_requests.request_restore(copy, world.owner))
    assert undo.state == "succeeded", undo.error
    assert "key" not in traces_in_copy(world)


def test_a_standby_keeps_reading_its_source_even_in_a_copied_environment(world, service):
    world.version.definition["standby"] = {"enabled": "follow"}
    world.version.save()
    mark_as_copied_environment(world)
    standby, install = restore_as_copy(world, service, follow=True)
    assert work(install) == "succeeded"
    Service.objects.filter(pk=standby.pk).update(values={"follow": False})  # as when its promotion begins
    detach_copies()
    look_after(standby)
    assert (traces_in_copy(world), last_operation(standby)) == ({"key", "folder", "history"}, install)


def test_a_copy_is_detached_across_suspended_waits_and_keeps_its_own_archive(world, service, suspensions):
    mark_as_copied_environment(world)
    copy, install = restore_as_copy(world, service)
    assert (work(install), traces_in_copy(world), "detach-settle" in suspensions) == ("succeeded", set(), True)
    _, restoring, detached = world.cell.applied
    assert detached["archive"] == {key: restoring["archive"][key] for key in ("login", "to")}
    assert work(service_requests.request_retry(copy, world.owner)) == "succeeded"
    assert (world.cell.applied[3:], traces_in_copy(world)) == ([detached], set())
    assert look_after(copy) == ["back_up succeeded"]


def raising(error: BaseException) -> Any:
    def fault(*arguments: Any, **options: Any) -> None:
        raise error

    return fault


@pytest.mark.parametrize("function", ["apply_release", "settle", "archive.archives.restored_from"])
def test_a_copy_is_detached_although_its_worker_is_killed(world, service, monkeypatch, function):
    mark_as_copied_environment(world)
    _, install = restore_as_copy(world, service)
    with monkeypatch.context() as patch:
        patch.setattr(f"services.projects.operations.detaching.{function}", raising(Killed()))
        work_until_killed(install)
    assert (finish(install).state, traces_in_copy(world)) == ("succeeded", set())


def test_a_copy_that_becomes_ready_late_is_published_only_by_a_retry(world, service, monkeypatch):
    mark_as_copied_environment(world)
    copy, install = restore_as_copy(world, service)
    with monkeypatch.context() as patch:
        patch.setattr("services.core.operations.apply.apply_desired_state.settle", raising(Forbidden("no pods")))
        assert finish(install).state == "failed"
    assert not late_success.has_applied_everything(install)
    assert (work(service_requests.request_retry(copy, world.owner)), traces_in_copy(world)) == ("succeeded", set())


def test_an_existing_copy_loses_the_key_at_once_and_the_folder_when_it_may_restart(world, service):
    copy, install = restore_as_copy(world, service)
    schedule = {"enabled": False, "cron": "0 3 * * *", "saved_at": timezone.now()}
    BackupSchedule.objects.create(service=copy, **schedule)
    assert work(install) == "succeeded"
    BackupSchedule.objects.update(next_sync_at=None)
    mark_as_copied_environment(world)
    set_paused(world.organization, None, world.owner, True)
    detach_copies()
    assert claimed() == [copy.pk]
    look_after(copy)
    assert (traces_in_copy(world), last_operation(copy)) == ({"folder", "history"}, install)

    set_paused(world.organization, None, world.owner, False)
    detach_copies()
    change = last_operation(copy)
    assert (work(change), traces_in_copy(world), list(secrets(world))) == ("succeeded", set(), ["db"])
    detach_copies()
    assert last_operation(copy) == change
