"""The backup before an upgrade, and before an uninstall that deletes the data."""

from __future__ import annotations

from uuid import uuid4

import pytest

from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.publishing.actions import publish_archive
from services.backups import actions
from services.backups.operations import job_runs
from services.backups.rules import jobs
from services.core.actions import service_requests
from services.core.models import Service
from services.rollouts import selectors as rollouts
from services.rollouts.rules import outcomes
from tests.catalog.archives import chart
from tests.services.backups.before_changes import DELETE, requested, with_backup
from tests.services.backups.jobs import cell, post, service
from tests.services.core.operations.conftest import CHART, PACKAGE, SCHEMA, TEMPLATE, VALUES, World, due, work
from tests.support import factories

__all__ = ["cell", "service"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def upgrade(world: World, service: Service) -> Operation:
    files = {
        "values.yaml": VALUES, "values.schema.json": SCHEMA, "package.yaml": PACKAGE, "templates/set.yaml": TEMPLATE,
        "plans/small.yaml": "replicas: 1\n", "templates/deployment.yaml": "",
    }  # fmt: skip
    newer = publish_archive(world.version.package.provider, chart(files, "store", CHART.replace("1.0.0", "1.1.0")))
    return world.change(service, version=newer)


def steps(operation: Operation) -> dict[str, str]:
    operation.refresh_from_db()
    return {step["name"]: step["state"] for step in operation.steps}


def test_an_upgrade_waits_for_one_backup_and_other_changes_take_none(world, service):
    values = world.change(service, values={"replicas": 2})
    assert work(values) == "succeeded" and "backup" not in steps(values)

    operation, applied = upgrade(world, service), len(world.cell.applied)
    assert work(operation) == "waiting"
    calls = len(world.cell.calls)
    due(operation)
    assert (work(operation), len(world.cell.calls), len(world.cell.applied)) == ("waiting", calls, applied)
    assert work(operation.children.get()) == "succeeded"
    assert (work(operation), len(world.cell.applied)) == ("succeeded", applied + 1)
    assert list(steps(operation))[:4] == ["preflight", "namespace", "backup", "apply"]
    assert rollouts.backup_summary(service) and not rollouts.backup_procedure(service)


def test_a_failed_backup_stops_the_upgrade_until_it_is_skipped(world, service):
    world.cell.exit_code, applied = 1, len(world.cell.applied)
    operation = upgrade(world, service)
    assert with_backup(operation) == "failed"
    assert operation.error["code"] == outcomes.NO_BACKUP
    assert [way["action"] for way in operation.error["next"]] == ["retry", "skip_backup", "rollback"]
    assert with_backup(requested(world, service, "retry", {})) == "failed"
    assert len(world.cell.applied) == applied

    skipping = requested(world, service, "retry", {"ways": ["skip_backup"]})
    assert (work(skipping), steps(skipping)["backup"]) == ("succeeded", "skipped")
    assert work(service_requests.request_rollback(service, world.owner, 1)) == "succeeded"


def test_a_backup_that_began_earlier_does_not_count_and_a_cancelled_one_fails_the_upgrade(world, service):
    earlier, operation = actions.request_backup(service, world.owner), upgrade(world, service)
    assert (work(operation), operation.children.count()) == ("waiting", 0)
    work(earlier)
    due(operation)
    assert work(operation) == "waiting"
    operations.cancel(operation.children.get())
    assert (work(operation), steps(operation)["apply"]) == ("failed", "pending")


def test_without_backups_an_upgrade_has_no_such_step(world, service):
    actions.set_schedule(service, world.owner, enabled=False)
    operation = upgrade(world, service)
    assert work(operation) == "succeeded" and "backup" not in steps(operation)


@pytest.mark.parametrize("choice", ["delete_data", "delete_data_later"])
def test_data_is_deleted_only_after_a_backup(world, service, choice):
    world.cell.exit_code, body = 1, {choice: True, "confirm": "db"}
    assert with_backup(requested(world, service, "uninstall", body)) == "failed"
    assert (world.cell.states(), world.cell.claims("db")) == (["deployed"], ["data-db-0"])
    world.cell.exit_code = 0
    assert with_backup(requested(world, service, "uninstall", body)) == "succeeded"
    assert post(world, f"services/{service.pk}/volume-backups/restore/", {"name": "copy"}).status_code == 202


def test_a_service_that_cannot_be_backed_up_is_deleted_on_request(world, service):
    Service.objects.filter(pk=service.pk).update(suspension="suspended")
    refused = requested(world, service, "uninstall", DELETE)
    assert (work(refused), steps(refused)["backup"], world.cell.claims("db")) == ("failed", "failed", ["data-db-0"])
    assert work(requested(world, service, "uninstall", {**DELETE, "skip_backup": True})) == "succeeded"
    assert world.cell.claims("db") == []


def test_data_is_not_deleted_after_a_backup_that_leaves_a_volume_out(world, service, monkeypatch):
    assert work(world.change(service, values={"replicas": 2})) == "succeeded"
    mount_of = jobs.mount_of
    monkeypatch.setattr(jobs, "mount_of", lambda claim, pods: mount_of(claim, pods[:1]))
    refused = requested(world, service, "uninstall", DELETE)
    assert (with_backup(refused), refused.error["detail"]) == ("failed", "data-db-1: No pod has it mounted.")
    assert world.cell.claims("db") == ["data-db-0", "data-db-1"]


@pytest.mark.parametrize("state", ["queued", "running"])
@pytest.mark.parametrize(("is_cancelled", "left"), [(True, 0), (False, 1)])
def test_an_uninstall_deletes_the_job_of_a_cancelled_backup(world, service, state, is_cancelled, left):
    backup = actions.request_backup(service, world.owner)
    Operation.objects.filter(pk=backup.pk).update(state=state)
    meta = job_runs.metadata(service.backup_repositories.get(), "db", "backup", backup.pk)
    world.cell.put(jobs.job(meta, world.cell.jobs[0]))
    if is_cancelled:
        operations.cancel(backup)
    assert (work(requested(world, service, "uninstall", {})), len(world.cell.of("Job"))) == ("succeeded", left)


def test_a_real_backup_is_not_restored_on_a_practice_cluster(world, service):
    body = {"name": "copy", "cluster": str(factories.cluster(world.organization, "toy", is_practice=True).pk)}
    assert post(world, f"services/{service.pk}/volume-backups/restore/", body).json()["code"] == "backup.invalid"


def test_the_backup_before_an_upgrade_follows_the_version_that_runs(world, service):
    Version.objects.filter(pk=world.version.pk).update(definition={**world.version.definition, "volumeBackups": []})
    operation = upgrade(world, service)
    hooks = [{"hooks": {"export": "dump", "import": "load"}}]
    Version.objects.filter(version="1.1.0").update(definition={**world.version.definition, "volumeBackups": hooks})
    assert with_backup(operation) == "succeeded"
    assert [one.volume for one in service.backup_repositories.all()] == ["data-db-0"]


def test_a_person_takes_over_from_an_automatic_backup_and_joins_that_of_an_upgrade(world, service):
    automatic, own = actions.request_backup(service, None), actions.request_backup(service, world.owner)
    automatic.refresh_from_db()
    repository = service.backup_repositories.get()
    awaited, cancelled = (job_runs.metadata(repository, "db", "backup", key) for key in (automatic.pk, uuid4()))
    for meta in (awaited, cancelled):
        world.cell.put(jobs.job(meta, world.cell.jobs[0]))
    assert (automatic.superseded_by, work(own)) == (own.pk, "succeeded")
    assert [job["metadata"]["name"] for job in world.cell.of("Job")] == [cancelled["name"]]
    operation = upgrade(world, service)
    assert work(operation) == "waiting"
    assert actions.request_backup(service, world.owner) == operation.children.get()
