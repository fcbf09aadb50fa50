"""Upkeep runs on its schedule and after an absence, makes up for what it missed, and alerts when it is overdue."""

from __future__ import annotations

from datetime import timedelta

import pytest
import yaml

from anywhere.alerts.operations.evaluate import evaluate
from anywhere.launcher.paths import ROOT
from anywhere.lib.inheritance import Occasion
from anywhere.operations.models import Operation, State
from services.alerting.selectors import health_observations
from services.core.actions.service_requests import request_patch, request_procedure, request_restart
from services.core.models import Service
from services.home.selectors import everything
from services.policies.actions import policies
from services.policies.actions.inheriting import inherit_policies
from services.policies.kinds import upkeep
from services.policies.models import Policy
from services.policies.observations import overdue_upkeep
from tests.services.core.operations.procedures.ring import running
from tests.services.policies import readings
from tests.services.policies.world import DEFINITION, MONDAY, World
from tests.support import factories

CASSANDRA = yaml.safe_load((ROOT / "helm-charts/cassandra/package.yaml").read_text())
SUNDAY, WEEK = MONDAY + timedelta(days=6, hours=3), timedelta(days=7)


class Ring(World):
    """Two servers with Cassandra's procedures. It also answers what the policy reads from the cluster."""

    def __init__(self):
        super().__init__(definition=DEFINITION | {"procedures": CASSANDRA["procedures"]})
        readings.attach(self.cluster)
        readings.BY_SERVER[self.cluster.server] = self
        self.pods, self.rows = {}, self.service("rows", values={"replicas": 2})
        self.start("rows-0")
        self.start("rows-1")
        upkeep.follow_package(None, None, self.rows)
        Policy.objects.update(created_at=MONDAY, saved_at=MONDAY, next_at=MONDAY)

    def find(self, ref):
        return {"kind": "StatefulSet", "metadata": {"uid": "set"}, "spec": {"replicas": 2}}

    def list(self, *_):
        return [*self.pods.values()]

    def start(self, name):
        self.pods[name] = running(name, "rows", "set")
        self.pods[name]["status"]["conditions"][0]["lastTransitionTime"] = self.now.isoformat()

    def end_operations(self, state=State.SUCCEEDED):
        queued = Operation.objects.filter(state=State.QUEUED, kind="procedure")
        queued.update(result={"procedure": "repair"}, finished_at=self.now)
        return super().end_operations(state)

    def at(self, time, state=State.SUCCEEDED):
        """Skip to a time, as after an outage of the portal, and return what is requested in two minutes."""
        self.now = time
        return self.run(state, minutes=2)

    def change(self, **spec):
        policies.change(Policy.objects.get(), self.owner, upkeep.default_spec("repair") | spec)
        Policy.objects.update(saved_at=self.now, next_at=self.now)

    def overdue(self, time):
        return [observation.detail for observation in overdue_upkeep([], time)]


@pytest.fixture
def ring(world, settings):
    settings.CONNECTOR = readings.CONNECTOR
    made = Ring()
    assert made.at(MONDAY) == []
    return made


def test_it_runs_once_each_sunday(ring):
    for sunday in (SUNDAY, SUNDAY + WEEK):
        assert ring.at(sunday - timedelta(minutes=3)) == []
        assert ring.run(hours=1) == ["Repair"]
    assert ring.overdue(SUNDAY + 2 * WEEK + timedelta(hours=23)) == []


@pytest.mark.parametrize(
    ("spec", "warns"),
    [({}, False), ({"cron": "0 1 * * 3"}, False), ({"cron": "0 3 * 1 *"}, True), ({"enabled": False}, True)],
)
def test_a_rarer_schedule_names_the_risk(ring, spec, warns):
    assert ("Deleted rows" in upkeep.Upkeep().describe(ring.rows, upkeep.default_spec("repair") | spec)) == warns


def test_three_missed_runs_are_made_up_by_one(ring):
    assert ring.at(MONDAY + timedelta(days=24)) + ring.run(hours=1) == ["Repair"]


def test_a_run_holds_back_no_alert_no_change_of_users_and_no_other_policy(ring):
    ring.now = SUNDAY
    ring.sweep()
    repair = Operation.objects.filter(kind="procedure")
    repair.update(state=State.RUNNING)
    Service.objects.update(verdict="degraded", observed_at=SUNDAY, health_since=MONDAY)
    assert [alert.title for alert in health_observations.services([], SUNDAY)] == ["rows is degraded"]
    request_patch(ring.rows, None, "Rotation", lambda _: {"note": "new"})
    assert ring.run(minutes=1) == ["Rotation"] and not repair.get().superseded_by
    ring.schedule(ring.rows, "scale", "2 3 * * *", replicas=3)
    ring.run(minutes=2)
    assert repair.get().superseded_by == Operation.objects.get(kind="scale").pk


def test_failures_slow_it_down_and_never_stop_it(ring):
    assert len(ring.at(SUNDAY, State.FAILED) + ring.run(State.FAILED, hours=2)) == 5  # at 0, 5, 15, 35 and 75 minutes
    assert ring.run(hours=1) == ["Repair"]


def test_a_run_that_a_person_interrupts_starts_over(ring):
    ring.now = SUNDAY
    ring.sweep()
    ring.by_person(request_restart, ring.rows)
    assert Operation.objects.get(kind="procedure").state == State.SUPERSEDED
    assert ring.run(minutes=2) == ["Restart", "Repair"]


@pytest.mark.parametrize(("end", "pause"), [(State.FAILED, 2), (State.CANCELLED, 57)])
def test_a_run_that_did_not_complete_is_repeated_after_a_pause(ring, end, pause):
    assert ring.at(SUNDAY, end) + ring.run(minutes=pause) == ["Repair"]
    assert ring.run(minutes=5) == ["Repair"]


def test_a_run_waits_for_every_pod_and_for_an_unapplied_change(ring):
    del ring.pods["rows-1"]
    assert ring.at(SUNDAY) == []
    assert "all pods are ready" in ring.overdue(SUNDAY + timedelta(days=1))[0]
    ring.start("rows-1")
    Service.objects.update(generation=2)
    assert ring.run(minutes=5) == []
    Service.objects.update(applied_generation=2)
    assert ring.run(minutes=30) == ["Repair"]


@pytest.mark.parametrize("is_watched", [True, False])
@pytest.mark.parametrize(
    ("extra", "minutes", "runs"),
    [
        ({}, 170, 0),
        ({}, 181, 1),
        ({"max_hint_window": "20m"}, 21, 1),
        ({"max_hint_window": "1d"}, 600, 0),
        ({"hinted_handoff_enabled": False}, 15, 1),
    ],
)
def test_it_runs_after_an_absence_that_hints_do_not_cover(ring, extra, minutes, runs, is_watched):
    Service.objects.update(values={"replicas": 2, "settings": {"extra": extra}})
    back = ring.now + timedelta(minutes=minutes)
    del ring.pods["rows-1"]
    assert ring.run(minutes=15 * is_watched) == []
    ring.start("rows-1")
    assert ring.at(back) + ring.run(minutes=5) == ["Repair"] * runs


def test_a_suspension_is_no_absence_and_nothing_is_overdue_in_it(ring):
    Service.objects.update(suspension="suspended")
    assert ring.run(days=2) == ring.overdue(SUNDAY + WEEK) == []
    Service.objects.update(suspension="")
    ring.start("rows-1")
    assert ring.at(MONDAY + timedelta(days=4)) == []


def test_one_server_needs_none_and_owes_none_when_it_grows(ring):
    Service.objects.update(values={"replicas": 1})
    assert ring.run(days=10) == ring.overdue(ring.now) == []
    Service.objects.update(values={"replicas": 2})
    assert ring.at(MONDAY + timedelta(days=11)) == ring.overdue(ring.now) == []
    assert ring.at(SUNDAY + WEEK) == ["Repair"]


def test_turned_off_it_neither_runs_nor_alerts_and_turned_on_it_catches_up(ring):
    ring.change(enabled=False)
    assert ring.run(days=10) == ring.overdue(ring.now) == []
    ring.change(cron="0 1 * * 6")
    assert ring.overdue(ring.now) == []
    assert ring.run(minutes=2) == ["Repair"]
    assert ring.at(MONDAY + timedelta(days=12, hours=1)) == ["Repair"]
    assert ring.at(SUNDAY + WEEK) == []


def test_an_overdue_run_needs_attention_until_somebody_completes_one(ring):
    def attention():
        for _ in range(2):
            ring.now += timedelta(minutes=10)
            evaluate(ring.now)
        return [item["title"] for item in everything(ring.organization) if item["kind"] == "upkeep_overdue"]

    policies.set_paused(ring.organization, None, ring.owner, True)
    assert ring.at(SUNDAY + timedelta(hours=23)) == attention() == []
    ring.now += timedelta(hours=1)
    assert attention() == ["Scheduled maintenance of rows is overdue: Repair"]
    ring.change()
    assert attention() == ["Scheduled maintenance of rows is overdue: Repair"]
    ring.by_person(request_procedure, ring.rows, "repair")
    ring.end_operations()
    policies.set_paused(ring.organization, None, ring.owner, False)
    assert attention() == ring.run(minutes=2) == []


def test_a_successor_keeps_the_schedule(ring):
    ring.change(cron="0 1 * * 6")
    heir = ring.service("heir")
    upkeep.follow_package(None, None, heir)
    inherit_policies(ring.rows, heir, Occasion.MOVE)
    upkeep.follow_package(None, None, heir)
    assert heir.policies.get().spec["cron"] == "0 1 * * 6"


def test_the_api_shows_the_last_complete_run_and_refuses_what_is_no_upkeep(ring):
    ring.at(SUNDAY)
    ring.at(SUNDAY + WEEK, State.FAILED)
    client, address = factories.client(ring.owner), f"/api/v1/policies/{Policy.objects.get().pk}/"
    shown = client.get(address).json()
    assert (shown["completed_at"], len(shown["next_runs"])) == ("2026-06-07T03:00:00Z", 3)
    for field, value in (("procedure", "restore"), ("cron", "0 3 30 2 *"), ("time_zone", "Mars")):
        refusal = client.patch(address, {"spec": shown["spec"] | {field: value}}, format="json").json()
        assert list(refusal["fields"]) == [f"spec.{field}"]
    assert client.delete(address).json()["code"] == "policy.conflict"
    assert client.patch(address, {"spec": shown["spec"] | {"enabled": False}}, format="json").json()["next_runs"] == []
