"""What a failed change says about the service."""

import pytest

from anywhere.operations.errors import OperationFailed
from services.core.actions import service_choices
from services.core.operations.apply.rollback_offer import offer_rollback
from tests.services.core.operations.conftest import World

pytestmark = pytest.mark.ci


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("ready", "more"), [([2], " The service still has 2 ready pods."), ([0, 2], ""), ([], "")])
def test_it_counts_the_ready_pods_while_each_workload_has_one(world: World, ready: list[int], more: str) -> None:
    failure = OperationFailed("It exits.", code="container.crash", title="A container crashes")
    workloads = [{"kind": "Deployment", "ready": count, "desired": 2} for count in ready]
    offer_rollback(failure, world.installed("shop"), [*workloads, {"kind": "Job", "ready": 1, "desired": 1}])
    assert failure.kept == f"The change of shop is applied, but its verification failed.{more}"


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("refusals", "offered"), [([], ["rollback", "retry"]), ([{"code": "guard"}], ["retry"])])
def test_a_rollback_is_offered_once_unless_a_guard_refuses_it(world, monkeypatch, refusals, offered):
    service = world.installed("shop")
    monkeypatch.setattr(service_choices, "guard_problems", lambda *_: refusals)
    failure = OperationFailed("It exits.", code="container.crash", title="A container crashes")
    failure.next = [{"action": "retry"}, {"action": "rollback"}]
    offer_rollback(failure, service, [])
    assert [one["action"] for one in failure.next] == offered
