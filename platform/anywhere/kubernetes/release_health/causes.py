"""Find the main cause of an unhealthy release from statuses, pods, claims and events."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from anywhere.kubernetes.health import pods as pod_rules
from anywhere.kubernetes.health import storage
from anywhere.kubernetes.health.jobs import job
from anywhere.kubernetes.health.sentences import sentence
from anywhere.kubernetes.health.verdicts import FAILED, Cause
from anywhere.kubernetes.health.workloads import counts
from anywhere.kubernetes.kinds import WORKLOADS
from anywhere.kubernetes.objects import (
    Raw,
    condition,
    has_unobserved_changes,
    is_condition_true,
    kind_of,
    name_of,
    namespace_of,
    number_at,
    text_at,
    value_at,
)
from anywhere.kubernetes.release_health import event_causes
from anywhere.kubernetes.release_health.workload_pods import (
    WorkloadPods,
    first_of_each_name,
    group_by_workload,
    mounted_claims,
)
from anywhere.lib.times import parse_time

TOLERATED_RESTARTS_WITH_OTHERS = 5  # restarts granted while another part of the release is still coming up
ROLLBACK = {"action": "rollback", "title": "Roll back", "detail": "Return to the last working revision."}
_NAMED_SET = re.compile(r'replica ?set "([^"]+)"', re.IGNORECASE)
_CRASHES = frozenset({"container.exited", "container.out_of_memory"})


def cause(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    events: Sequence[Raw] = (),
    claims: Sequence[Raw] = (),
    now: datetime | None = None,
) -> Cause | None:
    """Return the most important cause that waiting will not resolve, or None when there is none.

    `objects` are the live managed objects, `pods` and `claims` those that belong to them. Without `now`, every grace
    period counts as over. An install that sees a cause may stop waiting.
    """
    certain = [one for one in all_causes(objects, pods, events, claims, now) if one.certain]
    return min(certain, key=lambda one: one.rank, default=None)


def main_cause(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    events: Sequence[Raw] = (),
    claims: Sequence[Raw] = (),
    now: datetime | None = None,
) -> Cause | None:
    """Return the most important cause, including causes that may clear on their own."""
    found = all_causes(objects, pods, events, claims, now)
    return min(found, key=lambda one: (not one.certain and one.rank > 30, one.rank, not one.certain), default=None)


def all_causes(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    events: Sequence[Raw] = (),
    claims: Sequence[Raw] = (),
    now: datetime | None = None,
) -> list[Cause]:
    """Return all causes, in the order they were found."""
    groups, other_pods = group_by_workload(objects, pods)
    return list(_find_all(objects, groups, other_pods, events, [*claims, *_unlisted_claims(pods, claims)], now))


def _unlisted_claims(pods: Sequence[Raw], claims: Sequence[Raw]) -> list[Raw]:
    """Return placeholders for unlisted claims that unscheduled pods wait for: the claims' events give the reason."""
    known = {name_of(claim) for claim in claims}
    found = {}
    for pod in pods:
        blocked = pod_rules.cause(pod)
        if blocked is not None and blocked.code == "storage.claim_pending":
            for name in mounted_claims(pod) - known:
                meta = {"name": name, "namespace": namespace_of(pod)}
                found[name] = {"kind": "PersistentVolumeClaim", "metadata": meta, "status": {"phase": "Pending"}}
    return list(found.values())


def _find_all(
    objects: Sequence[Raw],
    groups: Sequence[WorkloadPods],
    other_pods: Sequence[Raw],
    events: Sequence[Raw],
    claims: Sequence[Raw],
    now: datetime | None,
) -> Iterator[Cause]:
    for group in groups:
        others = any(_is_starting(other) for other in groups if other is not group)
        yield from causes_of_workload(group, events, now, others_starting=others)
    for obj in objects:
        if kind_of(obj) == "Pod":
            yield from _of_pod(obj, events, now, False)
    for pod in other_pods:
        yield from _of_pod(pod, events, now, False)
    used = {name for group in groups for pod in group.pods for name in mounted_claims(pod)}
    for claim in first_of_each_name([*claims, *(obj for obj in objects if kind_of(obj) == "PersistentVolumeClaim")]):
        yield from _of_claim(claim, events, now, name_of(claim) in used)


def _is_starting(group: WorkloadPods) -> bool:
    """Return whether a workload is progressing without anything wrong."""
    if kind_of(group.workload) not in WORKLOADS:
        return False
    seen = counts(group.workload)
    return seen.ready < seen.desired and not any(pod_rules.cause(pod) for pod in group.active_pods)


def _of_claim(claim: Raw, events: Sequence[Raw], now: datetime | None, used: bool) -> Iterator[Cause]:
    phase = text_at(claim, "status", "phase")
    if phase == "Lost":
        title = f"The volume of claim {name_of(claim)} is gone"
        detail = "The claim is Lost: the volume it was bound to does not exist any more."
        yield Cause(
            "storage.claim_lost", title, detail, "cluster", kind_of(claim), name_of(claim), certain=True, rank=3
        )
    elif phase == "Pending" or not phase:
        found = event_causes.of_claim(events, claim, now)
        if found is not None:
            yield found
    elif storage.is_growing(claim) or storage.cannot_grow(claim):
        found = event_causes.of_growth(events, claim, now)
        if found is not None:
            yield found


def causes_of_workload(
    group: WorkloadPods, events: Sequence[Raw], now: datetime | None, *, others_starting: bool = False
) -> Iterator[Cause]:
    """Yield every cause found at one workload and its pods."""
    workload, kind, name = group.workload, kind_of(group.workload), name_of(group.workload)
    if value_at(workload, "metadata", "deletionTimestamp"):
        return
    if kind == "Job":
        yield from _of_job(group, events, now, others_starting)
        return
    seen = counts(workload)
    namespace = namespace_of(workload)
    if is_condition_true(workload, "ReplicaFailure"):
        yield event_causes.refused_pods(
            text_at(condition(workload, "ReplicaFailure"), "message"), kind, name, namespace
        )
    elif kind != "Deployment" and len(group.active_pods) < seen.desired:
        refused = event_causes.of_workload(events, kind, name, namespace, text_at(workload, "metadata", "uid"), now)
        if refused is not None:
            yield refused
    if seen.ready >= seen.desired and not _split_by_template(group)[1]:
        return
    current, old = _split_by_template(group)
    for pod in current:
        yield from _of_pod(pod, events, now, others_starting)
    if old and kind == "StatefulSet":
        yield from _blocked_by_old_pods(group, old, now)
    if not current and condition(workload, "Progressing").get("reason") == "ProgressDeadlineExceeded":
        message = text_at(condition(workload, "Progressing"), "message")
        title = f"{kind} {name} made no progress within its deadline"
        yield Cause(
            "workload.deadline_exceeded", title, sentence(message), "package", kind, name, certain=True, rank=45
        )


def _split_by_template(group: WorkloadPods) -> tuple[list[Raw], list[Raw]]:
    """Return the pods of the newest template and the older ones; all are old until the controller sees a change."""
    workload, pods = group.workload, group.active_pods
    if has_unobserved_changes(workload):
        return [], pods
    if kind_of(workload) == "StatefulSet":
        newest = text_at(workload, "status", "updateRevision")
        if not newest or newest == text_at(workload, "status", "currentRevision"):
            return pods, []
        return _split(pods, "controller-revision-hash", newest)
    if kind_of(workload) == "Deployment":
        updated, total = number_at(workload, "status", "updatedReplicas"), number_at(workload, "status", "replicas")
        if total <= updated or not pods:
            return pods, []
        if updated == 0:
            return [], pods
        return _split(pods, "pod-template-hash", _newest_template_hash(workload, pods))
    return pods, []


def _newest_template_hash(deployment: Raw, pods: Sequence[Raw]) -> str:
    """Return the newest template's hash: from the ReplicaSet that the Deployment names, else from the newest pod."""
    named = _NAMED_SET.search(text_at(condition(deployment, "Progressing"), "message"))
    prefix = f"{name_of(deployment)}-"
    if named and named[1].startswith(prefix):
        return named[1].removeprefix(prefix)
    last = max(pods, key=lambda pod: text_at(pod, "metadata", "creationTimestamp"))
    return text_at(last, "metadata", "labels", "pod-template-hash")


def _split(pods: Sequence[Raw], label: str, value: str) -> tuple[list[Raw], list[Raw]]:
    new = [pod for pod in pods if text_at(pod, "metadata", "labels", label) == value]
    return new, [pod for pod in pods if text_at(pod, "metadata", "labels", label) != value]


def _blocked_by_old_pods(group: WorkloadPods, old: Sequence[Raw], now: datetime | None) -> Iterator[Cause]:
    """Yield a cause when a StatefulSet waits forever for a broken pod of its earlier template."""
    for pod in old:
        found = pod_rules.cause(pod, now)
        if found is not None:
            title = f"Pod {name_of(pod)} of the earlier version does not become ready, and the rollout waits for it"
            yield replace(found, code="workload.blocked_by_old_pod", title=title, certain=False, rank=35, next=())


def _of_pod(pod: Raw, events: Sequence[Raw], now: datetime | None, others: bool) -> Iterator[Cause]:
    found = pod_rules.cause(pod, now)
    if found is None:
        if not is_condition_true(pod, "Ready") and not value_at(pod, "metadata", "deletionTimestamp"):
            recent = event_causes.of_pod(events, pod, now)
            if recent is not None:
                yield recent
        return
    if found.certain and found.code in _CRASHES and others and _restarts(pod) < TOLERATED_RESTARTS_WITH_OTHERS:
        found = replace(found, certain=False)
    if found.certain and found.reason == "Unschedulable" and _is_node_provisioning(events, pod, now):
        found = replace(found, certain=False, detail=f"{found.detail} The cluster is adding a node.")
    yield found


def _is_node_provisioning(events: Sequence[Raw], pod: Raw, now: datetime | None) -> bool:
    recent = event_causes.events_about(events, "Pod", name_of(pod), text_at(pod, "metadata", "uid"), now)
    return any(text_at(event, "reason") in ("TriggeredScaleUp", "Nominated") for event in recent)


def _restarts(pod: Raw) -> int:
    both = ("initContainerStatuses", "containerStatuses")
    return max((number_at(s, "restartCount") for key in both for s in value_at(pod, "status", key) or []), default=0)


def _of_job(group: WorkloadPods, events: Sequence[Raw], now: datetime | None, others: bool) -> Iterator[Cause]:
    workload, name = group.workload, name_of(group.workload)
    seen = job(workload, now)
    if seen.code == "job.complete":
        return
    inner = [found for pod in group.active_pods for found in _of_pod(pod, events, now, others)]
    if seen.verdict == FAILED:
        last = min(inner, key=lambda one: one.rank, default=None)
        tail = f" {last.title}." if last else ""
        container = last.container if last else ""
        yield Cause(
            "job.failed",
            f"Job {name} failed",
            sentence(f"{seen.reason}{tail}"),
            "package",
            "Job",
            name,
            container,
            next=(pod_rules.CHANGE, ROLLBACK),
            certain=True,
            rank=21,
            message=seen.reason,
            reason=text_at(condition(workload, "Failed"), "reason"),
            namespace=namespace_of(workload),
        )
        return
    # A failed pod is replaced, not restarted: a failure that a second pod hits too is permanent.
    unstartable = [one for one in inner if one.code == "container.cannot_start"]
    yield from (replace(one, certain=True) if one in unstartable[1:] else one for one in inner)
    if not group.active_pods and parse_time(text_at(workload, "status", "startTime")) is not None:
        uid = text_at(workload, "metadata", "uid")
        refused = event_causes.of_workload(events, "Job", name, namespace_of(workload), uid, now)
        if refused is not None:
            yield refused
