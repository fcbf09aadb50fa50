"""Values that a chart regenerates on each rendering: passwords, certificates, and their checksums. Pure."""

from __future__ import annotations

import base64
from collections.abc import Iterator, Mapping
from typing import Any

Object = Mapping[str, Any]
MOST_NAMED = 5


def with_live_values(obj: Object, again: Object | None, live: Object) -> Object:
    """Return the object with the live value in each field where two renderings of it differ."""
    if again is None or obj == again:
        return obj
    kept: Object = _kept(*_comparable(obj, again), live)
    return kept


def paths(obj: Object, again: Object | None) -> list[str]:
    """Return the paths at which two renderings of an object differ."""
    return [] if again is None or obj == again else [".".join(keys) for keys in _differing(*_comparable(obj, again))]


def sentence(places: Mapping[str, list[str]]) -> str:
    """Return the note on fields left out of a diff; `places` has their paths by object, such as "Secret db"."""
    named = [f"{name} ({', '.join(found[:MOST_NAMED])})" for name, found in places.items()]
    more = f", and {len(named) - MOST_NAMED} more objects" if len(named) > MOST_NAMED else ""
    return (
        "The chart regenerates these values each time it is applied, so the diff omits them:"
        f" {'; '.join(named[:MOST_NAMED])}{more}."
    )


def _comparable(obj: Object, again: Object) -> tuple[Object, Object]:
    """Return both renderings; for Secrets whose `stringData` differs, encode it into `data` as the cluster does."""
    if obj.get("kind") != "Secret" or obj.get("stringData") == again.get("stringData"):
        return obj, again
    return _encoded(obj), _encoded(again)


def _encoded(secret: Object) -> Object:
    texts = {
        key: base64.b64encode(str(text).encode()).decode() for key, text in (secret.get("stringData") or {}).items()
    }
    plain = {key: part for key, part in secret.items() if key != "stringData"}
    return plain | {"data": (secret.get("data") or {}) | texts}


def _parts(one: Any, other: Any) -> list[tuple[Any, Any, Any]] | None:
    """Return (key, part, other's part) of two maps with the same keys or two lists of one length, else None."""
    if isinstance(one, Mapping) and isinstance(other, Mapping) and one.keys() == other.keys():
        return [(key, part, other[key]) for key, part in one.items()]
    if isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        return [(place, part, other[place]) for place, part in enumerate(one)]
    return None


def _kept(one: Any, other: Any, live: Any) -> Any:
    if one == other or live is None:
        return one
    parts = _parts(one, other)
    if parts is None:
        return live
    if isinstance(one, list):
        items = live if isinstance(live, list) and len(live) == len(one) else [None] * len(one)
        return [_kept(part, others, items[place]) for place, part, others in parts]
    there = live if isinstance(live, Mapping) else {}
    return {key: _kept(part, others, there.get(key)) for key, part, others in parts}


def _differing(one: Any, other: Any) -> Iterator[tuple[str, ...]]:
    if one == other:
        return
    parts = _parts(one, other)
    if parts is None:
        yield ()
        return
    for key, part, others in parts:
        for below in _differing(part, others):
            yield (str(key), *below)
