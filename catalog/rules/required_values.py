"""The values that a chart requires and has no default for: by `required` in its templates, or in its schema."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from copy import copy
from typing import Any

from catalog.rules.schema import properties
from catalog.rules.validation import problems
from catalog.rules.values import Layer, find, keys_of, merge, put

MAX_REQUIRED = 10
MAX_LEVELS = 5
_MESSAGE = r'(?:\(printf\s+)?(?:"(?P<quoted>(?:[^"\\]|\\.){0,300})"|`(?P<raw>[^`]{0,300})`)'
_VALUE = r"\$?\.Values\.(?P<path>[\w.]+)"
_CALLS = (
    re.compile(rf"required\s+{_MESSAGE}(?:[^(){{}}]{{0,300}}\))?\s+\(?{_VALUE}"),
    re.compile(rf"(?:\{{\{{-?|\(|=)\s*{_VALUE}\s*\|\s*required\s+{_MESSAGE}"),
)
_PLACEHOLDERS: Mapping[str, Any] = {"integer": 1, "number": 1, "boolean": False, "array": [], "object": {}}


def required_by_templates(files: Mapping[str, bytes], values: Mapping[str, Any]) -> dict[str, str]:
    """Return {path: the template's message} of the values that templates may require."""
    found: dict[str, str] = {}
    for path, message in _calls(files):
        if find(values, path) in (None, ""):
            found.setdefault(path, message)
    return dict(list(found.items())[:MAX_REQUIRED])


def _calls(files: Mapping[str, bytes]) -> Iterator[tuple[str, str]]:
    for name, content in files.items():
        if name.startswith("templates/") and b"required" in content:
            text = content.decode(errors="replace")
            for call in sorted((one for pattern in _CALLS for one in pattern.finditer(text)), key=re.Match.start):
                yield call["path"], call["raw"] or (call["quoted"] or "").replace('\\"', '"')


def required_by_schema(schema: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, str]:
    """Return {path: ""} for required values without a default; for a missing map, its own required values.

    Items of lists are left out: a form has no field for them.
    """
    found: list[str] = []
    values = merge([Layer("chart", values)]).values  # Helm drops nulls before it validates
    for _ in range(MAX_LEVELS):
        missing = [
            one.path
            for one in problems(schema, values)
            if one.code == "required" or (one.code == "minLength" and find(values, one.path) == "")
        ]
        fresh = [path for path in missing if path not in found and not any(map(str.isdigit, keys_of(path)))]
        if not fresh:
            break
        found += fresh
        for path in fresh:
            values = put(values, path, _placeholder(schema, path))
    leaves = [path for path in found if not any(other.startswith(f"{path}.") for other in found)]
    return dict.fromkeys(leaves[:MAX_REQUIRED], "")


def placeholders(paths: Iterable[str], schema: Mapping[str, Any]) -> dict[str, Any]:
    """Return values to render the chart with: for each path, a placeholder of the type in the schema."""
    values: dict[str, Any] = {}
    for path in paths:
        values = put(values, path, _placeholder(schema, path))
    return values


def _placeholder(schema: Mapping[str, Any], path: str) -> Any:
    wanted = tuple(keys_of(path))
    node = {key: value for keys, part in properties(schema) if keys == wanted for key, value in part.items()}
    if isinstance(node.get("enum"), list) and node["enum"]:
        return node["enum"][0]
    kind = node.get("type") or ("object" if "required" in node else "string")
    kind = kind[0] if isinstance(kind, list) else kind
    return node.get("minimum", copy(_PLACEHOLDERS.get(str(kind), "example")))
