"""Pod helpers: readiness, completion and mounted claims."""

from __future__ import annotations

from collections.abc import Iterator

from practice.kinds import Obj


def is_ready(pod: Obj) -> bool:
    """Return whether the pod's Ready condition is true."""
    return condition(pod, "Ready").get("status") == "True"


def is_over(pod: Obj) -> bool:
    """Return whether the pod has succeeded or failed."""
    return pod.get("status", {}).get("phase") in ("Succeeded", "Failed")


def is_active(pod: Obj) -> bool:
    """Return whether the pod counts as a replica: neither finished nor terminating."""
    return not is_over(pod) and "deletionTimestamp" not in pod["metadata"]


def condition(obj: Obj, kind: str) -> Obj:
    """Return the condition of this type, empty when there is none."""
    return next((c for c in obj.get("status", {}).get("conditions") or [] if c.get("type") == kind), {})


def claims(pod: Obj) -> Iterator[str]:
    """Yield the names of the claims a pod mounts."""
    for volume in pod["spec"].get("volumes") or []:
        if claim := volume.get("persistentVolumeClaim"):
            yield claim["claimName"]


def controller_of(obj: Obj) -> Obj:
    """Return the owner reference of an object's controller, empty when it has none."""
    return next((o for o in obj["metadata"].get("ownerReferences") or [] if o.get("controller")), {})


def owner_reference(api_version: str, kind: str, owner: Obj) -> Obj:
    """Return the owner reference that a controller puts on what it creates."""
    return {
        "apiVersion": api_version,
        "kind": kind,
        "name": owner["metadata"]["name"],
        "uid": owner["metadata"]["uid"],
        "controller": True,
        "blockOwnerDeletion": True,
    }


def set_condition(status: Obj, kind: str, value: str, now: str, reason: str = "", message: str = "") -> None:
    """Put a condition into a status, keeping its transition time when it did not change."""
    rows = status.setdefault("conditions", [])
    have = next((c for c in rows if c.get("type") == kind), None)
    row: Obj = {"type": kind, "status": value, "lastTransitionTime": now}
    if have and have.get("status") == value:
        row["lastTransitionTime"] = have.get("lastTransitionTime", now)
    row |= {k: v for k, v in (("reason", reason), ("message", message)) if v}
    if have is None:
        rows.append(row)
    elif {k: v for k, v in have.items() if k in row or k != "lastUpdateTime"} != row:
        if "lastUpdateTime" in have:
            row["lastUpdateTime"] = now
        rows[rows.index(have)] = row
