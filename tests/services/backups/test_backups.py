"""Backups, drills and restores on a cluster in memory, whose jobs end at once with a given output."""

from __future__ import annotations

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.kubernetes.objects import secret_entries
from anywhere.operations.models import Operation
from services.backups import actions, observations, selectors
from services.backups.models import BackupSchedule, PendingRestore
from services.backups.operations import job_runs, sync
from services.backups.rules import claims, jobs
from services.core.actions import service_requests
from services.core.models import Service
from tests.services.backups.jobs import LISTING, NEW, OLD, STORAGE, cell, healthy, listed, post, problems, run, service
from tests.services.core.operations.conftest import Killed, work, work_until_killed

__all__ = ["cell", "service"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("request_it", [actions.request_backup, actions.request_drill])
def test_a_job_does_not_run_again_when_the_worker_is_killed_after_deleting_it(world, service, monkeypatch, request_it):
    def finish_and_die(*arguments, finish=job_runs.finish):
        finish(*arguments)
        raise Killed

    world.cell.jobs, world.cell.output = [], [*LISTING, "7"]
    with monkeypatch.context() as patched:
        patched.setattr(job_runs, "finish", finish_and_die)
        work_until_killed(operation := request_it(service, world.owner))
    assert (work(operation), len(world.cell.jobs), world.cell.of("Job")) == ("succeeded", 1, [])


def test_the_list_follows_the_storage_and_the_recovery_key_opens_the_repository(world, service):
    shown = listed(world, service)
    assert [(one["snapshot"], one["taken_at"][:19]) for one in shown["results"]] == [
        (NEW, "2026-01-02T03:00:00"), (OLD, "2026-01-01T03:00:00")
    ]  # fmt: skip
    address = f"organizations/{world.organization.slug}/backup-storage/"
    key = post(world, f"{address}recovery-key/").json()["recovery_key"]
    passwords = {secret_entries(one).get("RESTIC_PASSWORD") for one in world.cell.of("Secret")} - {None}
    assert passwords == {jobs.password(key, shown["results"][0]["folder"])}

    assert post(world, address, {**STORAGE, "bucket": "other"}).json()["code"] == "backup.storage_in_use"
    assert post(world, address, {**STORAGE, "bucket": "other", "is_moved": True}).status_code == 200
    assert post(world, f"{address}recovery-key/").json()["recovery_key"] == key

    world.cell.output = LISTING[1:]
    run(world, service)
    assert [one["snapshot"] for one in listed(world, service)["results"]] == [NEW]


def test_a_late_or_failed_backup_alerts_without_its_secrets(world, service):
    assert problems() == []
    assert "is overdue" in problems(timedelta(hours=31))[0]
    world.cell.output, world.cell.exit_code = ["denied for s3-secret-1"], 1
    assert run(world, service).error["code"] == "backup.failed"
    assert "denied" in problems()[0] and "s3-secret-1" not in problems()[0]
    assert len(listed(world, service)["results"]) == 2

    post(world, f"services/{service.pk}/volume-backups/schedule/", {"enabled": False})
    assert len(world.cell.of("CronJob")) == 1
    sync.look_after(service.pk, timezone.now())
    assert (problems(), world.cell.of("CronJob")) == ([], [])


def test_new_services_are_backed_up_and_drilled_weekly(world, service):
    new = healthy(world, "new")
    sync.turn_on_for_new_services()
    assert work(BackupSchedule.objects.get(service=new).operation) == "succeeded"

    world.cell.output = ["loading", "510000"]
    sync.look_after(new.pk, timezone.now() + timedelta(hours=2))
    assert work(Operation.objects.get(kind="drill")) == "succeeded"
    assert listed(world, new)["results"][0]["counted"] == "510 000 files"
    sync.look_after(new.pk, timezone.now() + timedelta(days=6))
    assert Operation.objects.filter(kind="drill").count() == 1

    world.cell.output, world.cell.exit_code = ["ciphertext verification failed"], 1
    sync.look_after(new.pk, timezone.now() + timedelta(days=8))
    assert work(Operation.objects.get(kind="drill", state="queued")) == "failed"
    assert (listed(world, new)["results"][0]["counted"], "ciphertext" in problems()[0]) == ("", True)


def test_a_service_starts_only_after_its_restore_has_succeeded(world, service):
    world.cell.exit_code = 1
    failed = run(world, service, "restore/", {"name": "copy", "namespace": "copy", "at": "2026-01-01T03:00:00Z"})
    assert failed.error["code"] == "backup.restore_failed"
    assert (world.cell.states("copy"), world.cell.claims("copy")) == ([], [])

    world.cell.exit_code = 0
    copy = Service.objects.get(name="copy")
    assert work(service_requests.request_retry(copy, world.owner)) == "succeeded"
    assert [pod["containers"][0]["command"][-2:] for pod in world.cell.jobs[1:]] == [["restore", OLD]] * 2
    assert copy.secrets == service.secrets != {}


def test_a_restore_takes_a_volume_whose_pod_was_away(world, service):
    away = service.backup_repositories.create(volume="data-db-1", is_mounted=False)
    away.backups.create(snapshot="c" * 64, taken_at=timezone.now(), bytes=1)
    post(world, f"services/{service.pk}/volume-backups/restore/", {"name": "copy", "namespace": "copy"})
    assert PendingRestore.objects.get().snapshots == {"data-db-0": NEW, "data-db-1": "c" * 64}


def test_only_a_person_starts_a_missing_repository_again(world, service):
    def may_create() -> str:
        return selectors.environment(service.backup_repositories.get())["MAY_CREATE"]

    assert jobs.FOLDER_MISSING in jobs.SCRIPT
    world.cell.output, world.cell.exit_code = [jobs.FOLDER_MISSING], 1
    run(world, service)
    assert work(actions.request_backup(service, None)) == "failed" and not may_create()
    run(world, service)
    assert may_create()


def test_a_drill_that_could_not_start_alerts(world, service):
    drill = actions.request_drill(service, None)
    Operation.objects.filter(pk=drill.pk).update(state="failed", error={"title": "The quota is used up"})
    assert problems() == [f"{drill.summary}: The quota is used up."]


def test_a_backup_that_was_missed_during_a_suspension_is_taken_once(world, service):
    resumed = service_requests.start_operation(service, world.owner, "resume", "Resume")
    Operation.objects.filter(pk=resumed.pk).update(state="succeeded", finished_at=timezone.now())
    two_days_ago = timezone.now() - timedelta(days=2)
    BackupSchedule.objects.update(saved_at=two_days_ago)
    service.backup_repositories.update(created_at=two_days_ago)
    for _ in range(2):
        sync.look_after(service.pk, timezone.now())
        Operation.objects.filter(state="queued").update(state="succeeded")
    assert Operation.objects.filter(kind="back_up", requested_by=None).count() == 1


def test_a_restore_overwrites_no_volume(world, service):
    assert work(service_requests.request_uninstall(service, world.owner, delete_data=False, confirm="")) == "succeeded"
    assert run(world, service, "restore/", {"name": "db"}).error["code"] == "backup.restore_failed"
    assert (len(world.cell.jobs), world.cell.claims("db")) == (1, ["data-db-0"])


@pytest.mark.parametrize(
    ("new", "old", "releases", "expected"),
    [
        (["data-data-0", "data-data-1"], ["data-a-0", "data-a-1"], ("data", "a"), ["data-a-0", "data-a-1"]),
        (["x-redis"], ["redis"], ("x", "redis"), ["redis"]),
        (["b-logs", "b-new"], ["a-logs", "a-gone"], ("b", "a"), ["a-logs"]),
    ],
)
def test_volumes_are_paired_by_their_names(new, old, releases, expected):
    assert list(claims.pairs(new, old, *releases).values()) == expected


def test_many_schedules_take_turns_but_one_with_an_alert_is_always_judged(service, monkeypatch):
    monkeypatch.setattr(observations, "AT_ONCE", 1)
    start = timezone.now() + timedelta(days=3)
    rounds = [start + timedelta(seconds=20 * number) for number in range(7)]  # every second one is missed
    [late] = [seen for now in rounds for seen in observations.failing_backups([], now)]
    known = [(late.organization, late.key)]
    assert [seen for now in rounds for seen in observations.failing_backups(known, now)] == [late] * 7
