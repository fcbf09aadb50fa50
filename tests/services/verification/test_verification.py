"""Verifying a cluster in memory: what is reported, and that nothing is left however it ends."""

from __future__ import annotations

import pytest

from anywhere.accounts.models import Membership
from anywhere.clusters.models import Cluster
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from services.backups.models import VolumeBackup, VolumeRepository
from services.backups.operations import job_runs
from services.backups.rules import jobs
from services.core.models import Service
from services.verification import errors
from services.verification.rules import trials as rules
from tests.services.backups.jobs import STORAGE, cell, post
from tests.services.core.operations.conftest import Killed, due, work, world
from tests.services.core.operations.probing.probes import answers, declare
from tests.support import factories

__all__ = ["cell", "world"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def _probed(world):
    declare(world, probe=[{"command": ["ask"]}])


@pytest.fixture
def storage(world):
    assert post(world, f"organizations/{world.organization.slug}/backup-storage/", STORAGE).status_code == 200


def request(world, **body):
    return post(world, f"clusters/{world.cluster.pk}/verify/", {"packages": ["store"], **body})


def verify(world, meanwhile=lambda parent: None, claims=({"name": "data"},)):
    """Run a verification and its children as workers and the watcher would, and return it."""
    response = request(world)
    assert response.status_code == 202, response.content
    parent = Operation.objects.get(pk=response.json()["id"])
    for _ in range(40):
        for operation in Operation.objects.filter(state__in=ACTIVE).order_by("-created_at"):
            due(operation)
            try:
                work(operation)
            except Killed:
                continue
        Service.objects.filter(state="present").update(verdict="healthy", objects_seen={"claims": claims})
        parent.refresh_from_db()
        if parent.state not in ACTIVE:
            assert not Service.objects.filter(state="present") and not VolumeBackup.objects.exists()
            assert not world.cell.of("StatefulSet") and not world.cell.of("PersistentVolumeClaim")
            return parent
        meanwhile(parent)
    raise AssertionError(parent.steps)


def results(world):
    address = f"/api/v1/organizations/{world.organization.slug}/verifications/?cluster={world.cluster.name}"
    return factories.client(world.owner).get(address).json()["results"]


def kinds(parent):
    return list(Operation.objects.filter(parent=parent).order_by("created_at").values_list("kind", flat=True))


def test_a_package_is_installed_backed_up_restored_and_removed(world, storage):
    parent = verify(world)
    assert parent.state == "succeeded", parent.error
    assert kinds(parent) == ["install", "back_up", "install", "uninstall", "uninstall"]
    assert list(parent.organization.services.values_list("is_trial", flat=True)) == [True, True]
    (result,) = results(world)
    assert (result["outcome"], result["version"], result["report"]) == ("passed", "1.0.0", parent.result["report"])
    assert "Kubernetes v1.36.3" in result["report"] and "store:1" in result["report"]
    assert STORAGE["secret_access_key"] not in result["report"]


def test_without_backup_storage_the_result_is_only_partial(world):
    parent = verify(world)
    assert parent.state == "succeeded" and errors.NO_STORAGE in parent.result["report"]
    assert [result["outcome"] for result in results(world)] == ["partial"]


def test_a_probe_that_only_warns_is_no_pass(world, storage):
    answers(world, 75, "It is full.")
    assert "It is full." in verify(world).result["report"]
    assert [result["outcome"] for result in results(world)] == ["partial"]


def test_a_service_without_volumes_is_not_said_to_be_backed_up(world):
    assert "Back up: not needed" in verify(world, claims=()).result["report"]
    assert [result["outcome"] for result in results(world)] == ["passed"]


def test_a_failure_is_quoted_and_replaces_the_earlier_pass(world, storage):
    verify(world)
    world.cell.output, world.cell.exit_code = ["Fatal: Access Denied"], 1
    parent = verify(world)
    assert (parent.state, parent.error["code"]) == ("failed", "verification.failed")
    assert "Access Denied" in parent.error["detail"] and "Access Denied" in parent.result["report"]
    assert kinds(parent) == ["install", "back_up", "uninstall"]
    assert [result["outcome"] for result in results(world)] == ["failed"]


@pytest.mark.parametrize("children", [1, 2, 3, 4])
def test_a_cancelled_verification_removes_its_services(world, storage, children):
    def cancel(parent):
        if len(kinds(parent)) == children and not parent.cancel_requested_at:
            operations.cancel(parent)

    parent = verify(world, cancel)
    assert (parent.state, parent.error["detail"], results(world)) == ("cancelled", errors.REMOVED, [])


def test_a_job_that_starts_during_the_removal_is_deleted(world, storage):
    started = []

    def start_job(parent):
        for uninstall in parent.children.filter(kind="uninstall", state__in=ACTIVE):
            for repository in VolumeRepository.objects.filter(service=uninstall.subject_id):
                started.append(job_runs.metadata(repository, repository.service.namespace, "drill", parent.pk))
                world.cell.put(jobs.job(started[-1], world.cell.jobs[0]))

    assert verify(world, start_job).state == "succeeded"
    assert started and not world.cell.of("Job")


def test_the_services_are_removed_when_the_requester_has_lost_their_role(world):
    def remove(parent):
        if not parent.cancel_requested_at:
            Membership.objects.filter(user=world.owner).delete()
            operations.cancel(parent)

    assert verify(world, remove).state == "cancelled"


def test_killed_workers_repeat_no_check(world, storage):
    def die():
        raise Killed

    seen = set()

    def kill_once(parent):
        if (count := len(kinds(parent))) not in seen:
            seen.add(count)
            world.cell.plan(2, die)

    parent = verify(world, kill_once)
    assert (parent.state, kinds(parent)) == ("succeeded", ["install", "back_up", "install", "uninstall", "uninstall"])


def test_what_cannot_be_verified_is_refused_at_once(world):
    assert request(world, packages=["nothing"]).json()["code"] == "verification.not_possible"
    assert request(world, storage_class="a b").json()["fields"].keys() == {"storage_class"}
    Cluster.objects.update(is_practice=True)
    assert request(world).json()["code"] == "verification.not_possible"
    Cluster.objects.update(is_practice=False, needs_approval=True)
    assert request(world).json()["code"] == "approval.required"
    assert not Operation.objects.filter(kind="verify_cluster")
    Cluster.objects.update(needs_approval=False)
    assert request(world).status_code == 202
    assert request(world).json()["code"] == "operation.in_progress"


def test_a_pypi_mirror_replaces_only_the_downloads_from_pypi():
    defaults = {"tools": {"index": "https://pypi.org/simple"}, "model": {"url": "https://models.example.org"}}
    assert rules.values({}, defaults, {"pypi_mirror": "http://mirror"}) == {"tools": {"index": "http://mirror"}}


def test_an_option_reaches_only_the_charts_that_have_its_path():
    options = {"storage_class": "fast", "image_registry": "mirror"}
    assert rules.values({}, {"persistence": {"storageClass": ""}}, options) == {"persistence": {"storageClass": "fast"}}
