"""Health of one Pod, and the cause that its own status names."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import Any

from anywhere.kubernetes.health import images, scheduling
from anywhere.kubernetes.health.sentences import sentence, shorten, shorten_start
from anywhere.kubernetes.health.verdicts import DEGRADED, FAILED, HEALTHY, PROGRESSING, UNKNOWN, Cause, Health
from anywhere.kubernetes.objects import (
    Raw,
    condition,
    elapsed,
    is_condition_true,
    is_running_and_ready,
    mappings_at,
    name_of,
    namespace_of,
    number_at,
    text_at,
    value_at,
)
from anywhere.lib.times import parse_time

CHANGE = {"action": "change", "title": "Change the values", "detail": ""}
RETRY = {"action": "retry", "title": "Retry", "detail": ""}
WAIT = {"action": "wait", "title": "Wait", "detail": ""}
CONNECT = {
    "action": "change",
    "title": "Change the values",
    "detail": "Nothing answers where it connects to: check the address, and whether that service runs.",
}
NODE_LOST = "pod.node_lost"
RECENT = 600.0
TOLERATED_RESTARTS = 2
STAYS_UP = 10.0  # seconds after a crash until a container without a readiness probe counts as ready

_IMAGE_REASONS = frozenset(
    {
        "ErrImagePull",
        "ImagePullBackOff",
        "InvalidImageName",
        "ErrImageNeverPull",
        "ImageInspectError",
        "RegistryUnavailable",
    }
)
_CONFIG_REASONS = frozenset({"CreateContainerConfigError", "CreateContainerError"})
_UNANSWERED = re.compile(r"connection refused|ECONNREFUSED|no route to host|could not connect to server", re.I)
# The kubelet's watch of a Secret or ConfigMap, and Go's error for a request that got no response.
_API_OUTAGE = re.compile(r'failed to sync (?:secret|configmap) cache|(?:Get|Post) "https://[^/"]+/(?:api/v1|apis)/')
_QUIET_REASONS = frozenset({"ContainerCreating", "PodInitializing", ""})


def pod(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a single Pod."""
    phase = text_at(obj, "status", "phase")
    if phase == "Succeeded":
        return Health(HEALTHY, "pod.done", "Done.")
    found = cause(obj, now)
    if found is not None:
        verdict = FAILED if phase in ("Failed", "Pending") or found.certain else DEGRADED
        return Health(verdict, found.code, sentence(found.title), cause=found)
    if is_running_and_ready(obj):
        return Health(HEALTHY)
    if phase in ("Pending", "Running"):
        return Health(PROGRESSING, "pod.starting", f"{phrase(obj).capitalize()}.")
    return Health(UNKNOWN, "pod.unknown", "The cluster does not report the pod's status; its node may be gone.")


def is_api_outage(message: str) -> bool:
    """Return whether a node's error says that it did not reach the API server; it tries again by itself."""
    return bool(_API_OUTAGE.search(message)) and "x509:" not in message  # a rejected certificate stays rejected


def restarted_without_probe(obj: Raw) -> list[Raw]:
    """Return the statuses of containers that crashed before and, lacking a probe, are ready at each start."""
    probed = {text_at(one, "name") for one in mappings_at(obj, "spec", "containers") if one.get("readinessProbe")}
    unprobed = [one for one in _statuses(obj, "containerStatuses") if text_at(one, "name") not in probed]
    return [one for one in unprobed if number_at(one, "lastState", "terminated", "exitCode")]


def just_restarted(obj: Raw, now: datetime | None) -> str:
    """Return the name of a container that may be ready only between two crashes, or ""."""
    for status in restarted_without_probe(obj):
        if abs(elapsed(now, parse_time(value_at(status, "state", "running", "startedAt")))) < STAYS_UP:
            return text_at(status, "name")
    return ""


def phrase(obj: Raw) -> str:
    """Return what a pod that is not ready is doing, in a few words."""
    if value_at(obj, "metadata", "deletionTimestamp"):
        return "stopping"
    if not text_at(obj, "spec", "nodeName") and condition(obj, "PodScheduled").get("status") != "True":
        return "waiting for a node"
    for status in _statuses(obj, "initContainerStatuses"):
        if not value_at(status, "ready") and value_at(status, "state", "running") is not None:
            return f"running {text_at(status, 'name')} first"
    waiting = [text_at(s, "state", "waiting", "reason") for s in _statuses(obj, "containerStatuses")]
    if "ContainerCreating" in waiting or not waiting:
        return "pulling the image"
    if "PodInitializing" in waiting:
        return "getting ready to start"
    if any(value_at(s, "state", "running") is not None for s in _statuses(obj, "containerStatuses")):
        return "starting, not ready yet"
    return "starting"


def _statuses(obj: Raw, *names: str) -> Iterator[Raw]:
    for name in names:
        yield from mappings_at(obj, "status", name)


def cause(obj: Raw, now: datetime | None = None) -> Cause | None:
    """Return why a pod is not serving according to its status, or None when nothing is wrong with it."""
    if is_on_lost_node(obj):
        return node_lost(obj)
    if value_at(obj, "metadata", "deletionTimestamp"):
        return None
    if text_at(obj, "status", "phase") == "Failed":
        return _ended(obj)
    unplaced = condition(obj, "PodScheduled")
    if unplaced.get("status") == "False" and unplaced.get("reason") == "Unschedulable":
        return scheduling.cause(obj, text_at(unplaced, "message"), parse_time(unplaced.get("lastTransitionTime")), now)
    for status in _statuses(obj, "initContainerStatuses", "containerStatuses"):
        found = _of_container(obj, status, now)
        if found is not None:
            return found
    return None


def node_lost(obj: Raw) -> Cause:
    """Return the cause for a pod whose node does not answer."""
    title = f"Node {text_at(obj, 'spec', 'nodeName')} of {name_of(obj)} is unreachable"
    return _about(obj, {}, NODE_LOST, title, "", whose="cluster", next=(WAIT,), rank=8)


def is_on_lost_node(obj: Raw) -> bool:
    """Return whether the pod's node is unresponsive: the control plane, not the kubelet, marked the pod not ready.

    Source: the node lifecycle controller sets only the pod's Ready condition to False (MarkPodsNotReady), while
    ContainersReady, as last reported by the kubelet, stays True. Readiness gates look the same and are recognized by
    their reason.
    """
    ready = condition(obj, "Ready")
    return (
        text_at(obj, "status", "phase") == "Running"
        and ready.get("status") == "False"
        and ready.get("reason") != "ReadinessGatesNotReady"
        and is_condition_true(obj, "ContainersReady")
    )


def _about(obj: Raw, status: Raw, code: str, title: str, message: str, **more: Any) -> Cause:
    usual: dict[str, Any] = {"whose": "package", "next": (CHANGE, RETRY), "rank": 30}
    container = text_at(status, "name")
    text = shorten(message)
    return Cause(
        code=code,
        title=title,
        detail=sentence(text) if text else sentence(title),
        kind="Pod",
        name=name_of(obj),
        namespace=namespace_of(obj),
        container=container,
        message=text,
        **(usual | more),
    )


def _of_container(obj: Raw, status: Raw, now: datetime | None) -> Cause | None:
    waiting = text_at(status, "state", "waiting", "reason")
    message = text_at(status, "state", "waiting", "message")
    name = text_at(status, "name")
    if waiting in _IMAGE_REASONS:
        image = text_at(status, "image") or _image(obj, name)
        code, title, certain = images.read(image, waiting, message)
        whose = "cluster" if code in ("image.registry_unreachable", "image.rate_limited") else "yours"
        found = _about(obj, status, code, title, message, certain=certain, whose=whose, rank=10, reason=waiting)
        return replace(found, detail=images.WHY.get(code, found.detail))
    if waiting in _CONFIG_REASONS:
        title = f"Container {name} cannot start: {shorten(message, 200)}"
        certain = not is_api_outage(message)
        return _about(obj, status, "container.config_error", title, message, certain=certain, rank=12, reason=waiting)
    if waiting in ("RunContainerError", "StartError") or waiting == "CrashLoopBackOff":
        return _crashed(obj, status, value_at(status, "lastState", "terminated"), now, backing_off=True)
    if waiting not in _QUIET_REASONS and (waiting.startswith("Err") or waiting.endswith(("Error", "BackOff"))):
        title = f"Container {name} does not start ({waiting})"
        return _about(obj, status, "container.cannot_start", title, message, certain=True, rank=14, reason=waiting)
    now_ended = value_at(status, "state", "terminated")
    if isinstance(now_ended, dict) and number_at(now_ended, "exitCode") != 0:
        # During its back-off an init container, or a job's, stays terminated; CrashLoopBackOff shows much later.
        runs_once = _is_init(obj, name) or text_at(obj, "spec", "restartPolicy") == "OnFailure"
        is_looping = runs_once and number_at(status, "restartCount") >= TOLERATED_RESTARTS
        return _crashed(obj, status, now_ended, now, backing_off=is_looping)
    last = value_at(status, "lastState", "terminated")
    if isinstance(last, dict) and number_at(last, "exitCode") != 0 and value_at(status, "ready") is not True:
        ended = parse_time(last.get("finishedAt"))
        if now is None or elapsed(now, ended) < RECENT:
            return _crashed(obj, status, last, now, backing_off=False)
    return None


def _image(obj: Raw, container: str) -> str:
    both = mappings_at(obj, "spec", "initContainers") + mappings_at(obj, "spec", "containers")
    return next((text_at(entry, "image") for entry in both if text_at(entry, "name") == container), "")


def _crashed(obj: Raw, status: Raw, ended: object, now: datetime | None, *, backing_off: bool) -> Cause:
    name = text_at(status, "name")
    restarts = number_at(status, "restartCount")
    exit_code = number_at(ended, "exitCode")
    reason = text_at(ended, "reason")
    text = text_at(ended, "message") or text_at(status, "state", "waiting", "message")
    certain = backing_off and restarts >= TOLERATED_RESTARTS
    if reason == "OOMKilled":
        limit = _memory_limit(obj, name)
        title = f"Container {name} ran out of memory" + (f" (its limit is {limit})" if limit else "")
        detail = f"The node stopped it when it exceeded its memory limit. It was restarted {restarts} times."
        return _about(
            obj,
            status,
            "container.out_of_memory",
            title,
            detail,
            certain=certain,
            rank=20,
            reason=reason,
            whose="yours",
        )
    if reason in ("ContainerCannotRun", "StartError") or text_at(status, "state", "waiting", "reason") in (
        "RunContainerError",
        "StartError",
    ):
        title = f"Container {name} cannot start: {shorten(text, 200)}"
        return _about(obj, status, "container.cannot_start", title, text, certain=backing_off, rank=14, reason=reason)
    first = "Init container" if _is_init(obj, name) else "Container"
    if not isinstance(ended, dict):
        title = f"{first} {name} keeps exiting and is restarted"
        return _about(obj, status, "container.exited", title, text, certain=certain, rank=22, reason="CrashLoopBackOff")
    tail = f": {shorten_start(text_at(ended, 'message'), 200)}" if text_at(ended, "message") else ""
    title, last = f"{first} {name} exited {exit_code}{tail}", shorten_start(text)
    more: dict[str, Any] = {"certain": certain, "rank": 22, "reason": reason or "Error"}
    if _UNANSWERED.search(text):  # the fault lies with what it connects to, or with the address it was given
        more |= {"whose": "yours", "next": (CONNECT, RETRY)}
    return _about(obj, status, "container.exited", title, last, **more)


def _is_init(obj: Raw, container: str) -> bool:
    return any(text_at(entry, "name") == container for entry in mappings_at(obj, "spec", "initContainers"))


def _memory_limit(obj: Raw, container: str) -> str:
    for entry in mappings_at(obj, "spec", "containers") + mappings_at(obj, "spec", "initContainers"):
        if text_at(entry, "name") == container:
            return text_at(entry, "resources", "limits", "memory")
    return ""


def _ended(obj: Raw) -> Cause:
    reason, message = text_at(obj, "status", "reason"), text_at(obj, "status", "message")
    if reason == "Evicted":
        title = f"The node evicted pod {name_of(obj)}"
        return _about(obj, {}, "pod.evicted", title, message, whose="cluster", rank=25, reason=reason, next=(WAIT,))
    if reason in ("UnexpectedAdmissionError", "NodeAffinity", "OutOfcpu", "OutOfmemory", "OutOfpods", "Preempting"):
        title = f"The node refused pod {name_of(obj)}"
        return _about(obj, {}, "pod.refused", title, message, whose="cluster", rank=25, reason=reason, next=(WAIT,))
    if reason == "DeadlineExceeded":
        return _about(obj, {}, "pod.deadline", f"Pod {name_of(obj)} exceeded its deadline", message, reason=reason)
    for status in _statuses(obj, "initContainerStatuses", "containerStatuses"):
        ended = value_at(status, "state", "terminated")
        if isinstance(ended, dict) and number_at(ended, "exitCode") != 0:
            return _crashed(obj, status, ended, None, backing_off=False)
    return _about(obj, {}, "pod.failed", f"Pod {name_of(obj)} failed", message or reason, reason=reason)
