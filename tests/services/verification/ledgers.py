"""A cluster and a package for the conformance suite in memory, and the loop that runs it."""

from __future__ import annotations

import re
from collections import defaultdict
from dataclasses import dataclass, field

import pytest
import yaml

from anywhere.kubernetes.objects import name_of
from anywhere.lib import node_requests
from anywhere.operations.models import ACTIVE, Operation
from catalog.publishing.actions import publish_archive
from practice.simulated import STDERR, STDOUT, SimulatedResult
from services.core.models import Service
from services.verification.operations import progress
from services.verification.rules import ledger
from tests.catalog.archives import chart
from tests.services.backups.jobs import STORAGE, JobCell, post
from tests.services.core.operations import conftest as store
from tests.services.core.operations.conftest import Cell, Killed, due, let_pass, work
from tests.services.core.operations.procedures.ring import running
from tests.support import factories

RESTORED = re.compile(r"-r[0-9]+\b")
SUITE = {"plan": "three", "ledger": {"write": "write", "read": "read"}}
NODE = {"component": "node", "title": "Node", "workload": "{fullname}", "container": "main"}
RULE = {"name": "Down", "expression": 'up{namespace="$namespace", pod=~"$release-[0-9]+"} < 1', "for": "1m"}
EVERYTHING = {
    "scaling": [{**yaml.safe_load(store.PACKAGE)["scaling"][0], "in": "free"}],
    "role": [{"component": "node", "leader": {"is": "leader"}}],
    "users": {"access": {"write": {}}},
    "monitoring": {"alerts": "monitoring/alerts.yaml", "dashboard": "monitoring/dashboard.yaml"},
}


@dataclass
class LedgerCell(JobCell):
    """A cluster of two nodes whose pods come back, with servers that keep what the ledger writes."""

    stored: dict[str, set[int]] = field(default_factory=lambda: defaultdict(set))  # by binding
    records: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))  # by pod
    flaws: set[str] = field(default_factory=set)
    killed: list[str] = field(default_factory=list)
    volume_verbs: list[str] = field(default_factory=list)
    turned: list[str] = field(default_factory=list)
    seconds: float = 0

    def put(self, obj):
        if obj["kind"] == "Pod":
            return Cell.put(self, obj)
        if obj["kind"] != "Job" or ledger.LABEL not in obj["metadata"]["labels"]:
            return super().put(obj)
        meta, spec = obj["metadata"], obj["spec"]["template"]["spec"]
        pod = running(meta["name"], meta["namespace"], "")
        pod["metadata"]["labels"] = {"batch.kubernetes.io/job-name": meta["name"]}
        if meta["name"].startswith("count-"):
            is_short = "empty-export" in self.flaws and "-copy" in str(spec)
            self.logs[meta["namespace"], meta["name"]] = ["1" if is_short else "2"]
            pod["status"] = {"containerStatuses": [{"name": "service", "state": {"terminated": {"exitCode": 0}}}]}
        self.jobs.append(spec)
        Cell.put(self, {**pod, "spec": spec})
        return Cell.put(self, obj)

    def called(self, verb, what):
        super().called(verb, what)
        if verb == "list":
            for owner in self.of("StatefulSet"):
                self._keep_pods(owner)
            self._collect_garbage()

    def _collect_garbage(self):
        owners = {name_of(owner) for owner in (*self.of("Job"), *self.of("StatefulSet"))}
        for key in [
            key for key in self.objects if key[1] == "Pod" and not {key[3], key[3].rpartition("-")[0]} & owners
        ]:
            del self.objects[key]
        for key in [key for key in self.objects if key[1] == "Secret"]:
            if {one["name"] for one in self.objects[key]["metadata"].get("ownerReferences", ())} - owners:
                del self.objects[key]

    def _keep_pods(self, owner):
        name, space = name_of(owner), owner["metadata"]["namespace"]
        for number in range(owner["spec"]["replicas"], 9):
            self.objects.pop(("v1", "Pod", space, f"{name}-{number}"), None)
        for number in range(owner["spec"]["replicas"]):
            if ("v1", "Pod", space, f"{name}-{number}") not in self.objects:
                pod = running(f"{name}-{number}", space, owner["metadata"]["uid"])
                pod["metadata"]["labels"] = owner["metadata"]["labels"]
                pod["spec"]["nodeName"] = f"n{number % 2}"
                claimed = {"claimName": f"data-{name}-{number}"}
                pod["spec"]["volumes"] = [{"name": "d", "persistentVolumeClaim": claimed}]
                pod["spec"]["containers"][0]["volumeMounts"] = [{"name": "d"}]
                Cell.put(self, pod)
                if (claim := ("v1", "PersistentVolumeClaim", space, f"data-{name}-{number}")) in self.objects:
                    self._was_killed(name, number)
                else:
                    if number and name.endswith("-grow") and "grows-empty" in self.flaws:
                        self.stored[f"{name}-binding"].clear()
                    spec = {"resources": {"requests": {"storage": "1Gi"}}}
                    meta = {"name": claim[3], "namespace": space, "labels": owner["metadata"]["labels"]}
                    Cell.put(self, {"apiVersion": "v1", "kind": claim[1], "metadata": meta, "spec": spec})
                    self.objects[claim]["status"] = {"phase": "Bound", "capacity": {"storage": "1Gi"}}

    def _was_killed(self, name, number):
        if name.endswith("-copy") or (RESTORED.search(name) and isinstance(number, int)):  # its claims were restored
            return
        self.killed.append(str(number))
        self.seconds += 40 if "slow" in self.flaws else 5
        if "forgetful" in self.flaws:
            self.stored[f"{name}-binding"].discard(min(self.stored[f"{name}-binding"]))
        if "ledger-dies" in self.flaws:
            self.objects = {key: one for key, one in self.objects.items() if key[1] != "Pod" or "ledger" not in key[3]}

    def turn(self, power, node):
        self.turned.append(power)
        if power == "drain" and "blocks-drains" not in self.flaws:
            for pod in self.of("Pod"):
                pod["spec"]["nodeName"] = "n2" if pod["spec"].get("nodeName") == node else pod["spec"].get("nodeName")
        ready = {"type": "Ready", "status": str(power != "off")}
        self.objects["v1", "Node", "", node] = {
            "kind": "Node",
            "metadata": {"name": node},
            "spec": {"unschedulable": power == "drain"},
            "status": {"conditions": [ready]},
        }

    def is_off(self):
        return [name_of(node) for node in self.of("Node") if node["status"]["conditions"][0]["status"] == "False"]

    def _crash(self, namespace, pod, verb):
        if verb == "kill" and "immortal" not in self.flaws:
            (status,) = self.objects["v1", "Pod", namespace, pod]["status"]["containerStatuses"]
            status |= {
                "restartCount": status.get("restartCount", 0) + 1,
                "lastState": {"terminated": {"exitCode": 0 if "graceful" in self.flaws else 137}},
            }
            self._was_killed(*pod.rsplit("-", 1))
        return SimulatedResult(output=[(STDOUT, "first\n")])

    def _on_volume(self, verb):
        self.volume_verbs.append(verb)
        if (verb, True) in (("fill", "torn-when-full" in self.flaws), ("share", "wants-privacy" in self.flaws)):
            self.flaws.add("mute")
        root = "/var/volumes/data" if "node-disk" in self.flaws else "/"
        inspected = f"/dev/sdb 996780 24 980372 1% /data\n9 8 8:16 {root} /data rw - ext4 /dev/sdb rw\n"
        return {"inspect": inspected, "fill": "", "state": "full\n", "share": "7\n"}[verb]

    def _run(self, namespace, pod, command):
        if "crash.sh" in command:
            return self._crash(namespace, pod, command[4])
        if "volume.sh" in command:
            return SimulatedResult(output=[(STDOUT, self._on_volume(command[4]))])
        if "leftovers" in command:
            printed = [(STDOUT, "slot server_3\n")] if "keeps-slot" in self.flaws else []
            return SimulatedResult(2 if "mute-leftovers" in self.flaws else 0, output=printed)
        if "ledger.sh" not in command:
            return SimulatedResult(output=[(STDOUT, "leader\n" if pod.endswith("-1") else "follower\n")])
        spec, record = self.objects["v1", "Pod", namespace, pod]["spec"], self.records[pod]
        if pod.startswith("former-"):
            rotations = Operation.objects.filter(kind="rotate", state="succeeded").count()
            is_older = spec.setdefault("rotations", rotations) < rotations or pod.startswith(("former-0-", "former-1-"))
            is_ended = is_older and "keeps-password" not in self.flaws
            if "password-returns" in self.flaws and Operation.objects.filter(kind="restart"):
                is_ended = False
            return (
                SimulatedResult(1, output=[(STDERR, "denied\n")])
                if is_ended
                else SimulatedResult(output=[(STDOUT, "1\n")])
            )
        binding = spec["containers"][0].setdefault("binding", spec["volumes"][0].get("secret", {}).get("secretName"))
        numbers = self.stored[binding]
        if "-copy" in binding and "empty-export" not in self.flaws:
            numbers |= self.stored[binding.replace("-copy", "")]
        if RESTORED.search(binding) and not numbers and "empty-export" not in self.flaws:
            numbers.update(*self.stored.values())
        is_stopped = Service.objects.filter(state="present", suspension="suspended") and "sleepless" not in self.flaws
        is_down = is_stopped or "mute" in self.flaws or ("single" in self.flaws and self.is_off())
        if command[-1] == "count" and not is_down:
            first = next(int(one["value"]) for one in spec["containers"][0]["env"] if one["name"] == "FIRST")
            for number in range(first + len(record), first + len(record) + 3):
                self.seconds += 100 if "stalls" in self.flaws else 0.1
                numbers.add(number)
                record.append(f"{self.seconds:.2f} {number}")
        if "invents" in self.flaws:
            numbers = numbers | set(range(1, 20001))
        password = Service.objects.get(name=binding.removesuffix("-binding")).secrets["auth.password"]
        lines = {"count": [len(record)], "stop": record, "read": numbers, "errors": [f"refused {password}"]}[
            command[-1]
        ]
        return SimulatedResult(output=[(STDOUT, "".join(f"{line}\n" for line in lines))])


@pytest.fixture
def cell():
    def render(request):
        meta = {"name": request.release, "namespace": request.namespace}
        spec = {"selector": {"app.kubernetes.io/instance": request.release}, "ports": [{"port": 1}]}
        return [*store.render(request), {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": spec}]

    made = LedgerCell(render=render)
    for node in ("n0", "n1"):
        made.turn("on", node)
    return made


def publish(world, version="1.0.0", provider=None, files=(), **declared):
    package = yaml.safe_load(store.PACKAGE) | {"conformance": SUITE, "nodes": [{**NODE, "role": {"command": ["role"]}}]}
    package["probe"] = [{"command": ["ask"]}]
    package["plans"].append({"name": "three", "title": "Three", "summary": "Three.", "values": "plans/three.yaml"})
    values = yaml.safe_load(store.VALUES) | {"users": [], "logins": {}}
    values["auth"] |= {"username": "app", "loginPasswords": ""}
    rule = {**RULE, "severity": "critical", "summary": "A server is down.", "help": "Look at its log."}
    queries = [{"expression": RULE["expression"], "label": "Up"}]
    panel = {"title": "Up", "kind": "stat", "unit": "count", "queries": queries}
    every = {
        "package.yaml": yaml.safe_dump(package | declared), "values.yaml": yaml.safe_dump(values),
        "values.schema.json": store.SCHEMA, "templates/deployment.yaml": store.TEMPLATE,
        "plans/small.yaml": "replicas: 1\n", "plans/three.yaml": "replicas: 3\n",
        "monitoring/alerts.yaml": yaml.safe_dump({"alerts": [rule]}),
        "monitoring/dashboard.yaml": yaml.safe_dump({"panels": [panel]}), **dict(files),
    }  # fmt: skip
    metadata = store.CHART.replace("store", "ring").replace("1.0.0", version)
    return publish_archive(provider or world.version.package.provider, chart(every, "ring", metadata))


@pytest.fixture(autouse=True)
def _short_waits(monkeypatch):
    monkeypatch.setattr(progress, "HOLD_SECONDS", 0)


@pytest.fixture
def storage(world):
    assert post(world, f"organizations/{world.organization.slug}/backup-storage/", STORAGE).status_code == 200


def request(world, **body):
    return post(world, f"clusters/{world.cluster.pk}/verify/", {"packages": ["ring"], "conformance": True, **body})


def follow_requests(world, parent):
    for step in parent.steps:
        if asked := node_requests.parse(step["detail"]):
            world.cell.turn(*asked)


def run_suite(world, meanwhile=follow_requests, **body):
    """Run the suite as workers and the watcher would, a minute for each of its waits; return it and its checks."""
    response = request(world, **{"publish": True, **body})
    assert response.status_code == 202, response.content
    parent = Operation.objects.get(pk=response.json()["id"])
    for _ in range(300):
        for operation in Operation.objects.filter(state__in=ACTIVE).order_by("-created_at"):
            due(operation)
            try:
                work(operation)
            except Killed:
                continue
        Service.objects.filter(state="present").update(verdict="healthy", objects_seen={"claims": [{"name": "data"}]})
        Service.objects.filter(suspension="suspended").update(verdict="suspended")
        parent.refresh_from_db()
        if parent.state not in ACTIVE:
            assert not Service.objects.filter(state="present")
            assert not world.cell.of("StatefulSet") and not world.cell.of("Job")
            return parent, {one["name"]: one for one in (shown(world) or {"checks": []})["checks"]}
        let_pass(parent, 50)
        meanwhile(world, parent)
    raise AssertionError(parent.steps)


def shown(world, address="ring/"):
    return factories.client(world.owner).get(f"/api/v1/catalog/packages/{address}").json()["conformance"]


def having(checks, outcome):
    return [name for name, check in checks.items() if check["outcome"] == outcome]
