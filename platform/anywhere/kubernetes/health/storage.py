"""Health of PersistentVolumeClaim."""

from __future__ import annotations

from datetime import datetime

from anywhere.kubernetes.health.sentences import sentence
from anywhere.kubernetes.health.verdicts import DEGRADED, FAILED, HEALTHY, PROGRESSING, SUSPENDED, UNKNOWN, Health
from anywhere.kubernetes.objects import Raw, condition, is_condition_true, text_at, value_at
from anywhere.lib import quantities
from anywhere.lib.pod_resources import requested_storage

FULL = "storage.full"  # no claim shows it: the watcher reads it in the log of a pod that stops
_ERRORS = ("ControllerResizeError", "NodeResizeError")


def claim(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a claim; `causes` finds why a Pending claim has no volume in the claim's events."""
    phase = text_at(obj, "status", "phase")
    if phase == "Lost":
        return Health(FAILED, "storage.claim_lost", "The volume behind the claim is gone.")
    if phase == "Pending":
        if text_at(obj, "metadata", "annotations", "volume.kubernetes.io/selected-node"):
            return Health(PROGRESSING, "storage.claim_pending", "The volume is being provisioned.")
        return Health(PROGRESSING, "storage.claim_pending", "The claim waits for a volume.")
    if phase != "Bound":
        return Health(UNKNOWN, "storage.claim_unknown", "The cluster does not say whether the claim has a volume.")
    if why := cannot_grow(obj):
        return Health(DEGRADED, "storage.cannot_grow", sentence(f"The volume cannot be expanded: {why}"))
    if is_growing(obj):
        return Health(PROGRESSING, "storage.resizing", "The volume is being expanded.")
    return Health(HEALTHY)


def is_growing(obj: Raw) -> bool:
    """Return whether a claim requests more than its capacity: the only sign of a resize until a controller reacts."""
    if is_condition_true(obj, "FileSystemResizePending") or is_condition_true(obj, "Resizing"):
        return True
    requested, given = requested_storage(obj), value_at(obj, "status", "capacity", "storage")
    try:
        return given is not None and quantities.number(requested) > quantities.number(given)
    except ValueError:
        return False


def cannot_grow(obj: Raw) -> str:
    """Return the resize error in a claim's status, or "" when there is none."""
    for kind in _ERRORS:
        if is_condition_true(obj, kind):
            return text_at(condition(obj, kind), "message") or kind
    infeasible = text_at(obj, "status", "allocatedResourceStatuses", "storage")
    return infeasible if infeasible.endswith("Infeasible") else ""


def unused(obj: Raw) -> Health:
    """Return the health of a Pending claim whose class waits for a first pod, when no pod uses it."""
    return Health(SUSPENDED, "storage.claim_unused", "No pod uses the claim yet, so no volume is provisioned.")
