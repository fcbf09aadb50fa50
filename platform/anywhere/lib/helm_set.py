"""Helm's `--set` and its relatives: `name=value` pairs put into a tree of values.

a.b=1,c=text        two values; a comma in a value is written \\,  and a dot in a name \\.
list={x,y}          a list
list[0].name=x      a part of a list's entry
key=null            removes a default of the chart
"""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from anywhere.lib.helm_yaml import merge_values

Keys = tuple[str | int, ...]
Read = Callable[[Keys, str], Any]
MAX_LEVELS = 30
LAST_INDEX = 65_536
_WORDS = {"true": True, "false": False, "null": None}
_SMALLEST, _LARGEST = -(2**63), 2**63 - 1


class BadSet(ValueError):
    """The option's text is invalid; the message says why and never contains a value."""


def typed(keys: Keys, text: str) -> Any:
    """Return the value of a `--set`: true, false, null, whole numbers without leading zeros, else text."""
    if text.lower() in _WORDS:
        return _WORDS[text.lower()]
    digits = text[1:] if text[:1] in ("+", "-") else text
    if text == "0" or (digits.isascii() and digits.isdigit() and not text.startswith("0")):
        number = int(text) if len(digits) < 20 else _LARGEST + 1
        return number if _SMALLEST <= number <= _LARGEST else text
    return text


def as_text(keys: Keys, text: str) -> str:
    """Return the value of a `--set-string`: the text."""
    return text


def put(values: dict[str, Any], text: str, read: Read = typed) -> None:
    """Put the pairs of one option into the values; `read` converts each pair's keys and text to a value."""
    _Pairs(text, read).put_into(values)


def put_json(values: dict[str, Any], text: str) -> None:
    """Put the pairs of a `--set-json`, whose values are JSON, or one JSON object, into the values."""
    if text.strip().startswith("{"):
        try:
            merge_values(values, json.loads(text, parse_constant=_not_json))
        except (ValueError, RecursionError):
            raise BadSet("This is not a JSON object.") from None
        return
    _JsonPairs(text, typed).put_into(values)


def _not_json(name: str) -> Any:
    raise ValueError(name)


@dataclass
class _Place:
    """A place in the values: a key of a map or an index of a list."""

    holder: Any
    key: str | int

    def get(self) -> Any:
        if isinstance(self.holder, list):
            index = int(self.key)
            return self.holder[index] if index < len(self.holder) else None
        return self.holder.get(self.key)

    def set(self, value: Any) -> None:
        if isinstance(self.holder, list):
            index = int(self.key)
            self.holder.extend([None] * (index + 1 - len(self.holder)))
        self.holder[self.key] = value


class _Pairs:
    """Reads the pairs of one option, character by character."""

    def __init__(self, text: str, read: Read) -> None:
        self.text, self.read, self.at = text, read, 0

    def put_into(self, values: dict[str, Any]) -> None:
        """Put every pair into the values."""
        while self.at < len(self.text):
            self._pair(values)

    def _pair(self, values: dict[str, Any]) -> None:
        keys: list[str | int] = []
        holder: Any = values
        while True:
            name, end = self._until("=[,.")
            if end in ("", ","):
                shown = ".".join(map(str, [*keys, name]))
                raise BadSet(f"{shown[:80]} has no value. Write name=value; a comma in a value is written \\,")
            if not name:
                raise BadSet(f"A name is missing{' after ' + '.'.join(map(str, keys))[:80] if keys else ''}.")
            keys.append(name)
            place = _Place(holder, name)
            while end == "[":
                place, end = self._entry(place, keys)
            if end == "=":
                place.set(self._value(tuple(keys)))
                return
            if len(keys) > MAX_LEVELS:
                raise BadSet(f"The name has more than {MAX_LEVELS} levels.")
            holder = self._below(place, dict, keys)

    def _entry(self, place: _Place, keys: list[str | int]) -> tuple[_Place, str]:
        """Return the place of a list's entry, and what follows its index."""
        number, end = self._until("]")
        index = int(number) if number.isascii() and number.isdigit() and len(number) < 8 else LAST_INDEX + 1
        after = self.text[self.at : self.at + 1]
        if end != "]" or index > LAST_INDEX or after not in ("[", ".", "="):
            raise BadSet(f"{'.'.join(map(str, keys))[:80]} needs an index of 0 to {LAST_INDEX} in [], then = . or [")
        self.at += 1
        entries = self._below(place, list, keys)
        keys.append(index)
        return _Place(entries, index), after

    def _below(self, place: _Place, kind: type, keys: list[str | int]) -> Any:
        """Return the map or list at a place, creating it if the place is empty."""
        found = place.get()
        if isinstance(found, kind):
            return found
        if found is not None and not isinstance(place.holder, list):
            shown = ".".join(map(str, keys))[:80]
            raise BadSet(f"{shown} is {'no list' if kind is list else 'one value'} in the preceding values.")
        made = kind()
        place.set(made)
        return made

    def _value(self, keys: Keys) -> Any:
        if self.at == len(self.text):  # an empty value after the last = is "", even for --set-file
            return ""
        if self.text[self.at] != "{":
            return self.read(keys, self._until(",")[0])
        self.at += 1
        found: list[Any] = []
        end = ","
        while end == ",":
            text, end = self._until(",}")
            found.append(self.read((*keys, len(found)), text))
        if end != "}":
            raise BadSet(f"The list of {'.'.join(map(str, keys))[:80]} has no }} at its end.")
        if self.text[self.at : self.at + 1] == ",":
            self.at += 1
        return found

    def _until(self, stops: str) -> tuple[str, str]:
        """Return the text up to the next stop character, and that character ("" at the end); \\ escapes."""
        found: list[str] = []
        while self.at < len(self.text):
            character = self.text[self.at]
            self.at += 1
            if character in stops:
                return "".join(found), character
            if character == "\\":
                character = self.text[self.at : self.at + 1]
                self.at += 1
            found.append(character)
        return "".join(found), ""


class _JsonPairs(_Pairs):
    """Reads pairs whose values are JSON; an empty value is null."""

    def _value(self, keys: Keys) -> Any:
        rest = self.text[self.at :]
        start = len(rest) - len(rest.lstrip())
        found = None
        if rest[start : start + 1] not in ("", ","):
            try:
                found, start = json.JSONDecoder(parse_constant=_not_json).raw_decode(rest, start)
            except (ValueError, RecursionError):
                raise BadSet(f"The value of {'.'.join(map(str, keys))[:80]} is not JSON.") from None
        start += len(rest[start:]) - len(rest[start:].lstrip())
        self.at += start + (rest[start : start + 1] == ",")
        return found
