"""YAML as Helm reads it, by the rules of sigs.k8s.io/yaml: a text gives the same data here and in a chart.

The rules are YAML 1.1 with Go's numbers: `yes` is true, `0400` is 256, `2024-04-01` and `22:30` are strings. Unlike in
Helm, a duplicate key is an error or a warning, and documents that aliases expand too far are refused.
"""

from __future__ import annotations

import base64
import binascii
import json
import math
import re
import struct
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import yaml

_PREFIX = "tag:yaml.org,2002:"
_WORDS: dict[str, bool | None] = {
    **dict.fromkeys(("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"), True),
    **dict.fromkeys(("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"), False),
    **dict.fromkeys(("", "~", "null", "Null", "NULL")),
}
_INTEGERS = (
    (re.compile(r"([-+]?)0[xX]([0-9a-fA-F]+)"), 16),
    (re.compile(r"([-+]?)0[bB]([01]+)"), 2),
    (re.compile(r"([-+]?)0[oO]?([0-7]+)"), 8),
    (re.compile(r"([-+]?)(0|[1-9][0-9]*)"), 10),
)
_FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?")
_NOT_FINITE = re.compile(r"[-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN)")
_BETWEEN_DIGITS = re.compile(r"(?<=[0-9])_(?=[0-9])")
_ESCAPED = re.compile(
    "[\x7f-\xa0\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]"
)  # line breaks of YAML 1.1, and characters it forbids
_METADATA_TEXTS = ("apiVersion", "name", "version", "appVersion", "kubeVersion", "description", "type", "home", "icon")
_METADATA_OTHERS = ("keywords", "sources", "maintainers", "annotations", "dependencies", "deprecated")
_LONGEST = 1e21  # from here on Go writes whole numbers with an exponent


@dataclass(frozen=True)
class YamlLimits:
    """Size limits of a document, with aliases expanded."""

    size: int = 5 * 1024 * 1024
    values: int = 100_000
    depth: int = 40


LIMITS = YamlLimits()


class BadYaml(ValueError):
    """The text cannot be read: the reason, its line (0 when unknown), and the code `yaml.invalid` or `yaml.unsafe`."""

    def __init__(self, reason: str, line: int = 0, code: str = "yaml.invalid") -> None:
        super().__init__(f"Line {line}: {reason}" if line else reason)
        self.reason, self.line, self.code = reason, line, code


class NoValues(BadYaml):
    """The text is YAML, but a list or a single value."""


def scalar(text: str) -> Any:
    """Return the value of a plain scalar; raise BadYaml for infinity and NaN, which JSON cannot hold."""
    if text in _WORDS:
        return _WORDS[text]
    if text[0] not in "+-.0123456789":
        return text
    if _NOT_FINITE.fullmatch(text):
        raise BadYaml(f"{text} is not a number that a chart can be given.")
    plain = _BETWEEN_DIGITS.sub("", text) if text[0] == "." else text.replace("_", "")
    number = _integer(plain)
    if number is None and _FLOAT.fullmatch(plain):
        number = float(plain)
    if number is None or not math.isfinite(number):
        return text
    return int(number) if number.is_integer() and abs(number) < _LONGEST else number


def typed_text(text: str) -> str | None:
    """Return a plain scalar as it was typed, or None for null."""
    return None if _WORDS.get(text, text) is None else text


def _integer(text: str) -> float | None:
    """Return the number if Go parses the text as a 64-bit integer; as a float, which Helm converts it to."""
    for pattern, base in _INTEGERS:
        found = pattern.fullmatch(text)
        if found and len(found[2]) <= 64:
            number = int(found[1] + found[2], base)
            return float(number) if -(2**63) <= number < (2**63 if found[1] else 2**64) else None
    return None


def load(text: str, *, limits: YamlLimits = LIMITS, warnings: list[str] | None = None) -> Any:
    """Return the data of the only document of a text, None when it has none; raise BadYaml.

    With `warnings`, a duplicate key adds a warning and its last value wins, as in Helm.
    """
    found = list(load_all(text, limits=limits, warnings=warnings))
    if len(found) > 1:
        raise BadYaml("There is a second document.")
    return found[0] if found else None


def load_all(
    text: str, *, limits: YamlLimits = LIMITS, warnings: list[str] | None = None, plain: Callable[[str], Any] = scalar
) -> Iterator[Any]:
    """Yield the data of each document of a text, as `load` does; `plain` gives the value of a plain scalar."""
    if len(text) > limits.size:
        raise BadYaml(f"It is larger than {limits.size // 1024**2} MB.", code="yaml.unsafe")
    builder = _Builder(limits, warnings, plain)
    try:
        for event in yaml.parse(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
            if isinstance(event, yaml.NodeEvent):
                builder.take(event)
            elif isinstance(event, yaml.MappingEndEvent | yaml.SequenceEndEvent):
                builder.close(event)
            elif isinstance(event, yaml.DocumentEndEvent):
                yield builder.root
                builder = _Builder(limits, warnings, plain)
    except yaml.YAMLError as error:
        if getattr(error, "problem", None) == "exceeded maximum nesting depth":  # libyaml reads ahead of its events
            raise BadYaml(f"It is nested deeper than {limits.depth} levels.", code="yaml.unsafe") from None
        raise _explained(error, text) from None
    except (UnicodeError, RecursionError):
        raise BadYaml("It has characters or nesting that YAML does not allow.") from None


def load_values(
    text: str, *, limits: YamlLimits = LIMITS, warnings: list[str] | None = None, plain: Callable[[str], Any] = scalar
) -> dict[str, Any]:
    """Return the values of a values file, its documents merged in order; raise BadYaml or NoValues."""
    values: dict[str, Any] = {}
    for document in load_all(text, limits=limits, warnings=warnings, plain=plain):
        if document is not None and not isinstance(document, dict):
            raise NoValues('It should be names with values, such as "replicas: 3".', 1)
        merge_values(values, document or {})
    return values


def load_metadata(text: str, *, warnings: list[str] | None = None) -> Any:
    """Return a Chart.yaml as Helm reads it into its struct; raise BadYaml.

    Only the first document counts, the case of a key does not, and a number or a boolean is taken for a string.
    """
    document = next(load_all(text, warnings=[] if warnings is None else warnings), None)
    if not isinstance(document, dict):
        return document
    names = {name.lower(): name for name in (*_METADATA_TEXTS, *_METADATA_OTHERS)}
    metadata = {names.get(key.lower(), key): value for key, value in document.items() if value is not None}
    for name in _METADATA_TEXTS:
        if isinstance(metadata.get(name), int | float):
            metadata[name] = _key(metadata[name], yaml.Event())
    return metadata


def to_json(values: Any) -> str:
    """Return JSON that Helm can read as YAML, which has no surrogate pairs: nothing above U+FFFF is escaped."""
    text = json.dumps(values, ensure_ascii=False)
    return _ESCAPED.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


class _Dumper(yaml.SafeDumper):
    """Writes no aliases, and quotes strings that a parser would read as another type."""

    def ignore_aliases(self, data: Any) -> bool:
        """Return True: values are easier for people to read than aliases."""
        return True


def _text(dumper: _Dumper, text: str) -> yaml.Node:
    try:
        is_text = scalar(text) == text
    except BadYaml:
        is_text = False
    return dumper.represent_scalar(f"{_PREFIX}str", text, style=None if is_text else '"')


_Dumper.add_representer(str, _text)


def to_yaml(values: Any) -> str:
    """Return YAML for people that Helm reads as the same values."""
    return str(yaml.dump(values, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=1000))


def merge_values(below: dict[str, Any], above: dict[str, Any]) -> None:
    """Merge values into others in place: maps by key, everything else replaced."""
    for key, value in above.items():
        if isinstance(value, dict) and isinstance(below.get(key), dict):
            merge_values(below[key], value)
        else:
            below[key] = value


def _explained(error: yaml.YAMLError, text: str) -> BadYaml:
    mark = getattr(error, "problem_mark", None)
    if mark is None:  # a character that YAML does not allow
        at = getattr(error, "position", None)
        return BadYaml("It has a character that YAML does not allow.", text.count("\n", 0, at) + 1 if at else 0)
    reason = str(getattr(error, "problem", None) or "this is not YAML")
    return BadYaml(f"{reason[:1].upper()}{reason[1:]}.{_hint(text, mark)}", mark.line + 1)


def _hint(text: str, mark: Any) -> str:
    """Return a hint about what copying leaves in a file: code fences, tabs and no-break spaces."""
    lines = text.splitlines()
    line = lines[mark.line] if mark.line < len(lines) else ""
    if line.startswith("```"):
        return " Remove the Markdown code fence."
    if line[: mark.column + 1].endswith("\t"):
        return " Indent with spaces, not with tabs."
    near = "".join(lines[max(mark.line - 1, 0) : mark.line + 1])
    return " It or the line above has a no-break space. Type a plain one." if "\xa0" in near else ""


@dataclass
class _Open:
    """A map or list that is still being parsed, and its pending key."""

    value: dict[str, Any] | list[Any]
    anchor: str | None
    before: int  # how many values came before it
    key: str | None = None
    merges: bool = False
    given: set[str] = field(default_factory=set)
    depth: int = 0


class _Builder:
    """Builds one document from libyaml's events, so that limits are checked before anything is expanded."""

    def __init__(self, limits: YamlLimits, warnings: list[str] | None, plain: Callable[[str], Any]) -> None:
        self.limits, self.warnings, self.plain = limits, warnings, plain
        self.root: Any = None
        self.count = 0  # number of values, including expanded aliases
        self.open: list[_Open] = []
        self.anchors: dict[str, tuple[Any, int, int]] = {}

    def take(self, event: yaml.NodeEvent) -> None:
        """Handle a scalar, an alias, or the start of a map or list."""
        if isinstance(event, yaml.AliasEvent):
            self._add(*self._alias(event), event)
            return
        self._grow(1, 0, event)
        if isinstance(event, yaml.ScalarEvent):
            value = self._scalar(event)
            if event.anchor:
                self.anchors[event.anchor] = (value, 1, 0)
            self._add(value, 0, event)
            return
        if self.open and isinstance(self.open[-1].value, dict) and self.open[-1].key is None:
            if not self.open[-1].merges:
                raise BadYaml("A key must be text or a number.", _line(event))
        value = {} if isinstance(event, yaml.MappingStartEvent) else []
        self.open.append(_Open(value, event.anchor, self.count))

    def close(self, event: yaml.Event) -> None:
        """Handle the end of a map or list."""
        done = self.open.pop()
        if done.anchor:
            self.anchors[done.anchor] = (done.value, self.count - done.before + 1, done.depth + 1)
        self._add(done.value, done.depth + 1, event)

    def _alias(self, event: yaml.AliasEvent) -> tuple[Any, int]:
        if any(each.anchor == event.anchor for each in self.open):
            raise BadYaml(f"*{event.anchor} refers to itself.", _line(event), "yaml.unsafe")
        if event.anchor not in self.anchors:
            raise BadYaml(f"*{event.anchor} is used, but there is no &{event.anchor}.", _line(event))
        value, count, depth = self.anchors[event.anchor]
        self._grow(count, depth, event)
        return _copied(value), depth

    def _grow(self, count: int, depth: int, event: yaml.Event) -> None:
        self.count += count
        if self.count > self.limits.values:
            raise BadYaml(f"It has more than {self.limits.values} values.", _line(event), "yaml.unsafe")
        if len(self.open) + depth > self.limits.depth:
            raise BadYaml(f"It is nested deeper than {self.limits.depth} levels.", _line(event), "yaml.unsafe")

    def _add(self, value: Any, depth: int, event: yaml.Event) -> None:
        if not self.open:
            self.root = value
            return
        parent = self.open[-1]
        parent.depth = max(parent.depth, depth)
        if isinstance(parent.value, list):
            parent.value.append(value)
        elif parent.merges:
            parent.merges = False
            _merge(parent.value, value, event)
        elif parent.key is not None:
            parent.value[parent.key] = value
            parent.key = None
        elif _is_merge(event):
            parent.merges = True
        else:
            parent.key = _key(value, event)
            if parent.key in parent.given:
                self._twice(parent.key, event)
            parent.given.add(parent.key)

    def _twice(self, key: str, event: yaml.Event) -> None:
        if self.warnings is None:
            raise BadYaml(f"{key[:60]} appears twice. Remove one of them.", _line(event), "yaml.unsafe")
        self.warnings.append(f"Line {_line(event)}: {key[:60]} appears twice; the last one counts.")

    def _scalar(self, event: yaml.ScalarEvent) -> Any:
        try:
            value = _tagged(event) if event.tag else self.plain(event.value) if event.implicit[0] else event.value
        except BadYaml as error:
            raise BadYaml(error.reason, _line(event)) from None
        if isinstance(value, str) and "\x00" in value:
            raise BadYaml("It has a NUL character.", _line(event))
        return value


def _line(event: Any) -> int:
    return int(event.start_mark.line) + 1


def _is_merge(event: Any) -> bool:
    is_plain = isinstance(event, yaml.ScalarEvent) and event.value == "<<"
    return is_plain and (event.implicit[0] or event.tag == _PREFIX + "merge")


def _merge(into: dict[str, Any], value: Any, event: yaml.Event) -> None:
    """Merge a map, or a list of maps in which the first takes precedence, into `into`."""
    for part in reversed(value) if isinstance(value, list) else [value]:
        if not isinstance(part, dict):
            raise BadYaml("<< needs a map, or a list of maps.", _line(event))
        into.update(part)


def _key(value: Any, event: yaml.Event) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, float):
        return _shortest(value)
    if isinstance(value, int | str):
        return str(value)
    raise BadYaml("A key must be text or a number.", _line(event))


def _shortest(value: float) -> str:
    """Return the number with the fewest digits that identify it among 32-bit floats: the key of `1.30` is "1.3"."""
    try:
        single = struct.pack("f", value)
    except OverflowError:
        return f"{value:g}"
    digits = next((n for n in range(6, 9) if struct.pack("f", float(f"{value:.{n}g}")) == single), 9)
    return f"{value:.{digits}g}"


def _tagged(event: Any) -> Any:
    """Return the value of a scalar with a tag; tags that Helm does not know leave it as text."""
    tag, text = event.tag.removeprefix(_PREFIX), event.value
    if tag == "binary":
        try:
            return base64.b64decode("".join(text.split()), validate=True).decode()
        except (binascii.Error, UnicodeDecodeError):
            raise BadYaml("!!binary needs the base64 of a UTF-8 text.") from None
    types = {"bool": bool, "int": int, "float": int | float, "null": type(None)}
    if not event.tag.startswith(_PREFIX) or tag not in types:
        return text
    value = scalar(text)
    if not isinstance(value, types[tag]) or (isinstance(value, bool) and tag != "bool"):
        raise BadYaml(f"The value does not match its tag !!{tag}.")
    return value


def _copied(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _copied(part) for key, part in value.items()}
    return [_copied(part) for part in value] if isinstance(value, list) else value
