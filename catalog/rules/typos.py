"""Detect probable typos in value names, which Helm silently ignores."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from difflib import get_close_matches
from typing import Any

from catalog.rules.schema import properties
from catalog.rules.values import path_of

_NAME = re.compile(r"[a-z][A-Za-z0-9]*")  # the usual style of chart value names; server settings look different
_LIKENESS = 0.85
_MAX_FOUND = 20


def find_typos(
    schema: Mapping[str, Any], defaults: Mapping[str, Any], values: Mapping[str, Any]
) -> list[tuple[str, str]]:
    """Return (path, path that was probably meant) of values that neither the schema nor the defaults know."""
    described = {keys for keys, _ in properties(schema)}
    return [found for found, _ in zip(_below(described, defaults, values, ()), range(_MAX_FOUND), strict=False)]


def _below(
    described: Collection[tuple[str, ...]],
    defaults: Mapping[str, Any],
    values: Mapping[str, Any],
    above: tuple[str, ...],
) -> Iterator[tuple[str, str]]:
    for name, value in values.items():
        keys = (*above, name)
        if name in defaults:
            if isinstance(value, Mapping) and isinstance(inner := defaults[name], Mapping):
                yield from _below(described, inner, value, keys)
        elif keys not in described and _NAME.fullmatch(name):
            for meant in get_close_matches(name, map(str, defaults), 1, _LIKENESS):
                yield path_of(list(keys)), path_of([*above, meant])
