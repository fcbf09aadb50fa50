"""A change that interrupts clients is announced, and needs room on the nodes."""

import pytest

from services.core.actions import service_requests
from tests.services.core.operations.conftest import finish, inventory, render
from tests.services.core.operations.disruptions import declare_disruption

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
DISRUPTION, NO_ROOM = "preflight.disruption", "preflight.no_room"


@pytest.fixture
def service(world, monkeypatch):
    """Return a service of one pod, on a cluster with room for two more."""

    def with_requests(request):
        objects = render(request)
        objects[1]["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"memory": "12Gi"}}
        return objects

    world.cell.render = with_requests
    monkeypatch.setattr("anywhere.clusters.operations.inventory.read", lambda *_: inventory())
    declare_disruption(world, needsRoom=True)
    return world.installed()


def planned(world, service, replicas):
    service.refresh_from_db()
    result = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": replicas}})).result
    return [[one["code"] for one in result[key]] for key in ("refusals", "warnings")]


def test_a_disruption_without_room_changes_nothing_and_can_be_taken_back(world, service):
    assert planned(world, service, 4) == [[NO_ROOM], [DISRUPTION]]
    assert finish(world.change(service, values={"replicas": 4})).error["code"] == NO_ROOM
    assert len(world.cell.applied) == 1
    assert finish(world.change(service, values={"replicas": 1})).state == "succeeded"


def test_a_disruption_that_can_wait_for_a_node_only_warns(world, service):
    declare_disruption(world)
    assert planned(world, service, 4) == [[], [NO_ROOM, DISRUPTION]]


def test_after_the_disruption_a_lack_of_room_only_warns(world, service):
    assert planned(world, service, 2) == [[], [DISRUPTION]]
    assert finish(world.change(service, values={"replicas": 2})).state == "succeeded"
    assert planned(world, service, 5) == [[], [NO_ROOM]]
    assert finish(world.change(service, values={"replicas": 5})).state == "succeeded"
