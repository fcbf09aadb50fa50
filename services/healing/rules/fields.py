"""Paths into an object, in the notation of `managedFields`. Pure.

A step is "f:NAME" for a field, 'k:{"name":"web"}' for the item of a list with these keys, or 'v:"a"' for an
item of a set. Source: sigs.k8s.io/structured-merge-diff, fieldpath/serialize-pe.go.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

Path = tuple[str, ...]
Fields = Mapping[str, Any]  # a tree of steps; the key "." marks a node that is owned itself


def steps(fields: Fields) -> list[str]:
    """Return the steps below a node."""
    return [step for step in fields if step != "."]


def child(value: Any, step: str) -> Any:
    """Return what one step leads to; None when it is not there."""
    if isinstance(value, Mapping):
        return value.get(step[2:]) if step.startswith("f:") else None
    index = _index(value, step) if isinstance(value, list) else None
    return None if index is None else value[index]


def _index(items: list[Any], step: str) -> int | None:
    if not step.startswith(("k:", "v:")):
        return None
    wanted = json.loads(step[2:])
    for index, item in enumerate(items):
        if item == wanted or (step[0] == "k" and isinstance(item, Mapping) and wanted.items() <= item.items()):
            return index
    return None


def copied(target: Any, source: Any, path: Path) -> Any:
    """Return `target` with what `source` has at the path; without it, where `source` has nothing."""
    if not path:
        return source
    step = path[0]
    value = copied(child(target, step), child(source, step), path[1:])
    if step.startswith("f:"):
        rest = {key: item for key, item in (target or {}).items() if key != step[2:]}
        return rest if value is None else {**rest, step[2:]: value}
    items = list(target or [])
    if (index := _index(items, step)) is not None:
        del items[index]
    else:
        index = _index(source or [], step) or 0  # the order of variables and of init containers matters
    return items if value is None else [*items[:index], value, *items[index:]]


def has(fields: Fields, path: Path) -> bool:
    """Return whether a tree has the path."""
    return not path or (path[0] in fields and has(fields[path[0]], path[1:]))


def without(fields: Fields, path: Path) -> Fields:
    """Return the tree without the path, and without the nodes that only led to it."""
    if not has(fields, path):
        return fields
    below = without(fields[path[0]], path[1:]) if path[1:] else {}
    rest = {step: inner for step, inner in fields.items() if step != path[0]}
    return {**rest, path[0]: below} if steps(below) else rest


def text(path: Path) -> str:
    """Return, for example, "spec.ports[port=80,protocol=TCP].name"."""
    return "".join(map(_text, path)).removeprefix(".")


def _text(step: str) -> str:
    if step.startswith("f:"):
        return f".{step[2:]}"
    key = json.loads(step[2:])
    return f"[{','.join(f'{name}={value}' for name, value in key.items()) if step[0] == 'k' else key}]"
