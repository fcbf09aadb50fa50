"""Trim objects to the fields that the health rules read, so that a whole cluster fits into memory.

A row of `kinds` names the fields with `keep`. The per-kind functions handle fields that depend on an object's state.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from anywhere.kubernetes.health.jobs import COMMAND_LABEL, RUN_LABEL
from anywhere.kubernetes.health.pods import restarted_without_probe
from anywhere.kubernetes.health.workloads import SLEEP_ANNOTATION
from anywhere.kubernetes.objects import is_running_and_ready, mapping_at
from anywhere.lib import pod_resources

Kept = dict[str, Any]
Trim = Callable[[Mapping[str, Any]], Kept]
MAX_MESSAGE = 1000
RESUME_ANNOTATION = "anywhere/resume"  # on each workload of a suspended service: what its spec had before
ROLE_SUFFIXES = ("role", "Role")  # of the labels that a package may name in `role`
_LABELS = ("pod-template-hash", "controller-revision-hash", "app.kubernetes.io/component", RUN_LABEL, COMMAND_LABEL)


def _intern(value: Any) -> Any:
    return sys.intern(value) if isinstance(value, str) and len(value) <= 64 else value


def _cut_message(value: Any) -> Any:
    return value[:MAX_MESSAGE] if isinstance(value, str) else value


def metadata(obj: Mapping[str, Any]) -> Kept:
    """Return the metadata that rules and the watcher read of any object."""
    meta = obj.get("metadata") or {}
    kept: Kept = {"name": meta.get("name", ""), "uid": meta.get("uid", "")}
    if meta.get("namespace"):
        kept["namespace"] = _intern(meta["namespace"])
    if meta.get("generation"):
        kept["generation"] = meta["generation"]
    kept["resourceVersion"] = meta.get("resourceVersion", "")
    for key in ("creationTimestamp", "deletionTimestamp"):
        if meta.get(key):
            kept[key] = meta[key]
    labels = meta.get("labels")
    if labels:
        few = {key: _intern(labels[key]) for key in _LABELS if key in labels}
        if few:
            kept["labels"] = few
    if marks := {key: "" for key in (RESUME_ANNOTATION, SLEEP_ANNOTATION) if key in (meta.get("annotations") or ())}:
        kept["annotations"] = marks
    owners = meta.get("ownerReferences")
    if owners:
        kept["ownerReferences"] = [
            {"kind": _intern(o.get("kind")), "name": o.get("name"), "controller": o.get("controller")} for o in owners
        ]
    return kept


def pick(table: Any, *keys: str) -> Kept:
    """Return a dict of the given keys that are present in the mapping."""
    table = table if isinstance(table, Mapping) else {}
    return {key: _intern(table[key]) for key in keys if key in table}


def _conditions_of(status: Mapping[str, Any], *kinds: str) -> list[Kept]:
    found = []
    for one in status.get("conditions") or ():
        if kinds and one.get("type") not in kinds:
            continue
        kept = {"type": _intern(one.get("type")), "status": _intern(one.get("status"))}
        if one.get("status") != "True" or one.get("type") not in ("Ready", "PodScheduled", "Available"):
            for key in ("reason", "lastTransitionTime", "lastUpdateTime"):
                if one.get(key):
                    kept[key] = _intern(one[key])
            if one.get("message"):
                kept["message"] = _cut_message(one["message"])
        found.append(kept)
    return found


def _trimmed(obj: Mapping[str, Any], spec: Kept, status: Kept) -> Kept:
    api_version, kind = _intern(obj.get("apiVersion")), _intern(obj.get("kind"))
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata(obj), "spec": spec, "status": status}


def keep(*, spec: str = "", status: str = "", conditions: tuple[str, ...] = ()) -> Trim:
    """Return a function that keeps an object's metadata and these paths of its spec and status.

    Paths are separated by spaces, their keys by dots; a path leads through every item of a list: "rules.host".
    Of a list named `conditions` only these types are kept, or all when none is given.
    """
    of_spec, of_status = _tree(spec), _tree(status)

    def select(value: Any, tree: Kept) -> Any:
        if tree and isinstance(value, list):
            return [select(item, tree) for item in value]
        if not tree or not isinstance(value, Mapping):
            return _intern(value)
        return {
            key: _conditions_of(value, *conditions) if key == "conditions" else select(value[key], below)
            for key, below in tree.items()
            if key in value
        }

    def trim(obj: Mapping[str, Any]) -> Kept:
        kept_spec = select(mapping_at(obj, "spec"), of_spec) if of_spec else {}
        kept_status = select(mapping_at(obj, "status"), of_status) if of_status else {}
        return _trimmed(obj, kept_spec, kept_status)

    return trim


def _tree(paths: str) -> Kept:
    """Return {"a": {"b": {}, "c": {}}} for "a.b a.c"."""
    tree: Kept = {}
    for path in paths.split():
        node = tree
        for key in path.split("."):
            node = node.setdefault(sys.intern(key), {})
    return tree


def claim(obj: Mapping[str, Any]) -> Kept:
    """Trim a PersistentVolumeClaim."""
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    requested = {"requests": pick((spec.get("resources") or {}).get("requests"), "storage")}
    kept = _trimmed(
        obj,
        pick(spec, "storageClassName") | {"resources": requested},
        pick(status, "phase", "capacity", "allocatedResourceStatuses") | {"conditions": _conditions_of(status)},
    )
    node = ((obj.get("metadata") or {}).get("annotations") or {}).get("volume.kubernetes.io/selected-node")
    if node:
        kept["metadata"]["annotations"] = {"volume.kubernetes.io/selected-node": node}
    return kept


def service(obj: Mapping[str, Any]) -> Kept:
    """Trim a Service; ports and addresses matter only for a load balancer."""
    spec = obj.get("spec") or {}
    kept = pick(spec, "type")
    if spec.get("type") == "LoadBalancer":
        kept["ports"] = [pick(port, "name", "port") for port in spec.get("ports") or ()]
    given = ((obj.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    status = {"loadBalancer": {"ingress": [pick(one, "ip", "hostname") for one in given]}} if given else {}
    return _trimmed(obj, kept, status)


def _container(one: Mapping[str, Any]) -> Kept:
    kept = {
        "name": _intern(one.get("name")),
        "image": _intern(one.get("image")),
        "resources": one.get("resources") or {},
    }
    if one.get("startupProbe"):
        kept["startupProbe"] = pick(one["startupProbe"], "initialDelaySeconds", "periodSeconds", "failureThreshold")
    return kept


def _container_state(state: Any) -> Kept:
    if not isinstance(state, Mapping):
        return {}
    if "running" in state:
        return {"running": pick(state["running"], "startedAt")}
    kept: Kept = {}
    for name in ("waiting", "terminated"):
        if name in state:
            inner = pick(state[name], "reason", "exitCode", "finishedAt", "startedAt", "signal")
            if (state[name] or {}).get("message"):
                message = state[name]["message"]  # of a container that has ended, often the end of its log
                inner["message"] = _cut_message(message) if name == "waiting" else message[-MAX_MESSAGE:]
            kept[name] = inner
    return kept


def _container_status(one: Mapping[str, Any], with_states: bool) -> Kept:
    kept = pick(one, "name", "ready", "restartCount", "started")
    if not with_states:
        return kept
    return kept | {
        "image": one.get("image"),
        "state": _container_state(one.get("state")),
        "lastState": _container_state(one.get("lastState")),
    }


@lru_cache(maxsize=1000)
def _resources(cpu: str, memory: str) -> Kept:
    """Return the resources of a pod; most pods have the same values as others, so the dict is cached and shared."""
    return {"requests": {"cpu": cpu, "memory": memory}}


def pod(obj: Mapping[str, Any]) -> Kept:
    """Trim a Pod; the containers of a ready pod do not matter.

    Its total requests are stored in the pod-level `resources` field, which the API also allows.
    """
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    conditions = _conditions_of(status, "Ready", "PodScheduled", "DisruptionTarget")
    is_ready = is_running_and_ready(obj)
    if not is_ready:
        conditions += _conditions_of(status, "ContainersReady")
    kept_spec = pick(spec, "nodeName")
    requested = pod_resources.requests(spec, status)
    kept_spec["resources"] = _resources(str(requested.get("cpu", 0)), str(requested.get("memory", 0)))
    if not is_ready:
        for name in ("initContainers", "containers"):
            if spec.get(name):
                kept_spec[name] = [_container(one) for one in spec[name]]
    claims = [
        v["persistentVolumeClaim"].get("claimName") for v in spec.get("volumes") or () if v.get("persistentVolumeClaim")
    ]
    if claims:
        kept_spec["volumes"] = [{"persistentVolumeClaim": {"claimName": name}} for name in claims]
    kept = pick(status, "phase", "reason", "startTime") | {"conditions": conditions}
    if status.get("message"):
        kept["message"] = _cut_message(status["message"])
    doubtful = restarted_without_probe(obj) if is_ready else []
    for name in ("initContainerStatuses", "containerStatuses"):
        if status.get(name) and not (is_ready and name.startswith("init")):
            kept[name] = [_container_status(one, not is_ready or one in doubtful) for one in status[name]]
    return _with_role_labels(obj, _trimmed(obj, kept_spec, kept))


def _with_role_labels(obj: Mapping[str, Any], trimmed: Kept) -> Kept:
    for key, value in mapping_at(obj, "metadata", "labels").items():
        if key.endswith(ROLE_SUFFIXES):
            trimmed["metadata"].setdefault("labels", {})[_intern(key)] = _intern(value)
    return trimmed


def event(obj: Mapping[str, Any]) -> Kept:
    """Trim an Event."""
    target = obj.get("involvedObject") or {}
    kept = pick(obj, "type", "reason", "count", "firstTimestamp", "lastTimestamp", "eventTime")
    series = obj.get("series")
    if isinstance(series, Mapping):
        kept["series"] = pick(series, "count", "lastObservedTime")
    kept["message"] = _cut_message(obj.get("message") or "")
    kept["involvedObject"] = pick(target, "kind", "name", "uid", "namespace")
    kept["metadata"] = metadata(obj)
    return kept


_OLD_CONDITIONS = "autoscaling.alpha.kubernetes.io/conditions"  # autoscaling/v1 keeps its conditions in this annotation


def by_conventions(obj: Mapping[str, Any]) -> Kept:
    """Trim an object of any other kind to the status fields that controllers report by convention."""
    status = obj.get("status")
    status = status if isinstance(status, Mapping) else {}
    kept_status = pick(status, "observedGeneration")
    if status.get("conditions"):
        kept_status["conditions"] = _conditions_of(status)
    kept = _trimmed(obj, {}, kept_status)
    annotations = (obj.get("metadata") or {}).get("annotations") or {}
    if _OLD_CONDITIONS in annotations:
        kept["metadata"]["annotations"] = {_OLD_CONDITIONS: annotations[_OLD_CONDITIONS]}
    return kept
