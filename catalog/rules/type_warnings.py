"""Values of another type than the chart's default, where its schema names none: reported, never refused."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from catalog.rules.schema import properties
from catalog.rules.validation import TYPE_NAMES
from catalog.rules.values import find, path_of

_TYPED = ("type", "$ref", "enum", "const", "anyOf", "oneOf", "allOf")


def type_warnings(schema: Mapping[str, Any], values: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield (path, what the chart's own value is) of each value of another kind.

    Nothing fits everywhere, since Helm removes a default by it, an empty default tells nothing, and templates write
    numbers, texts and switches alike: only groups and lists, and words where a number or a switch stands, are reported.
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
