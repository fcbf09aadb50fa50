"""What has to be in a cluster's mirrors."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from anywhere.accounts.models import User
from anywhere.lib.installation import ROOT
from catalog import access as catalog
from catalog.charts import bundled
from catalog.models import PackageKind, Version
from catalog.references import BUNDLED, PORTAL
from catalog.rules.archive import scan
from catalog.rules.definition import is_application
from catalog.selectors import chart_path
from services.builds.rules.runtimes import mirrored
from services.core.rules.apply.upgrades import offered_versions
from services.core.selectors.effective_values import merged
from services.verification.rules import downloads as rules
from services.verification.rules.downloads import MirroredItem


def downloads(user: User, references: Sequence[str], mirror: str) -> list[dict[str, Any]]:
    """Return what the newest versions of packages, by default the bundled ones, fetch; each with who needs it."""
    packages = [catalog.get_package(user, reference) for reference in set(references)]
    listed = bundled.images(ROOT / "helm-charts")
    users: dict[MirroredItem, set[str]] = defaultdict(set)
    for package in packages or catalog.visible_packages(user).filter(BUNDLED, is_offered=True):
        version = catalog.get_offered(user, package)
        for chart, values in _charts(version):
            for download in (*_images(chart, values, listed), *_files(chart)):
                users[download].add(package.name)
            is_built = "build" in chart.definition and not is_application(chart.definition)
            for image in rules.of_builds() | listed["builds"] if is_built else ():
                users[MirroredItem("image", image)].add("builds")
    for image in listed["backups"]:
        users[MirroredItem("image", image)].add("backups")
    return [
        {
            **asdict(download),
            "target": mirrored(download.source, mirror).partition("@")[0]
            if mirror and download.kind == "image"
            else "",
            "used_by": sorted(users[download]),
        }
        for download in sorted(users)
    ]


def _charts(version: Version) -> Iterator[tuple[Version, Mapping[str, Any]]]:
    """Yield the chart of a package, or those of a stack with the values that it gives them."""
    if version.package.kind != PackageKind.STACK:
        yield version, {}
        return
    for member in version.definition["members"]:
        if chart := catalog.latest_chart(member["package"], version.package.provider):
            yield chart, member.get("values") or {}


def _images(version: Version, own: Mapping[str, Any], listed: Mapping[str, set[str]]) -> list[MirroredItem]:
    """Return the images that a chart's values name. Bundled charts compose some tags, so theirs are `listed`."""
    offered = offered_versions("serverVersion", version.schema, version.values) or [version.app_version]
    tags = list(filter(None, offered))
    plans = [plan["name"] for plan in version.plans] or [""]
    images = {image for plan in plans for image in rules.images(merged(version, plan, own), tags)}
    if version.package.provider.slug == PORTAL and version.package.name in listed:
        images = images - rules.images(version.values, tags) | listed[version.package.name]
    return [MirroredItem("image", image) for image in images]


def _files(version: Version) -> Iterator[MirroredItem]:
    if entries := version.definition.get("requires", {}).get("downloads"):
        archive = scan(chart_path(version).read_bytes())
        for entry in entries:
            yield from rules.files(entry, version.values, [archive.text(path) for path in entry.get("lists", ())])
