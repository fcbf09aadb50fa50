"""Alerts about a service that takes no writes, and about its failovers."""

from __future__ import annotations

from datetime import timedelta

import pytest

from anywhere.alerts.models import Alert
from anywhere.operations.models import Operation
from services.core.models import Service, Sighting
from services.core.rules.observing import roles
from services.core.rules.observing.availability import PAUSE
from services.timeline.selectors import timeline
from tests.anywhere.alerts.lost_node import NODE, run
from tests.support import factories

pytestmark = pytest.mark.ci

TITLE = "orders-1 took over from orders-0"
SEEN = {"workloads": [{"pods": [{"node": "worker-2"}]}]}


def open_alerts():
    return sorted(Alert.objects.filter(state="open").values_list("code", "severity"))


def without_primary(world, **fields):
    service = factories.service(
        world.organization, "orders", objects_seen=SEEN | {"outage": {"remedy": "Promote"}}, **fields
    )
    world.see(service, "failed", "It has no primary.", roles.NO_LEADER)
    return service


def test_no_primary_is_critical_beside_the_lost_node_and_ends_when_writes_are_back(world):
    service = without_primary(world)
    run(world)
    assert open_alerts() == [(NODE, "warning"), (roles.NO_LEADER, "critical")]
    assert Alert.objects.get(code=roles.NO_LEADER).next == "Promote"
    Service.objects.update(objects_seen=SEEN)
    world.see(service, "degraded", code="pod.node_lost")
    run(world, 160)
    assert open_alerts() == [(NODE, "warning")]


def test_unknown_health_does_not_end_the_alert(world):
    service = without_primary(world)
    world.wait(minutes=1)
    Service.objects.update(objects_seen=SEEN)
    world.see(service, "unknown")
    world.wait(minutes=2)
    assert open_alerts() == [(roles.NO_LEADER, "critical")]


def test_an_operation_delays_the_alert_but_does_not_hide_it(world):
    without_primary(world, operation=factories.operation(world.organization, "change", state="running"))
    world.wait(minutes=4)
    assert open_alerts() == []
    world.wait(minutes=2)
    assert open_alerts() == [(roles.NO_LEADER, "critical")]


@pytest.mark.parametrize(
    ("how", "kind", "operation_ended", "is_told"),
    [
        (roles.FAILOVER, "procedure", 10, True),
        (roles.SWITCHOVER, "procedure", 600, False),
        (roles.UNEXPLAINED, "procedure", 10, False),
        (roles.UNEXPLAINED, "procedure", 600, True),
        (roles.UNEXPLAINED, "back_up", 10, True),
        (roles.UNEXPLAINED, "drill", 10, True),
    ],
)
def test_a_takeover_is_in_the_timeline_and_told_unless_it_was_planned(world, how, kind, operation_ended, is_told):
    service, at = factories.service(world.organization, "orders"), world.now
    factories.operation(world.organization, kind, subject_type="service", subject_id=service.pk, state="succeeded")
    Operation.objects.update(created_at=at - timedelta(hours=1), finished_at=at - timedelta(seconds=operation_ended))
    Sighting.objects.create(service=service, kind=roles.TAKEOVER, at=at, reason=how, message=TITLE)
    world.wait(minutes=12)
    assert world.told() == ([("opened", TITLE), ("resolved", TITLE)] if is_told else [])
    assert [one["title"] for one in timeline(service, at, world.now, ["failover"])["entries"]] == [TITLE]


def test_pauses_that_overlap_are_one_entry_of_the_timeline(world):
    service = factories.service(world.organization, "orders")
    for after, seconds in ((0, 21), (5, 30)):
        Sighting.objects.create(service=service, kind=PAUSE, at=world.now + timedelta(seconds=after), count=seconds)
    (entry,) = timeline(service, world.now, world.now + timedelta(minutes=1), ["failover"])["entries"]
    assert (entry["title"], entry["at"]) == ("No writes for 35 s", world.now)
