"""Guided scaling runs the package's commands in order and once each, even if a worker is killed in between."""

from __future__ import annotations

from dataclasses import replace

import pytest

from anywhere.clusters.connection import access_of
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import GatewayError, Unreachable
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation, OperationEvent
from catalog.models import Version
from practice.simulated import STDERR, STDOUT, SimulatedResult
from services.core.actions import service_requests
from services.core.models import Revision
from services.core.operations.probing import probe_step
from services.core.operations.procedures import guided_scaling
from services.core.operations.release import desired_release
from tests.services.core.operations.conftest import Killed, World, due, finish, work, work_until_killed
from tests.services.core.operations.procedures.ring import RingCell, installed, publish_ring, scale, titles
from tests.support import fakes
from tests.support.heartbeats import notice_stops

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def cell() -> RingCell:
    """Return the cluster in memory."""
    return RingCell()


@pytest.fixture
def ring(world: World) -> World:
    """Return the world with the package `ring`, whose nodes are added and removed one at a time."""
    world.version = publish_ring(world, "oneAtATime: true")
    return world


def applied(ring: World) -> list[tuple[int, bool]]:
    """Return `replicas` and `mayShrink` of every apply."""
    return [(values["replicas"], values.get("mayShrink", False)) for values in ring.cell.applied]


def steps(operation: Operation) -> list[str]:
    """Return the names of the steps, which are all done."""
    operation.refresh_from_db()
    assert {step["state"] for step in operation.steps if step["name"] != "probe"} == {"done"}
    return [step["name"] for step in operation.steps]


def test_pods_are_removed_one_by_one_each_through_all_steps(ring):
    service = installed(ring, 3)
    operation = scale(ring, service, 1)
    assert work(operation) == "succeeded"
    assert ring.cell.words() == [
        "ring-2: move ring-2 ring-2 2", "ring-0: forget ring-2",
        "ring-1: move ring-1 ring-1 1", "ring-0: forget ring-1",
    ]  # fmt: skip
    assert applied(ring) == [(2, True), (1, True), (1, False)], "confirmed for the applies that shrink only"
    assert ring.cell.claims() == ["data-ring-0"], "a node that comes back must not find its old data"
    assert steps(operation) == [
        "preflight", "namespace",
        "r1-b-0-0", "r1-apply", "r1-settle", "r1-a-0-0", "r1-claims",
        "r2-b-0-0", "r2-apply", "r2-settle", "r2-a-0-0", "r2-claims",
        "apply", "settle", "probe", "binding",
    ]  # fmt: skip
    service.refresh_from_db()
    assert "mayShrink" not in str(service.values)
    assert not Revision.objects.filter(service=service, values__has_key="mayShrink").exists()
    done_events = OperationEvent.objects.filter(operation=operation, message="ring-2: move is done")
    assert done_events.exists()


def test_the_volumes_that_go_with_nodes_are_named_before_the_change(ring):
    service = installed(ring, 3)

    def changes(replicas: int) -> list[tuple[str, str]]:
        answer = finish(service_requests.request_plan(service, ring.owner, {"values": {"replicas": replicas}})).result
        claims = [c for c in answer["changes"] if c["object"]["kind"] == "PersistentVolumeClaim"]
        assert all(c["effect"] for c in claims)
        return [(c["object"]["name"], c["severity"]) for c in claims]

    assert changes(1) == [("data-ring-2", "data"), ("data-ring-1", "data")]
    assert changes(4) == changes(3) == []
    version = ring.version
    keeping = [{**entry, "deleteClaims": False} for entry in version.definition["scaling"]]
    later = version.definition
    Version.objects.filter(pk=version.pk).update(definition={**later, "scaling": keeping})
    service.refresh_from_db()
    before = desired_release.of_service(service)
    fewer = {"values": {**before.values, "replicas": 1}, "merged": {**before.merged, "replicas": 1}}
    after = replace(before, version=version, **fewer)
    with fakes.FAKES.connect(access_of(service.cluster)) as gateways:
        lost = guided_scaling.claims_to_delete(service, after, gateways, gateways.helm.template(after.request()))
    assert lost == [("ring-2", "data-ring-2"), ("ring-1", "data-ring-1")], "what the asked version says counts"
    assert len(ring.cell.claims()) == 3 and ring.cell.words() == []


def test_pods_are_removed_together_when_the_package_allows_it(world):
    world.version = publish_ring(world, "")
    service = installed(world, 3)
    assert work(scale(world, service, 1)) == "succeeded"
    assert world.cell.words() == [
        "ring-2: move ring-2 ring-2,ring-1 1", "ring-1: move ring-1 ring-2,ring-1 1", "ring-0: forget ring-2,ring-1",
    ]  # fmt: skip
    assert applied(world) == [(1, True), (1, False)]
    assert world.cell.claims() == ["data-ring-0"]


def test_pods_join_one_by_one_each_followed_by_its_commands(ring):
    service = installed(ring, 1)
    operation = scale(ring, service, 3)
    assert work(operation) == "succeeded"
    assert applied(ring) == [(2, False), (3, False)]
    assert ring.cell.words() == [
        "ring-0: spread 2", "ring-0: clean ring-0", "ring-0: spread 3", "ring-0: clean ring-0", "ring-1: clean ring-1",
    ]  # fmt: skip
    assert {state for title, state in titles(operation) if title != probe_step.STEP[1]} == {"done"}


@pytest.mark.parametrize(
    ("option", "most", "refused", "sizes"),
    [("oneAtATime: true", 2, [], [2, 3]), ("oneAtATime: true", 1, ["Not 2."], []), ("", 2, ["Not 3."], [])],
)
def test_a_chart_is_asked_about_the_size_of_the_first_round(world, monkeypatch, option, most, refused, sizes):
    def with_lookup(helm, request, *arguments, server=False, **options):
        if server and request.values["replicas"] > most:
            raise InvalidChart(f"Not {request.values['replicas']}.")
        return template(helm, request, *arguments, **options)

    world.version = publish_ring(world, option)
    service, template = installed(world, 1), fakes.FakeHelm.template
    monkeypatch.setattr(fakes.FakeHelm, "template", with_lookup)
    preview = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": 3}})).result
    assert [one["detail"] for one in preview["refusals"]] == refused
    assert work(scale(world, service, 3)) == ("failed" if refused else "succeeded")
    assert [size for size, _ in applied(world)] == sizes


def test_a_change_of_something_else_runs_no_command(ring):
    service = installed(ring, 2)
    assert work(ring.change(service, values={"replicas": 2, "size": "2Gi"})) == "succeeded"
    assert (ring.cell.words(), len(ring.cell.applied)) == ([], 1)


@pytest.mark.parametrize("values", [{"replicas": 2}, {"replicas": 2, "size": "2Gi"}])
def test_a_change_of_values_that_lowers_the_number_is_guided_too(ring, values):
    service = installed(ring, 3)
    operation = ring.change(service, values=values)
    assert work(operation) == "succeeded", Operation.objects.get(pk=operation.pk).error
    assert ring.cell.words()[0] == "ring-2: move ring-2 ring-2 2"


def test_a_rollback_to_fewer_nodes_is_guided_too(ring):
    service = installed(ring, 1)
    assert work(scale(ring, service, 2)) == "succeeded"
    ring.cell.ran.clear()
    assert work(service_requests.request_rollback(service, ring.owner, 1)) == "succeeded"
    assert ring.cell.words() == ["ring-1: move ring-1 ring-1 1", "ring-0: forget ring-1"]


def calls_of_scaling(ring: World, before: int, after: int) -> int:
    """Return how many calls an undisturbed scaling makes."""
    service = ring.installed("measured", values={"replicas": before})
    made = len(ring.cell.calls)
    assert work(scale(ring, service, after)) == "succeeded"
    return len(ring.cell.calls) - made


def die() -> None:
    raise Killed


@pytest.mark.parametrize(("before", "after"), [(3, 1), (1, 3)])
def test_a_worker_killed_at_every_third_call_resumes_where_it_stopped(ring, before, after):
    for number in range(1, calls_of_scaling(ring, before, after) + 1, 3):
        name = f"ring-{number}x"
        service = ring.installed(name, values={"replicas": before})
        ring.cell.applied.clear()
        ring.cell.ran.clear()
        operation = scale(ring, service, after)
        ring.cell.plan(number, die)
        work_until_killed(operation)
        ended = finish(operation)
        assert ended.state == "succeeded", (number, ended.error)
        assert ended.attempt == 2
        assert ring.cell.states(name)[-1] == "deployed" and ring.cell.states(name).count("deployed") == 1
        words = [words for _, words in ring.cell.ran]
        expected = [f"move {name}-2 {name}-2 2", f"forget {name}-2", f"move {name}-1 {name}-1 1", f"forget {name}-1"]
        if before > after:
            assert list(dict.fromkeys(words)) == expected, number
            assert ring.cell.claims(name) == [f"data-{name}-0"]
        assert len(words) <= len(set(words)) + 2 if before < after else len(words) <= len(expected) + 1
        assert [n for n, _ in applied(ring)] == ([2, 1, 1] if before > after else [2, 3]), number


def test_a_worker_killed_in_the_middle_of_a_command_runs_that_command_again_and_no_other(ring):
    service = installed(ring, 3)
    operation = scale(ring, service, 2)
    ring.cell.dies_in = "forget"
    work_until_killed(operation)
    assert applied(ring) == [(2, True)]
    assert finish(operation).state == "succeeded"
    assert ring.cell.words() == ["ring-2: move ring-2 ring-2 2", "ring-0: forget ring-2", "ring-0: forget ring-2"]
    assert applied(ring) == [(2, True), (2, False)]


def test_a_worker_killed_while_helm_applies_a_round_is_replaced(ring):
    service = installed(ring, 3)
    operation = scale(ring, service, 2)
    ring.cell.dies_applying = True
    work_until_killed(operation)
    ring.cell.rendered = []
    assert finish(operation).state == "succeeded"
    assert [words for words in ring.cell.words() if "move" in words] == ["ring-2: move ring-2 ring-2 2"]
    assert ring.cell.claims() == ["data-ring-0", "data-ring-1"]


def test_a_failed_command_reports_its_last_output_and_removes_nothing(ring):
    service = installed(ring, 3)
    output = [(STDERR, "2 replicas of orders have no place\n"), (STDOUT, "looking for room\n")]
    ring.cell.answers["move"] = SimulatedResult(4, 0, output)
    operation = scale(ring, service, 2)
    assert work(operation) == "failed"
    operation.refresh_from_db()
    error = operation.error
    assert error["code"] == "command.failed"
    assert "exit code 4" in error["detail"] and "2 replicas of orders have no place" in error["detail"]
    assert error["cause"]["name"] == "ring-2" and "looking for room" in error["cause"]["log_tail"]
    assert "Nodes" in error["kept"] and "3" in error["kept"]
    assert [way["action"] for way in error["next"]][:2] == ["retry", "change"]
    assert (ring.cell.applied, ring.cell.claims()) == ([], ["data-ring-0", "data-ring-1", "data-ring-2"])
    assert not Revision.objects.filter(service=service, status="failed").exists()
    ring.cell.answers.clear()
    assert work(service_requests.request_retry(service, ring.owner)) == "succeeded"
    assert applied(ring) == [(2, True), (2, False)]
    assert ring.cell.claims() == ["data-ring-0", "data-ring-1"]


def test_the_next_operation_runs_the_remaining_steps_of_a_failed_one(ring):
    service = installed(ring, 3)
    ring.cell.answers["forget"] = SimulatedResult(1, 0, [(STDERR, "not now\n")])
    assert work(scale(ring, service, 2)) == "failed"
    assert applied(ring) == [(2, True)] and len(ring.cell.claims()) == 3
    ring.cell.answers.clear()
    ring.cell.ran.clear()
    assert work(scale(ring, service, 3)) == "succeeded", "another wish makes up for it too"
    assert ring.cell.words()[0] == "ring-0: forget ring-2", "before the node comes back"
    assert ring.cell.words()[1] == "ring-0: spread 3"
    assert work(service_requests.request_retry(service, ring.owner)) == "succeeded"
    assert [words for words in ring.cell.words() if "forget" in words] == ["ring-0: forget ring-2"]


def test_a_retry_reruns_failed_commands_after_a_scale_out(ring):
    service = installed(ring, 1)
    ring.cell.answers["clean"] = SimulatedResult(1)
    assert work(scale(ring, service, 2)) == "failed"
    ring.cell.answers.clear()
    ring.cell.ran.clear()
    assert work(service_requests.request_retry(service, ring.owner)) == "succeeded"
    assert ring.cell.words() == ["ring-0: clean ring-0"]


def test_a_pod_that_never_ran_is_removed_without_its_commands(ring):
    service = installed(ring, 2)
    ring.cell.pending = {"ring-2"}
    ring.cell.answers["spread"] = SimulatedResult(1)
    assert work(scale(ring, service, 3)) == "failed"
    assert ring.cell.claims() == ["data-ring-0", "data-ring-1", "data-ring-2"]
    ring.cell.ran.clear()
    operation = scale(ring, service, 2)
    assert work(operation) == "succeeded", Operation.objects.get(pk=operation.pk).error
    assert ring.cell.words() == ["ring-0: forget ring-2"]
    assert OperationEvent.objects.filter(operation=operation, message__startswith="Skipped ring-2").exists()


def test_a_node_that_worked_once_is_not_taken_away_while_it_is_down(ring):
    service = installed(ring, 3)
    ring.cell.objects["v1", "Pod", "ring", "ring-2"]["status"] = {"phase": "Pending"}
    operation = scale(ring, service, 2)
    assert work(operation) == "failed"
    operation.refresh_from_db()
    assert (operation.error["code"], ring.cell.applied) == ("command.pod_away", [])


def test_a_cancel_between_steps_says_what_is_left(ring):
    service = installed(ring, 3)
    operation = scale(ring, service, 2)
    answer = ring.cell.commands

    def cancel(namespace: str, pod: str, command: list[str]) -> SimulatedResult:
        operations.cancel(operation)
        notice_stops()
        return answer(namespace, pod, command)

    ring.cell.commands = cancel
    assert work(operation) == "cancelled"
    operation.refresh_from_db()
    assert "“Move the data off ring-2”" in operation.error["detail"], "the command that had run"
    assert ring.cell.applied == []


def test_forbidden_exec_is_reported_before_anything_changes(ring):
    service = installed(ring, 3)
    ring.cell.forbidden.add(("create", "pods/exec"))
    operation = scale(ring, service, 2)
    assert work(operation) == "failed"
    operation.refresh_from_db()
    assert operation.error["code"] == "cluster.may_not_run_commands"
    assert (ring.cell.applied, ring.cell.ran) == ([], [])


def test_a_connection_that_breaks_in_a_command_is_tried_again(ring):
    service = installed(ring, 2)
    operation = scale(ring, service, 1)
    lost: GatewayError = Unreachable("The connection to the running command broke.", outcome_unknown=True)
    ring.cell.fail("run", lost)
    assert work(operation) == "verifying"
    due(operation)
    assert finish(operation).state == "succeeded"


def test_secrets_in_what_commands_say_are_masked(ring):
    service = installed(ring, 2)
    service.refresh_from_db()
    password = service.secrets["auth.password"]
    ring.cell.answers["move"] = SimulatedResult(0, 0, [(STDOUT, f"connecting with {password}\n")])
    ring.cell.answers["forget"] = SimulatedResult(1, 0, [(STDERR, f"refused: {password}\n")])
    operation = scale(ring, service, 1)
    assert work(operation) == "failed"
    operation.refresh_from_db()
    story = "".join(OperationEvent.objects.filter(operation=operation).values_list("message", flat=True))
    assert "connecting with" in story
    assert password not in story + str(operation.error) + str(operation.steps) + str(operation.memory)


def test_the_deadline_grows_by_what_the_commands_may_take(ring):
    service = installed(ring, 3)
    operation = scale(ring, service, 1)
    assert work(operation) == "succeeded"
    operation.refresh_from_db()
    given = (operation.deadline_at - operation.started_at).total_seconds()
    assert given == pytest.approx(30 * 60 + 2 * (60 + 600 + 15 * 60), abs=5)


def test_commands_follow_an_upgrade_that_names_them(ring):
    service = installed(ring, 2)
    operation = ring.change(service, values={"replicas": 2, "image": "2"})
    ring.cell.answers["convert"] = SimulatedResult(1)
    assert work(operation) == "failed"
    assert ("Convert the files of ring-0", "failed") in titles(operation)
    ring.cell.answers.clear()
    assert work(service_requests.request_retry(service, ring.owner)) == "succeeded"
    assert ring.cell.words() == ["ring-0: convert", "ring-0: convert", "ring-1: convert"]
    ring.cell.ran.clear()
    assert work(service_requests.request_retry(service, ring.owner)) == "succeeded"
    assert ring.cell.words() == [], "the upgrade is over"


def test_rounds_that_are_suspended_repeat_nothing(ring, suspensions):
    test_pods_are_removed_one_by_one_each_through_all_steps(ring)
    assert suspensions[-3:] == ["r1-settle", "r2-settle", "settle"]
