"""A change that interrupts clients or loses data is announced, and needs room on the nodes."""

import pytest

from catalog.models import Version
from practice.simulated import STDOUT, SimulatedResult
from services.core.actions import service_requests
from tests.services.core.operations.conftest import finish, inventory, render
from tests.services.core.operations.disruptions import declare_disruption

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
DISRUPTION, NO_ROOM = "preflight.disruption", "preflight.no_room"
CACHES = "Caches are empty."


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


@pytest.fixture
def replicated(world):
    """Return a service of three pods with a cache, which it loses when its leader moves."""
    world.version.definition["scaling"][0]["in"] = "free"
    world.version.definition["carry"] = {
        "find": {"component": "node", "command": ["find"]},
        "switchover": {"when": {"path": "replicas", "above": 1}, "values": ["leader"]},
        "losses": [{"name": "cache", "lostBy": ["switchover"], "text": CACHES}],
    }
    Version.objects.filter(pk=world.version.pk).update(definition=world.version.definition)
    service = world.installed(values={"replicas": 3})
    owner = world.cell.objects["apps/v1", "StatefulSet", "db", "db"]["metadata"]["uid"]
    meta = {"name": "db-0", "namespace": "db", "ownerReferences": [{"uid": owner}]}
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    world.cell.put({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "status": status})
    world.cell.commands = lambda *_: SimulatedResult(0, 0, [(STDOUT, "cache sessions\n")])
    return service


def losses(world, service, **values):
    service.refresh_from_db()
    result = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": 3, **values}})).result
    assert not result["refusals"]
    return [one["detail"] for one in result["warnings"] if one["code"] == "preflight.switchover_loss"]


def warnings(operation):
    return " ".join(finish(operation).events.filter(level="warning").values_list("message", flat=True))


@pytest.mark.parametrize("values", [{"leader": 1}, {"image": "store:1.1"}, {"replicas": 2}], ids=str)
def test_a_change_that_may_switch_over_names_what_is_lost(world, replicated, values):
    [detail] = losses(world, replicated, **values)
    assert CACHES in detail and "sessions" in detail
    assert "sessions" in warnings(world.change(replicated, values={"replicas": 3, **values}))


def test_a_change_that_restarts_one_server_as_one_of_several_names_what_is_lost(world, replicated):
    finish(world.change(replicated, values={"replicas": 1}))
    [detail] = losses(world, replicated, image="store:1.1")
    assert "sessions" in detail


def test_a_restart_names_what_a_switchover_loses(world, replicated):
    assert "sessions" in warnings(service_requests.request_restart(replicated, world.owner))


def test_no_loss_is_named_without_a_switchover_or_without_anything_to_lose(world, replicated):
    assert losses(world, replicated, replicas=4) == []
    finish(world.change(replicated, values={"replicas": 1}))
    assert losses(world, replicated, replicas=1, image="store:1.1") == []
    finish(world.change(replicated, values={"replicas": 3}))
    world.cell.commands = lambda *_: SimulatedResult(0, 0, [])
    assert losses(world, replicated, leader=1) == []


def test_a_service_that_cannot_be_asked_gets_the_general_warning(world, replicated):
    world.cell.commands = lambda *_: SimulatedResult(1, 0, [])
    [detail] = losses(world, replicated, leader=1)
    assert detail.endswith(CACHES)
