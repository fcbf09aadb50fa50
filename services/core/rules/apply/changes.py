"""The effects of a change, object by object: a diff and a one-sentence description. Pure."""

from __future__ import annotations

import difflib
import hashlib
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any

import yaml

from anywhere.kubernetes.kinds import LONG_RUNNING, ROLLED_OUT, pod_count, type_meta
from anywhere.lib import quantities
from anywhere.lib.pod_resources import requested_storage
from anywhere.lib.redact import MASK

Object = Mapping[str, Any]
Key = tuple[str, str, str]  # kind, namespace, name

_NOISE_META = ("managedFields", "resourceVersion", "uid", "generation", "creationTimestamp", "selfLink", "finalizers")
_NOISE_ANNOTATIONS = (
    "deployment.kubernetes.io/revision",
    "kubectl.kubernetes.io/last-applied-configuration",
    "meta.helm.sh/release-name",
    "meta.helm.sh/release-namespace",
)
_NOISE_LABELS = ("app.kubernetes.io/managed-by", "helm.sh/chart")


class _Plain(yaml.SafeDumper):
    """A YAML dumper without anchors, so that a chart's reuse of a value does not show up in a diff."""

    def ignore_aliases(self, data: Any) -> bool:
        """Return True: every value is written out."""
        return True


_KEY = secrets.token_bytes(16)  # digests below only compare values within one process


@dataclass(frozen=True)
class ObjectChange:
    """What happens to one object: action is create, change, delete or replace; severity none, restart or data."""

    kind: str
    name: str
    namespace: str
    action: str
    diff: str
    effect: str
    severity: str
    refused: str = ""

    def as_dict(self) -> dict[str, Any]:
        """Return the change in the shape of the API."""
        shown = asdict(self)
        reference = {key: shown.pop(key) for key in ("kind", "name", "namespace")}
        return {"object": reference, **shown}


def key_of(obj: Object, namespace: str) -> Key:
    """Return the key that identifies an object of a release."""
    meta = obj.get("metadata") or {}
    return str(obj.get("kind")), str(meta.get("namespace") or namespace), str(meta.get("name"))


def normal(obj: Object) -> dict[str, Any]:
    """Return the object without server-added fields, and with secret data as digests so that changes still show."""
    shown = {k: v for k, v in obj.items() if k != "status"}
    meta = {k: v for k, v in (shown.get("metadata") or {}).items() if k not in _NOISE_META}
    annotations = {k: v for k, v in (meta.get("annotations") or {}).items() if k not in _NOISE_ANNOTATIONS}
    labels = {k: v for k, v in (meta.get("labels") or {}).items() if k not in _NOISE_LABELS}
    meta = {k: v for k, v in meta.items() if k not in {"annotations", "labels"}}
    shown["metadata"] = (
        meta | ({"labels": labels} if labels else {}) | ({"annotations": annotations} if annotations else {})
    )
    if shown.get("kind") == "Secret":
        for field in ("data", "stringData"):
            if shown.get(field):
                shown[field] = {key: _masked(value) for key, value in shown[field].items()}
    return shown


def _masked(value: Any) -> str:
    digest = hashlib.blake2b(str(value).encode(), digest_size=3, key=_KEY).hexdigest()
    return f"{MASK} ({digest})"


def diff(before: Object | None, after: Object | None) -> str:
    """Return a unified diff of two objects after normalizing them; empty when nothing changes."""
    old, new = (_text(normal(o)) if o else [] for o in (before, after))
    lines = list(difflib.unified_diff(old, new, lineterm="", n=3))[2:]
    return "\n".join(line for line in lines)


def _text(obj: Mapping[str, Any]) -> list[str]:
    return yaml.dump(obj, Dumper=_Plain, sort_keys=True, allow_unicode=True, width=1000).splitlines()


def created(obj: Object, namespace: str) -> ObjectChange:
    """Return the change for an object that does not exist yet."""
    kind, where, name = key_of(obj, namespace)
    return ObjectChange(kind, name, where, "create", diff(None, obj), _creates(obj), "none")


def deleted(obj: Object, namespace: str) -> ObjectChange:
    """Return the change of an object that the new version no longer has."""
    kind, where, name = key_of(obj, namespace)
    severity = "data" if kind == "PersistentVolumeClaim" else "restart" if kind in LONG_RUNNING else "none"
    kept = ((obj.get("metadata") or {}).get("annotations") or {}).get("helm.sh/resource-policy") == "keep"
    if kept:
        return ObjectChange(
            kind, name, where, "delete", "", "It is retained in the cluster, but no longer managed", "none"
        )
    return ObjectChange(kind, name, where, "delete", diff(obj, None), f"Deletes the {kind}", severity)


def claim_deleted(claim: str, pod: str, namespace: str) -> ObjectChange:
    """Return the change for a departing pod's volume, which is deleted after the pod has handed over its data."""
    effect = f"Deletes the volume of {pod} after the pod is removed"
    return ObjectChange("PersistentVolumeClaim", claim, namespace, "delete", "", effect, "data")


def changed(live: Object, wanted: Object, namespace: str, refused: str = "") -> ObjectChange | None:
    """Return the change from the live object to the desired one, or None when nothing changes.

    `refused` is the cluster's message if it rejects the change.
    """
    text = diff(live, wanted)
    if not text and not refused:
        return None
    kind, where, name = key_of(wanted, namespace)
    effect, severity = _effect(live, wanted)
    if refused:
        effect = f"Cannot be changed, because {refused}"
    return ObjectChange(kind, name, where, "change", text, effect, severity, refused)


def stops_pods(before: Sequence[Object], after: Sequence[Object], namespace: str) -> bool:
    """Return whether a workload that both manifests have restarts or removes pods."""
    applied = {key_of(obj, namespace): obj for obj in before if obj.get("kind") in ROLLED_OUT}
    return any(_effect(old, obj)[1] == "restart" for obj in after if (old := applied.get(key_of(obj, namespace))))


def _creates(obj: Object) -> str:
    count = pod_count(obj)
    return f"Starts {_pods(count)}" if count else f"Creates the {obj.get('kind')}"


def _pods(count: int) -> str:
    return "1 pod" if count == 1 else f"{count} pods"


def _effect(live: Object, wanted: Object) -> tuple[str, str]:
    kind = wanted.get("kind")
    sentences: list[str] = []
    severity = "none"
    if kind in ROLLED_OUT:
        before, after = pod_count(live), pod_count(wanted)
        if _template(live) != _template(wanted):
            sentences.append(_restart(wanted, min(before, after) if kind != "DaemonSet" else 0))
            severity = "restart"
        if after > before:
            sentences.append(f"Adds {_pods(after - before)}")
        elif after < before:
            sentences.append(f"Removes {_pods(before - after)}")
            severity = "restart"
        sentences += _volumes(live, wanted)
    elif kind == "PersistentVolumeClaim":
        sentences += _claim_growth(live, wanted)
    return (". ".join(sentences) if sentences else f"Changes the {kind} in place"), severity


def _template(obj: Object) -> Any:
    return normal({"metadata": {}, "spec": (obj.get("spec") or {}).get("template")})


def _restart(obj: Object, count: int) -> str:
    strategy = (obj.get("spec") or {}).get("strategy") or (obj.get("spec") or {}).get("updateStrategy") or {}
    if strategy.get("type") == "OnDelete":
        return "Pods change only when they are deleted manually"
    if strategy.get("type") == "Recreate":
        return f"Stops {_pods(count)}, then starts new ones"
    if obj.get("kind") == "DaemonSet":
        return "Restarts its pods one by one"
    return restart_text(count)


def restart_text(count: int) -> str:
    """Return the description of a rolling update of `count` pods."""
    return f"Restarts {_pods(count)}" + (" one by one" if count > 1 else "")


_MARKS = ("labels", "annotations")


def claim_sizes(obj: Object) -> dict[str, float]:
    """Return the size in bytes of each volume claim template of a StatefulSet."""
    return {t["metadata"]["name"]: claim_size(t) for t in _claim_templates(obj)}


def _claim_templates(obj: Object) -> list[Any]:
    return (obj.get("spec") or {}).get("volumeClaimTemplates") or []


def claim_size(claim: Object) -> float:
    """Return the number of bytes a claim requests."""
    return quantities.number(requested_storage(claim))


def _volumes(live: Object, wanted: Object) -> list[str]:
    old, new = claim_sizes(live), claim_sizes(wanted)
    return [
        f"Expands each “{name}” volume from {quantities.size(old[name])} to {quantities.size(size)}"
        for name, size in new.items()
        if name in old and size > old[name]
    ]


def _claim_growth(live: Object, wanted: Object) -> list[str]:
    old, new = claim_size(live), claim_size(wanted)
    return [f"Expands the volume from {quantities.size(old)} to {quantities.size(new)}"] if new > old else []


@dataclass(frozen=True)
class Growth:
    """A StatefulSet whose claim templates change size or labels. Kubernetes forbids that, so the portal handles it.

    `sizes` has only the templates that grow. Many charts put their version in the labels, so an upgrade may change only
    the labels.
    """

    statefulset: str
    namespace: str
    replicas: int
    sizes: dict[str, float]


def growths(live: Mapping[Key, Object], wanted: Sequence[Object], namespace: str) -> tuple[list[Growth], list[str]]:
    """Return the StatefulSets whose volumes grow, and a sentence for each that would shrink or otherwise change."""
    found, refused = [], []
    for obj in wanted:
        there = live.get(key_of(obj, namespace))
        if obj.get("kind") != "StatefulSet" or there is None:
            continue
        old, new = claim_sizes(there), claim_sizes(obj)
        name = obj["metadata"]["name"]
        for template, size in new.items():
            if template in old and size < old[template]:
                refused.append(
                    f"{name}: the “{template}” volume has {quantities.size(old[template])}; volumes cannot shrink."
                )
        grown = {t: s for t, s in new.items() if t in old and s > old[t]}
        if grown or _labels_differ(there, obj):
            found.append(Growth(name, key_of(obj, namespace)[1], pod_count(there), grown))
    return found, refused


def _labels_differ(live: Object, wanted: Object) -> bool:
    """Return whether labels or annotations of a claim template change."""
    old = {t["metadata"]["name"]: t["metadata"] for t in _claim_templates(live)}
    return any(
        (old[new["metadata"]["name"]].get(part) or {}) != (new["metadata"].get(part) or {})
        for new in _claim_templates(wanted)
        if new["metadata"]["name"] in old
        for part in _MARKS
    )


def with_claims_of(obj: Object, other: Object) -> dict[str, Any]:
    """Return the StatefulSet with the claim templates' sizes, labels and annotations taken from `other`."""
    others = {t["metadata"]["name"]: t for t in _claim_templates(other)}
    templates = [_like(t, others.get(t["metadata"]["name"])) for t in _claim_templates(obj)]
    return {**obj, "spec": {**(obj.get("spec") or {}), "volumeClaimTemplates": templates}}


def _like(template: Object, other: Object | None) -> Object:
    if other is None:
        return template
    kept = {key: value for key, value in template["metadata"].items() if key not in _MARKS}
    marks = {key: other["metadata"][key] for key in _MARKS if other["metadata"].get(key)}
    spec = {**template["spec"], "resources": other["spec"].get("resources")}
    return {**template, "metadata": {**kept, **marks}, "spec": spec}


def with_grown_claims(answer: Object, live: Object, wanted: Object) -> dict[str, Any]:
    """Return the StatefulSet with the live claim templates, changed only to the desired sizes and labels."""
    grown = with_claims_of(live, wanted)["spec"]["volumeClaimTemplates"]
    return {**answer, "spec": {**answer["spec"], "volumeClaimTemplates": grown}}


def recreated_object(live: Object, wanted: Object) -> dict[str, Any]:
    """Return a replacement for the live StatefulSet that differs only in having the desired claim templates."""
    meta, spec = live["metadata"], with_claims_of(live, wanted)["spec"]
    kept = ("name", "namespace", "labels", "annotations", "ownerReferences")
    templates = [
        {
            "metadata": {key: t["metadata"][key] for key in ("name", "labels", "annotations") if key in t["metadata"]},
            "spec": t["spec"],
        }
        for t in spec["volumeClaimTemplates"]
    ]
    return {
        **type_meta("StatefulSet"),
        "metadata": {key: meta[key] for key in kept if key in meta},
        "spec": {**spec, "volumeClaimTemplates": templates},
    }


def summary(changes: Sequence[ObjectChange]) -> str:
    """Return one sentence about all changes."""
    if not changes:
        return "Nothing changes."
    restarts = [c.effect for c in changes if c.severity == "restart"]
    counts = {a: sum(c.action == a for c in changes) for a in ("create", "change", "delete", "replace")}
    verbs = {"create": "created", "change": "changed", "delete": "deleted", "replace": "replaced"}
    parts = [f"{n} {'object' if n == 1 else 'objects'} {verbs[a]}" for a, n in counts.items() if n]
    return f"{', '.join(parts)}. " + (". ".join(dict.fromkeys(restarts)) + "." if restarts else "No pod restarts.")
