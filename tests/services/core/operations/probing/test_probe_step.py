"""Operations end with the probe; what it finds stays with the service until a probe passes."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from anywhere.helm.errors import HelmFailed
from anywhere.helm.gateway import ReleaseRequest
from anywhere.kubernetes.errors import Forbidden, Unreachable
from anywhere.kubernetes.health.scheduling import MAINTENANCE
from anywhere.kubernetes.responses import Answer
from anywhere.operations import process_heartbeats
from anywhere.operations.errors import OperationInProgress
from anywhere.operations.models import Operation
from services.cluster_shares.rules import namespace as guest_namespace
from services.core import errors, tasks
from services.core.actions import probe_requests, service_requests
from services.core.models import Service, Sighting
from services.core.operations.apply import late_success
from services.core.operations.probing import problems
from services.watcher import writer
from services.watcher.health_updates import HealthUpdate
from tests.services.core.operations.apply.late_finish import finish_late, seen_healthy
from tests.services.core.operations.conftest import World, due, let_pass, render, work
from tests.services.core.operations.probing.probes import READ_ONLY, answers, declare
from tests.support import fakes

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]

LABELS = {"app.kubernetes.io/instance": "db"}
HTTP = {"endpoints": [{"name": "web", "service": "{fullname}", "port": 80, "protocol": "http"}]}
APP = {**HTTP, "probe": [{"endpoint": "web", "accept": [401, 403, 404], "required": False}]}
TEST_POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-test", "annotations": {"helm.sh/hook": "test"}}}


def endpoints(world: World, *, ready: bool) -> None:
    world.cell.put({
        "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "ports": [{"name": "web", "port": 8080}],
        "metadata": {"name": "db-1", "namespace": "db", "labels": {"kubernetes.io/service-name": "db"}},
        "endpoints": [{"conditions": {"ready": ready}, "targetRef": {"kind": "Pod", "name": "db-0"}}],
    })  # fmt: skip


@pytest.fixture(autouse=True)
def _running(world: World) -> None:
    """Create the release's Service and a ready pod behind it, and declare a command probe."""

    def with_service(request: ReleaseRequest) -> list[dict[str, Any]]:
        secret, workload = render(request)
        workload["metadata"]["uid"] = "set"
        spec = {"selector": LABELS, "ports": [{"name": "web", "port": 80}]}
        meta = {"name": "db", "namespace": "db"}
        return [secret, workload, {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": spec}]

    world.cell.render = with_service
    world.cell.put({
        "apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"name": "main"}]},
        "metadata": {"name": "db-0", "namespace": "db", "labels": LABELS, "ownerReferences": [{"uid": "set"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
    })  # fmt: skip
    endpoints(world, ready=True)
    declare(world, probe=[{"command": ["ask", "{release}.{namespace}", "{values.size}"]}])


def ended(operation: Operation) -> tuple[str, str, str]:
    """Run an operation; return its state, and the state and detail of its probe."""
    work(operation)
    operation.refresh_from_db()
    step = next(step for step in operation.steps if step["name"] == "probe")
    return operation.state, step["state"], step["detail"]


def problem() -> tuple[str, str]:
    return Service.objects.values_list("probe_verdict", "probe_reason").get()


def warnings(operation: Operation) -> list[str]:
    return list(operation.events.filter(level="warning", step="probe").values_list("message", flat=True))


def recheck(service: Service) -> None:
    Service.objects.exclude(probe_due_at=None).update(probe_due_at=timezone.now(), verdict="failed")
    assert [row[-1] for row in problems.services_to_recheck()] == [service.pk]
    tasks.probe_again(str(service.pk))


def test_an_install_runs_the_command_once_and_nobody_asks_at_rest(world):
    service, operation = world.install()
    assert ended(operation) == ("succeeded", "done", "")
    assert [what for verb, what in world.cell.calls if verb == "run"] == ["db/db-0 ask db.db 1Gi"]
    seen_healthy(service)
    assert problems.services_to_recheck() == []


def fails_in_the_cluster(service: Service) -> None:
    """Deliver the kubelet's Event about the repeated probe, and run what is due."""
    message = "Liveness probe failed: The probe as a client fails. The file /tmp/probe.log says why.\n"
    event = {"metadata": {"uid": "u"}, "type": "Warning", "reason": "Unhealthy", "message": message}
    writer.write_events([writer.ServiceEvent(service.pk, event)])
    assert [row[-1] for row in problems.services_to_recheck()] == [service.pk]
    tasks.probe_again(str(service.pk))


@pytest.mark.parametrize(
    ("code", "verdict", "found"),
    [
        (1, "healthy", "failed"),
        (1, "degraded", "failed"),
        (75, "healthy", "degraded"),
        (0, "healthy", ""),  # it has passed by now
        (77, "healthy", ""),  # the portal cannot ask
        (1, "failed", ""),  # the objects explain the outage, and tell its end sooner
    ],
)
def test_a_failure_of_the_repeated_probe_makes_the_portal_ask_once(world, code, verdict, found):
    service, operation = world.install()
    ended(operation)
    Service.objects.update(verdict=verdict, health_since=timezone.now() - timedelta(days=1))
    answers(world, code)
    fails_in_the_cluster(service)
    assert problem() == (found, READ_ONLY if found else "")
    due_at = Service.objects.get().probe_due_at
    assert due_at <= timezone.now() + timedelta(seconds=10) if found else due_at is None
    assert not Sighting.objects.filter(reason="Unhealthy").exists()


def test_a_service_in_maintenance_is_asked_until_that_ends(world):
    """The pod that repeats the probe may be the one that waits for its node."""

    def ask_when_due() -> None:
        assert Service.objects.exclude(probe_due_at=None).update(probe_due_at=timezone.now())
        tasks.probe_again(str(service.pk))

    def seen(verdict: str, code: str) -> None:
        writer.write_health([HealthUpdate(service.pk, verdict, code, "", timezone.now(), timezone.now(), True)])

    service, operation = world.install()
    ended(operation)
    seen("progressing", MAINTENANCE)
    ask_when_due()
    assert problem() == ("", "") and problems.services_to_recheck() == []
    answers(world, 1)
    ask_when_due()
    assert problem() == ("failed", READ_ONLY)
    answers(world, 0)
    seen("healthy", "")
    ask_when_due()
    assert (problem(), Service.objects.get().probe_due_at) == (("", ""), None)


def test_a_failed_probe_fails_the_install_until_the_service_works(world):
    answers(world, 1)
    service, operation = world.install()
    assert ended(operation)[:2] == ("failed", "failed")
    assert (operation.error["code"], operation.error["detail"]) == ("probe.failed", READ_ONLY)
    assert problem() == ("failed", READ_ONLY)
    seen_healthy(service)
    assert late_success.unfinished_services() == [], "ready pods are not enough"
    recheck(service)
    assert problem() == ("failed", READ_ONLY) and problems.services_to_recheck() == []

    answers(world, 0)
    recheck(service)
    assert problem() == ("", "")
    seen_healthy(service)
    assert finish_late(service).state == "succeeded"


def test_a_command_can_warn_without_failing_the_operation(world):
    answers(world, 75, "It is full.")
    assert ended(world.install()[1]) == ("succeeded", "done", "Warning: It is full.")
    assert problem() == ("degraded", "It is full.")


def test_a_service_that_becomes_ready_late_is_probed_before_it_counts(world):
    world.cell.becomes_ready = False
    service, operation = world.install()
    assert work(operation) == "failed"
    world.cell.becomes_ready = True
    world.cell.put(world.cell.objects["apps/v1", "StatefulSet", "db", "db"])
    answers(world, 1)
    seen_healthy(service)
    assert (finish_late(service).state, problem()) == ("cancelled", ("failed", READ_ONLY))


def test_a_failed_change_offers_the_rollback_and_shows_no_secret(world):
    service = world.installed()
    password = service.secrets["auth.password"]
    answers(world, 1, f"the password {password} is wrong")
    change = world.change(service, values={"replicas": 2})
    assert ended(change)[0] == "failed" and change.error["next"][0]["action"] == "rollback"
    assert "is wrong" in problem()[1] and password not in str([problem(), change.error, change.steps])


@pytest.mark.parametrize("kind", ["change", "resume", "restart"])
@pytest.mark.parametrize(("code", "state"), [(0, "succeeded"), (1, "failed")])
def test_a_longer_wait_holds_no_thread_and_repeats_nothing(world, monkeypatch, kind, code, state):
    service = world.installed()
    monkeypatch.setattr(process_heartbeats, "is_running", lambda _: True)
    Service.objects.update(suspension="suspended" if kind == "resume" else "")
    world.cell.objects["v1", "Pod", "db", "db-0"]["metadata"]["ownerReferences"][0] |= {"kind": "StatefulSet"}
    if kind == "restart":  # the fake has no controller that would replace the pod
        monkeypatch.setattr("services.core.rules.procedures.restarts.remaining_pods", lambda *_: [])
    operation = {
        "change": lambda: world.change(service, values={"size": "1Gi", "image": "store:1.1"}),
        "resume": lambda: service_requests.request_resume(service, world.owner),
        "restart": lambda: service_requests.request_restart(service, world.owner),
    }[kind]()
    answers(world, 1)
    assert work(operation) == "waiting"
    due(operation)
    assert work(operation) == "waiting"
    answers(world, code)
    let_pass(operation, 125)
    world.cell.calls.clear()
    assert ended(operation)[0] == state
    assert world.cell.verbs().count("run") == 1 and not {"install_or_upgrade", "patch"} & set(world.cell.verbs())


def test_an_operation_that_an_earlier_portal_requested_gains_the_step_and_keeps_its_own(world):
    _, operation = world.install()
    steps = [step for step in operation.steps if step["name"] != "probe"]
    Operation.objects.update(steps=[{**steps[0], "name": "build", "state": "done"}, *steps])
    assert ended(operation)[:2] == ("succeeded", "done")
    assert [step["name"] for step in operation.steps] == [
        "build", "preflight", "namespace", "apply", "settle", "probe", "binding",
    ]  # fmt: skip


def refuse_exec(world: World) -> None:
    world.cell.fail("run", Forbidden("pods/exec is forbidden"))


def lose_kubelet(world: World) -> None:
    world.cell.failures["run"] = [Unreachable("error dialing backend")] * 20


def deny_egress(world: World) -> None:
    answers(world, 1, "connection timed out")
    world.cell.put({
        "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny", "namespace": "db"},
        "spec": {"podSelector": {}, "policyTypes": ["Egress"]},
    })  # fmt: skip


@pytest.mark.parametrize(
    ("obstacle", "words"),
    [
        (refuse_exec, "pods/exec"),
        (lose_kubelet, "error dialing backend"),
        (deny_egress, "NetworkPolicy deny"),
        (lambda world: answers(world, 77, "It is fenced."), "It is fenced."),
    ],
)
def test_what_cannot_be_probed_is_a_warning(world, obstacle, words):
    obstacle(world)
    _, operation = world.install()
    assert ended(operation)[:2] == ("succeeded", "skipped")
    (warning,) = warnings(operation)
    assert words in warning and problem() == ("", "")


def test_a_blocked_connection_is_a_warning_where_the_network_plugin_has_policies(world, monkeypatch):
    answers(world, 1, "connection timed out")
    served = [*fakes.FakeKubernetes(world.cell).api_versions(), "cilium.io/v2/CiliumClusterwideNetworkPolicy"]
    monkeypatch.setattr(fakes.FakeKubernetes, "api_versions", lambda _: served)
    _, operation = world.install()
    assert ended(operation)[:2] == ("succeeded", "skipped") and "Cilium" in warnings(operation)[0]


@pytest.mark.parametrize(
    ("restrict", "verdict"),
    [
        (deny_egress, "degraded"),
        (lambda world: world.cell.put(guest_namespace.network_policy("db", "guest", (), ())), "failed"),
    ],
)
def test_writes_that_hang_between_operations_are_told_despite_an_egress_policy(world, restrict, verdict):
    service, operation = world.install()
    ended(operation)
    seen_healthy(service)
    restrict(world)
    answers(world, 1, "connection timed out")
    fails_in_the_cluster(service)
    assert problem()[0] == verdict and problem()[1].endswith("connection timed out")


@pytest.mark.parametrize("status", [200, 302, 401, 403, 404])
def test_these_statuses_of_an_app_are_answers(world, status):
    declare(world, **APP)
    world.cell.pages = lambda _: Answer(status, {}, b"")
    assert ended(world.install()[1]) == ("succeeded", "done", f"GET / answers {status}.")
    assert ("ask_pod", "db/db-0:8080 localhost/") in world.cell.calls


@pytest.mark.parametrize(
    ("required", "state", "verdict"), [(False, "succeeded", "degraded"), (True, "failed", "failed")]
)
def test_another_status_comes_with_the_last_exception_of_the_log(world, required, state, verdict):
    declare(world, **HTTP, probe=[{"endpoint": "web", "required": required}])
    world.cell.pages = lambda _: Answer(500, {}, b"<h1>Server Error</h1>")
    world.cell.logs["db", "db-0"] = ["KeyError: 'SECRET_KEY'", "GET / 500"]
    _, operation = world.install()
    words = "GET / answers 500. Its log says: KeyError: 'SECRET_KEY'"
    assert (ended(operation)[0], problem()) == (state, (verdict, words))
    assert words in (operation.error["detail"] if required else warnings(operation)[0])


def test_a_sleeping_app_is_not_woken_and_keeps_its_problem(world):
    declare(world, **APP)
    world.cell.pages = lambda _: Answer(400, {}, b"")
    service = world.installed()
    world.cell.objects["apps/v1", "StatefulSet", "db", "db"]["spec"]["replicas"] = 0
    world.cell.calls.clear()
    recheck(service)
    assert "ask_pod" not in world.cell.verbs() and problem()[0] == "degraded"


def test_any_other_chart_needs_a_ready_endpoint_unless_it_is_scaled_to_zero(world):
    declare(world, probe=None)
    endpoints(world, ready=False)
    service, operation = world.install()
    assert ended(operation)[0] == "failed" and "Service db has no ready endpoint" in operation.error["detail"]
    endpoints(world, ready=True)
    recheck(service)
    assert problem() == ("", "")

    endpoints(world, ready=False)
    world.cell.objects["apps/v1", "StatefulSet", "db", "db"]["spec"]["replicas"] = 0
    assert ended(probe_requests.request_probe_or_test(service, world.owner, "probe"))[:2] == ("succeeded", "skipped")


def test_a_probe_on_request_changes_the_health_and_not_the_latest_operation(world):
    service = world.installed()
    answers(world, 1)
    assert ended(probe_requests.request_probe_or_test(service, world.owner, "probe"))[0] == "failed"
    assert (problem()[0], Service.objects.get().operation.kind) == ("failed", "install")
    refuse_exec(world)
    refused = probe_requests.request_probe_or_test(service, world.owner, "probe")
    assert (ended(refused)[0], refused.error["code"], problem()[0]) == ("failed", "probe.not_possible", "failed")
    answers(world, 0)
    assert ended(probe_requests.request_probe_or_test(service, world.owner, "probe"))[0] == "succeeded"
    assert problem() == ("", "")


def test_a_check_waits_its_turn_and_needs_a_running_service(world):
    service = world.installed()
    change = world.change(service, values={"replicas": 2})
    Operation.objects.filter(pk=change.pk).update(policy=service.pk)
    with pytest.raises(OperationInProgress):
        probe_requests.request_probe_or_test(service, world.owner, "probe")
    Service.objects.update(suspension="suspended")
    with pytest.raises(errors.ServiceSuspended):
        probe_requests.request_probe_or_test(service, world.owner, "test")


def test_the_tests_of_a_chart_pass_fail_or_are_missing(world):
    def run_tests() -> Operation:
        operation = probe_requests.request_probe_or_test(service, world.owner, "test")
        work(operation)
        return Operation.objects.get(pk=operation.pk)

    service = world.installed()
    assert run_tests().error["code"] == "test.none"
    world.cell.hooks = [TEST_POD]
    assert run_tests().result == {"tests": ["db-test"]}
    world.cell.put({**TEST_POD, "metadata": {"name": "db-test", "namespace": "db"}, "status": {"phase": "Failed"}})
    world.cell.logs["db", "db-test"] = ["expected 200, got 502"]
    world.cell.fail("test", HelmFailed("pod db-test failed", outcome_unknown=True))
    failed = run_tests().error
    assert (failed["code"], failed["detail"]) == ("test.failed", "expected 200, got 502")
