"""Causes that only events reveal: rejected pods, volumes that are not provisioned, failing probes."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from anywhere.kubernetes.health import storage
from anywhere.kubernetes.health.pods import CHANGE, RECENT, WAIT, is_api_outage
from anywhere.kubernetes.health.repeated_probe import is_repeated_probe_failure
from anywhere.kubernetes.health.sentences import sentence, shorten, without_empty_reason
from anywhere.kubernetes.health.startup import is_startup_failure, may_still_start
from anywhere.kubernetes.health.verdicts import Cause
from anywhere.kubernetes.objects import Raw, elapsed, number_at, text_at, value_at
from anywhere.lib.times import parse_time

RETRY = {"action": "retry", "title": "Retry", "detail": "After it is fixed."}

UNANSWERED = 20  # Kubernetes repeats its request for a volume every 15 seconds, so this is five minutes

_CLASS = re.compile(r'storageclass(?:\.storage\.k8s\.io)? "([^"]+)" not found')
_MISSING = re.compile(r'(secret|configmap|persistentvolumeclaim) "([^"]+)" not found')
_QUOTA = re.compile(r"exceeded quota: ([^,]+), requested: (.+?), used: (.+?), limited: (.+)$")
_PROBE = re.compile(r"^(Startup|Liveness|Readiness) probe (?:failed|errored)", re.I)


def seen_at(event: Raw) -> datetime | None:
    """Return when an event happened last."""
    for path in (("series", "lastObservedTime"), ("lastTimestamp",), ("eventTime",), ("firstTimestamp",)):
        found = parse_time(value_at(event, *path))
        if found is not None:
            return found
    return parse_time(text_at(event, "metadata", "creationTimestamp"))


def count_of(event: Raw) -> int:
    """Return how often an event occurred."""
    return max(number_at(event, "count"), number_at(event, "series", "count"), 1)


def _message(event: Raw) -> str:
    return without_empty_reason(text_at(event, "message") or text_at(event, "note"))


def _is_about(event: Raw, kind: str, name: str, uid: str = "") -> bool:
    """Return whether an event is about an object; the uid decides where both have one."""
    target = value_at(event, "involvedObject") or value_at(event, "regarding")
    if text_at(target, "kind") != kind or text_at(target, "name") != name:
        return False
    other = text_at(target, "uid")
    return not uid or not other or other == uid


def events_about(events: Sequence[Raw], kind: str, name: str, uid: str = "", now: datetime | None = None) -> list[Raw]:
    """Return the recent events about an object, newest first."""
    found = [event for event in events if _is_about(event, kind, name, uid) and not is_repeated_probe_failure(event)]
    recent = [
        event for event in found if now is None or elapsed(now, seen_at(event)) < RECENT or seen_at(event) is None
    ]
    return sorted(recent, key=lambda event: str(seen_at(event) or ""), reverse=True)


def refused_pods(message: str, kind: str, name: str, namespace: str = "") -> Cause:
    """Return the cause of a workload whose pods the cluster does not accept, from its message."""
    text = shorten(message)
    base: dict[str, Any] = {"kind": kind, "name": name, "namespace": namespace, "message": text, "certain": True}
    base |= {"reason": "FailedCreate", "next": (CHANGE, RETRY)}
    quota = _QUOTA.search(message)
    if quota and (none := _forbidden(quota[4])):
        title = f"The quota {quota[1]} allows no {none} in this namespace"
        more = RETRY | {"detail": "After the quota was raised; no smaller plan fits."}
        return _cause("quota.nothing_allowed", title, text, "cluster", 5, base | {"next": (more,)})
    if quota:
        title = f"The quota {quota[1]} is exceeded: requested {quota[2]}, used {quota[3]}, limit {quota[4]}"
        return _cause("quota.exceeded", shorten(title, 300), text, "yours", 5, base)
    if "exceeded quota" in message or "failed quota" in message:
        return _cause("quota.exceeded", "The namespace's quota rejects the pods", text, "yours", 5, base)
    if "violates PodSecurity" in message:
        return _cause(
            "policy.pod_security", "The namespace's Pod Security level rejects the pods", text, "package", 5, base
        )
    if "limitrange" in message.lower() or "maximum" in message and "usage per" in message:
        return _cause("policy.limit_range", "The namespace's LimitRange rejects the pods", text, "yours", 5, base)
    if "failed calling webhook" in message:
        title = "An admission webhook that the cluster calls before it creates pods does not respond"
        return _cause("policy.webhook_away", title, text, "cluster", 5, base | {"certain": False, "next": (RETRY,)})
    if "denied the request" in message or "admission webhook" in message:
        return _cause(
            "policy.admission_refused", "An admission policy of the cluster rejects the pods", text, "cluster", 5, base
        )
    if "serviceaccount" in message and "not found" in message:
        return _cause(
            "workload.no_service_account", "The pods' service account does not exist", text, "package", 6, base
        )
    return _cause("workload.cannot_create_pods", f"{kind} {name} cannot create its pods", text, "package", 8, base)


def _forbidden(limits: str) -> str:
    """Return the resource that a quota limits to 0, given e.g. "pods=0,requests.cpu=2"; "" when there is none."""
    for entry in limits.split(","):
        name, _, amount = entry.strip().partition("=")
        if amount.strip() == "0":
            return {"cpu": "CPU", "memory": "memory"}.get(name.rpartition(".")[2], name)
    return ""


def _cause(code: str, title: str, text: str, whose: str, rank: int, base: dict[str, Any]) -> Cause:
    detail = sentence(f"The cluster says: {text}") if text else sentence(title)
    return Cause(code=code, title=title, detail=detail, whose=whose, rank=rank, **base)


def of_workload(
    events: Sequence[Raw], kind: str, name: str, namespace: str, uid: str, now: datetime | None
) -> Cause | None:
    """Return why a workload has fewer pods than it wants, None when no event says."""
    for event in events_about(events, kind, name, uid, now):
        if text_at(event, "reason") == "FailedCreate":
            return refused_pods(_message(event), kind, name, namespace)
    return None


def of_claim(events: Sequence[Raw], claim: Raw, now: datetime | None) -> Cause | None:
    """Return why a Pending claim gets no volume, None when no event says."""
    name, uid = text_at(claim, "metadata", "name"), text_at(claim, "metadata", "uid")
    namespace = text_at(claim, "metadata", "namespace")
    wanted = value_at(claim, "spec", "storageClassName")
    for event in events_about(events, "PersistentVolumeClaim", name, uid, now):
        text = shorten(_message(event))
        base: dict[str, Any] = {"kind": "PersistentVolumeClaim", "name": name, "namespace": namespace, "message": text}
        base |= {"reason": text_at(event, "reason"), "next": (CHANGE, RETRY)}
        missing = _CLASS.search(text)
        if missing:
            title = f"Storage class {missing[1]} does not exist"
            return _cause("storage.class_missing", title, text, "yours", 3, base | {"certain": True})
        if text_at(event, "reason") == "FailedBinding":
            title = (
                "There is no default storage class" if not wanted else f"No volume of storage class {wanted} is free"
            )
            code = "storage.no_default_class" if not wanted else "storage.no_volume"
            return _cause(code, title, text, "cluster", 3, base | {"certain": True})
        if text_at(event, "reason") == "ProvisioningFailed":
            certain = count_of(event) >= 3
            title = f"The volume for claim {name} cannot be provisioned"
            return _cause("storage.provisioning_failed", title, text, "cluster", 4, base | {"certain": certain})
        if text_at(event, "reason") == "ExternalProvisioning" and count_of(event) >= UNANSWERED:
            reasons = {text_at(one, "reason") for one in events_about(events, "PersistentVolumeClaim", name, uid)}
            if not reasons & {"Provisioning", "ProvisioningFailed"}:  # a provisioner that runs says so at once
                title = f"The provisioner of storage class {wanted} does not answer"
                return _cause("storage.no_provisioner", title, text, "cluster", 4, base | {"certain": True})
    return None


def of_growth(events: Sequence[Raw], claim: Raw, now: datetime | None) -> Cause | None:
    """Return why a claim's volume does not become larger, None when neither its status nor an event says."""
    name, uid = text_at(claim, "metadata", "name"), text_at(claim, "metadata", "uid")
    text, tries = shorten(storage.cannot_grow(claim)), 0
    for event in events_about(events, "PersistentVolumeClaim", name, uid, now):
        if text_at(event, "reason") in ("VolumeResizeFailed", "FileSystemResizeFailed"):
            text = text or shorten(_message(event))
            tries += count_of(event)
    if not text:
        return None
    base: dict[str, Any] = {"kind": "PersistentVolumeClaim", "name": name, "message": text, "next": (RETRY,)}
    base |= {"namespace": text_at(claim, "metadata", "namespace"), "reason": "VolumeResizeFailed"}
    certain = bool(storage.cannot_grow(claim)) or tries >= 3
    title = f"The volume of claim {name} cannot be expanded"
    return _cause("storage.cannot_grow", title, text, "cluster", 19, base | {"certain": certain})


def waits_for_its_first_pod(events: Sequence[Raw], claim: Raw, now: datetime | None) -> bool:
    """Return whether the cluster makes the volume of a claim only when a pod wants it, as the newest event says."""
    recent_events = events_about(
        events, "PersistentVolumeClaim", text_at(claim, "metadata", "name"), text_at(claim, "metadata", "uid"), now
    )
    return bool(recent_events) and text_at(recent_events[0], "reason") == "WaitForFirstConsumer"


def of_pod(events: Sequence[Raw], pod: Raw, now: datetime | None) -> Cause | None:
    """Return what events say of a pod whose status names no cause: mounts, sandbox, probes."""
    name, uid = text_at(pod, "metadata", "name"), text_at(pod, "metadata", "uid")
    base: dict[str, Any] = {
        "kind": "Pod",
        "name": name,
        "namespace": text_at(pod, "metadata", "namespace"),
        "next": (CHANGE, RETRY),
    }
    started = text_at(pod, "status", "phase") == "Running"
    recent_events = events_about(events, "Pod", name, uid, now)
    for event in recent_events:
        text = shorten(_message(event))
        reason = text_at(event, "reason")
        seen = base | {"message": text, "reason": reason}
        if reason in ("FailedMount", "FailedAttachVolume", "FailedMapVolume") and not started:
            return _mount(text, reason, _tries(event), name, seen)
        if reason == "FailedCreatePodSandBox" and not started:
            tries = sum(
                _tries(each) for each in recent_events if text_at(each, "reason") == reason
            )  # each event names a different id
            if "OOM-killed" in text or "memory limit too low" in text:
                title = f"Pod {name} cannot start: its memory limit is too low"
                return _cause("container.out_of_memory", title, text, "yours", 12, seen | {"certain": tries >= 2})
            title = f"The node cannot set up pod {name}"
            return _cause("pod.no_sandbox", title, text, "cluster", 26, seen | {"certain": tries >= 5})
        if is_startup_failure(event) and may_still_start(pod, now):
            continue
        if reason == "Unhealthy" and started:
            probe = _PROBE.search(text)
            kind = probe[1].lower() if probe else "health"
            title = f"Pod {name} runs, but its {kind} probe fails"
            return _cause("container.not_ready", title, text, "package", 40, seen)
    return None


def _tries(event: Raw) -> int:
    """Return how many failures of a pod's setup an event shows; those during an API server outage do not count."""
    return 0 if is_api_outage(_message(event)) else count_of(event)


def _mount(text: str, reason: str, count: int, pod: str, base: dict[str, Any]) -> Cause:
    missing = _MISSING.search(text)
    if missing:
        kind = {"secret": "Secret", "configmap": "ConfigMap"}.get(missing[1], "claim")
        title = f"{kind} {missing[2]} does not exist, so pod {pod} cannot mount it"
        return _cause("storage.mount_missing", title, text, "package", 13, base | {"certain": count >= 4})
    if "Multi-Attach" in text:
        return _cause(
            "storage.in_use_elsewhere",
            f"The volume of pod {pod} is still used on another node",
            text,
            "cluster",
            24,
            base | {"next": (WAIT,)},
        )
    code = "storage.attach_failed" if reason == "FailedAttachVolume" else "storage.mount_failed"
    return _cause(code, f"A volume of pod {pod} cannot be mounted", text, "cluster", 24, base | {"certain": count >= 6})
