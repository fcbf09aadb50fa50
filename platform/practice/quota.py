"""ResourceQuota: what a namespace uses and may use."""

from __future__ import annotations

from decimal import Decimal

from anywhere.lib import quota as rules
from practice import pods
from practice.clock import quantity, quantity_text
from practice.kinds import Obj, ServedResource
from practice.status import forbidden
from practice.store import Store

Amounts = dict[str, Decimal]


def uses(key: str, obj: Obj) -> Amounts:
    """Return one object's quota usage by resource name; a finished pod counts only as an object."""
    if key == "pods" and pods.is_over(obj):
        return {"count/pods": Decimal(1)}
    return rules.uses(key, obj)


def used(store: Store, namespace: str, names: set[str], quota: Obj) -> Amounts:
    """Return the total usage of these resource names by the objects that a quota covers."""
    total: Amounts = dict.fromkeys(names, Decimal(0))
    for key in _tables(names):
        for obj in (entry.obj() for entry in store.each(key, namespace)):
            for name, value in uses(key, obj).items() if rules.covers(quota, key, obj) else ():
                if name in total:
                    total[name] += value
    return total


def _tables(names: set[str]) -> set[str]:
    tables = {name.removeprefix("count/") for name in names if name.startswith("count/") or name in rules.COUNTED}
    if any(n.startswith(("requests.", "limits.")) or n in ("pods", "cpu", "memory") for n in names):
        tables.add("pods")
    if any(n.endswith(("requests.storage", "persistentvolumeclaims")) for n in names):
        tables.add("persistentvolumeclaims")
    if any(n.startswith("services.") for n in names):
        tables.add("services")
    return tables


def check(store: Store, resource: ServedResource, obj: Obj, before: Obj | None = None) -> None:
    """Raise 403 with Kubernetes' own message when an object exceeds a quota of its namespace."""
    meta = obj["metadata"]
    for entry in store.each("resourcequotas", meta.get("namespace", "")):
        quota = entry.obj()
        if not rules.covers(quota, resource.key, obj):
            continue
        hard = {k: quantity(v) for k, v in (quota["spec"].get("hard") or {}).items()}
        wants = uses(resource.key, obj)
        if before is not None:
            old = uses(resource.key, before)
            wants = {k: v - old.get(k, Decimal(0)) for k, v in wants.items()}
        if resource.key == "pods" and before is None:
            _need_values(resource, obj, entry.name, hard)
        touched = {k for k, v in wants.items() if k in hard and v > 0}
        have = used(store, meta.get("namespace", ""), touched, quota) if touched else {}
        over = sorted(k for k in touched if have[k] + wants[k] > hard[k])
        if over:

            def listed(amounts: Amounts, names: list[str]) -> str:
                return ",".join(f"{k}={quantity_text(amounts[k], k)}" for k in names)

            raise forbidden(
                resource,
                meta["name"],
                f"exceeded quota: {entry.name}, requested: {listed(wants, over)}, "
                f"used: {listed(have, over)}, limited: {listed(hard, over)}",
            )


def _need_values(resource: ServedResource, pod: Obj, quota: str, hard: Amounts) -> None:
    missing = []
    for name in sorted(hard):
        group, _, what = name.partition(".") if "." in name else ("requests", ".", name)
        if group in ("requests", "limits") and what in ("cpu", "memory"):
            without = [
                c["name"]
                for c in pod["spec"]["containers"]
                if what not in ((c.get("resources") or {}).get(group) or {})
            ]
            if without:
                missing.append(f"{name} for: {','.join(without)}")
    if missing:
        raise forbidden(resource, pod["metadata"]["name"], f"failed quota: {quota}: must specify {'; '.join(missing)}")
