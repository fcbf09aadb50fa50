"""How a live object differs from what its release applied, and who made it differ. Pure.

`wanted` is the answer to a dry run of Helm's apply: it shows what was changed or removed. An apply leaves added fields
alone, so these are read from `managedFields`.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

from anywhere.kubernetes.objects import Raw, kind_of, mappings_at, name_of
from services.healing.rules import fields
from services.healing.rules.fields import Fields, Path

HELM = "helm"
AUTOSCALERS = ("kube-controller-manager", "keda")
REPLICAS = ("f:spec", "f:replicas")
# The field managers of tools that people use. What other programs add, such as an operator, belongs to their work.
_BY_HAND = re.compile(r"(?i)kubectl.*|oc|k9s|curl|mozilla|node-fetch|dashboard|headlamp|openapi-generator")
_FREE_TO_ADD = ("f:labels", "f:annotations", "f:finalizers", "f:ownerReferences", "f:status")
SCALED_UP = "Removing pods that hold data needs the package's steps: scale to this number in the portal, then down."
EMPTY = "Its volume is gone too: it would come back empty."
OTHER_SIZE = "It may have had more replicas than its release sets; the pods of those would be removed."
UNKNOWN_KIND = "Its kind is not known here: it may come back without its data, or do its work a second time."


@dataclass(frozen=True)
class Deviation:
    """One object that is deleted, or one field of it. `manager` and `at` are empty where the cluster has no record."""

    kind: str
    name: str
    what: Literal["deleted", "changed", "added", "removed"]
    path: Path = ()
    live: Any = field(default=None, repr=False)
    wanted: Any = field(default=None, repr=False)
    manager: str = ""
    at: str = ""
    warning: str = ""

    @property
    def id(self) -> str:
        """Return an id that stays the same whatever happens to the field."""
        place = self.kind, self.name, fields.text(self.path)
        return hashlib.blake2b(repr(place).encode(), digest_size=4).hexdigest()

    @property
    def can_revert(self) -> bool:
        """Return whether a person may revert it."""
        return self.warning != SCALED_UP

    @property
    def is_safe_to_revert(self) -> bool:
        """Return whether a policy may revert it: that loses no data and fights no program."""
        return not self.warning and (not self.manager or bool(_BY_HAND.fullmatch(self.manager)))

    @property
    def text(self) -> str:
        """Return, for example, "spec.replicas of Deployment web was changed by kubectl."; it holds no value."""
        subject = f"{self.kind} {self.name}"
        where = f"{fields.text(self.path)} of {subject}" if self.path else subject
        return f"{where} was {self.what}{f' by {self.manager}' if self.manager else ''}."


def differences(live: Raw, wanted: Raw, portal: str) -> list[Deviation]:
    """Return the fields that others have changed, removed or added; `portal` begins our own managers' names."""
    kind, name, applied = kind_of(live), name_of(live), _helms(wanted).get("fieldsV1") or {}
    entries = [one for one in _entries(live) if one.get("manager") != HELM]
    found: dict[Path, Deviation] = {}
    for path, one, other in _changed(live, wanted, applied, ()):
        owner = next((entry for entry in entries if one is not None and fields.has(entry["fieldsV1"], path)), {})
        manager, is_size = owner.get("manager", ""), path == REPLICAS
        if manager.startswith(portal) or path[-1] == "f:caBundle" or (is_size and manager in AUTOSCALERS):
            continue
        warning = SCALED_UP if is_size and kind == "StatefulSet" and (one or 0) > other else ""
        what: Any = "removed" if one is None else "changed"
        found[path] = Deviation(kind, name, what, path, one, other, manager, owner.get("time") or "", warning)
    for entry in entries:
        if _BY_HAND.fullmatch(manager := entry.get("manager", "")) and not entry.get("subresource"):
            for path, one in _added(live, entry["fieldsV1"], applied, ()):
                found[path] = Deviation(kind, name, "added", path, one, None, manager, entry.get("time") or "")
    return list(found.values())


def _entries(obj: Raw) -> list[Raw]:
    return [one for one in mappings_at(obj, "metadata", "managedFields") if one.get("fieldsV1")]


def _is_helms(entry: Raw) -> bool:
    return (entry.get("manager"), entry.get("operation")) == (HELM, "Apply")


def _helms(obj: Raw) -> Raw:
    return next(filter(_is_helms, _entries(obj)), {})


def _changed(live: Any, wanted: Any, applied: Fields, path: Path) -> Iterator[tuple[Path, Any, Any]]:
    for step in fields.steps(applied):
        one, other = fields.child(live, step), fields.child(wanted, step)
        if one == other or other is None:
            continue
        if one is not None and fields.steps(applied[step]):
            yield from _changed(one, other, applied[step], (*path, step))
        else:
            yield (*path, step), one, other


def _added(live: Any, owned: Fields, applied: Fields, path: Path) -> Iterator[tuple[Path, Any]]:
    for step in fields.steps(owned):
        value, below = fields.child(live, step), fields.steps(owned[step])
        if value is None or step in _FREE_TO_ADD:
            continue
        is_collection = step in ("f:data", "f:metadata") or any(not one.startswith("f:") for one in below)
        if step in applied or (below and (is_collection or "." not in owned[step])):
            yield from _added(value, owned[step], applied.get(step, {}), (*path, step))
        else:
            yield (*path, step), value


def reverted(live: dict[str, Any], wanted: Raw, chosen: Sequence[Deviation]) -> dict[str, Any]:
    """Return the live object without these differences."""
    for one in chosen:
        live = fields.copied(live, None if one.what == "added" else wanted, one.path)
    return live


def owners_after_revert(obj: Raw, wanted: Raw, chosen: Sequence[Deviation]) -> list[Raw]:
    """Return `managedFields` in which Helm alone owns the reverted fields, so that a later chart can remove them."""
    kept = [_helms(wanted)]
    for entry in _entries(obj):
        owned = entry["fieldsV1"]
        for one in chosen:
            owned = fields.without(owned, one.path)
        if owned and not _is_helms(entry):
            kept.append({**entry, "fieldsV1": owned})
    return kept
