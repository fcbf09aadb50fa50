"""A publisher's corrections, stored alongside the chart; a version inherits those of the previous version.

They are already applied to a version's `definition`, `schema` and `icon`, so readers need no extra step.
"""

from __future__ import annotations

from dataclasses import fields, replace
from typing import Any

from catalog import errors, selectors
from catalog.charts.reading import Chart
from catalog.models import Package, PackageKind, Version
from catalog.rules import corrections as rules
from catalog.rules import reach
from catalog.rules.corrections import Corrected, Published


def in_force(version: Version) -> dict[str, Any]:
    """Return the corrections applied to a version."""
    return dict((version.corrected or {}).get("by") or {})


def preview(version: Version, corrections: dict[str, Any]) -> Corrected:
    """Return the version's data with these corrections applied; nothing is saved."""
    return rules.correct(replace(_published(version), **(version.published or {})), corrections)


def check(chart: Chart | Version, corrections: dict[str, Any]) -> None:
    """Raise InvalidCorrections, listing each correction that does not apply to the chart."""
    found = preview(chart, corrections) if isinstance(chart, Version) else rules.correct(_published(chart), corrections)
    if found.unfit:
        raise errors.invalid_corrections(found.unfit)


def _published(chart: Chart | Version) -> Published:
    return Published(**{each.name: getattr(chart, each.name) for each in fields(Published)})


def warnings(version: Version) -> list[str]:
    """Return warnings for the publisher about inherited corrections that do not apply to this version."""
    unfit = (version.corrected or {}).get("unfit") or {}
    return [f"An edit of the listing no longer applies to this version, {place}: {why}" for place, why in unfit.items()]


def view(version: Version, corrections: dict[str, Any] | None = None) -> dict[str, Any]:
    """Return a version's card, install form and Connect page, with its current corrections or the given ones."""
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
    """Apply corrections to a package's versions, oldest first; the caller must hold the package's row lock."""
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
