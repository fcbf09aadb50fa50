"""Read queries of the catalogue: cards, the chart of a version, and the install form."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from django.db.models import IntegerField, QuerySet
from django.db.models.expressions import RawSQL

from catalog import installs, references
from catalog.charts import cache
from catalog.models import ListedVersion, Package, PackageKind, Provider, Version, VersionState
from catalog.rules import versions as order
from catalog.rules.definition import version_paths
from catalog.rules.stack import Member, PackageFacts, bound_members, install_order, plan_of
from catalog.rules.values import find, keys_of, overlay

SORTS = {"name": ("title", "name"), "newest": ("-updated_at", "name"), "popular": ("-installs", "name")}
MAX_NOTES = 50  # versions whose notes are shown at once
VERSION_FIELDS = (
    "version", "app_version", "created_at", "digest", "package", "state", "state_reason", "successor", "position",
    "security_notice", "affected_since",
)  # fmt: skip
LARGE_FIELDS = (
    "schema",
    "values",
    "values_yaml",
    "plans",
    "readme",
    "icon",
    "metadata",
    "secret_paths",
    "release_notes",
    "reach",
    "corrections",
    "corrected",
    "published",
)


def chart_path(version: Version) -> Path:
    """Return the version's archive in the chart cache, its digest checked; raises ChartDamaged."""
    return cache.fetch(version.digest)


def cards(packages: QuerySet[Package] | None = None) -> QuerySet[Package]:
    """Return the packages (all by default) with their card fields and number of installs."""
    rows = Package.objects.all() if packages is None else packages
    number = installs.COUNT_SQL.format(package="catalog_package.id")
    counted = RawSQL(number, [installs.as_json(installs.counts())], IntegerField())
    return without_installs(rows.exclude(newest="")).annotate(installs=counted)


def without_installs(packages: QuerySet[Package]) -> QuerySet[Package]:
    """Return the packages with their card fields, except the number of installs."""
    unused = (*(f"latest__{name}" for name in LARGE_FIELDS if name != "plans"), "document", "search_text")
    return packages.select_related("provider", "latest").defer(*unused)


def package_facts(names: Iterable[str], home: Provider) -> dict[str, PackageFacts]:
    """Return the PackageFacts of the newest version of each published package named in a provider's stack."""
    return {
        name: PackageFacts(
            plans=tuple(plan["name"] for plan in row.latest.plans),
            publishes_binding=bool((row.latest.definition.get("binding") or {}).get("secret")),
            values=row.latest.values,
            schema=row.latest.schema,
        )
        for name, row in references.charts(names, home).items()
        if row.latest is not None
    }


def members_of(version: Version) -> list[dict[str, Any]]:
    """Return the members of a stack in install order, each with its package's newest version and plans."""
    members = install_order(version.definition.get("members") or [])
    packages = references.charts([member["package"] for member in members], version.package.provider)
    plans = [plan["name"] for plan in version.plans]
    return [_member(member, packages.get(member["package"]), plans) for member in members]


def _member(member: Member, package: Package | None, plans: list[str]) -> dict[str, Any]:
    latest = package.latest if package else None
    requests = {plan["name"]: plan.get("requests") for plan in latest.plans} if latest else {}
    return {
        "name": member["name"],
        "title": member["title"],
        "package": member["package"],
        "package_title": package.title if package else member["package"],
        "version": latest.version if latest else "",
        "app_version": latest.app_version if latest else "",
        "optional": bool(member.get("optional")),
        "bound_to": bound_members(member),
        "plans": [
            {"plan": plan, "of_package": plan_of(member, plan), "requests": requests.get(plan_of(member, plan))}
            for plan in plans
        ],
    }


def requests_of_plan(members: list[dict[str, Any]], plan: str) -> dict[str, float] | None:
    """Return the members' total resource requests under a plan of their stack; None if any of them is unknown."""
    requested = [each["requests"] for member in members for each in member["plans"] if each["plan"] == plan]
    if not requested or None in requested:
        return None
    total = {key: sum(each[key] for each in requested) for key in ("cpu", "memory", "storage", "pods")}
    return total | {"cpu": round(total["cpu"], 3)}


def listed(versions: QuerySet[Version]) -> QuerySet[Version]:
    """Return the versions, newest first, with only the fields needed for a list."""
    return versions.order_by("-position").only(*VERSION_FIELDS).prefetch_related("release_channels")


def release_notes(versions: QuerySet[Version], after: str, until: str) -> list[Version]:
    """Return the versions that an upgrade goes through, newest first: later than `after`, up to `until`."""
    positions = dict(versions.filter(version__in=[after, until]).values_list("version", "position"))
    rows = versions.filter(position__gt=positions.get(after, 0)).exclude(state=VersionState.WITHDRAWN)
    if until:
        rows = rows.filter(position__lte=positions.get(until, 0))
    return list(rows.order_by("-position").only(*VERSION_FIELDS, "release_notes")[:MAX_NOTES])


def with_listed(package: Package, known: QuerySet[Version]) -> list[Version | ListedVersion]:
    """Return the known versions of a package and those whose chart is still in its repository, newest first.

    For a repository's package, pre-releases older than the newest version are omitted.
    """
    if not package.provider.is_repository:
        return list(known)
    there = {row.version: row for row in known}
    rows = ListedVersion.objects.filter(
        repository__provider=package.provider_id, name=package.name, gone=False, refusal=""
    ).defer("url", "mark")
    for row in rows:
        if row.version in there:
            there[row.version].created_at = row.created_at  # the repository's date, not the date it was fetched
    found = {row.version: row for row in rows} | there
    newest = order.key(package.newest)
    shown = [row for row in found.values() if order.is_stable(row.version) or order.key(row.version) >= newest]
    return sorted(shown, key=lambda row: order.key(row.version), reverse=True)


def form(version: Version) -> dict[str, Any]:
    """Return the data for an install form; for a stack, everything is keyed by member."""
    if version.package.kind == PackageKind.STACK:
        return _form_of_stack(version)
    return {
        "schema": version.schema,
        "values": _values_of(version),
        **({"chart_values": version.values} if version.definition.get("defaults") else {}),
        "values_yaml": version.values_yaml,
        "plans": [{"name": plan["name"], "values": plan["values"]} for plan in version.plans],
        "secrets": version.secret_paths,
        "version_paths": version_paths(version.definition),
    }


def _form_of_stack(version: Version) -> dict[str, Any]:
    members = install_order(version.definition["members"])
    packages = references.charts([m["package"] for m in members], version.package.provider)
    known = [(m, packages[m["package"]].latest) for m in members if m["package"] in packages]
    plans = [
        {"name": plan["name"], "values": {m["name"]: _plan_values(v, plan_of(m, plan["name"])) for m, v in known if v}}
        for plan in version.plans
    ]
    return {
        "schema": {
            "$schema": "http://json-schema.org/draft-07/schema#",
            "type": "object",
            "additionalProperties": False,
            "properties": {m["name"]: _schema_of_member(m, members, packages) for m in members},
        },
        "values": {m["name"]: overlay([_values_of(v), m.get("values") or {}]) for m, v in known if v},
        "values_yaml": "",
        "plans": plans,
        "secrets": [f"{m['name']}.{path}" for m, v in known if v for path in v.secret_paths],
        "version_paths": [],
    }


def _schema_of_member(member: Member, members: list[Member], packages: Mapping[str, Package]) -> dict[str, Any]:
    """Return the schema of a member's values: the bindings with which an existing service replaces an optional one."""
    schema: dict[str, Any] = {"type": "object", "title": member["title"]}
    optional = {one["name"]: one for one in members if one.get("optional") and one["package"] in packages}
    for binding in (one for one in member.get("bindings") or () if one["member"] in optional):
        other = optional[binding["member"]]
        accepts = find(getattr(packages[other["package"]].latest, "definition", {}), "binding.type", "")
        form = {"widget": "bindingRef", "accepts": accepts, "replaces": other["name"]}
        field: dict[str, Any] = {"type": "string", "title": other["title"], "x-form": form}
        for key in reversed(keys_of(binding["path"])):
            field = {"type": "object", "properties": {key: field}}
        schema = overlay([schema, field])
    return schema


def _values_of(version: Version) -> dict[str, Any]:
    """Return the initial values of a new service: the chart's values with the publisher's corrected defaults."""
    return overlay([version.values, version.definition.get("defaults") or {}])


def _plan_values(version: Version, plan: str) -> dict[str, Any]:
    return next((dict(each["values"]) for each in version.plans if each["name"] == plan), {})
