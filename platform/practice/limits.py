"""LimitRange admission: defaults for new pods, and rejections with Kubernetes' own messages."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from anywhere.lib import pod_resources
from practice.clock import quantity, quantity_text
from practice.kinds import Obj, ServedResource
from practice.status import forbidden
from practice.store import Store

Amounts = dict[str, Decimal]


def admit(store: Store, resource: ServedResource, obj: Obj) -> None:
    """Fill the namespace's defaults into a pod, in place; raise 403 when a pod or a claim is out of bounds."""
    rules = [
        rule
        for entry in store.each("limitranges", obj["metadata"].get("namespace", ""))
        for rule in entry.obj()["spec"].get("limits") or []
    ]
    if resource.key == "pods":
        for rule in rules:
            if rule.get("type") == "Container":
                _fill(obj["spec"], rule)
    causes = [cause for rule in rules for cause in _causes(resource.key, obj["spec"], rule)]
    if causes:
        text = causes[0] if len(causes) == 1 else f"[{', '.join(causes)}]"
        raise forbidden(resource, obj["metadata"]["name"], text)


def _containers(spec: Obj) -> list[Obj]:
    return [*(spec.get("containers") or []), *(spec.get("initContainers") or [])]


def _fill(spec: Obj, rule: Obj) -> None:
    limits = {**(rule.get("max") or {}), **(rule.get("default") or {})}
    requests = {**(rule.get("min") or {}), **limits, **(rule.get("defaultRequest") or {})}
    for one in _containers(spec):
        resources = one.setdefault("resources", {})
        for group, values in (("limits", limits), ("requests", requests)):
            for name, value in values.items():
                resources.setdefault(group, {}).setdefault(name, value)


def _causes(key: str, spec: Obj, rule: Obj) -> Iterator[str]:
    kind = rule.get("type")
    if key == "pods" and kind == "Container":
        for one in _containers(spec):
            resources = one.get("resources") or {}
            requests, limits = (_numbers(resources.get(group)) for group in ("requests", "limits"))
            yield from _out_of_bounds(kind, rule, requests, limits)
    elif key == "pods" and kind == "Pod":
        yield from _out_of_bounds(kind, rule, pod_resources.requests(spec), pod_resources.limits(spec))
    elif key == "persistentvolumeclaims" and kind == "PersistentVolumeClaim":
        requested = _numbers((spec.get("resources") or {}).get("requests"))
        yield from _out_of_bounds(kind, rule, requested, requested)


def _numbers(given: Obj | None) -> Amounts:
    return {name: quantity(value) for name, value in (given or {}).items()}


def _out_of_bounds(kind: str, rule: Obj, requests: Amounts, limits: Amounts) -> Iterator[str]:
    what = "request" if kind == "PersistentVolumeClaim" else "limit"
    for name, least in (rule.get("min") or {}).items():
        if name not in requests:
            yield f"minimum {name} usage per {kind} is {least}.  No request is specified"
        elif requests[name] < quantity(least):
            yield f"minimum {name} usage per {kind} is {least}, but request is {quantity_text(requests[name], name)}"
    for name, most in (rule.get("max") or {}).items():
        if name not in limits:
            yield f"maximum {name} usage per {kind} is {most}.  No {what} is specified"
        elif limits[name] > quantity(most):
            yield f"maximum {name} usage per {kind} is {most}, but {what} is {quantity_text(limits[name], name)}"
