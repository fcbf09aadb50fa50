"""Read fields of raw Kubernetes objects, in which any field may be missing or of an unexpected type."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from typing import Any

Raw = Mapping[str, Any]
_MAPPING = (dict, Mapping)  # the check of an abstract class alone is ten times slower
_HOOK = "helm.sh/hook"


def value_at(obj: Any, *path: str) -> Any:
    """Return the value at a path of a raw object; None when any step is missing or of an unexpected type."""
    for key in path:
        if not isinstance(obj, _MAPPING):
            return None
        obj = obj.get(key)
    return obj


def mapping_at(obj: Any, *path: str) -> Raw:
    """Return the mapping at a path, empty when there is none."""
    found = value_at(obj, *path)
    return found if isinstance(found, _MAPPING) else {}


def mappings_at(obj: Any, *path: str) -> list[Raw]:
    """Return the mappings of the list at a path."""
    found = value_at(obj, *path)
    return [entry for entry in found if isinstance(entry, _MAPPING)] if isinstance(found, list | tuple) else []


def number_at(obj: Any, *path: str, default: int = 0) -> int:
    """Return the whole number at a path."""
    found = value_at(obj, *path)
    return found if isinstance(found, int) and not isinstance(found, bool) else default


def text_at(obj: Any, *path: str) -> str:
    """Return the text at a path, empty when there is none."""
    found = value_at(obj, *path)
    return found if isinstance(found, str) else ""


def condition(obj: Raw, kind: str) -> Raw:
    """Return a condition of an object's status by its type, empty when it is not there."""
    return next((entry for entry in mappings_at(obj, "status", "conditions") if entry.get("type") == kind), {})


def is_condition_true(obj: Raw, kind: str) -> bool:
    """Return whether a condition is there and True."""
    return condition(obj, kind).get("status") == "True"


def is_running_and_ready(pod: Raw) -> bool:
    """Return whether a pod runs and is ready; one that has ended may still have the condition."""
    return text_at(pod, "status", "phase") == "Running" and is_condition_true(pod, "Ready")


def has_unobserved_changes(obj: Raw) -> bool:
    """Return whether the controller has not seen the newest spec yet."""
    return number_at(obj, "metadata", "generation") > number_at(obj, "status", "observedGeneration")


def elapsed(now: datetime | None, since: datetime | None) -> float:
    """Return the seconds between two times; infinity when either is unknown, so that nothing waits forever."""
    return float("inf") if now is None or since is None else (now - since).total_seconds()


def kind_of(obj: Raw) -> str:
    """Return the kind."""
    return text_at(obj, "kind")


def name_of(obj: Raw) -> str:
    """Return the name."""
    return text_at(obj, "metadata", "name")


def namespace_of(obj: Raw) -> str:
    """Return the namespace."""
    return text_at(obj, "metadata", "namespace")


def secret_entries(secret: Raw) -> dict[str, str]:
    """Return the entries of a Secret that are text, decoded."""
    found = {key: text for key, text in mapping_at(secret, "stringData").items() if isinstance(text, str)}
    for key, encoded in mapping_at(secret, "data").items():
        with suppress(ValueError):
            found.setdefault(key, base64.b64decode("".join(str(encoded or "").split()), validate=True).decode())
    return found


def is_hook(obj: Raw) -> bool:
    """Return whether Helm treats the object as a hook."""
    return _HOOK in mapping_at(obj, "metadata", "annotations")


def hook_events(obj: Raw) -> set[str]:
    """Return the events at which Helm runs the object as a hook, such as "pre-install"."""
    return {event.strip() for event in text_at(obj, "metadata", "annotations", _HOOK).split(",")} - {""}


def ordinal_key(name: str) -> tuple[str, int]:
    """Return the name as a key to sort by, so that web-10 comes after web-9."""
    head, _, tail = name.rpartition("-")
    return (head, int(tail)) if tail.isdecimal() else (name, -1)
