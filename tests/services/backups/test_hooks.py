"""Hooks, and what gives way to a backup, on a cluster in memory."""

from __future__ import annotations

import json
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from anywhere.kubernetes.gateway import Object
from services.backups import actions, selectors
from services.backups.models import BackupSchedule, PendingRestore, VolumeBackup
from services.backups.operations import sync
from services.backups.rules import hooks
from services.core.actions import service_requests
from services.core.models import Service
from tests.services.backups.jobs import STORAGE, listed, post, problems, run, service
from tests.services.backups.served import cell
from tests.services.core.operations.conftest import World, work
from tests.support import factories

__all__ = ["cell", "service"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
HOOKS = {"export_command": "dump -h $HOST $(id)", "import_command": "load -h $HOST"}
EXPORTED = "c" * 64


def set_hooks(world: World, service: Service, **more: str) -> Any:
    return post(world, f"services/{service.pk}/volume-backups/hooks/", HOOKS | more)


def hook_of(pod: Object) -> tuple[str, str]:
    """Return the command and the host of a job's hook."""
    container = next(one for one in pod["containers"] if one["name"] == "service")
    return container["command"][-1], next(one["value"] for one in container["env"] if one["name"] == "HOST")


@pytest.fixture
def exported(world, service) -> Service:
    """Return a service that has backups of its files, and a later one of its export."""
    assert set_hooks(world, service).json() == HOOKS | {"container": ""}
    world.cell.output = [f"snapshot {EXPORTED} 2026-01-03T03:00:00Z 30"]
    assert run(world, service).state == "succeeded"
    return service


def test_the_schedule_exports_in_place_of_the_copy_until_the_hooks_are_removed(world, exported):
    def scheduled() -> Object:
        (cron_job,) = world.cell.of("CronJob")
        return cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]

    assert hook_of(scheduled()) == ("dump -h $$HOST $$(id)", "db.db.svc")
    assert "in-a-variable" in json.dumps(scheduled())
    assert "in-a-variable" not in str(list(exported.backup_repositories.values("mount")))
    world.cell.output = ["30"]
    assert run(world, exported, "drill/").result["counted"] == {hooks.EXPORT: "30 bytes"}

    factories.client(world.owner).delete(f"/api/v1/services/{exported.pk}/volume-backups/hooks/")
    sync.look_after(exported.pk, timezone.now())
    assert [one["name"] for one in scheduled()["containers"]] == ["restic"]
    refused = post(world, f"services/{exported.pk}/volume-backups/restore/", {"name": "copy"})
    assert refused.json()["code"] == "backup.unsupported"


def test_a_restore_takes_the_export_or_the_files_whichever_is_newer(exported):
    def chosen(day: str) -> list[str]:
        return [one.repository.volume for one in selectors.newest_of_each_volume(exported, f"{day}T12:00:00Z")]

    assert (chosen("2026-01-02"), chosen("2026-01-03")) == (["data-db-0"], [hooks.EXPORT])
    VolumeBackup.objects.exclude(snapshot=EXPORTED).update(taken_at="2026-01-04T03:00:00Z")
    assert chosen("2026-01-04") == ["data-db-0"]


def test_an_import_goes_to_the_new_service_and_is_retried_with_corrected_hooks(world, exported):
    world.cell.exit_code = 1
    failed = run(world, exported, "restore/", {"name": "copy", "namespace": "copy"})
    assert (failed.error["code"], hook_of(world.cell.jobs[-1])[1]) == ("backup.restore_failed", "copy.copy.svc")

    world.cell.exit_code = 0
    copy = Service.objects.get(name="copy")
    Service.objects.filter(pk=copy.pk).update(objects_seen={"claims": [{"name": "data"}]})
    assert set_hooks(world, copy, import_command="load --clean -h ${HOST}").status_code == 200
    jobs = len(world.cell.jobs)
    assert (work(world.change(copy, values={"replicas": 1})), len(world.cell.jobs)) == ("succeeded", jobs)
    assert work(service_requests.request_retry(copy, world.owner)) == "succeeded"
    assert "--clean" in hook_of(world.cell.jobs[-1])[0]
    assert world.cell.jobs[-1]["containers"][1]["command"][-2:] == ["import", EXPORTED]
    assert not PendingRestore.objects.exists()


def test_a_failed_import_is_a_problem_of_the_service_until_a_retry_succeeds(world, exported):
    world.cell.exit_code = 1
    run(world, exported, "restore/", {"name": "copy", "namespace": "copy"})
    world.cell.exit_code, copy = 0, Service.objects.filter(name="copy")
    assert (copy.get().probe_verdict, "not fully imported" in copy.get().probe_reason) == ("degraded", True)
    assert work(world.change(copy.get(), values={"replicas": 1})) == "succeeded"
    assert copy.get().probe_verdict == "degraded"
    assert work(service_requests.request_retry(copy.get(), world.owner)) == "succeeded"
    assert copy.get().probe_verdict == ""


def test_an_import_that_failed_in_an_earlier_version_only_warns(world, exported):
    world.cell.exit_code = 1
    run(world, exported, "restore/", {"name": "copy", "namespace": "copy"})
    PendingRestore.objects.update(degrades_service=False)
    world.cell.exit_code, copy = 0, Service.objects.filter(name="copy")
    change = world.change(copy.get(), values={"replicas": 1})
    assert (work(change), copy.get().probe_verdict) == ("succeeded", "")
    assert change.events.filter(level="warning", message__contains="not fully imported").exists()


def test_warnings_are_in_the_result_and_stay_with_their_backup(world, exported):
    later = f"snapshot {'d' * 64} 2026-01-04T03:00:00Z 30"
    world.cell.output += [later, f"stored {EXPORTED}", "Warning: A table is locked.", "No warning."]
    backup = run(world, exported)
    assert backup.result == {"warnings": ["A table is locked."]}
    assert backup.steps[-1]["detail"] == "Warning: A table is locked."
    assert [row["warnings"] for row in listed(world, exported)["results"][:2]] == [[], ["A table is locked."]]

    world.cell.output = ["Warning: eve is left out."]
    restore = run(world, exported, "restore/", {"name": "copy", "namespace": "copy", "at": "2026-01-03T12:00:00Z"})
    assert (restore.result["revision"], restore.result["warnings"]) == (1, ["eve is left out.", "A table is locked."])
    assert restore.events.filter(level="warning", step="import").count() == 2


def test_a_warning_shows_no_secret(world, exported):
    world.cell.output += [f"stored {EXPORTED}", "Warning: s3-secret-1 is short."]
    shown = str([run(world, exported).result, listed(world, exported)])
    assert "is short" in shown and "s3-secret-1" not in shown


@pytest.mark.parametrize(
    ("holds", "state"), [("31 bytes", "failed"), ("30 bytes", "succeeded"), ("31 rows", "succeeded")]
)
def test_a_drill_has_to_count_what_the_export_said_it_holds(world, exported, holds, state):
    world.cell.output += [f"stored {EXPORTED}", f"Holds at least: {holds}"]
    run(world, exported)
    world.cell.output = ["30", "Holds at least: 30 bytes"]
    assert run(world, exported, "drill/").state == state


def test_an_import_overwrites_no_kept_volume(world, exported):
    assert work(service_requests.request_uninstall(exported, world.owner, delete_data=False, confirm="")) == "succeeded"
    jobs = len(world.cell.jobs)
    assert run(world, exported, "restore/", {"name": "db"}).error["code"] == "backup.restore_failed"
    assert len(world.cell.jobs) == jobs


def test_hooks_with_a_fixed_host_are_refused_and_an_unknown_container_alerts(world, service):
    assert set_hooks(world, service, import_command="load -h db $HOSTNAME").json()["code"] == "backup.invalid"
    set_hooks(world, service, container="other")
    assert hooks.NO_CLIENT in run(world, service).error["detail"]
    BackupSchedule.objects.update(operation=None)
    assert (problems(), len(world.cell.of("CronJob"))) == ([hooks.NO_CLIENT], 1)


def test_a_store_that_becomes_the_storage_is_no_longer_backed_up(world, service):
    service.binding, service.rendered_secrets = {"keys": ["secret-access-key"]}, ["its-own-key"]
    service.save()
    address = f"organizations/{world.organization.slug}/backup-storage/"
    post(world, address, STORAGE)
    assert listed(world, service)["status"]["state"] == "on"
    post(world, address, STORAGE | {"secret_access_key": "its-own-key"})
    sync.look_after(service.pk, timezone.now())
    assert (listed(world, service)["status"]["detail"], world.cell.of("CronJob")) == (selectors.IS_STORAGE, [])


def test_an_automatic_drill_gives_way_to_a_backup_and_is_due_again(world, service):
    drill = actions.request_drill(service, None)
    labels = {"anywhere/backup-repository": str(service.backup_repositories.get().pk)}
    pod = {"template": {"spec": {"containers": [{"name": "count"}]}}}
    metadata = {"name": "drill-left", "namespace": "db", "labels": labels}
    world.cell.put({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": pod})
    assert run(world, service).state == "succeeded"
    drill.refresh_from_db()
    assert (drill.state, world.cell.of("Job")) == ("superseded", [])

    sync.look_after(service.pk, timezone.now() + timedelta(hours=2))
    assert listed(world, service)["operation"]["kind"] == "drill"
    assert post(world, f"services/{service.pk}/volume-backups/drill/").status_code == 202
    assert post(world, f"services/{service.pk}/volume-backups/").status_code == 409  # a person's drill stays
