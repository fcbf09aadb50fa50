"""A rolling restart of a service, one workload after the other, without a new revision.

An annotation of the pod template starts it, as with `kubectl rollout restart`. Helm does not own that field, so its
next apply leaves it there and restarts nothing. Pods that their controller does not replace (the strategy OnDelete, a
partition) are deleted one by one.
"""

from __future__ import annotations

from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.health.workloads import counts
from anywhere.kubernetes.kinds import ROLLED_OUT, pod_owner
from anywhere.kubernetes.objects import Raw, is_condition_true
from anywhere.lib.times import format_time
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.checks import carry_check
from services.core.operations.probing import probe_step
from services.core.operations.readiness.broken_pods import delete_pod
from services.core.operations.readiness.settle import TIMEOUT_SECONDS, settle
from services.core.operations.release import ownership
from services.core.operations.release.live_objects import LiveObjects, read_live_objects
from services.core.operations.release.opened_release import opened_release
from services.core.rules.apply import carry
from services.core.rules.procedures import restarts
from services.core.selectors import effective_values

STEPS = (("find", "Find the workloads"), ("settle", "Wait for readiness"), probe_step.STEP)


@handler("restart", steps=STEPS, deadline_seconds=15 * 60, verifies=True)
def restart(run: Run) -> None:
    """Replace every pod of the service's Deployments, StatefulSets and DaemonSets, and wait until it works."""
    with opened_release(run) as (service, gateways, manifest):
        if "workloads" not in run.checkpoint:
            run.left_behind = failures.UNCHANGED
            with run.step("find"):
                run.save_checkpoint(workloads=_plan(run, gateways, service, manifest))
                _name_losses(run, gateways, service)
        planned = run.checkpoint["workloads"]
        run.insert_steps([(one["step"], f"Restart {one['kind']} {one['name']}") for one in planned], before="settle")
        run.extend_deadline(sum(TIMEOUT_SECONDS * (len(one["pods"]) + 1) for one in planned), "workloads")
        run.left_behind = failures.RESTART_BEGUN
        for one in planned:
            if not run.is_done(one["step"]):
                with run.step(one["step"]):
                    _restart_workload(run, gateways, service, one)
        if not run.is_resumed_in(probe_step.NAME):
            with run.step("settle"):
                settle(run, gateways, service, manifest)
        probe_step.probe(run, gateways, service)
    run.result = {"restarted": [{"kind": one["kind"], "name": one["name"]} for one in planned]}


def _plan(run: Run, gateways: Gateways, service: Service, manifest: list[Object]) -> list[dict[str, Any]]:
    """Return the workloads with the uids of their pods; those that lack ready pods first, as others may need them."""
    found: list[tuple[bool, dict[str, Any]]] = []
    for rendered in (obj for obj in manifest if obj.get("kind") in ROLLED_OUT):
        ref = Ref.of(rendered, service.namespace)
        seen = read_live_objects(gateways.kubernetes, [rendered], ref.namespace, events=False)
        if reason := "it does not exist" if seen.missing else restarts.reason_to_skip(seen.objects[0]):
            run.log(f"{ref.kind} {ref.name} is not restarted: {reason}.", level="warning", step="find")
            continue
        workload = {
            "step": f"restart-{len(found) + 1}", "api_version": ref.api_version, "kind": ref.kind, "name": ref.name,
            "namespace": ref.namespace, "annotation": restarts.annotation_for(rendered),
            "pods": [pod["metadata"]["uid"] for pod in seen.pods],
        }  # fmt: skip
        found.append((_has_all_pods(seen), workload))
    if not found:
        raise failures.nothing_to_restart(service.name)
    return [workload for _, workload in sorted(found, key=lambda pair: pair[0])]


def _name_losses(run: Run, gateways: Gateways, service: Service) -> None:
    """Log a warning for each thing that the service loses when its leader hands over."""
    definition = service.version.definition
    if carry.can_switch_over(definition, effective_values.merged_values(service)):
        for text in carry_check.switchover_losses(gateways.kubernetes, service, definition):
            run.log(text, level="warning", step="find")


def _restart_workload(run: Run, gateways: Gateways, service: Service, planned: dict[str, Any]) -> None:
    """Restart a workload and wait for its new pods to be ready. Idempotent: the annotation is the operation's time."""
    ref, step = Ref(planned["api_version"], planned["kind"], planned["name"], planned["namespace"]), planned["step"]
    live = gateways.kubernetes.get(ref)
    ownership.check_object(gateways, service, live, run.operation.kind)
    seconds = TIMEOUT_SECONDS * max(1, len(planned["pods"]))  # its controller replaces all pods within one wait
    has_replica_sets = pod_owner(ref.kind).name != ref.kind
    if run.is_resumed_in(step) and not has_replica_sets:  # first: a pod that is unready meanwhile must not be deleted
        _replace(run, gateways, service, live, [], step, seconds)
    if restarts.rolls_past_broken_pods(live):
        _replace(run, gateways, service, live, _broken_pods(gateways, live, planned), step, seconds)
    patch = restarts.template_patch({planned["annotation"]: format_time(run.operation.created_at, numeric_offset=True)})
    if not run.is_resumed_in(step):
        gateways.kubernetes.patch(ref, {"metadata": {"uid": live["metadata"]["uid"]}, **patch})
    if has_replica_sets:  # a new ReplicaSet replaces all pods, whatever the strategy
        settle(run, gateways, service, [live], step, seconds=seconds)
        return
    due = _broken_pods(gateways, live, planned)  # they serve no traffic, and would block a rollout for ever
    while True:
        seen = _replace(run, gateways, service, live, due, step, seconds)
        if not (due := restarts.remaining_pods(seen.pods, planned["pods"])[:1]):
            return


def _broken_pods(gateways: Gateways, live: Object, planned: dict[str, Any]) -> list[Raw]:
    """Return the pods of a workload that are not replaced yet and not ready."""
    pods = read_live_objects(gateways.kubernetes, [live], planned["namespace"], events=False).pods
    return [pod for pod in restarts.remaining_pods(pods, planned["pods"]) if not is_condition_true(pod, "Ready")]


def _replace(
    run: Run, gateways: Gateways, service: Service, live: Object, pods: list[Raw], step: str, seconds: int
) -> LiveObjects:
    """Delete these pods of a workload, and return its live objects once all its pods are ready."""
    for pod in pods:
        if delete_pod(gateways, service, pod):
            run.log(f"Deleted the pod {pod['metadata']['name']} so that it is recreated.", step=step)
        else:
            run.sleep(0.5)
    return settle(run, gateways, service, [live], step, until=_has_all_pods, seconds=seconds)


def _has_all_pods(seen: LiveObjects) -> bool:
    """Return whether the pods themselves are all ready: right after a deletion the workload's status is outdated."""
    ready = [p for p in seen.pods if is_condition_true(p, "Ready") and not p["metadata"].get("deletionTimestamp")]
    return len(ready) >= counts(seen.objects[0]).desired
