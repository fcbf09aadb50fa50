"""The values of a restored service: those of the original, without what only one service can have. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from catalog.rules.ranges import is_in_range
from catalog.rules.values import Values, find, path_of, put
from services.core.rules.network import domains
from services.core.rules.values.edits import patched

Definition = Mapping[str, Any]
_ADDRESS_KEYS = ("nodePort", "nodePorts", "loadBalancerIP", "externalIPs", "external-dns.alpha.kubernetes.io/hostname")
_STORAGE_CLASS_KEYS = ("storageClass", "storageClassName")
ADDRESS = "This address belongs to the original."
OTHER_BACKUPS = "The backups in that place belong to the original."
OF_ORIGINAL = "It applies to the original only."


@dataclass(frozen=True)
class Replacement:
    """A value that the new service does not inherit; `patch` is the merge patch that removes or replaces it."""

    path: str
    reason: str
    patch: Mapping[str, Any]


def applied(values: Mapping[str, Any], replacements: Sequence[Replacement]) -> Values:
    """Return the values with the replacements."""
    for one in replacements:
        values = patched(values, one.patch)
    return dict(values)


def _removed(path: str, reason: str) -> Replacement:
    return Replacement(path, reason, put({}, path, None))


def _entries(values: Mapping[str, Any], keys: tuple[str, ...] = ()) -> Iterator[tuple[str, str, Any]]:
    """Yield path, key and value of each entry that is not in a list."""
    for key, value in values.items():
        yield path_of((*keys, key)), key, value
        if isinstance(value, Mapping):
            yield from _entries(value, (*keys, key))


def path_with(values: Mapping[str, Any], text: str) -> str:
    """Return the path of the first value that is this text; "" if there is none outside of lists."""
    return next((path for path, _, value in _entries(values) if value == text), "")


def addresses(domain: Mapping[str, str], own: Mapping[str, Any], merged: Mapping[str, Any]) -> list[Replacement]:
    """Return the domain, the name of the objects, and the fixed ports and addresses, by their usual keys."""
    found = [_removed(path, ADDRESS) for path, key, value in _entries(own) if key in _ADDRESS_KEYS and value]
    if own.get("fullnameOverride"):
        found.append(_removed("fullnameOverride", "Its objects are named after the new service."))
    if domain and (host := domains.shared(domain, merged)["host"]):
        reason = f"The domain {host} stays with the original."
        found.append(Replacement(domain["host"], reason, domains.patch(domain, "", None, own)))
    return found


def storage_classes(own: Mapping[str, Any], known: Sequence[str]) -> list[Replacement]:
    """Return the storage classes that a cluster lacks; none while its classes are not known."""
    return [
        _removed(path, f"The cluster has no storage class {value}, so the default one is used.")
        for path, key, value in _entries(own)
        if key in _STORAGE_CLASS_KEYS and known and value not in ("", None, *known)
    ]


def of_backups(declared: Definition, own: Mapping[str, Any]) -> list[Replacement]:
    """Return the values, of a package's `backups`, with which the new service would use the original's backups."""
    restore = declared.get("restore", {})
    named = [declared.get("enabled"), declared.get("folder"), restore.get("folder"), restore.get("time")]
    named += [declared["destination"]] if "archive" in declared else []  # else the binding has other uses too
    reasons = dict.fromkeys(restore.get("without", ()), OF_ORIGINAL) | dict.fromkeys(filter(None, named), OTHER_BACKUPS)
    return [_removed(path, reason) for path, reason in reasons.items() if find(own, path) is not None]


def declared(definition: Definition, version: str, own: Mapping[str, Any], *, is_standby: bool) -> list[Replacement]:
    """Return what `carry.values` of a package names. A standby is to take over, so nothing is set to hold it back."""
    return [
        Replacement(one["path"], one["reason"], put({}, one["path"], one.get("set")))
        for one in definition.get("carry", {}).get("values", ())
        if is_in_range(version, one.get("versions", "*"))
        and (not is_standby if "set" in one else find(own, one["path"]) is not None)
    ]
