"""Read and validate a package's dashboard panels and alert rules, including which series they may query."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from catalog.rules import documents, promql, validation
from catalog.rules.archive import ChartFiles
from catalog.rules.faults import ArchiveRefused


def read_panels(archive: ChartFiles, definition: Mapping[str, Any], schema: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the panels of the dashboard that package.yaml names, none without one; raise ArchiveRefused."""
    try:
        panels = _read(archive, definition, schema, "dashboard", "panels")
        _check((panel["title"], query["expression"]) for panel in panels for query in panel["queries"])
    except _InvalidFile as wrong:
        raise ArchiveRefused("package.dashboard", f"The dashboard is invalid. {wrong}") from None
    return panels


def read_alerts(archive: ChartFiles, definition: Mapping[str, Any], schema: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the alert rules that package.yaml names, none without any; raise ArchiveRefused."""
    try:
        alerts = _read(archive, definition, schema, "alerts", "alerts")
        _check((alert["name"], alert["expression"]) for alert in alerts)
    except _InvalidFile as wrong:
        raise ArchiveRefused("package.alerts", f"The alert rules are invalid. {wrong}") from None
    return alerts


class _InvalidFile(ValueError):
    """A dashboard or alerts file is invalid."""


def _read(
    archive: ChartFiles, definition: Mapping[str, Any], schema: Mapping[str, Any], part: str, key: str
) -> list[dict[str, Any]]:
    """Return what is listed under a key of the file that package.yaml names for this part."""
    path = str((definition.get("monitoring") or {}).get(part) or "")
    if not path:
        return []
    if path not in archive.files:
        raise _InvalidFile(f"package.yaml names {path[:100]}, which does not exist.")
    data = documents.load(archive.files[path], path)
    if not isinstance(data, Mapping):
        raise _InvalidFile(f"{path} is not a map.")
    found = validation.problems({**schema, "$ref": f"#/definitions/{part}"}, data)
    if found:
        raise _InvalidFile(f"{path}: {validation.described(found)}")
    return list(data[key])


def _check(expressions: Iterable[tuple[str, str]]) -> None:
    for title, expression in expressions:
        try:
            promql.check(expression, "$namespace")
        except promql.ExpressionRefused as refusal:
            raise _InvalidFile(f"{title}: {refusal}") from None
