"""A version's release notes, from the chart's Artifact Hub annotation or else its section of CHANGELOG.md."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from catalog.rules import documents
from catalog.rules.faults import ArchiveRefused

ANNOTATION = "artifacthub.io/changes"
MAX_CHARACTERS = 20_000
_HEADING = re.compile(r"^(#{1,4})[ \t]+(.*)$", re.MULTILINE)


def of_chart(metadata: Mapping[str, Any], changelog: str) -> str:
    """Return the notes of the chart's version as Markdown; empty when the chart has none."""
    annotations = metadata.get("annotations")
    given = annotations.get(ANNOTATION) if isinstance(annotations, Mapping) else None
    found = _of_annotation(given) if isinstance(given, str) else ""
    return (found or _of_changelog(changelog, str(metadata["version"])))[:MAX_CHARACTERS]


def _of_annotation(text: str) -> str:
    """Return a list of the changes; each is a text, or {kind, description, links}."""
    try:
        changes = documents.load(text, ANNOTATION, [])
    except ArchiveRefused:
        return ""
    lines = [_line(change) for change in changes] if isinstance(changes, list) else []
    return "\n".join(f"- {line}" for line in lines if line)


def _line(change: Any) -> str:
    if not isinstance(change, Mapping):
        return " ".join(str(change or "").split())
    kind = str(change.get("kind") or "").strip().capitalize()
    description = " ".join(str(change.get("description") or "").split())
    return f"{kind}: {description}" if kind and description else description


def _of_changelog(text: str, version: str) -> str:
    """Return the text below a version's heading, up to the next heading of the same or a higher level."""
    named = re.compile(rf"(?<![\w.+-])v?{re.escape(version.removeprefix('v'))}(?![\w+-]|\.\w)")
    headings = list(_HEADING.finditer(text))
    for number, heading in enumerate(headings):
        if named.search(heading[2]):
            level = len(heading[1])
            end = next((other.start() for other in headings[number + 1 :] if len(other[1]) <= level), len(text))
            return text[heading.end() : end].strip()
    return ""
