"""Drills in a scratch service, on a cluster in memory."""

from __future__ import annotations

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from services.backups import actions, scratch_services
from services.core.models import Service, ServiceState
from tests.services.backups.jobs import listed, problems, service
from tests.services.backups.served import cell
from tests.services.core.operations.conftest import due, work
from tests.support import factories

__all__ = ["cell", "service"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def _declared(world, service):
    world.version.definition["drill"] = [{"values": {"size": "2Gi"}, "count": "ask $HOST", "unit": "keys"}]
    world.version.save()
    world.cell.output = ["510000"]


def finish(drill):
    """Run the drill and its children, as workers would."""
    for _ in range(8):
        for one in Operation.objects.filter(state__in=ACTIVE).order_by("-created_at"):
            due(one)
            work(one)
    drill.refresh_from_db()
    return drill


def what_is_left(world):
    kinds = ("StatefulSet", "PersistentVolumeClaim", "Job")  # a real cluster deletes what these own
    names = {key[3] for key in world.cell.objects if key[1] in kinds}
    names |= {name for (_, name), revisions in world.cell.releases.items() if revisions}
    return [name for name in names if "drill" in name], Service.objects.count()


def test_a_backup_is_verified_by_a_service_that_nobody_sees_and_that_leaves_nothing(world, service):
    drill, client = actions.request_drill(service, world.owner), factories.client(world.owner)
    assert (work(drill), work(drill.children.get())) == ("waiting", "succeeded")
    scratch = Service.objects.get(state=ServiceState.SCRATCH)
    shown = client.get(f"/api/v1/organizations/{world.organization.slug}/services/?state=all").json()["results"]
    assert ([one["name"] for one in shown], client.get(f"/api/v1/services/{scratch.pk}/").status_code) == (["db"], 404)
    assert (world.cell.applied[-1]["auth"], world.cell.applied[-1]["size"]) == (world.cell.applied[0]["auth"], "2Gi")

    assert finish(drill).result == {"counted": {"data-db-0": "510 000 keys"}}
    assert f"{scratch.name}.db.svc" in str(world.cell.jobs[-1])
    assert [one["is_verified"] for one in listed(world, service)["results"]] == [True, False]
    assert what_is_left(world) == ([], 1)


def test_a_restore_that_fails_fails_the_drill_and_the_sweep_deletes_its_service(world, service):
    world.cell.exit_code, world.cell.output = 1, ["ciphertext verification failed"]
    drill = finish(actions.request_drill(service, world.owner))
    assert (drill.error["code"], "ciphertext" in problems()[0]) == ("backup.drill_failed", True)
    assert not listed(world, service)["results"][0]["is_verified"]
    scratch_services.delete_abandoned(timezone.now())
    finish(drill)
    assert what_is_left(world) == ([], 1)


def test_a_scratch_service_with_less_than_the_backup_holds_fails_the_drill(world, service):
    service.backup_repositories.get().backups.update(holds={"keys": 510_001})
    assert finish(actions.request_drill(service, world.owner)).error["code"] == "backup.drill_failed"
    assert "It counted 510 000 keys, but the backup holds at least 510 001 keys." in problems()[0]


@pytest.mark.parametrize("holds", [{}, {"keys": 510_000}])
def test_a_drill_says_when_it_has_no_figure_to_compare(world, service, holds):
    service.backup_repositories.get().backups.update(holds=holds)
    drill = finish(actions.request_drill(service, world.owner))
    assert (drill.state, "no exact figure" in str(drill.steps)) == ("succeeded", not holds)


def test_the_service_of_a_running_drill_stays_and_that_of_a_cancelled_one_goes(world, service):
    drill = actions.request_drill(service, world.owner)
    assert (work(drill), work(drill.children.get())) == ("waiting", "succeeded")
    scratch_services.delete_abandoned(timezone.now() + timedelta(days=1))
    assert not Operation.objects.filter(kind=scratch_services.DELETE).exists()
    operations.cancel(Operation.objects.get(pk=drill.pk))
    assert finish(drill).state == "cancelled"
    scratch_services.delete_abandoned(timezone.now())
    finish(drill)
    assert what_is_left(world) == ([], 1)


def test_without_room_for_it_the_backup_is_only_read_and_not_called_verified(world, service):
    world.cluster.inventory["storage_classes"] = []
    world.cluster.save()
    drill = finish(actions.request_drill(service, world.owner))
    assert drill.result == {"counted": {"data-db-0": "510 000 files"}, "is_only_read": True}
    assert (listed(world, service)["results"][0]["is_verified"], what_is_left(world)) == (False, ([], 1))
