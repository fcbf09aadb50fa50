"""Reads the text of a kubeconfig as kubectl does, and also in the wrappings in which people paste it."""

from __future__ import annotations

import base64
import re
import unicodedata
from typing import Any

from anywhere.clusters.errors import KubeconfigRefused, KubeconfigTooLarge, UnsafeYaml
from anywhere.clusters.rules.kubeconfig_record import refuse
from anywhere.lib import helm_yaml, text_files

MAX_BYTES = 1024 * 1024
LIMITS = helm_yaml.YamlLimits(size=MAX_BYTES, values=100_000, depth=20)
MAX_WRAPPINGS = 3
EXPORT_HINT = "Use what this prints: kubectl config view --raw --flatten --minify"
_NULLS = frozenset({"", "~", "null", "Null", "NULL"})
_SPACES = re.compile("[\u00a0\u2002-\u200a\u202f]")  # chat programs and web pages indent with these
_COMMENT = re.compile(r"(?:^|\s)#")
_OPENING = re.compile(r"""^[ \t]*(```|~~~)|<<-?[ ]?['"]?([A-Za-z_]\w{0,30})""", re.M)  # a fence, or a here-document


def load(text: str | bytes) -> Any:
    """Return the data of a kubeconfig; plain scalars stay text. Raise KubeconfigRefused for what is not YAML."""
    return _load(_decoded(text), MAX_WRAPPINGS)


def _load(text: str, wrappings: int) -> Any:
    text = _clean(text)
    try:
        document = _first_document(text)
    except KubeconfigRefused:
        if wrappings and (inner := _enclosed(text)):
            return _load(inner, wrappings - 1)
        raise
    if not wrappings or (isinstance(document, dict) and "clusters" in document):
        return document
    inner = _enclosed(text) or _encoded(document)
    return _load(inner, wrappings - 1) if inner else document


def _first_document(text: str) -> Any:
    """Return the first document, in which the last of two equal keys wins; no error repeats any of the text."""
    documents = helm_yaml.load_all(text, limits=LIMITS, warnings=[], plain=lambda one: None if one in _NULLS else one)
    try:
        return next(documents, None)
    except helm_yaml.BadYaml as error:
        place = f" at line {error.line}" if error.line else ""
        if error.code == UnsafeYaml.code:
            raise UnsafeYaml(f"The YAML is too large or too deeply nested{place}. {EXPORT_HINT}") from None
        detail = f"This is not YAML{place}. Check the indentation, which must be spaces. {EXPORT_HINT}"
        raise KubeconfigRefused(detail, code="yaml.invalid", title="The YAML is invalid") from None


def _enclosed(text: str) -> str:
    """Return what a Markdown fence or a here-document encloses, on the lines where it is; "" without one."""
    opening = _OPENING.search(text)
    if opening is None:
        return ""
    rest = text[opening.end() :].partition("\n")[2]
    closing = re.search(rf"^[ \t]*{opening[1] or opening[2]}", rest, re.M)
    inner = rest[: closing.start()] if closing else rest
    return "\n" * (text.count("\n", 0, opening.end()) + 1) + inner if inner.strip() else ""


def _encoded(document: Any) -> str:
    """Return the text in a string that is quoted or in base64, as cloud providers' tools print it; else ""."""
    given = document.get("kubeconfig") if isinstance(document, dict) else document
    if not isinstance(given, str):
        return ""
    try:
        return text_files.decode(base64.b64decode("".join(given.split()), validate=True))
    except ValueError, text_files.NotText:
        return given if "clusters" in given else ""


def _decoded(text: str | bytes) -> str:
    size = len(text) if isinstance(text, bytes) else len(text.encode("utf-8", "surrogatepass"))
    if size > MAX_BYTES:
        raise KubeconfigTooLarge(
            f"The text has {size // 1024} KiB, and at most {MAX_BYTES // 1024} are read. {EXPORT_HINT}"
        )
    try:
        return text.decode("utf-8") if isinstance(text, bytes) else text.encode("utf-8").decode("utf-8")
    except UnicodeError:
        raise refuse("encoding", "The text is not UTF-8. Save the kubeconfig as UTF-8.") from None


def _clean(text: str) -> str:
    plain = _SPACES.sub(" ", re.sub(r"\r\n?", "\n", text.removeprefix("\ufeff")))
    for number, line in enumerate(plain.split("\n"), 1):
        read = "" if line.isprintable() else _COMMENT.split(line, maxsplit=1)[0]
        odd = next((c for c in read if c != "\t" and unicodedata.category(c) in {"Cc", "Cf", "Cs"}), None)
        if odd is not None:
            raise refuse("characters", f"Line {number} contains the invisible character U+{ord(odd):04X}. Delete it.")
    if not plain.strip():
        raise refuse("not_a_kubeconfig", "The text is empty.")
    return plain
