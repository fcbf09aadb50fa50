"""Split a Helm repository's index.yaml into entries without parsing it, so that only changed entries are parsed.

Helm writes an index in block style: a package name is indented by two spaces, and each version begins with a dash at
the same indent (formatters add two more spaces). Any other layout (flow style, JSON, other indents) raises
`UnexpectedLayout`; `read_whole` handles those, at the cost of loading the whole index into memory.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

import yaml

from catalog.rules import card, listed
from catalog.rules.listed import Listed

MAX_ENTRY = 256 * 1024  # the largest of 29 617 real ones has 37 KB
CHUNK = 256 * 1024
MAX_DEPTH = 100
FEW = 500  # up to this many tokens that may open a list or a map, the nesting depth is harmless
KEYS = ("version", "appVersion", "created", "digest", "deprecated", "urls", "type", "description", "keywords",
        "annotations", "icon")  # fmt: skip
_NAME = re.compile(rb"  (?:\"([^\"]+)\"|'([^']+)'|([^:\s\"']+)):\s*+(?:\[\]|\{\}|null|~)?(?:\s*#[^\n]*+)*+\s*")
_ANCHOR = re.compile(rb"[:-] &([\w-]+)\s")
_ALIAS = re.compile(rb"[:,\[-] ?\*([\w-]+)")
_INDENTED = re.compile(rb"(?m)^entries:[^\n]*\n(?:[ ]*(?:#[^\n]*|\r)?\n|  [^ \-#][^\n]*\n)*    - ")
_WANTED = {
    indent: re.compile(
        rb"(?m)^%s(?:%s):.*\n(?:(?:%s[ \-].*| *#.*|\r)?\n)*"
        % (indent, "|".join(KEYS).encode(), indent)  # with nested lines
    )
    for indent in (b"    ", b"      ")
}


class UnexpectedLayout(ValueError):
    """The index is not laid out as Helm writes it."""


class Unreadable(ValueError):
    """An entry, or the whole index, is malformed."""


@dataclass(frozen=True, slots=True)
class IndexEntry:
    """The text of one version of one package."""

    name: str
    text: bytes

    @property
    def mark(self) -> bytes:
        """Return a 16-byte hash of the text, ignoring `created`, which some tools rewrite on every build."""
        text = self.text
        if (begin := text.find(b"\n" + self._indent() + b"created: ")) >= 0:
            end = text.find(b"\n", begin + 1)
            text = text[:begin] + (text[end:] if end > 0 else b"")
        return hashlib.blake2b(text, digest_size=16, key=self.name.encode()[:64]).digest()

    def read(self) -> dict[str, Any]:
        """Parse the entry's KEYS, keeping every scalar as a string; raise Unreadable."""
        try:
            data = json.loads(self.text) if self.text.startswith(b"{") else self._usual() or self._any()
        except yaml.YAMLError, ValueError, RecursionError:  # Unreadable is a ValueError
            raise Unreadable(f"An entry of {self.name} is not YAML.") from None
        if not isinstance(data, dict):
            raise Unreadable(f"An entry of {self.name} is not a map.")
        return data

    def listed(self) -> Listed:
        """Return the version described by this entry."""
        try:
            return listed.read(self.name, self.read())
        except Unreadable:
            return Listed(listed.text(self.name, listed.MAX_NAME), f"#{self.mark.hex()[:8]}", refusal="unreadable")

    def _usual(self) -> dict[str, Any] | None:
        """Parse only the lines of KEYS, which is several times faster; None unless they are laid out as by Helm."""
        indent = self._indent()
        first = self.text.replace(indent[:-2] + b"- ", indent, 1) + b"\n"
        try:
            data = _load(b"".join(_WANTED[indent].findall(first)))
        except yaml.YAMLError:
            return None
        return data if isinstance(data, dict) and "version" in data and "urls" in data else None

    def _any(self) -> Any:
        items = _load(self.text)
        return _known(items[0]) if isinstance(items, list) else None

    def _indent(self) -> bytes:
        return b"      " if self.text.startswith(b"    - ") else b"    "


def _load(text: bytes) -> Any:
    """Parse YAML, keeping every scalar as a string.

    The C parser crashes the process on lists nested ten thousand levels deep, so the depth is checked first.
    """
    if sum(map(text.count, (b"[", b"{", b"- ", b"? "))) > FEW:
        depth = 0
        for event in yaml.parse(text, Loader=yaml.CBaseLoader):
            depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
            if depth > MAX_DEPTH:
                raise Unreadable(f"It is nested deeper than {MAX_DEPTH} levels.")
    return yaml.load(text, Loader=yaml.CBaseLoader)  # noqa: S506 - it makes text, lists and maps only


def check_no_aliases(text: bytes) -> None:
    """Raise UnexpectedLayout if an index has aliases, as PyYAML writes them: its entries cannot be read one by one."""
    if (anchors := set(_ANCHOR.findall(text))) and not anchors.isdisjoint(_ALIAS.findall(text)):
        raise UnexpectedLayout("It has aliases.")


def entries(read: Callable[[int], bytes]) -> Iterator[IndexEntry]:
    """Yield the version entries of an index, streamed through `read(size)`; raise UnexpectedLayout."""
    inside, seen, name, dash = False, False, "", b""
    for piece in _pieces(read):
        if piece[:1] not in b" #\n\r":  # a top-level key
            inside = _begins_entries(piece)
            seen = seen or inside
        elif not inside or piece.lstrip(b" ")[:1] in b"#\n\r":
            continue
        elif piece.startswith((b"  - ", b"    - ")):
            dash = dash or piece[:4]
            if not name or not piece.startswith(dash):
                raise UnexpectedLayout("A version has no package, or another indent than the first.")
            yield IndexEntry(name, piece)
        elif found := _NAME.fullmatch(piece):
            name = next(part for part in found.groups() if part).decode(errors="replace")
        else:
            raise UnexpectedLayout("A line does not follow Helm's layout.")
    if not seen:
        raise UnexpectedLayout("It has no list of entries.")


def _begins_entries(piece: bytes) -> bool:
    """Return whether a key of the index is `entries`; raise UnexpectedLayout unless it is in block style."""
    key, *below = (line.split(b"#")[0].strip() for line in piece.split(b"\n"))
    if key[:1] in b"{[-" and key != b"---":
        raise UnexpectedLayout("It is not a map in block style.")
    if key.startswith(b"entries:") and (key not in (b"entries:", b"entries: {}") or any(below)):
        raise UnexpectedLayout("Its entries are in flow style, or not indented by two spaces.")
    return key.startswith(b"entries:")


def _pieces(read: Callable[[int], bytes]) -> Iterator[bytes]:
    """Yield the text in pieces, split before each line that is indented no deeper than the version entries."""
    rest = read(CHUNK)
    edge = re.compile(rb"\n(?= {0,3}[^ \r\n#]|    - )" if _INDENTED.search(rest) else rb"\n(?= {0,3}[^ \r\n#])")
    more = rest
    while more:
        more = read(CHUNK)
        text, last = rest + more, 0
        for found in edge.finditer(text):
            yield text[last : found.end()]
            last = found.end()
        rest = text[last:]
        if len(rest) > MAX_ENTRY + CHUNK:
            raise UnexpectedLayout(f"An entry is larger than {MAX_ENTRY // 1024} KB.")
    if rest:
        yield rest


def read_whole(data: bytes) -> Iterator[IndexEntry]:
    """Yield the version entries of an index in any layout; raise Unreadable if it is not an index."""
    try:
        index = json.loads(data) if data.lstrip()[:1] == b"{" else _load(data)
    except Unreadable:
        raise
    except yaml.YAMLError, ValueError, RecursionError:
        raise Unreadable("It is not YAML.") from None
    found = index.get("entries") if isinstance(index, dict) else None
    if found in ("", "null", "~"):
        return
    if not isinstance(found, dict):
        raise Unreadable("It has no list of entries, so it is not a Helm repository index.")
    if sum(len(versions) for versions in found.values() if isinstance(versions, list)) > len(data):
        raise Unreadable("Its aliases expand too far.")
    for name, versions in found.items():
        for version in versions if isinstance(versions, list) else []:
            known = _known(version)
            yield IndexEntry(str(name), json.dumps(known).encode() if known is not None else b"- ")


def _known(entry: Any) -> dict[str, Any] | None:
    """Return the KEYS of an entry, bounded in size and depth whatever its aliases expand to; None if it is no map."""
    if not isinstance(entry, dict):
        return None
    layers = [entry, entry["<<"]] if isinstance(entry.get("<<"), dict) else [entry]
    known = {key: layer[key] for layer in reversed(layers) for key in KEYS if key in layer}
    for key, value in known.items():
        if isinstance(value, list):
            known[key] = [_scalar(item) for item in value[:20]]
        elif isinstance(value, dict):
            known[key] = {name: _scalar(value[name]) for name in card.ANNOTATIONS if name in value}
        else:
            known[key] = _scalar(value)
    return known


def _scalar(value: Any) -> Any:
    if isinstance(value, list | dict):
        return None
    return value[: listed.MAX_URL + 1] if isinstance(value, str) else value
