"""A portal that has lost its rows gets its backups back from the bucket, on a cluster in memory."""

from __future__ import annotations

import pytest
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.objects import secret_entries
from anywhere.operations.models import Operation
from practice.simulated import STDOUT, SimulatedResult
from services.adoption.operations.adopt import of_other_portals
from services.backups import actions
from services.backups.models import Storage
from services.backups.operations import sync
from services.core.models import Service
from services.core.operations.release.ownership import unmanaged_owners
from tests.services.backups.jobs import LISTING, NEW, STORAGE, cell, listed, post, problems, run, service
from tests.services.core.operations.conftest import work
from tests.support.row_locks import request_at_each_fence

__all__ = ["cell", "service"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def write_record(world, service):
    sync.look_after(service.pk, timezone.now())
    (content,) = [
        entries["content"] for one in world.cell.of("Secret") if "content" in (entries := secret_entries(one))
    ][-1:]
    sync.look_after(service.pk, timezone.now())
    return content


def recover(world, key, *contents):
    Cluster.objects.update(reachable=True)
    world.cell.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "anywhere-system"}})
    world.cell.answers["sh"] = SimulatedResult(output=[(STDOUT, f"{content}\n") for content in contents])
    world.cell.output = [*LISTING, "us-east-1"]
    response = post(
        world, f"organizations/{world.organization.slug}/backup-storage/recovery/", STORAGE | {"recovery_key": key}
    )
    if response.status_code != 202:
        return response.json()
    work(operation := Operation.objects.get(pk=response.json()["id"]))
    operation.refresh_from_db()
    return operation.result or operation.error


@pytest.fixture
def lost(world, service):
    """Return the recovery key and the record, after the portal has lost all rows of the service and the storage."""
    key, content = actions.reveal_recovery_key(world.organization, world.owner), write_record(world, service)
    assert listed(world, service)["is_recorded"] and service.secrets["auth.password"] not in content
    Service.objects.all().delete()
    Storage.objects.all().delete()
    return key, content


def test_a_service_is_restored_with_its_password_from_the_same_folder(world, service, lost):
    damaged = lost[1][:-8] + "A" * 8
    assert recover(world, *lost, damaged) == {
        "recovered": ["db"],
        "left": ["A record is skipped: its record is damaged."],
    }
    assert recover(world, *lost) == {"recovered": ["db"], "left": []}
    newest = listed(world, service)["results"][0]
    assert (newest["snapshot"], service.pk.hex[-12:] in newest["folder"]) == (NEW, True)
    assert run(world, service, "restore/", {"name": "copy", "namespace": "copy"}).state == "succeeded"
    assert world.cell.applied[-1]["auth"] == world.cell.applied[0]["auth"]


def test_a_recovery_does_not_deadlock_with_a_request(world, lost, monkeypatch):
    found = request_at_each_fence(monkeypatch, Organization)
    assert (recover(world, *lost)["recovered"], [is_free for _, is_free in found]) == (["db"], [True])


def test_its_running_release_stays_the_other_portals_until_it_is_taken_over(world, service, lost):
    recover(world, *lost)
    owners = [str(service.pk)]
    assert (unmanaged_owners(owners, world.organization.pk), of_other_portals(owners, world.cluster)) == (
        set(),
        {*owners},
    )
    assert work(world.install("db")[1]) == "failed"
    assert of_other_portals([str(world.installed("own").pk)], world.cluster) == set()


def test_a_wrong_key_changes_nothing(world, lost):
    assert (recover(world, "0" * 64)["code"], Storage.objects.exists()) == ("backup.not_recovered", False)


def test_another_key_does_not_replace_one_that_has_backups(world, service):
    assert recover(world, "0" * 64)["code"] == "backup.invalid"


def test_a_record_is_written_when_it_changes_and_one_that_fails_alerts(world, service):
    write_record(world, service)
    jobs = len(world.cell.jobs)
    sync.look_after(service.pk, timezone.now())
    assert len(world.cell.jobs) == jobs
    assert work(world.change(service, values={"auth": {"password": "another-password"}})) == "succeeded"
    world.cell.exit_code, world.cell.output = 1, ["Could not write to the bucket: status 403"]
    write_record(world, service)
    assert ("status 403" in problems()[0], listed(world, service)["is_recorded"]) == (True, False)


def test_the_job_of_a_record_that_is_outdated_before_its_end_was_seen_is_deleted(world, service):
    sync.look_after(service.pk, timezone.now())
    assert work(world.change(service, values={"auth": {"password": "another-password"}})) == "succeeded"
    write_record(world, service)
    assert (listed(world, service)["is_recorded"], world.cell.of("Job")) == (True, [])
