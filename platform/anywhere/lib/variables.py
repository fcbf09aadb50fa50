"""Environment variables in YAML arrive as they were typed, although YAML reads `1.10` as 1.1 and `no` as false."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import Any

from anywhere.lib import helm_yaml

Typed = Callable[[], Any]  # returns the same values with every plain scalar as its text


def as_typed(values: Mapping[str, Any], schema: Mapping[str, Any], typed: Typed) -> dict[str, Any]:
    """Return the values with the typed names and texts in each table of variables that the schema declares.

    A number or boolean that a program would get in the same spelling stays as it is.
    """
    result = dict(values)
    for key, node in (schema.get("properties") or {}).items():
        part = values.get(key)
        if not isinstance(node, Mapping) or not isinstance(part, Mapping):
            continue

        def below(key: str = key) -> Any:
            return typed().get(key, values[key])

        if not isinstance(form := node.get("x-form"), Mapping) or form.get("widget") != "variables":
            result[key] = as_typed(part, node, below)
        elif any(name in ("true", "false") or isinstance(value, int | float) for name, value in part.items()):
            result[key] = _variables(part, below())
    return result


def is_respelled(read: Any, typed: Any) -> bool:
    """Return whether reading has changed the spelling of a scalar, or of a name or scalar in a map."""
    if isinstance(read, Mapping):
        return read.keys() != typed.keys() or any(is_respelled(part, typed[key]) for key, part in read.items())
    return isinstance(read, int | float) and isinstance(typed, str) and json.dumps(read) != typed


def _variables(read: Mapping[str, Any], typed: Mapping[str, Any]) -> dict[str, Any]:
    variables = {}
    for name, text in typed.items():
        value = read[name] if name in read else read.get(_as_key(name))
        variables[name] = text if isinstance(value, int | float) and is_respelled(value, text) else value
    return variables


def _as_key(name: str) -> str:
    """Return what YAML makes of a name such as N or ON."""
    return str(next(iter(helm_yaml.load(f"{name}: 0"))))
