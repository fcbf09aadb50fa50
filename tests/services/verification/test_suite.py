"""The conformance suite in memory: what passes, what fails, what is published, and that nothing is left."""

from __future__ import annotations

import json
from collections import defaultdict
from dataclasses import dataclass, field
from itertools import cycle

import pytest
import yaml
from django.utils import timezone

from anywhere.accounts.models import Membership, Role
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.objects import name_of
from anywhere.lib import node_requests
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from catalog.models import Package, Provider
from catalog.publishing.actions import publish_archive
from practice.simulated import STDERR, STDOUT, SimulatedResult
from services.alerting.models import ActiveRule, RuleRound
from services.core.models import Service
from services.verification import errors
from services.verification.operations import disturbances, progress
from services.verification.rules import ledger, volumes
from tests.catalog.archives import chart
from tests.services.backups.jobs import STORAGE, JobCell, post
from tests.services.core.operations import conftest as store
from tests.services.core.operations.conftest import Cell, Killed, due, let_pass, work, world
from tests.services.core.operations.procedures.ring import running
from tests.support import factories

__all__ = ["world"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
SUITE = {"plan": "three", "ledger": {"write": "write", "read": "read"}}
NODE = {"component": "node", "title": "Node", "workload": "{fullname}", "container": "main"}
RULE = {"name": "Down", "expression": 'up{namespace="$namespace", pod=~"$release-[0-9]+"} < 1', "for": "1m"}
UNCONDITIONAL = ["install", "pod", "all", "full", "group"]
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

    def _keep_pods(self, owner):
        name, space = name_of(owner), owner["metadata"]["namespace"]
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
        if name.endswith("-copy"):  # its claims were restored
            return
        self.killed.append(str(number))
        self.seconds += 40 if "slow" in self.flaws else 5
        if "forgetful" in self.flaws:
            self.stored[f"{name}-binding"].discard(min(self.stored[f"{name}-binding"]))
        if "ledger-dies" in self.flaws:
            self.objects = {key: one for key, one in self.objects.items() if key[1] != "Pod" or "ledger" not in key[3]}

    def turn(self, power, node):
        ready = {"type": "Ready", "status": str(power == "on")}
        self.objects["v1", "Node", "", node] = {
            "kind": "Node",
            "metadata": {"name": node},
            "status": {"conditions": [ready]},
        }

    def is_off(self):
        return [name_of(node) for node in self.of("Node") if node["status"]["conditions"][0]["status"] == "False"]

    def _crash(self, namespace, pod, verb):
        if "no-prlimit" in self.flaws:
            return SimulatedResult(1, output=[(STDERR, "No prlimit.\n")])
        if verb == "kill" and "immortal" not in self.flaws:
            (status,) = self.objects["v1", "Pod", namespace, pod]["status"]["containerStatuses"]
            status |= {
                "restartCount": status.get("restartCount", 0) + 1,
                "lastState": {"terminated": {"exitCode": 137}},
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
        if "ledger.sh" not in command:
            return SimulatedResult(output=[(STDOUT, "leader\n" if pod.endswith("-1") else "follower\n")])
        spec, record = self.objects["v1", "Pod", namespace, pod]["spec"], self.records[pod]
        if pod.startswith("former-"):
            is_ended = "keeps-password" not in self.flaws and Operation.objects.filter(kind="rotate", state="succeeded")
            return (
                SimulatedResult(1, output=[(STDERR, "denied\n")])
                if is_ended
                else SimulatedResult(output=[(STDOUT, "1\n")])
            )
        binding = spec["containers"][0].setdefault("binding", spec["volumes"][0].get("secret", {}).get("secretName"))
        numbers = self.stored[binding]
        if "-copy" in binding and "empty-export" not in self.flaws:
            numbers |= self.stored[binding.replace("-copy", "")]
        if command[-1] == "count" and "mute" not in self.flaws and not ("single" in self.flaws and self.is_off()):
            first = next(int(one["value"]) for one in spec["containers"][0]["env"] if one["name"] == "FIRST")
            for number in range(first + len(record), first + len(record) + 3):
                self.seconds += 0.1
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
    for _ in range(150):
        for operation in Operation.objects.filter(state__in=ACTIVE).order_by("-created_at"):
            due(operation)
            try:
                work(operation)
            except Killed:
                continue
        Service.objects.filter(state="present").update(verdict="healthy", objects_seen={"claims": [{"name": "data"}]})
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


def monitor(world):
    Cluster.objects.update(prometheus={"namespace": "monitoring", "service": "prometheus", "port": 9090})
    RuleRound.objects.create(cluster=world.cluster, began_at=timezone.now(), evaluated_at=timezone.now())


def evaluate_rules(world, parent):
    follow_requests(world, parent)
    ActiveRule.objects.all().delete()
    if any(disturbances.MISSING_TAG in str(pod["spec"]) for pod in world.cell.of("Pod")):
        ActiveRule.objects.create(service=Service.objects.get(state="present"), rule="Down", since=timezone.now())


def test_a_sound_package_passes_every_check_and_its_card_says_so(world, storage):
    publish(world, "0.9.0", **EVERYTHING)
    publish(world, **EVERYTHING, volumeBackups=[{"note": "Functions are not backed up."}])
    monitor(world)
    parent, checks = run_suite(world, evaluate_rules, lose_node=True)
    assert (parent.state, having(checks, "passed")) == ("succeeded", list(checks)), parent.result["report"]
    assert all(check["acknowledged"] and check["lost"] == 0 for check in checks.values())
    assert (checks["pod"]["pause_seconds"], world.cell.killed[:4]) == (5.1, ["1", "0", "1", "2"])
    (avoiding,) = (job["affinity"] for job in world.cell.jobs if "NotIn" in str(job.get("affinity")))
    assert "['n1']" in str(avoiding) and not world.cell.is_off()
    (card,) = factories.client(world.owner).get("/api/v1/catalog/packages/?q=ring").json()["results"]
    assert card["conformance"]["promises"] == ["Survives a node", "Restores", "Rotates passwords"]
    assert card["conformance"]["caveats"] == ["Functions are not backed up."]
    assert shown(world, "ring/?version=0.9.0") is None
    publish(world, "1.1.0")
    assert shown(world) is None


def test_what_cannot_be_checked_says_why_and_promises_nothing(world):
    publish(world, monitoring=EVERYTHING["monitoring"])
    del world.cell.objects["v1", "Node", "", "n1"]
    world.cell.flaws = {"slow"}
    parent, checks = run_suite(world, lose_node=True)
    assert (parent.state, having(checks, "passed")) == ("succeeded", [*UNCONDITIONAL, "out", "grow"])
    reasons = [checks[name]["detail"] for name in ("backup", "restore", "node", "in", "alert", "upgrade")]
    assert reasons == [
        errors.NO_STORAGE, errors.NO_BACKUP, errors.ONE_NODE, "Data would be lost.", errors.NO_MONITORING,
        errors.NO_PREVIOUS,
    ]  # fmt: skip
    assert shown(world)["promises"] == [] and "120 s" in shown(world)["caveats"][0]


@pytest.mark.parametrize(
    ("flaw", "failing", "code"),
    [
        ("mute", "install", "no_writes"),
        ("invents", "install", "never_written"),
        ("empty-export", "restore", "writes_lost"),
        ("keeps-password", "rotate", "not_rotated"),
        ("forgetful", "pod", "writes_lost"),
        ("ledger-dies", "pod", "ledger_lost"),
        ("single", "node", "no_writes"),
        ("torn-when-full", "full", "no_writes"),
        ("wants-privacy", "group", "no_writes"),
        ("blind", "alert", "no_alert"),
    ],
)
def test_a_flaw_fails_its_check(world, storage, flaw, failing, code):
    publish(world, **EVERYTHING)
    monitor(world)
    world.cell.flaws = {flaw}
    parent, checks = run_suite(world, lose_node=True)
    assert (parent.state, having(checks, "failed")) == ("failed", [failing]), parent.result["report"]
    assert f"[conformance.{code}]" in parent.result["report"] and not world.cell.is_off()
    assert checks["upgrade"]["detail"] == errors.AFTER_FAILURE
    assert checks[failing]["title"] in shown(world)["caveats"][0]
    assert world.cell.applied[0]["auth"]["password"] not in str(parent.result)


@pytest.mark.parametrize(("flaw", "why"), [("no-prlimit", "No prlimit."), ("immortal", "It went on running.")])
def test_a_server_that_has_not_crashed_is_no_pass(world, flaw, why):
    publish(world)
    world.cell.flaws = {flaw}
    _, checks = run_suite(world)
    found = {(checks[name]["outcome"], checks[name]["detail"]) for name in ("pod", "all")}
    assert found == {("not_checked", errors.not_killed("main", why))}


def test_a_folder_on_the_disk_of_a_node_is_not_filled(world):
    publish(world)
    world.cell.flaws = {"node-disk"}
    _, checks = run_suite(world)
    assert (checks["full"]["outcome"], checks["full"]["detail"]) == ("not_checked", volumes.SHARED)
    assert world.cell.volume_verbs == ["inspect", "share"]


def test_a_result_from_before_a_check_existed_still_shows(world):
    version = publish(world)
    run_suite(world)
    version.refresh_from_db()
    version.conformance["checks"] = [one for one in version.conformance["checks"] if one["name"] in ("install", "pod")]
    version.save()
    assert [one["title"] for one in shown(world)["checks"]] == ["Install", "Kill a pod"]


def test_a_package_fails_that_loses_its_data_when_it_grows(world):
    publish(world)
    world.cell.flaws = {"grows-empty"}
    _, checks = run_suite(world)
    assert having(checks, "failed") == ["grow"] and checks["grow"]["lost"] > 0


def test_the_previous_version_is_installed_without_the_values_that_are_new(world):
    def files(**tuning):
        schema = json.loads(store.SCHEMA)
        schema["properties"]["tuning"] = {"properties": {key: {} for key in tuning}, "additionalProperties": False}
        return {"values.schema.json": json.dumps(schema), "values.yaml": f"{store.VALUES}\ntuning: {tuning}\n"}

    publish(world, "0.9.0", files=files(old=1))
    publish(world, files=files(old=1, new=1), conformance=SUITE | {"values": {"tuning": {"old": 2, "new": 2}}})
    _, checks = run_suite(world)
    assert checks["upgrade"]["outcome"] == "passed"
    applied = [values["tuning"] for values in world.cell.applied]
    assert applied[0] == {"old": 2, "new": 2} and {"old": 2} in applied


@pytest.mark.parametrize(("declared", "seconds"), [({}, "10"), ({"silenceSeconds": 60}, "60")])
def test_a_package_says_how_long_its_writer_may_be_silent(world, declared, seconds):
    publish(world, conformance=SUITE | {"ledger": SUITE["ledger"] | declared})
    world.cell.flaws = {"mute"}
    run_suite(world)
    assert {"name": "SILENCE", "value": seconds} in world.cell.jobs[0]["containers"][0]["env"]


def test_a_growth_that_the_package_refuses_is_not_checked(world):
    publish(world, scaling=[], guards=[{"path": "replicas", "rule": "no-change", "reason": "Fixed.", "way": "Copy."}])
    _, checks = run_suite(world)
    assert (checks["grow"]["outcome"], checks["grow"]["detail"]) == ("not_checked", errors.GROWTH_REFUSED)


@pytest.mark.parametrize(("flaws", "outcome"), [(set(), "passed"), ({"empty-export"}, "failed")])
def test_only_the_count_is_compared_where_backups_leave_the_ledger_out(world, storage, flaws, outcome):
    publish(world, conformance={**SUITE, "backedUp": False}, drill=[{"count": "count", "unit": "queues"}])
    world.cell.flaws = flaws
    _, checks = run_suite(world)
    assert (checks["restore"]["outcome"], shown(world)["caveats"][-1]) == (outcome, errors.DATA_LEFT_OUT)


@pytest.mark.parametrize(("asked", "why"), [(False, errors.NODE_NOT_REQUESTED), (True, errors.NODE_STAYED_ON)])
def test_a_node_that_stays_on_is_no_pass(world, asked, why):
    publish(world)
    _, checks = run_suite(world, lambda _, parent: let_pass(parent, 600 * asked), lose_node=asked)
    assert (checks["node"]["outcome"], checks["node"]["detail"]) == ("not_checked", why)


@pytest.mark.parametrize("check", ["backup", "rotate", "node"])
def test_a_cancelled_suite_leaves_and_publishes_nothing(world, storage, check):
    def cancel(_, parent):
        if any(step["name"].endswith(check) and step["state"] == "running" for step in parent.steps):
            operations.cancel(parent)

    publish(world, **EVERYTHING)
    parent, checks = run_suite(world, cancel, lose_node=True)
    assert (parent.state, parent.error["detail"], checks) == ("cancelled", errors.REMOVED, {})


def test_a_suite_whose_workers_are_killed_goes_on_and_kills_no_pod_twice(world):
    calls, deaths = cycle([3, 6, 9, 12, 15, 20]), []

    def die():
        if Operation.objects.filter(parent__isnull=False, state__in=ACTIVE).exists():  # only the suite's own worker
            return world.cell.plan(2, die)
        deaths.append(True)
        raise Killed

    def kill(world, parent):
        follow_requests(world, parent)
        world.cell.plan(next(calls), die)

    publish(world, role=EVERYTHING["role"], scaling=[])
    parent, checks = run_suite(world, kill, lose_node=True)
    assert (parent.state, having(checks, "passed")) == (
        "succeeded",
        ["install", "pod", "all", "node", "full", "group", "grow"],
    )
    assert sorted(world.cell.killed) == ["0", "0", "1", "1", "1", "2", "2"] and len(deaths) > 5


def test_only_an_owner_of_the_provider_publishes(world):
    publish(world)
    Membership.objects.filter(user=world.owner).update(role=Role.MEMBER)
    assert (
        request(world, publish=True).json()["detail"]
        == errors.not_the_provider(Package.objects.get(name="ring").reference).detail
    )
    Membership.objects.filter(user=world.owner).update(role=Role.VIEWER)
    assert request(world).status_code == 403
    Membership.objects.filter(user=world.owner).update(role=Role.OWNER)
    Package.objects.update(listing="public")
    for owner in (world.owner, factories.user()):  # their other organization, and a stranger's
        Provider.objects.update(organization=factories.organization(owner=owner))
        assert request(world, publish=True).json()["code"] == "verification.not_possible"
    assert request(world).status_code == 202


def test_a_run_publishes_nothing_unless_it_is_asked_to(world):
    publish(world)
    _, checks = run_suite(world, publish=False)
    assert checks == {}


def test_a_file_in_an_uploaded_chart_is_no_result(world):
    publish(world)
    parent, _ = run_suite(world)
    (result,) = parent.result["conformance"]
    other = factories.provider(world.organization)
    assert publish(world, provider=other, files={"conformance.json": str(result).replace("'", '"')}).conformance is None


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"packages": []}, "packages"),
        ({"conformance": False, "publish": True}, "publish"),
        ({"conformance": False, "lose_node": True}, "lose_node"),
        ({"packages": ["ring", "store"], "version": "1.0.0"}, "version"),
    ],
)
def test_an_option_without_effect_is_refused(world, body, field):
    assert request(world, **body).json()["fields"].keys() == {field}


def test_a_package_without_a_ledger_is_refused(world):
    assert request(world, packages=["store"]).json()["detail"] == errors.no_suite("store", "1.0.0").detail
