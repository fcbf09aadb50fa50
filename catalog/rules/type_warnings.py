"""Warnings, never errors, for values whose type differs from the chart's default where the schema has no type."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from catalog.rules.schema import properties
from catalog.rules.validation import TYPE_NAMES
from catalog.rules.values import find, path_of

_TYPED = ("type", "$ref", "enum", "const", "anyOf", "oneOf", "allOf")


def type_warnings(schema: Mapping[str, Any], values: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield (path, type name of the chart's default) for each value of a different type.

    Null is always accepted, since Helm uses it to remove a default, and an empty default implies no type. Templates
    print all scalars alike, so only mismatched maps and lists, and words given for numbers or booleans, are reported.
    """
    for keys, node in properties(schema):
        if not keys or not isinstance(node, Mapping) or "default" not in node or any(key in node for key in _TYPED):
            continue
        wanted = _kind(node["default"])
        given = find(values, path_of(list(keys)), None)
        if wanted and given not in (None, "") and not _fits(wanted, given):
            yield path_of(list(keys)), TYPE_NAMES[wanted]


def _kind(value: Any) -> str:
    if value in (None, "", {}, []):
        return ""
    if isinstance(value, bool):
        return "boolean"
    if isinstance(value, int | float):
        return "number"
    return "array" if isinstance(value, list) else "object" if isinstance(value, Mapping) else "string"


def _fits(wanted: str, given: Any) -> bool:
    if wanted in ("array", "object") or isinstance(given, list | Mapping):
        return _kind(given) in ("", wanted)
    if wanted == "boolean":
        return isinstance(given, bool) or str(given).lower() in ("true", "false")
    return wanted == "string" or not isinstance(given, str) or given[:1].isdigit() or "{{" in given
