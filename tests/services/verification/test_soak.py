"""The soak in memory: its steps, what fails it, and what it tells then."""

from __future__ import annotations

from collections import Counter
from datetime import timedelta

import pytest
import yaml
from django.utils import timezone

from anywhere.kubernetes.objects import name_of
from anywhere.operations.models import Operation
from services.core.models import Service
from services.verification import errors
from services.verification.models import PackageVerification
from services.verification.rules import soaks
from tests.services.core.operations.conftest import VALUES, let_pass, world
from tests.services.verification.ledgers import (
    EVERYTHING,
    SUITE,
    _short_waits,
    cell,
    follow_requests,
    publish,
    request,
    run_suite,
    storage,
)
from tests.support import factories

__all__ = ["_short_waits", "cell", "storage", "world"]
ALL = [
    "switch",
    "rotate",
    "renew",
    "out",
    "in",
    "restart",
    "suspend",
    "backup",
    "restore",
    "pod",
    "all",
    "drain",
    "node",
]
SWITCH = {
    "name": "switch-over",
    "title": "Switch",
    "summary": "Switches.",
    "steps": [{"title": "Switch", "pods": "one", "command": ["switch"]}],
}


def drawn(possible, steps, seed):
    return [soaks.transition_of(part) for part in soaks.parts(possible, steps, seed)[2:-3]]


def test_a_seed_always_gives_the_same_steps():
    assert drawn(ALL, 6, 7) == drawn(ALL, 30, 7)[:6] == ["pod", "all", "backup", "drain", "out", "in"]
    assert drawn(ALL, 6, 8) != drawn(ALL, 6, 7)


@pytest.mark.parametrize("seed", range(5))
def test_a_round_has_every_transition_twice_and_takes_no_node_from_a_scaled_service(seed):
    steps = drawn(ALL, 26, seed)
    assert min(Counter(steps)[name] for name in ALL if name not in ("out", "in")) >= 2
    marks = "".join({"out": "(", "in": ")", "drain": "n", "node": "n"}.get(name, "") for name in drawn(ALL, 100, seed))
    assert set(marks.replace("()", "").removesuffix("(")) == {"n"}


def test_what_cannot_scale_in_scales_out_once():
    assert drawn(["out", "pod"], 20, 1).count("out") == 1


def test_a_package_goes_only_through_what_it_declares():
    assert soaks.transitions({}, {}, has_nodes=False) == ["restart", "suspend", "backup", "restore", "pod", "all"]
    tls = {"tls": {"enabled": True, "hosts": []}}
    assert soaks.transitions({**EVERYTHING, "procedures": [SWITCH]}, tls, has_nodes=True) == ALL


def seed_for(*steps, values=None):
    """Return a seed whose soak begins with these steps, of a package that declares EVERYTHING."""
    possible = soaks.transitions(EVERYTHING, values or {}, has_nodes=True)
    return next(seed for seed in range(10_000) if drawn(possible, len(steps), seed) == list(steps))


@pytest.mark.release("commands")
@pytest.mark.django_db(transaction=True)
class TestRun:
    def test_a_sound_package_passes_each_step_twice_and_nothing_is_published(self, world, storage):
        publish(world, "0.9.0", **EVERYTHING, procedures=[SWITCH])
        publish(world, **EVERYTHING, procedures=[SWITCH])
        parent, published = run_suite(world, soak=24, seed=0, lose_node=True, publish=False)
        (soak,) = parent.result["soak"]
        assert (parent.state, {step["outcome"] for step in soak["steps"]}) == ("succeeded", {"passed"}), parent.result[
            "report"
        ]
        assert (soak["seed"], published, PackageVerification.objects.count()) == (0, {}, 0)
        steps, kinds = (
            Counter(step["name"] for step in soak["steps"]),
            Counter(parent.children.values_list("kind", flat=True)),
        )
        assert [kinds[kind] for kind in ("rotate", "procedure", "restart", "resume")] == [
            steps[name] for name in ("rotate", "switch", "restart", "suspend")
        ]
        assert (kinds["install"], kinds["back_up"], kinds["change"]) == (
            1 + steps["restore"],
            steps["backup"] + steps["restore"],
            1,
        )
        assert steps["restore"] >= 2 and {"drain", "uncordon", "off"} <= set(world.cell.turned)

    @pytest.mark.parametrize(
        ("flaw", "steps", "code"),
        [
            ("password-returns", ("rotate", "restart"), "not_rotated"),
            ("empty-export", ("backup", "restore"), "writes_lost"),
            ("sleepless", ("suspend",), "other_verdict"),
            ("blocks-drains", ("drain",), "not_drained"),
        ],
    )
    def test_a_flaw_fails_its_step_and_the_error_says_how_to_repeat_it(self, world, storage, flaw, steps, code):
        def slowly(world, parent):
            follow_requests(world, parent)
            let_pass(parent, 600 * ("drain" in world.cell.turned))

        publish(world, **EVERYTHING)
        world.cell.flaws = {flaw}
        parent, _ = run_suite(world, slowly, soak=5, seed=(seed := seed_for(*steps)), lose_node=True, publish=False)
        titles = ", ".join(soaks.TITLES[name].lower() for name in steps)
        assert parent.error["detail"].endswith(f"[conformance.{code}] Seed {seed}, steps: {titles}."), parent.result[
            "report"
        ]
        assert not any(node["spec"]["unschedulable"] for node in world.cell.of("Node"))

    @pytest.mark.parametrize(("told", "state"), [("healthy", "failed"), ("failed", "succeeded")])
    def test_a_long_pause_fails_a_step_unless_the_portal_has_told_it(self, world, told, state):
        def watch(world, parent):
            for service in Service.objects.all():
                service.sightings.create(kind="health", reason=told, at=timezone.now() + timedelta(minutes=1))

        publish(world, **EVERYTHING)
        world.cell.flaws = {"stalls"}
        parent, _ = run_suite(world, watch, soak=1, seed=seed_for("restart"), lose_node=True, publish=False)
        assert parent.state == state, parent.result["report"]
        assert ("could not write for 100 seconds" in parent.result["report"]) == (state == "failed")

    @pytest.mark.parametrize(("first", "kinds"), [("out", ["suspend", "install"]), ("pod", ["install"])])
    def test_a_service_that_is_scaled_out_makes_room_for_its_copy(self, world, storage, first, kinds):
        publish(world, **EVERYTHING)
        parent, _ = run_suite(world, soak=2, seed=seed_for(first, "restore"), lose_node=True, publish=False)
        assert parent.state == "succeeded", parent.result["report"]
        made = parent.children.filter(kind__in=("suspend", "install")).order_by("created_at")
        assert [child.kind for child in made][1:] == kinds

    def test_a_service_from_a_version_without_tls_gets_it_before_its_renewal(self, world):
        def sign(world, parent):
            for service in Service.objects.filter(values__tls__enabled=True):
                hosts = service.values["tls"].get("hosts", ())
                for pod in world.cell.of("Pod"):
                    world.cell.logs[service.namespace, name_of(pod)] = [f"DNS:{host}" for host in hosts]

        values = yaml.safe_load(VALUES) | {"users": [], "logins": {}, "tls": {"enabled": False, "hosts": []}}
        values["auth"] |= {"username": "app", "loginPasswords": ""}
        publish(world, "0.9.0", **EVERYTHING)
        publish(world, files={"values.yaml": yaml.safe_dump(values)}, defaults={"tls": {"enabled": True}}, **EVERYTHING)
        seed = seed_for("renew", "renew", values={"tls": {"enabled": True, "hosts": []}})
        parent, _ = run_suite(world, sign, soak=2, seed=seed, lose_node=True, publish=False)
        assert {step["outcome"] for step in parent.result["soak"][0]["steps"]} == {"passed"}, parent.result["report"]
        assert parent.children.filter(kind="change").count() == 4  # the upgrade, TLS and two renewals

    def test_a_node_stays_on_that_has_two_members_of_any_role(self, world):
        def with_voters(request, render=world.cell.render):
            objects = render(request)
            servers = next(obj for obj in objects if obj["kind"] == "StatefulSet")
            meta = servers["metadata"] | {"name": f"{request.release}-voter"}
            return [*objects, servers | {"metadata": meta, "spec": servers["spec"] | {"replicas": 4}}]

        world.cell.render = with_voters
        voters = {"component": "voter", "workload": "{fullname}-voter", "needs": "majority"}
        publish(world, **EVERYTHING | {"role": [*EVERYTHING["role"], voters]})
        parent, _ = run_suite(world, soak=1, seed=seed_for("node"), lose_node=True, publish=False)
        assert parent.result["soak"][0]["steps"][2]["detail"] == errors.SHARED_NODE
        assert "off" not in world.cell.turned

    @pytest.mark.parametrize(("api", "kind"), [("v1", "Secret"), ("coordination.k8s.io/v1", "Lease")])
    def test_what_is_left_of_the_soak_fails_it(self, world, api, kind):
        def litter(world, parent):
            if parent.steps[0]["state"] == "done":
                meta = {"name": "litter", "namespace": "anywhere-verify"}
                world.cell.put({"apiVersion": api, "kind": kind, "metadata": meta})

        publish(world, **EVERYTHING)
        parent, _ = run_suite(world, litter, soak=1, seed=seed_for("suspend"), lose_node=True, publish=False)
        assert f"Objects are left over. {kind} litter. [conformance.left_over]" in parent.error["detail"]

    @pytest.mark.parametrize(
        ("flaw", "line"), [("keeps-slot", "slot server_3"), ("mute-leftovers", "It ended with exit code 2"), ("", "")]
    )
    def test_what_is_left_in_a_server_fails_it(self, world, flaw, line):
        leftovers = {"container": "main", "command": ["leftovers"]}
        publish(world, **EVERYTHING, conformance=SUITE | {"leftovers": leftovers})
        world.cell.flaws = {flaw}
        parent, _ = run_suite(world, soak=1, seed=seed_for("restart"), lose_node=True, publish=False)
        assert parent.state == ("failed" if flaw else "succeeded"), parent.result["report"]
        assert not flaw or f"-2: {line}" in parent.error["detail"]

    @pytest.mark.parametrize(("step", "failing"), [("backup", "inside"), ("restore", "restore")])
    def test_a_lock_in_the_backup_storage_fails_it(self, world, storage, step, failing):
        publish(world, **EVERYTHING)
        world.cell.output = [*world.cell.output, "lock 5d2f"]
        parent, _ = run_suite(world, soak=1, seed=seed_for(step), lose_node=True, publish=False)
        assert [one["name"] for one in parent.result["soak"][0]["steps"] if one["outcome"] == "failed"] == [failing]
        assert "-0: lock 5d2f" in parent.error["detail"]
        assert not Service.objects.filter(state="present")

    def test_an_operation_that_still_locks_a_removed_service_fails_it(self, world):
        def lock(world, parent):
            """Queue an operation so old that a worker takes it only after the soak has looked."""
            for service in Service.objects.filter(operation__kind="uninstall"):
                subject = {"subject_type": "upkeep", "subject_id": service.pk, "subject_name": "ring"}
                queued = factories.operation(world.organization, "probe", state="queued", **subject)
                Operation.objects.filter(pk=queued.pk).update(created_at=parent.created_at - timedelta(days=1))

        publish(world, **EVERYTHING)
        parent, _ = run_suite(world, lock, soak=1, seed=seed_for("suspend"), lose_node=True, publish=False)
        assert "Objects are left over. Operation probe ring. [conformance.left_over]" in parent.error["detail"]

    def test_a_soak_without_a_seed_tells_the_one_that_it_got(self, world):
        publish(world)
        operation = Operation.objects.get(pk=request(world, soak=3).json()["id"])
        assert operation.summary == f"Soak test with seed {operation.input['seed']}: Store"

    @pytest.mark.parametrize(
        ("body", "field"),
        [
            ({"soak": 0}, "soak"),
            ({"soak": 101}, "soak"),
            ({"soak": 1, "conformance": False}, "soak"),
            ({"seed": 1}, "seed"),
            ({"soak": 1, "publish": True}, "publish"),
        ],
    )
    def test_an_option_without_effect_is_refused(self, world, body, field):
        assert request(world, **body).json()["fields"].keys() == {field}
