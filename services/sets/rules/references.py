"""References in a document's values: to secrets, and to the services that it is bound to."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from catalog.rules.schema import properties
from catalog.rules.values import MASK, is_masked, path_of
from services.sets.errors import InvalidDocument

MAX_SECRETS, MAX_CHARACTERS = 100, 256 * 1024


def take_secrets(values: Mapping[str, Any], variables: Mapping[str, str]) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the values with a mask for each reference to a secret, and the variables' texts by path."""
    secrets: dict[str, str] = {}

    def masked(node: Any, keys: tuple[str | int, ...]) -> Any:
        if isinstance(node, list):
            return [masked(item, (*keys, number)) for number, item in enumerate(node)]
        if not isinstance(node, Mapping):
            return node
        if "$env" not in node and "$secret" not in node:
            return {key: masked(value, (*keys, key)) for key, value in node.items()}
        if keys and is_masked(node):
            return MASK
        path, name = path_of(keys), node.get("$env")
        if not keys or len(node) > 1 or not isinstance(name, str):
            raise InvalidDocument.of_field(path, "Write {$env: NAME} or {$secret: true} in the place of one value.")
        if not variables.get(name):
            raise InvalidDocument.of_field(path, f"The variable {name[:60]} is empty or not set.")
        secrets[path] = variables[name]
        if len(secrets) > MAX_SECRETS or sum(map(len, secrets.values())) > MAX_CHARACTERS:
            raise InvalidDocument.of_field(path, f"A service has at most {MAX_SECRETS} secrets, of 256 kB in all.")
        return MASK

    return masked(values, ()), secrets


def binding_fields(schema: Mapping[str, Any]) -> dict[str, str]:
    """Return the paths of the values that take a binding, each with the type that it accepts ("" for any)."""
    return {
        path_of(keys): str(form.get("accepts") or "")
        for keys, node in properties(schema)
        if isinstance(form := node.get("x-form"), Mapping) and form.get("widget") == "bindingRef" and "*" not in keys
    }


def matching(name: str, full_names: Iterable[str], separator: str) -> list[str]:
    """Return the full names that end with these whole parts; an exact match alone."""
    matches = [full for full in full_names if f"{separator}{full}".endswith(f"{separator}{name}")]
    return [name] if name in matches else matches
