"""A wait for readiness names an app's wrong port and its exception, and outlasts a pull Secret that is read late."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from anywhere.kubernetes.exec_protocol import STDOUT
from anywhere.operations import process_heartbeats
from anywhere.operations.models import Operation
from catalog.models import Version
from practice.simulated import SimulatedResult
from services.core.operations.readiness import settle, wrong_port
from tests.services.core.operations.conftest import World, due, finish, work
from tests.services.core.operations.procedures.ring import running

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("empty_queues")]
ANY, LOCAL, LOCAL_6 = "00000000", "0100007F", "0" * 24 + "01000000"


def sockets(*listeners: tuple[str, int]) -> str:
    lines = [f"   0: {address}:{port:04X} {ANY}:0000 0A 00000000:00000000" for address, port in listeners]
    return "\n".join([*lines, "   9: 0A01000A:1000 0B01000A:1538 01 00000000:00000000"])


def ago(seconds: int) -> str:
    return (datetime.now(UTC) - timedelta(seconds=seconds)).isoformat()


def put_pod(world: World, **status) -> None:
    pod = running("db-1", "db", world.cell.objects["apps/v1", "StatefulSet", "db", "db"]["metadata"]["uid"])
    probe = {"failureThreshold": 120, "periodSeconds": 1}
    pod["spec"]["containers"][0] |= {"env": [{"name": "PORT", "value": "8080"}], "startupProbe": probe}
    world.cell.put({**pod, "status": {"phase": "Running", "containerStatuses": [{"name": "main", **status}]}})


@pytest.fixture
def waiting(world: World) -> Operation:
    """Return the change of an app that is not ready."""
    process_heartbeats.record("watcher@test", "watcher")
    service = world.installed()
    world.cell.becomes_ready = False
    assert work(operation := world.change(service, values={"replicas": 2})) == "waiting"
    Version.objects.filter(pk=service.version_id).update(definition=service.version.definition | {"build": {}})
    due(operation)
    return operation


@pytest.mark.parametrize(
    ("listeners", "words"),
    [
        ([], ""), ([(ANY, 40000)], ""), ([(ANY, 3000), ("0" * 32, 8080)], ""),
        ([(LOCAL, 2000), (ANY, 3000)], "--port 3000."),
        ([(LOCAL_6, 8080), (ANY, 3000)], "localhost:8080"), ([(LOCAL, 5000)], "localhost:5000"),
    ],
)  # fmt: skip
def test_the_sockets_say_what_to_change(listeners, words):
    found = wrong_port.problem(sockets(*listeners), 8080)
    assert words in found and bool(found) is bool(words)


def test_a_wrong_port_is_one_warning_and_fails_after_a_whole_start(world, waiting):
    world.cell.commands = lambda *_: SimulatedResult(output=[(STDOUT, sockets((ANY, 3000)))])
    put_pod(world, state={"running": {"startedAt": ago(10)}})
    for _ in range(2):
        assert work(waiting) == "waiting"
        due(waiting)
    assert waiting.events.filter(level="warning", message__contains="--port 3000").count() == 1
    killed = {"terminated": {"exitCode": 137, "startedAt": ago(140), "finishedAt": ago(10)}}
    put_pod(world, state={"running": {"startedAt": ago(10)}}, lastState=killed, restartCount=1)
    error = finish(waiting, attempts=1).error
    assert (error["code"], "--port 3000" in error["detail"]) == ("container.wrong_port", True)


def test_a_crash_is_explained_by_its_exception(world, waiting):
    exception = "sqlite3.OperationalError: unable to open database file"
    world.cell.logs["db", "db-1"] = [exception, "[57] [ERROR] Reason: Worker failed to boot."]
    backing_off = {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 20s restarting failed container"}}
    put_pod(world, state=backing_off, lastState={"terminated": {"exitCode": 3}}, restartCount=9)
    assert finish(waiting, attempts=1).error["detail"] == f"Its log says: {exception}"


@pytest.mark.parametrize(("reason", "state"), [("FailedToRetrieveImagePullSecret", "succeeded"), ("Failed", "failed")])
def test_a_pull_without_its_secret_gets_a_second_try(world, waiting, monkeypatch, reason, state):
    put_pod(world, state={"waiting": {"reason": "ErrImagePull", "message": "401 Unauthorized"}})
    event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": "e", "namespace": "db"}, "type": "Warning"}
    uid = world.cell.objects["v1", "Pod", "db", "db-1"]["metadata"]["uid"]
    world.cell.put(event | {"reason": reason, "involvedObject": {"kind": "Pod", "name": "db-1", "uid": uid}})
    times = []

    def pull_after_ten_seconds(run, *_):
        times.append(run.clock.now())
        if times[-1] - times[0] > 10:
            world.cell.becomes_ready = True
            world.cell.put(world.cell.objects["apps/v1", "StatefulSet", "db", "db"])
            world.cell.put(running("db-1", "db", ""))

    monkeypatch.setattr(settle, "delete_blocking_pods", pull_after_ten_seconds)
    ended = finish(waiting, attempts=1)
    assert ended.state == state, ended.error


@pytest.mark.parametrize("is_leaving", [True, False])
@pytest.mark.parametrize(
    "reasons",
    [
        "3 node(s) didn't match pod anti-affinity rules",
        "1 node(s) didn't match pod anti-affinity rules, 2 node(s) didn't match PersistentVolume's node affinity",
    ],
)
def test_anti_affinity_is_not_blamed_while_another_pod_shuts_down(world, waiting, reasons, is_leaving):
    put_pod(world)
    message = f"0/3 nodes are available: {reasons}."
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "lastTransitionTime": ago(60)}
    status = {"phase": "Pending", "conditions": [{**condition, "message": message}]}
    world.cell.put({**world.cell.objects["v1", "Pod", "db", "db-1"], "status": status})
    leaving = {"deletionTimestamp": ago(-60)} if is_leaving else {}
    world.cell.put({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "former", "namespace": "db", **leaving}})
    code = finish(waiting, attempts=1).error["code"]
    if is_leaving:
        assert not code.startswith("placement.")
    else:
        assert code == "placement.rules"
