"""Corrections of a publisher, kept beside the chart: each version has those of the one before until they change.

`definition`, `schema` and `icon` of a version have them in, so whatever reads these reads the corrections.
"""

from __future__ import annotations

from dataclasses import fields, replace
from typing import Any

from catalog import errors, selectors
from catalog.models import Package, PackageKind, Version
from catalog.reading import Chart
from catalog.rules import corrections as rules
from catalog.rules import reach
from catalog.rules.corrections import Corrected, Published


def in_force(version: Version) -> dict[str, Any]:
    """Return the corrections that are in a version."""
    return dict((version.corrected or {}).get("by") or {})


def preview(version: Version, corrections: dict[str, Any]) -> Corrected:
    """Return what people would see of a version with these corrections; nothing is kept."""
    return rules.correct(replace(_published(version), **(version.published or {})), corrections)


def check(chart: Chart | Version, corrections: dict[str, Any]) -> None:
    """Raise CorrectionsUnfit, which names each correction that the chart has no place for."""
    found = preview(chart, corrections) if isinstance(chart, Version) else rules.correct(_published(chart), corrections)
    if found.unfit:
        raise errors.corrections_unfit(found.unfit)


def _published(chart: Chart | Version) -> Published:
    return Published(**{each.name: getattr(chart, each.name) for each in fields(Published)})


def warnings(version: Version) -> list[str]:
    """Return what the publisher should know of corrections that this version took over and has no place for."""
    unfit = (version.corrected or {}).get("unfit") or {}
    return [f"A correction does not fit this version any more, {place}: {why}" for place, why in unfit.items()]


def view(version: Version, corrections: dict[str, Any] | None = None) -> dict[str, Any]:
    """Return what people see of a version: card, install form and Connect page, as it is or with these corrections."""
    state = version.corrected or {}
    by = in_force(version) if corrections is None else corrections
    found = preview(version, by)
    seen = Version(definition=found.definition | {"defaults": {}}, schema=found.schema)
    for name in ("values", "values_yaml", "plans", "secret_paths", "package"):
        setattr(seen, name, getattr(version, name))
    reached = version.reach or {}
    return {
        "version": version.version,
        "state": version.state,
        "corrections": by,
        "since": state.get("since", ""),
        "unfit": [{"place": place, "detail": why} for place, why in found.unfit.items()],
        **{key: found.definition.get(key) or getattr(version.package, key) for key in rules.CARD},
        "icon": found.icon,
        "form": selectors.form(seen),
        "connect": {
            **reach.shown(found.definition, version.reach),
            "services": reached.get("services") or [],
            "secrets": reached.get("secrets") or [],
        },
    }


def propagate(package: Package) -> None:
    """Bring the versions of a package up to date, oldest first; the caller has locked the package."""
    if package.kind == PackageKind.STACK:
        return
    corrections: dict[str, Any] = {}
    since = ""
    for row in package.versions.order_by("position").only("version", "corrections", "corrected"):
        if row.corrections is not None:
            corrections, since = row.corrections, row.version
        known = row.corrected or {}
        if (known.get("by", {}), known.get("since", "")) != (corrections, since if corrections else ""):
            _write(Version.objects.get(pk=row.pk), corrections, since)


def _write(version: Version, corrections: dict[str, Any], since: str) -> None:
    found = preview(version, corrections)
    if version.published is None:
        version.published = {key: getattr(version, key) for key in ("definition", "schema", "icon")}
    version.definition, version.schema, version.icon = found.definition, found.schema, found.icon
    version.corrected = {"by": corrections, "since": since, "unfit": found.unfit} if corrections else None
    if not corrections:
        version.published = None
    version.save(update_fields=["definition", "schema", "icon", "corrected", "published"])
