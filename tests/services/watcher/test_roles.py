"""The health, takeovers and downtime of the bundled packages with roles, from what a cluster shows of their pods."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any
from uuid import uuid4

import pytest
import yaml

from anywhere.kubernetes.errors import Unreachable
from anywhere.kubernetes.health.scheduling import MAINTENANCE
from anywhere.lib.times import require_time
from catalog.models import Package, Version
from catalog.rules.values import overlay
from services.core.rules.observing import availability, roles
from services.core.rules.providers.causes import without_quotes
from services.watcher import questions, records, uptime
from services.watcher.health_updates import ShownHealth, evaluate
from services.watcher.heartbeats import Heartbeats
from services.watcher.object_cache import Manifest, ObjectCache, Reference, WatchedService
from tests.charts.chart import ROOT
from tests.services.watcher.objects import put, raw
from tests.support import factories
from tests.support.bundled import definition_of

START = datetime(2026, 1, 2, 12, tzinfo=UTC)
BEAT = timedelta(seconds=10)
LABEL = "anywhere/role"


def settings_of(package: str, plan: str = "standard", **values: Any) -> tuple[dict, dict]:
    layers = (yaml.safe_load((ROOT / package / file).read_text()) for file in ("values.yaml", f"plans/{plan}.yaml"))
    return definition_of(package), overlay([*layers, values])


def declared(package: str, plan: str = "standard", **values: Any) -> tuple[roles.WriteRule, ...]:
    return roles.declared(*settings_of(package, plan, **values), "db")


class Scene:
    """A service whose pod number N runs on node N. Nodes renew their Leases every ten seconds unless they are off."""

    def __init__(self, found: tuple[roles.WriteRule, ...], size: int = 3, labels: str = "", verdict: str = "healthy"):
        self.id, self.cache, self.nodes, self.now = uuid4(), ObjectCache(), Heartbeats(), START
        self.shown = ShownHealth(verdict, "", "", START)
        self.size, self.off, self.ready = size, set[int](), dict.fromkeys(range(size), True)
        self.workloads = [role.workload for role in found]
        self.changes, self.pauses, self.takeovers = [(START, verdict)], list[Any](), list[Any]()
        self.objects: dict[str, Any] = {}
        self.cache.set_services([WatchedService(self.id, "shop", "db", True, roles=found)])
        references = tuple(Reference("apps/v1", "StatefulSet", "shop", name) for name in self.workloads)
        self.cache.set_manifest(self.id, Manifest(1, "1", references))
        release = {"labels": {"name": "db", "version": "1", "status": "deployed"}}
        put(self.cache, raw("Release", "sh.helm.release.v1.db.v1", metadata=release))
        for number in range(size):
            self.pod(number, label=labels.split()[number] if labels else "")
        self.wait(30)

    def pod(self, number: int, label: str = "", ready: bool = True, updated: int | None = None, **more: Any) -> None:
        self.ready[number] = ready
        containers = {"type": "ContainersReady", "status": str(ready or more.get("is_marked", False))}
        conditions = [{"type": "Ready", "status": str(ready)}, containers, *more.get("conditions", ())]
        status = {"phase": more.get("phase", "Running"), "conditions": conditions}
        status["containerStatuses"] = more.get("containers", [])
        meta = {"uid": f"u{number}", "labels": {LABEL: label} if label else {}, **more.get("meta", {})}
        counts = {"replicas": self.size, "readyReplicas": sum(self.ready.values()), "observedGeneration": 1}
        counts |= {"updatedReplicas": self.size if updated is None else updated}
        counts |= {"currentRevision": "a", "updateRevision": "a" if updated is None else "b"}
        for name in self.workloads:
            volumes = [{"persistentVolumeClaim": {"claimName": f"data-{name}-{number}"}}]
            spec = {"nodeName": f"node{number}", "volumes": volumes if more.get("has_volume", True) else []}
            put(
                self.cache,
                raw("Pod", f"{name}-{number}", ("StatefulSet", name), metadata=meta, spec=spec, status=status),
            )
            owner = {"apiVersion": "apps/v1", "metadata": {"generation": 1}, "spec": {"replicas": self.size}}
            put(self.cache, raw("StatefulSet", name, status=counts, **owner))

    def wait(self, seconds: int) -> tuple[str, str]:
        for _ in range(seconds):
            self.now += timedelta(seconds=1)
            for number in set(range(self.size)) - self.off:
                if (self.now - START).seconds % 10 == number % 10:
                    self.nodes.hear(f"node{number}", str(self.now), BEAT, self.now)
            if update := evaluate(self.cache, self.id, self.shown, self.now, {}, frozenset(), self.nodes):
                self.changes += [(self.now, update.verdict)] if update.verdict_changed else []
                self.changes += [(one.at, one.reason) for one in uptime.readiness([update])]
                self.objects = dict(update.objects or self.objects)
            for event, kind in self.shown.writability.take_events(self.now):
                at = require_time(event["lastTimestamp"])
                if kind == roles.TAKEOVER:
                    self.takeovers.append((event["message"], event["reason"]))
                else:
                    self.pauses.append((at, at + timedelta(seconds=event["count"])))
        return self.shown.verdict, self.shown.code

    def answer(self, *leaders: str, workload: str = "db") -> None:
        members = self.shown.writability.groups[workload]
        assert members.question is not None
        members.answer = (members.question, leaders)
        self.wait(1)

    @property
    def down(self) -> int:
        return availability.measure(self.changes, START, self.now, self.pauses).down_seconds


def postgresql(**values: Any) -> Scene:
    return Scene(declared("postgresql", **values), labels="primary replica replica")


@pytest.mark.parametrize("phase", range(0, 10, 3))
def test_no_primary_is_failed_before_kubernetes_notices_and_counts_from_the_loss(phase):
    scene = postgresql()
    scene.wait(phase)
    scene.off = {0, 1}
    assert scene.wait(29) == ("failed", roles.NO_LEADER)
    assert "no primary" in scene.shown.reason and "Promote" in scene.objects["outage"]["remedy"]
    scene.pod(0, "primary", ready=False, is_marked=True)
    scene.pod(1, "replica", ready=False, is_marked=True)
    assert scene.wait(171) == ("failed", roles.NO_LEADER)
    scene.off = set()
    scene.pod(0, ready=False)
    scene.pod(1, ready=False)
    assert scene.wait(20) == ("failed", roles.NO_LEADER)
    scene.pod(0, "primary")
    scene.pod(1, "replica")
    assert scene.wait(10)[0] == "healthy" and abs(scene.down - 220) <= 6 and not scene.takeovers


@pytest.mark.parametrize(("values", "verdict"), [({}, "failed"), ({"synchronous": {"replicas": 0}}, "degraded")])
def test_a_primary_without_replicas_takes_writes_unless_commits_wait_for_one(values, verdict):
    scene = postgresql(**values)
    scene.off = {1, 2}
    assert scene.wait(30)[0] == verdict and (scene.down > 20) == (verdict == "failed")


@pytest.mark.parametrize("after", [18, 24, 40])
def test_a_failover_is_told_and_counted_whether_or_not_the_node_was_missed_first(after):
    scene = postgresql()
    scene.off = {0}
    scene.wait(after)
    scene.pod(1, "primary")
    assert scene.wait(30) == ("degraded", "pod.node_lost")
    assert scene.takeovers == [("db-1 took over from db-0", roles.FAILOVER)] and abs(scene.down - after) <= 6
    assert scene.objects["leaders"] == {"db": ["db-1"]}


def test_a_rolling_update_never_fails_and_its_pause_counts():
    scene = postgresql()
    scene.pod(0, "primary", updated=2, meta={"deletionTimestamp": "2026-01-02T12:00:30Z"})
    scene.wait(40)
    scene.pod(2, "primary", updated=2)
    scene.pod(0, "replica")
    assert scene.wait(5)[0] == "healthy" and "failed" not in dict(scene.changes).values()
    assert scene.takeovers == [("db-2 took over from db-0", roles.SWITCHOVER)] and scene.down == 40


CORDONED = (
    "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match PersistentVolume's node affinity."
)
REPLACED = "0/2 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity."
NO_ROOM = "0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient memory."
CRASHED = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": {"exitCode": 1}}}


def evict(scene: Scene, number: int, label: str = "replica") -> None:
    now = scene.now.isoformat()
    evicted = {
        "type": "DisruptionTarget",
        "status": "True",
        "reason": "EvictionByEvictionAPI",
        "lastTransitionTime": now,
    }
    scene.pod(number, label, conditions=[evicted], meta={"deletionTimestamp": now})
    scene.wait(2)


def leave_unscheduled(scene: Scene, number: int, message: str) -> None:
    unscheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    scene.pod(number, ready=False, conditions=[unscheduled], meta={"creationTimestamp": scene.now.isoformat()})


@pytest.mark.ci
@pytest.mark.parametrize("message", [CORDONED, REPLACED, NO_ROOM])
def test_nodes_that_are_drained_in_turn_are_in_maintenance(message):
    scene = postgresql()
    for number in (1, 2, 0):
        evict(scene, number)
        if number == 0:
            scene.pod(1, "primary")
        leave_unscheduled(scene, number, message)
        assert scene.wait(590) == ("progressing", MAINTENANCE) and f"node{number}" in scene.shown.reason
        scene.pod(number, ready=False)
        scene.wait(60)
        scene.pod(number, "replica")
    assert scene.wait(1)[0] == "healthy" and scene.shown.maintenance is None
    assert not {"degraded", "failed"} & {state for _, state in scene.changes} and scene.down <= 2
    assert scene.takeovers == [("db-1 took over from db-0", roles.SWITCHOVER)]


@pytest.mark.parametrize("reason", ["FailedAttachVolume", "FailedMount", "FailedCreatePodSandBox"])
@pytest.mark.parametrize(("is_evicted", "verdict"), [(True, "progressing"), (False, "degraded")])
def test_an_evicted_pod_may_wait_for_the_plugins_of_a_new_node(reason, is_evicted, verdict):
    scene = postgresql()
    if is_evicted:
        evict(scene, 1)
    scene.pod(1, ready=False, phase="Pending", meta={"creationTimestamp": scene.now.isoformat()})
    about = {"involvedObject": {"kind": "Pod", "name": "db-1", "uid": "u1"}, "lastTimestamp": scene.now.isoformat()}
    put(scene.cache, raw("Event", "e", type="Warning", reason=reason, message="not registered", **about))
    assert scene.wait(90)[0] == verdict


def test_a_maintenance_that_lasts_is_a_problem():
    scene = postgresql()
    evict(scene, 1)
    leave_unscheduled(scene, 1, CORDONED)
    assert scene.wait(625) == ("degraded", "placement.volume_elsewhere") and "node1" in scene.shown.reason


@pytest.mark.parametrize(
    ("message", "verdict"), [(CORDONED, "progressing"), (REPLACED, "degraded"), (NO_ROOM, "degraded")]
)
def test_without_an_eviction_only_a_cordon_that_keeps_a_pod_from_its_place_is_maintenance(message, verdict):
    scene = postgresql()
    leave_unscheduled(scene, 1, message)
    assert scene.wait(60)[0] == verdict


def test_the_only_server_fails_when_its_node_is_drained():
    scene = Scene(declared("postgresql", "small"), size=1)
    evict(scene, 0)
    leave_unscheduled(scene, 0, CORDONED)
    assert scene.wait(30) == ("failed", "placement.volume_elsewhere") and "node0" in scene.shown.reason


@pytest.mark.parametrize(("copies", "verdict"), [(1, "degraded"), (2, "progressing")])
def test_a_drain_is_maintenance_only_where_the_others_take_over(copies, verdict):
    values = {"replicas": 2, "copies": copies, **{part: {"replicas": 3} for part in ("volume", "filer", "master")}}
    scene = postgresql()
    lacks_failover = roles.lacks_failover(definition_of("object-store"), values)
    scene.cache.set_services([replace(scene.cache.services[scene.id], lacks_failover=lacks_failover)])
    evict(scene, 1)
    leave_unscheduled(scene, 1, CORDONED)
    assert scene.wait(60)[0] == verdict and "node1" in scene.shown.reason


def test_maintenance_hides_neither_a_crash_nor_a_failed_probe():
    scene = Scene(declared("rabbitmq"), size=5)
    evict(scene, 1)
    leave_unscheduled(scene, 1, CORDONED)
    assert scene.wait(30)[1] == MAINTENANCE
    scene.pod(2, ready=False, containers=[{"name": "server", "restartCount": 3, **CRASHED}])
    assert scene.wait(30)[0] == "degraded"
    scene.pod(2)
    assert scene.wait(1)[1] == MAINTENANCE
    scene.cache.set_services([replace(scene.cache.services[scene.id], probed=("failed", "It takes no writes."))])
    assert scene.wait(1) == ("failed", "probe.failed")


def test_ready_servers_without_a_primary_fail_after_the_time_of_a_switchover():
    scene = postgresql()
    scene.pod(0, "replica")
    assert scene.wait(29) == ("progressing", roles.NO_LEADER)
    assert scene.wait(2) == ("failed", roles.NO_LEADER) and scene.down == 30


def test_a_standby_and_a_chart_without_the_label_need_no_primary():
    standby = Scene(declared("postgresql", restore={"follow": True}), labels="replica replica replica")
    assert standby.wait(60)[0] == Scene(declared("postgresql")).wait(60)[0] == "healthy"
    standby.off = {0, 1}
    assert standby.wait(60)[0] == "degraded"


def test_a_single_server_on_a_lost_node_is_down_from_the_loss():
    scene = Scene(declared("postgresql", "small"), size=1)
    scene.size, scene.off = 2, {0}  # the cluster has a second node
    assert scene.wait(40) == ("failed", "pod.node_lost") and abs(scene.down - 40) <= 6


def test_no_node_is_lost_when_no_heartbeat_gets_through():
    scene = postgresql()
    scene.off = {0, 1, 2}
    scene.wait(45)
    scene.off = {0, 1}
    scene.wait(10)
    scene.off = set()
    assert scene.wait(30)[0] == "healthy" and len(scene.changes) == 1 and scene.down == 0


@pytest.mark.parametrize(
    ("package", "plan", "size", "spare"),
    [
        ("valkey", "standard", 3, 1), ("kafka", "standard", 3, 1), ("cassandra", "standard", 3, 1),
        ("cassandra", "standard", 2, 0), ("cassandra", "standard", 5, 1), ("object-store", "standard", 3, 1),
    ],
)  # fmt: skip
def test_writes_stop_when_more_members_are_lost_than_the_package_can_spare(package, plan, size, spare):
    scene = Scene(declared(package, plan, replicas=size), size)
    scene.off = set(range(spare))
    assert scene.wait(90)[0] == ("degraded" if spare else "healthy")
    scene.off = set(range(spare + 1))
    assert scene.wait(90) == ("failed", roles.NO_WRITES)


def test_a_declared_stall_is_shown_and_counted():
    scene = Scene(declared("object-store"))
    scene.off = {0}
    assert scene.wait(30) == ("failed", roles.NO_WRITES)
    assert scene.wait(60)[0] == "degraded" and scene.down == 60


def test_members_that_are_still_joining_are_not_missed():
    scene = Scene(declared("cassandra", replicas=5))
    scene.size = 5
    for number in (3, 4):
        scene.pod(number, ready=False)
    assert scene.wait(120)[0] == "progressing" and scene.down == 0


def test_a_leader_that_is_asked_for_fails_over_or_is_missed():
    scene = Scene(declared("valkey"))
    scene.answer("db-0")
    scene.off = {0}
    assert scene.wait(30)[0] == "degraded"
    scene.answer("db-2")
    assert scene.takeovers == [("db-2 took over from db-0", roles.FAILOVER)] and scene.down == 7
    scene.off = set()
    scene.wait(10)
    scene.answer()
    assert scene.wait(31) == ("failed", roles.NO_LEADER)


def test_every_shard_needs_a_primary():
    scene = Scene(declared("valkey", "cluster"), size=6)
    scene.answer("db-0", "db-1", "db-2")
    scene.off = {0, 3}
    scene.wait(30)
    scene.answer("db-1", "db-2")
    assert scene.wait(1) == ("failed", roles.NO_LEADER) and abs(scene.down - 32) <= 6


class Pods:
    """Stands for a cluster's stream: what each pod prints, None for one that cannot be reached, and their log."""

    def __init__(self, words: dict[str, bytes | None], log: bytes = b"") -> None:
        self.words, self.log, self.asked = words, log, list[Any]()

    @asynccontextmanager
    async def command(self, pod: str, container: str, command: Any) -> AsyncIterator[Any]:
        self.asked.append(name := pod.rpartition("/")[2])
        if self.words[name] is None:
            raise Unreachable("no route")

        async def output() -> AsyncIterator[tuple[int, bytes | None]]:
            yield 2, b"a warning\n"
            yield 1, self.words[name]

        yield SimpleNamespace(output=output, exit_code=0)

    async def text(self, path: str, query: dict[str, str]) -> AsyncIterator[bytes]:
        self.asked.append(query.get("previous"))
        yield self.log


def ask(scene: Scene, pods: Pods, monkeypatch: pytest.MonkeyPatch) -> None:
    """Put the scene's questions several times, as each evaluation does."""
    monkeypatch.setattr(questions, "FIRST_WAIT", 0)

    async def run() -> None:
        asking = questions.Questions(pods, lambda service: scene.wait(1))
        for _ in range(50):
            asking.put(scene.id, "shop", scene.shown.writability, scene.shown.logs)
            await asyncio.sleep(0)
        asking.keep_only({})

    asyncio.run(run())


def test_members_are_asked_once_and_the_known_leader_first(monkeypatch):
    scene, pods = Scene(declared("valkey")), Pods({"db-0": None, "db-1": b"primary\n", "db-2": b"replica\n"})
    ask(scene, pods, monkeypatch)
    assert pods.asked == ["db-0", "db-1"] and scene.objects["leaders"] == {"db": ["db-1"]}
    scene.pod(2, ready=False)
    scene.wait(1)
    ask(scene, pods, monkeypatch)
    assert pods.asked[2:] == ["db-1"]


@pytest.mark.parametrize(("said", "verdict", "down"), [(b"", "degraded", range(25, 37)), (None, "failed", [60])])
def test_a_stall_ends_early_when_the_probe_passes(monkeypatch, said, verdict, down):
    rules = declared("object-store")
    scene, pods = Scene(rules), Pods({"db-0": said, "db-1": said} | {f"db-master-{n}": b"leader" for n in range(3)})
    probe = roles.stall_probe(*settings_of("object-store"), "db", "shop", rules)
    scene.cache.set_services([replace(scene.cache.services[scene.id], stall_probe=probe)])
    scene.off = {0}
    assert scene.wait(30) == ("failed", roles.NO_WRITES)
    ask(scene, pods, monkeypatch)
    assert scene.wait(1)[0] == verdict and pods.asked.count("db-1") >= questions.PASSES
    assert scene.wait(60)[0] == "degraded" and scene.down in down and scene.shown.writability.question is None
    scene.off = {0, 1}
    scene.wait(120)
    scene.off = set()
    assert scene.wait(20) == ("failed", roles.NO_WRITES)
    ask(scene, pods, monkeypatch)
    assert (scene.wait(1)[0] == "healthy") == (said is not None) and scene.wait(60)[0] == "healthy"


def test_a_probe_that_may_take_longer_than_the_stall_is_not_run():
    assert roles.stall_probe(*settings_of("kafka"), "db", "shop", declared("kafka")) is None


def test_members_that_cannot_be_asked_prove_nothing(monkeypatch):
    scene, pods = Scene(declared("valkey")), Pods(dict.fromkeys(("db-0", "db-1", "db-2")))
    scene.answer("db-0")
    scene.pod(0, meta={"uid": "new"})
    scene.wait(1)
    ask(scene, pods, monkeypatch)
    assert scene.wait(60)[0] == "healthy" and len(pods.asked) == 3 * questions.ATTEMPTS


@pytest.mark.parametrize(
    ("log", "code"),
    [
        (b'FATAL:  could not write to file "pg_wal/xlogtemp.31": No space left on device', "storage.full"),
        (b"FATAL:  could not resize shared memory segment: No space left on device", "container.exited"),
        (b"FATAL:  configuration file contains errors", "container.exited"),
    ],
)
def test_a_crash_is_put_down_to_the_volume_if_its_log_says_so(monkeypatch, log, code):
    scene, pods = Scene(declared("postgresql", "small"), size=1), Pods({}, log)
    crashed = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": {"exitCode": 1}}}
    scene.pod(0, ready=False, containers=[{"name": "postgresql", "restartCount": 3, **crashed}])
    scene.wait(1)
    ask(scene, pods, monkeypatch)
    assert scene.wait(1) == ("failed", code) and set(pods.asked) == {"true"}
    assert scene.objects.get("full") == (["data-db-0"] if code == "storage.full" else None)
    scene.pod(0)
    assert scene.wait(1)[0] == "healthy" and "full" not in scene.objects


CAUSE = "Caused by: java.io.EOFException: bootstrap.checkpoint is empty"
FRAMES = "\tat kafka.Kafka.main(Kafka.scala:97)\n" * 60
TRACE = f"INFO starting\nERROR Exiting Kafka\n{CAUSE}\n{FRAMES}INFO shut down\n"


@pytest.mark.parametrize(
    ("log", "message", "said"),
    [
        (TRACE, "", f": {CAUSE}."),
        (TRACE, TRACE[-2048:], f": {CAUSE}."),
        (TRACE, "the volume is of another cluster", ": the volume is of another cluster."),
        ("starting\nno such user\n\n", "", ": no such user."),
        (f"FATAL {'x' * 265} a-secret-across-the-cut", "", f": FATAL {'x' * 265} …"),
        ("unable to retrieve container logs for containerd://1", "", "."),
    ],
    ids=["no message", "end of the log", "own message", "no error", "long line", "log removed"],
)
@pytest.mark.parametrize("has_volume", [True, False])
def test_a_crash_is_explained_by_its_log(monkeypatch, log, message, said, has_volume):
    scene = Scene(declared("postgresql", "small"), size=1)
    crashed = {**CRASHED, "lastState": {"terminated": {"exitCode": 1, "message": message}}}
    scene.pod(0, ready=False, containers=[{"name": "server", "restartCount": 3, **crashed}], has_volume=has_volume)
    scene.wait(1)
    ask(scene, Pods({}, log.encode()), monkeypatch)
    assert scene.wait(1) == ("failed", "container.exited") and scene.shown.reason == f"Container server exited 1{said}"
    assert without_quotes(scene.shown.reason) == "Container server exited 1."


@pytest.mark.django_db
def test_a_service_on_an_earlier_version_has_the_roles_of_the_latest():
    nodes = {"nodes": [{"component": "server", "title": "Server", "workload": "{fullname}"}]}
    service = factories.service(
        factories.organization(), "db", values={"copies": 3}, objects_seen={"leaders": {"db": ["db-1"]}}
    )
    Version.objects.filter(pk=service.version_id).update(definition=nodes, values={"copies": 1})

    def watched() -> WatchedService:
        return records.services_by_cluster([service.cluster_id])[service.cluster_id][0][0]

    assert watched().roles == ()
    latest = factories.package().latest
    role = [{"component": "server", "needs": {"path": "copies"}}, {"component": "added-later"}]
    Version.objects.filter(pk=latest.pk).update(definition={"role": role})
    Package.objects.filter(pk=service.package_id).update(latest=latest)
    assert watched().roles == (roles.WriteRule("db", "server", needs=3),) and watched().leaders == {"db": ["db-1"]}
