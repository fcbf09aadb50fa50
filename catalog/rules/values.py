"""Layers of values, merged the way Helm does: maps merge, lists are replaced, null removes a key.

A path names a place: `auth.password`, `users.0.name`; a dot inside a key is written `\\.`; `*` in the path of a secret
means every item of a list or map.
"""

from __future__ import annotations

import copy
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

MASK = "••••"
MASKED: dict[str, bool] = {"$secret": True}
Values = dict[str, Any]
CHART = "chart"
NAMED_VALUE = re.compile(r"\{values\.([A-Za-z][A-Za-z0-9.]*)\}")
_DOT = re.compile(r"(?<!\\)\.")


class Layer(NamedTuple):
    """Values with the name of their source; the layer named "chart" holds the defaults."""

    name: str
    values: Mapping[str, Any]


@dataclass(frozen=True)
class Merged:
    """The result of layers: the values, and which layer gave each of them ({"a.b": "plan"})."""

    values: Values
    origin: dict[str, str]


def keys_of(path: str) -> list[str]:
    """Return the keys a path is made of."""
    return [part.replace("\\.", ".") for part in _DOT.split(path)]


def path_of(keys: Iterable[str | int]) -> str:
    """Return the path made of keys."""
    return ".".join(str(key).replace(".", "\\.") for key in keys)


def overlay(layers: Sequence[Mapping[str, Any]]) -> Values:
    """Return the layers above the chart as one, later ones winning; nulls are kept, since Helm needs them."""
    result: Values = {}
    for layer in layers:
        _merge_into(result, layer)
    return result


def _merge_into(below: Values, above: Mapping[str, Any]) -> None:
    for key, value in above.items():
        current = below.get(key)
        if isinstance(value, Mapping) and isinstance(current, dict):
            _merge_into(current, value)
        else:
            below[key] = copy.deepcopy(dict(value) if isinstance(value, Mapping) else value)


def merge(layers: Sequence[Layer | tuple[str, Mapping[str, Any]]]) -> Merged:
    """Return the values the chart sees; each later layer wins over those before it.

    With the layer "chart" first, nulls in later layers remove its values. Without it the result is an overlay for Helm,
    and nulls are kept.
    """
    named = [Layer(*layer) for layer in layers]
    if named and named[0].name == CHART:
        values = on_defaults(named[0].values, [layer.values for layer in named[1:]])
    else:
        values = overlay([layer.values for layer in named])
    origin = dict.fromkeys(_leaves(values), "")
    for layer in named:
        for path in _leaves(layer.values):
            if path in origin:
                origin[path] = layer.name
    return Merged(values, origin)


def on_defaults(defaults: Mapping[str, Any], layers: Sequence[Mapping[str, Any]]) -> Values:
    """Return the values of `merge` with these defaults as the chart's, without the cost of tracing their origins."""
    return _coalesce(defaults, overlay(layers))


def _coalesce(defaults: Mapping[str, Any], above: Mapping[str, Any]) -> Values:
    result: Values = {}
    for key in [*defaults, *(key for key in above if key not in defaults)]:
        if key not in above:
            value = _without_nulls(defaults[key])
        elif above[key] is None:
            continue
        elif isinstance(above[key], Mapping):
            own = defaults.get(key)
            value = _coalesce(own if isinstance(own, Mapping) else {}, above[key])
        else:
            value = copy.deepcopy(above[key])
        result[key] = value
    return result


def _without_nulls(value: Any) -> Any:
    return _coalesce(value, {}) if isinstance(value, Mapping) else copy.deepcopy(value)


def _leaves(values: Any, keys: tuple[str, ...] = ()) -> Iterable[str]:
    if isinstance(values, Mapping) and (values or not keys):
        for key, value in values.items():
            yield from _leaves(value, (*keys, str(key)))
    else:
        yield path_of(keys)


def difference(defaults: Mapping[str, Any], values: Mapping[str, Any]) -> Values:
    """Return the smallest overlay that turns defaults into values; a key to remove is null."""
    result: Values = {}
    for key, value in values.items():
        own = defaults.get(key)
        if key in defaults and _same(own, value):
            continue
        if isinstance(value, Mapping) and isinstance(own, Mapping):
            below = difference(own, value)
            if below:
                result[key] = below
        else:
            result[key] = copy.deepcopy(dict(value) if isinstance(value, Mapping) else value)
    for key, own in defaults.items():
        if key not in values and own is not None:
            result[key] = None
    return result


def _same(left: Any, right: Any) -> bool:
    """Return whether two values are the same to YAML: true is not 1, but 1 and 1.0 are one number."""
    if isinstance(left, Mapping) and isinstance(right, Mapping):
        return left.keys() == right.keys() and all(_same(left[key], right[key]) for key in left)
    if isinstance(left, list) and isinstance(right, list):
        return len(left) == len(right) and all(map(_same, left, right, strict=True))
    return isinstance(left, bool) == isinstance(right, bool) and bool(left == right)


def _matching_keys(
    values: Any, keys: Sequence[str], done: tuple[str | int, ...] = ()
) -> Iterable[tuple[str | int, ...]]:
    """Return the concrete keys of every place in the values that a path, perhaps with `*`, names."""
    if not keys:
        yield done
        return
    key, rest = keys[0], keys[1:]
    if isinstance(values, Mapping):
        for name in list(values) if key == "*" else [key] if key in values else []:
            yield from _matching_keys(values[name], rest, (*done, name))
    elif isinstance(values, list):
        numbers = range(len(values)) if key == "*" else [int(key)] if key.isdigit() and int(key) < len(values) else []
        for number in numbers:
            yield from _matching_keys(values[number], rest, (*done, number))


def find(values: Any, path: str, default: Any = None) -> Any:
    """Return what is at the path, or the default."""
    for place in _matching_keys(values, keys_of(path)):
        return _at(values, place)
    return default


def fill_in(text: str, values: Any) -> str:
    """Replace each {values.PATH} in the text with the value at that path, or "" if it is missing."""
    return NAMED_VALUE.sub(lambda found: str(find(values, found[1], "")), text)


def holds(rule: Mapping[str, Any], values: Any) -> bool:
    """Return whether a package's rule applies: it has no `when`, or the values satisfy its `when`.

    `when` is {path, equals}, {path, above}, or a list of such conditions that must all hold. A non-numeric value
    never satisfies `above`.
    """
    return all(_is_met(condition, values) for condition in conditions(rule.get("when")))


def conditions(given: Mapping[str, Any] | Sequence[Mapping[str, Any]] | None) -> list[Mapping[str, Any]]:
    """Normalize a `when` or `showIf` (absent, one condition or a list) to a list of conditions."""
    return [given] if isinstance(given, Mapping) else list(given or [])


def _is_met(condition: Mapping[str, Any], values: Any) -> bool:
    value = find(values, condition["path"])
    if "above" in condition:
        return isinstance(value, int | float) and value > condition["above"]
    return bool(value == condition["equals"])


def _at(values: Any, keys: Iterable[str | int]) -> Any:
    for key in keys:
        values = values[key]
    return values


def put(values: Mapping[str, Any], path: str, value: Any) -> Values:
    """Return a copy of the values with `path` set; missing maps are created, but list items must exist."""
    result = copy.deepcopy(dict(values))
    node: Any = result
    keys = keys_of(path)
    for key in keys[:-1]:
        if isinstance(node, list):
            node = node[int(key)]
            continue
        if not isinstance(node.get(key), dict | list):
            node[key] = {}
        node = node[key]
    if isinstance(node, list):
        node[int(keys[-1])] = value
    else:
        node[keys[-1]] = value
    return result


def is_masked(value: Any) -> bool:
    """Return whether the value is the mask that means "keep the stored secret"."""
    return value in (MASK, MASKED)


def split_secrets(values: Mapping[str, Any], secret_paths: Iterable[str]) -> tuple[Values, dict[str, Any]]:
    """Return (the values without secrets, {path: secret}). Masked and null secrets are in neither and stay unchanged.

    If a secret path holds a map, as in charts that accept a string or a Secret reference, each entry is a secret.
    """
    public = copy.deepcopy(dict(values))
    secrets: dict[str, Any] = {}
    for path in secret_paths:
        places = [part for place in _matching_keys(public, keys_of(path)) for part in _parts_of_secret(public, place)]
        for place in places:
            node = _at(public, place[:-1])
            value = node[place[-1]]
            if value is not None and value != "" and not is_masked(value):
                secrets[path_of(place)] = value
            if isinstance(node, list):
                node[int(place[-1])] = ""
            else:
                del node[place[-1]]
                _prune(public, place[:-1])
    return public, secrets


def _parts_of_secret(values: Values, place: tuple[str | int, ...]) -> Iterable[tuple[str | int, ...]]:
    value = _at(values, place)
    if isinstance(value, Mapping) and value and not is_masked(value):
        for key in value:
            yield from _parts_of_secret(values, (*place, key))
    else:
        yield place


def _prune(values: Values, keys: Sequence[str | int]) -> None:
    """Remove the maps that became empty when a secret was removed."""
    while keys:
        node = _at(values, keys[:-1])
        if not isinstance(node, dict) or node.get(keys[-1]) != {}:
            return
        del node[keys[-1]]
        keys = keys[:-1]


def insert_secrets(values: Mapping[str, Any], secrets: Mapping[str, Any]) -> Values:
    """Return the values with the secrets back in their places; one whose list item is gone is left out."""
    result = copy.deepcopy(dict(values))
    for path, secret in secrets.items():
        try:
            result = put(result, path, secret)
        except IndexError, ValueError, KeyError, AttributeError:
            continue
    return result


def move_secrets(secrets: Mapping[str, Any], before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return the secrets with their paths updated for reordered lists; list items are matched by `name`.

    The secret of an entry that is gone is left out. An entry without a name is matched by its content, or its place.
    """
    found: dict[str, Any] = {}
    for path, secret in secrets.items():
        place = _new_place(keys_of(path), before, after)
        if place is not None:
            found[path_of(place)] = secret
    return found


def _new_place(keys: Sequence[str], before: Any, after: Any) -> list[str] | None:
    place: list[str] = []
    for key in keys:
        if isinstance(before, list) and not isinstance(after, list):
            return None
        if isinstance(before, list) and key.isdigit() and int(key) < len(before):
            number = _new_number(int(key), before, after)
            if number is None:
                return None
            place.append(str(number))
        else:
            place.append(key)
        before, after = _part(before, key), _part(after, place[-1])
    return place


def _new_number(number: int, before: Sequence[Any], after: Sequence[Any]) -> int | None:
    """Return where a list entry is now: found by its name, or else by its content; None if it is gone or in doubt."""
    entry = before[number]
    name = entry.get("name") if isinstance(entry, Mapping) else None

    def is_twin(other: Any) -> bool:
        return bool(other == entry if name is None else isinstance(other, Mapping) and other.get("name") == name)

    old, new = ([place for place, other in enumerate(entries) if is_twin(other)] for entries in (before, after))
    if len(old) == len(new) or (name is not None and len(old) == 1 and new):
        return new[old.index(number)]
    return number if name is None and (len(before) == len(after) or MASK not in str(entry)) else None


def _part(values: Any, key: str) -> Any:
    if isinstance(values, list):
        return values[int(key)] if key.isdigit() and int(key) < len(values) else None
    return values.get(key) if isinstance(values, Mapping) else None
