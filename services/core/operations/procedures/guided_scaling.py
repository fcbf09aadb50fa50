"""Guided scaling: runs the package's commands before pods are removed and after they are added or removed, in rounds.

Nothing is removed before its commands have succeeded. Progress is stored as the operation's steps, so that another
worker resumes where a lost worker stopped, and a later operation finishes what a failed operation left undone.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.helm.gateway import Release
from anywhere.helm.storage import CLAIM
from anywhere.kubernetes.errors import NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.kinds import ROLLED_OUT
from anywhere.operations.run import Run
from catalog.rules.values import find
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.procedures import commands
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership, recovery
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.rendering import template
from services.core.rules.apply import upgrades
from services.core.rules.procedures import rounds as rules
from services.core.rules.procedures.commands import CommandContext, tasks, workloads
from services.core.rules.procedures.rounds import LiveWorkload, Round
from services.core.rules.values import conditions
from services.core.selectors import effective_values

POD_DELETION_SECONDS = 120.0  # in addition to the pods' termination grace period
CLAIM_DELETION_SECONDS = 60.0
RETRY = {"action": "retry", "title": "Retry", "detail": "Runs the command again and continues from there."}
POD_DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"


def plan_rounds(
    run: Run,
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    newest: Release | None,
    rendered: Sequence[Object] | None,
) -> None:
    """Plan the rounds once per operation; they are saved in the checkpoint and shown as steps."""
    if "rounds" in run.checkpoint or newest is None:
        return
    now, goal = _current_and_desired_sizes(service, wanted, gateways, rendered)
    planned = [_with_claim_uids(gateways, service, one) for one in _rounds_for_sizes(service, wanted, now, goal)]
    sized = [*_unfinished_rounds(run, now, goal), *planned]
    found = [*sized, *_upgrade_rounds(service, wanted, gateways, changes_size=bool(sized))]
    if not found:
        return
    if any(one.first or one.then for one in found):
        commands.check_exec_permission(run, gateways, service.namespace)
    run.save_checkpoint(rounds=[one.as_dict() for one in found])


def _with_claim_uids(gateways: Gateways, service: Service, one: Round) -> Round:
    found = [gateways.kubernetes.find(Ref.named(CLAIM, name, service.namespace)) for name in one.claims]
    return replace(one, claim_uids={claim["metadata"]["name"]: claim["metadata"]["uid"] for claim in found if claim})


def claims_to_delete(
    service: Service, wanted: DesiredRelease, gateways: Gateways, rendered: Sequence[Object]
) -> list[tuple[str, str]]:
    """Return (pod, claim) of the volumes that a change of size deletes once the pods have left."""
    rounds = _rounds_for_sizes(service, wanted, *_current_and_desired_sizes(service, wanted, gateways, rendered))
    return [(pod, claim) for one in rounds for pod in one.leaving for claim in one.claims if claim.endswith(f"-{pod}")]


def rounds_before_apply(run: Run) -> list[Round]:
    """Add the steps of all rounds and extend the deadline; return the rounds that precede the main apply."""
    everything = _saved_rounds(run)
    if everything:
        run.extend_deadline(sum(one.seconds for one in everything), "rounds")
    for one in everything:
        run.insert_steps(one.steps, before="binding" if one.late else "apply")
    return [one for one in everything if not one.late]


def rounds_after_settle(run: Run) -> list[Round]:
    """Return the rounds whose commands run after the service is ready."""
    return [one for one in _saved_rounds(run) if one.late]


def _saved_rounds(run: Run) -> list[Round]:
    return [Round.of(data) for data in run.checkpoint.get("rounds") or []]


def _scaling_rules(wanted: DesiredRelease) -> list[Mapping[str, Any]]:
    return conditions.scaling(wanted.version.definition, wanted.merged)


def _current_and_desired_sizes(
    service: Service, wanted: DesiredRelease, gateways: Gateways, rendered: Sequence[Object] | None
) -> tuple[dict[str, LiveWorkload], dict[str, int]]:
    """Return the live workloads that guided scaling manages, and the desired replica counts."""
    definition, scaling = wanted.version.definition, _scaling_rules(wanted)
    if not rules.is_guided(scaling):
        return {}, {}
    objects = template(service.cluster, gateways, wanted.request()) if rendered is None else rendered
    goal = {
        obj["metadata"]["name"]: int(replicas)
        for obj in objects
        if obj.get("kind") in ROLLED_OUT
        and (replicas := (obj.get("spec") or {}).get("replicas")) is not None  # else something else scales it
    }
    now: dict[str, LiveWorkload] = {}
    for entry in scaling:
        name = rules.workload_of(entry, definition, service.name)
        target = CommandTarget(gateways.kubernetes, service.namespace, name)
        obj = target.owner()
        if obj is not None:
            is_set = obj["kind"] == "StatefulSet"
            pods = [] if is_set else target.all()
            now[name] = rules.live(obj, pods)
    return now, goal


def _rounds_for_sizes(
    service: Service, wanted: DesiredRelease, now: Mapping[str, LiveWorkload], goal: Mapping[str, int]
) -> list[Round]:
    return rules.plan(
        wanted.version.definition,
        _scaling_rules(wanted),
        service.name,
        service.namespace,
        now,
        goal,
        _last_working_sizes(service, wanted) if now else {},
    )


def _last_working_sizes(service: Service, wanted: DesiredRelease) -> dict[str, int]:
    """Return the replica counts of the last working revision, by path: pods beyond them have no data to move."""
    values = effective_values.last_working_values(service)
    found = {entry["path"]: find(values, entry["path"]) for entry in _scaling_rules(wanted)}
    return {path: number for path, number in found.items() if isinstance(number, int)}


def _unfinished_rounds(run: Run, now: Mapping[str, LiveWorkload], goal: Mapping[str, int]) -> list[Round]:
    """Return what the last guided operation on this service has left undone."""
    earlier = recovery.operations_on_subject(run).exclude(pk=run.operation.pk).filter(memory__has_key="rounds")
    last = earlier.order_by("-created_at").first()
    if last is None or last.state == "succeeded":
        return []
    states = {step["name"]: step["state"] for step in last.steps}
    return rules.unfinished_rounds([Round.of(data) for data in last.memory["rounds"]], states, now, goal)


def _upgrade_rounds(service: Service, wanted: DesiredRelease, gateways: Gateways, changes_size: bool) -> list[Round]:
    """Return the commands to run after an upgrade from the last working version to this one."""
    entries = conditions.in_force(service.version.definition.get("upgrades"), wanted.merged)
    if not any(entry.get("after") for entry in entries):
        return []
    old = effective_values.last_working_values(service)
    following = upgrades.commands_after(entries, old, wanted.merged)
    if changes_size:  # the pods are then selected when each task starts
        place = CommandContext(service.name, service.namespace, workloads(service.version.definition, service.name))
        found = tasks("u", following, place)
    else:
        found = commands.plan_tasks(gateways.kubernetes, service, "u", following)
    return [rules.after_upgrade(found)] if found else []


# running the rounds


def release_for_round(wanted: DesiredRelease, one: Round) -> DesiredRelease:
    """Return the release that a round applies: with its replica counts and the one-time confirmation."""
    return replace(wanted, values=upgrades.with_values(wanted.values, one.numbers))


def run_commands_before(run: Run, gateways: Gateways, namespace: str, one: Round) -> None:
    """Run the commands that must succeed before pods are removed."""
    kept = f"No pod was removed: {_size_text(one.before, one)}."
    run.left_behind = kept
    back = {"action": "change", "title": f"Keep {one.before}", "detail": f"Set {one.title} back to {one.before}."}
    commands.run_tasks(run, gateways, namespace, one.first, kept, _next_actions(run, back))
    if one.kind == "Deployment" and not run.is_done(f"{one.name}-apply"):
        for pod in one.leaving:  # so that the controller deletes these pods
            with suppress(NotFound):
                patch = {"metadata": {"annotations": {POD_DELETION_COST: "-1000"}}}
                gateways.kubernetes.patch(Ref.named("Pod", pod, namespace), patch)


def wait_for_pods_to_leave(run: Run, gateways: Gateways, namespace: str, one: Round) -> None:
    """Wait until the leaving pods are deleted."""
    step = f"{one.name}-settle"
    end = run.clock.now() + POD_DELETION_SECONDS
    while True:
        there = [p for name in one.leaving if (p := gateways.kubernetes.find(Ref.named("Pod", name, namespace)))]
        if not there:
            run.detail(step, "")
            return
        names = ", ".join(p["metadata"]["name"] for p in there)
        grace = max(int(p["metadata"].get("deletionGracePeriodSeconds") or 0) for p in there)
        if run.clock.now() > end + grace:
            raise failures.pod_not_deleted(names, run.operation.kind, RETRY)
        run.detail(step, f"Waiting for {names} to terminate")
        run.sleep(0.5)


def run_commands_after(run: Run, gateways: Gateways, service: Service, one: Round) -> None:
    """Run the commands that follow a round, then delete the volumes that must not be reused."""
    kept = f"The change itself is done: {_size_text(one.after, one)}." if one.workload else "The new version runs."
    run.left_behind = (
        f"{kept} The commands after it did not run; retry to run them." if one.then or one.claims else run.left_behind
    )
    commands.run_tasks(run, gateways, service.namespace, one.then, kept, _next_actions(run))
    if one.claims and not run.is_done(f"{one.name}-claims"):
        with run.step(f"{one.name}-claims"):
            _delete_claims(run, gateways, service, one)


def _delete_claims(run: Run, gateways: Gateways, service: Service, one: Round) -> None:
    namespace, step = service.namespace, f"{one.name}-claims"
    for pod in one.leaving:
        if gateways.kubernetes.find(Ref.named("Pod", pod, namespace)) is not None:
            run.log(f"{pod} exists again, so its volumes are retained.", level="warning", step=step)
            return
    refs = []
    for ref in (Ref.named(CLAIM, name, namespace) for name in one.claims):
        if (claim := gateways.kubernetes.find(ref)) is None:
            continue
        ownership.check_object(gateways, service, claim, run.operation.kind)
        if ownership.delete_exactly(gateways.kubernetes, ref, one.claim_uids.get(ref.name, claim["metadata"]["uid"])):
            refs.append(ref)
            run.log(f"Deleted the volume {ref.name}: its data was already moved.", step=step)
        else:
            run.log(f"The volume {ref.name} was recreated meanwhile, so it is retained.", level="warning", step=step)
    end = run.clock.now() + CLAIM_DELETION_SECONDS
    while [ref for ref in refs if gateways.kubernetes.find(ref) is not None] and run.clock.now() < end:
        run.sleep(0.5)


def _size_text(number: int, one: Round) -> str:
    return f"{one.title} still {number}" if number == one.before else f"{one.title} now {number}"


def _next_actions(run: Run, *first: dict[str, str]) -> list[dict[str, Any]]:
    return failures.next_actions(run.operation.kind, [RETRY, *first])
