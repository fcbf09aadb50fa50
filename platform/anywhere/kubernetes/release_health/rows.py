"""Display data for a release: a row for each workload and claim, and the data of the objects page."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from anywhere.kubernetes.health import pods as pod_rules
from anywhere.kubernetes.health.jobs import job
from anywhere.kubernetes.health.sentences import sentence, shorten
from anywhere.kubernetes.health.verdicts import DEGRADED, FAILED, HEALTHY, PROGRESSING, SUSPENDED, Cause
from anywhere.kubernetes.health.workloads import counts
from anywhere.kubernetes.kinds import WORKLOADS, assess
from anywhere.kubernetes.objects import (
    Raw,
    is_condition_true,
    kind_of,
    mapping_at,
    mappings_at,
    name_of,
    number_at,
    text_at,
    value_at,
)
from anywhere.kubernetes.release_health import event_causes
from anywhere.kubernetes.release_health.causes import causes_of_workload
from anywhere.kubernetes.release_health.workload_pods import (
    WorkloadPods,
    first_of_each_name,
    group_by_workload,
    is_made_by_deployment,
)
from anywhere.lib import quantities
from anywhere.lib.pod_resources import requested_storage


def workload_rows(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    events: Sequence[Raw] = (),
    claims: Sequence[Raw] = (),
    now: datetime | None = None,
) -> list[dict[str, Any]]:
    """Return {kind, name, ready, desired, state, detail} of every workload, lone pod and claim, in the objects' order.

    state: ready, starting, degraded, failed, suspended, done. detail: what the row waits for, empty when ready.
    """
    groups, _ = group_by_workload(objects, pods)
    rows = [_workload_row(group, events, now) for group in groups]
    rows += [_pod_row(obj, now) for obj in objects if kind_of(obj) == "Pod"]
    return rows + [_claim_row(claim, events, now) for claim in _all_claims(objects, claims)]


def _all_claims(objects: Sequence[Raw], claims: Sequence[Raw]) -> list[Raw]:
    """Return the claims of the release itself and of its pods."""
    return first_of_each_name([*(obj for obj in objects if kind_of(obj) == "PersistentVolumeClaim"), *claims])


_STATES = {HEALTHY: "ready", PROGRESSING: "starting", DEGRADED: "degraded", FAILED: "failed", SUSPENDED: "suspended"}


def _workload_row(group: WorkloadPods, events: Sequence[Raw], now: datetime | None) -> dict[str, Any]:
    workload = group.workload
    kind, name = kind_of(workload), name_of(workload)
    if kind == "Job":
        seen = job(workload, now)
        done = int(seen.code == "job.complete")
        state = "done" if done else _STATES.get(seen.verdict, "starting")
        return _row(kind, name, done, 1, state, "" if done else _pods_phrase(group) or seen.reason)
    health = assess(workload, now)
    amount = counts(workload)
    causes = causes_of_workload(group, events, now)
    found = min(causes, key=lambda one: one.rank, default=None)
    state = _STATES.get(health.verdict, "starting")
    if found is not None and health.verdict == PROGRESSING:
        state = "degraded" if amount.ready else ("failed" if found.certain else "starting")
    detail = "" if health.verdict == HEALTHY else (found.title if found else _pods_phrase(group) or health.reason)
    return _row(kind, name, amount.ready, amount.desired, state, detail)


def _pods_phrase(group: WorkloadPods) -> str:
    for pod in group.pods:
        if text_at(pod, "status", "phase") not in ("Succeeded", "Failed") and not is_condition_true(pod, "Ready"):
            return pod_rules.phrase(pod)
    return ""


def _row(kind: str, name: str, ready: int, desired: int, state: str, detail: str) -> dict[str, Any]:
    return {
        "kind": kind,
        "name": name,
        "ready": ready,
        "desired": desired,
        "state": state,
        "detail": shorten(detail, 300),
    }


def _pod_row(pod: Raw, now: datetime | None) -> dict[str, Any]:
    health = pod_rules.pod(pod, now)
    good = int(health.verdict == HEALTHY)
    detail = "" if good else (health.cause.title if health.cause else pod_rules.phrase(pod))
    return _row("Pod", name_of(pod), good, 1, _STATES.get(health.verdict, "starting"), detail)


def _claim_row(claim: Raw, events: Sequence[Raw], now: datetime | None) -> dict[str, Any]:
    health = assess(claim, now)
    bound = int(text_at(claim, "status", "phase") == "Bound")
    found: Cause | None = None if bound else event_causes.of_claim(events, claim, now)
    state = "failed" if found and found.certain else ("ready" if bound else "starting")
    detail = "" if bound else (found.title if found else "waiting for a volume")
    return _row("PersistentVolumeClaim", name_of(claim), bound, 1, state, detail or health.reason)


def objects_seen(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    claims: Sequence[Raw] = (),
    events: Sequence[Raw] = (),
    now: datetime | None = None,
    *,
    zones: Mapping[str, str] | None = None,
) -> dict[str, Any]:
    """Return {workloads, claims, others, requested}, the first three as the objects page shows them.

    `zones` maps node names to zones.
    """
    groups, other_pods = group_by_workload(objects, pods)
    shown = [_workload(group, events, now, zones or {}) for group in groups]
    own_pods = [obj for obj in objects if kind_of(obj) == "Pod"]
    if single_pods := own_pods + other_pods:
        shown.append(_lone_pods(single_pods, now, zones or {}))
    volumes = [_claim(claim) for claim in _all_claims(objects, claims)]
    inside = (*WORKLOADS, "Job", "Pod", "PersistentVolumeClaim")
    others = [
        {"kind": kind_of(obj), "name": name_of(obj)}
        for obj in objects
        if kind_of(obj) not in inside and not is_made_by_deployment(obj)
    ]
    return {
        "workloads": shown,
        "claims": volumes,
        "others": others,
        "requested": _requested(first_of_each_name([*own_pods, *pods]), volumes),
    }


def _requested(pods: Sequence[Raw], claims: Sequence[Mapping[str, Any]]) -> dict[str, float]:
    """Return {cpu, memory, storage} in cores and bytes: the total requested by scheduled pods and their claims."""
    placed = [
        mapping_at(pod, "spec", "resources", "requests")
        for pod in pods
        if text_at(pod, "spec", "nodeName") and text_at(pod, "status", "phase") not in ("Succeeded", "Failed")
    ]
    found = {name: sum(quantities.number(one.get(name)) for one in placed) for name in ("cpu", "memory")}
    return found | {"storage": sum(quantities.number(claim["size"] or 0) for claim in claims)}


def _workload(
    group: WorkloadPods, events: Sequence[Raw], now: datetime | None, zones: Mapping[str, str]
) -> dict[str, Any]:
    row = _workload_row(group, events, now)
    verdict = {"ready": HEALTHY, "done": HEALTHY, "starting": PROGRESSING}.get(row["state"], row["state"])
    component = text_at(group.workload, "metadata", "labels", "app.kubernetes.io/component")
    return {
        "kind": row["kind"],
        "name": row["name"],
        "component": component,
        "ready": row["ready"],
        "desired": row["desired"],
        "verdict": verdict,
        "reason": sentence(row["detail"]),
        "pods": [_pod(pod, now, zones) for pod in sorted(group.pods, key=name_of)],
    }


def _lone_pods(pods: Sequence[Raw], now: datetime | None, zones: Mapping[str, str]) -> dict[str, Any]:
    good = [pod for pod in pods if pod_rules.pod(pod, now).verdict == HEALTHY]
    verdict = HEALTHY if len(good) == len(pods) else PROGRESSING
    return {
        "kind": "Pod",
        "name": "",
        "component": "",
        "ready": len(good),
        "desired": len(pods),
        "verdict": verdict,
        "reason": "",
        "pods": [_pod(pod, now, zones) for pod in sorted(pods, key=name_of)],
    }


def _pod(pod: Raw, now: datetime | None, zones: Mapping[str, str]) -> dict[str, Any]:
    health = pod_rules.pod(pod, now)
    node = text_at(pod, "spec", "nodeName")
    restarts = sum(number_at(status, "restartCount") for status in mappings_at(pod, "status", "containerStatuses"))
    well = health.verdict == HEALTHY
    return {
        "name": name_of(pod),
        "phase": text_at(pod, "status", "phase"),
        "ready": is_condition_true(pod, "Ready"),
        "node": node,
        "zone": zones.get(node, ""),
        "restarts": restarts,
        "reason": "" if well else (health.cause.reason if health.cause else ""),
        "message": "" if well else shorten(health.cause.title if health.cause else pod_rules.phrase(pod), 300),
        "started_at": text_at(pod, "status", "startTime") or None,
    }


def _claim(claim: Raw) -> dict[str, Any]:
    size = value_at(claim, "status", "capacity", "storage") or requested_storage(claim)
    return {
        "name": name_of(claim),
        "phase": text_at(claim, "status", "phase") or "Pending",
        "size": str(size or ""),
        "storage_class": text_at(claim, "spec", "storageClassName"),
    }
