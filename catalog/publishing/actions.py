"""Publishing: turn an archive into an immutable version."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from django.db import IntegrityError, transaction

from anywhere.accounts import sign_up_limits
from anywhere.accounts.actions import FIRST_ORGANIZATION, write_audit
from anywhere.accounts.models import Organization, User
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog import errors, references, selectors
from catalog.charts import bundled, cache, checks, reading, rendered
from catalog.charts.reading import Chart
from catalog.errors import InvalidPackage, PackageNameTaken, ProviderSlugTaken
from catalog.models import Archive, Listing, PackageKind, Provider, Version, VersionState
from catalog.publishing import conformance, corrections, releases
from catalog.rules import icon, provider_names, stack
from catalog.rules.faults import ArchiveRefused
from catalog.rules.packing import digest, pack

logger = logging.getLogger(__name__)
BUNDLED_PROVIDER = (references.PORTAL, provider_names.BUNDLED_NAME)


def create_provider(organization: Organization, actor: User | None, slug: str, name: str) -> Provider:
    """Create and return a provider for an organization; refuse one that could pass as the bundled provider."""
    if slug == references.PORTAL:
        raise errors.provider_slug_taken()
    if provider_names.imitates_bundled(name):
        raise errors.provider_name_reserved()
    return _create_provider(organization, actor, slug, name)


def _create_provider(organization: Organization, actor: User | None, slug: str, name: str) -> Provider:
    try:
        with transaction.atomic():
            provider = Provider.objects.create(organization=organization, slug=slug, name=name)
            write_audit(organization, actor, "provider.create", provider)
    except IntegrityError:
        raise errors.provider_slug_taken() from None
    return provider


def publish_archive(
    provider: Provider,
    data: bytes,
    definition: Mapping[str, Any] | None = None,
    actor: User | None = None,
    listing: Listing = Listing.ORGANIZATION,
    is_held: bool = False,
    example: Mapping[str, Any] | None = None,
    new_corrections: dict[str, Any] | None = None,
    listed_as: tuple[str, str] | None = None,
    rendering: rendered.Rendered | None = None,
) -> Version:
    """Publish a chart archive and return the version; the chart need not be written for this portal.

    Idempotent for identical bytes. `listing` applies only when the package is published for the first time. With
    `is_held` the version is not listed: it is a draft, or checked if it also renders on older Kubernetes. `example`
    holds values to render with if the defaults fail; they are not stored. `new_corrections` are stored alongside
    the chart. `listed_as` is the name and version under which a repository has it. Raises InvalidPackage,
    PackageNameTaken, VersionExists, InvalidCorrections. Renders the chart, so a worker or a command calls it, never a
    web process. Only a bundled chart brings a `rendering` of its own.
    """
    chart = reading.read(data, definition)
    if listed_as:
        chart.list_as(*listed_as)
    if example:
        chart.examples.append(dict(example))
    name = digest(data)
    known = Version.objects.filter(
        package__provider=provider, package__name=chart.name, version=chart.version, digest=name
    ).first()
    if known is not None:
        cache.store(data)
        return known if new_corrections is None else releases.correct_version(known, actor, new_corrections)
    _check_name_and_version(provider, chart, name)
    _store_archive(provider, data)
    if rendering is None:
        reading.complete(chart, cache.fetch(name))
    else:
        rendering.complete(chart)
    if new_corrections is not None:
        corrections.check(chart, new_corrections)
    state = VersionState.LISTED
    if is_held:
        is_broken = bool(checks.problems_on_older_kubernetes(chart, cache.fetch(name)))
        state = VersionState.DRAFT if is_broken else VersionState.CHECKED
    with transaction.atomic():
        version = _store(provider, chart, name, listing, {"state": state, "corrections": new_corrections})
        write_audit(
            provider.organization,
            actor,
            "package.publish",
            version.package,
            {"version": version.version, "digest": name},
        )
    return version


def _store_archive(provider: Provider, data: bytes) -> None:
    if provider.organization.allowance_id and not Archive.objects.filter(digest=digest(data)).exists():
        sign_up_limits.use_storage(provider.organization, data)
    cache.store(data)


def _check_name_and_version(provider: Provider, chart: Chart, name: str) -> None:
    package = provider.packages.filter(name=chart.name).first()
    if package is None:
        return
    if package.kind == PackageKind.STACK:
        raise errors.name_of_stack(chart.name)
    if Version.objects.filter(package=package, version=chart.version).exclude(digest=name).exists():
        raise errors.version_exists(chart.name, chart.version)


def _store(provider: Provider, chart: Chart, name: str, listing: Listing, fields: Mapping[str, Any]) -> Version:
    """Store the version with the publisher's `fields` and reorder the package's versions, under a row lock."""
    fresh = {"title": chart.name, "listing": listing}
    provider.packages.get_or_create(name=chart.name, defaults=fresh)
    package = provider.packages.select_for_update().get(name=chart.name)
    _check_name_and_version(provider, chart, name)
    version, _ = Version.objects.get_or_create(
        package=package,
        version=chart.version,
        defaults={
            "app_version": str(chart.metadata.get("appVersion") or "")[:60],
            "digest": name,
            "metadata": chart.metadata,
            "definition": chart.definition,
            "schema": chart.schema,
            "values": chart.values,
            "values_yaml": chart.values_yaml,
            "plans": chart.plans,
            "readme": chart.readme,
            "icon": chart.icon,
            "secret_paths": chart.secret_paths,
            "release_notes": chart.release_notes,
            "reach": chart.reach,
            **fields,
        },
    )
    releases.order_versions(package)
    version.refresh_from_db()
    return version


def request_publish(provider: Provider, actor: User | None, data: bytes, choice: Mapping[str, Any]) -> Operation:
    """Queue and return the operation that publishes an archive; reject a malicious or broken archive first.

    `choice` has any of `hold` (do not list it yet), `channel` (a name to point to the version), `release_notes` and
    `corrections`.
    """
    chart = reading.read(data)
    name = digest(data)
    _check_name_and_version(provider, chart, name)
    with transaction.atomic():
        _store_archive(provider, data)
        return operations.request(
            kind="publish",
            organization=provider.organization,
            requested_by=actor,
            summary=f"Publish {chart.name} {chart.version}",
            subject=("none", provider.pk, provider.slug),  # of this type several run at once
            is_first=True,
            input={"provider": str(provider.pk), "digest": name, **choice},
        )


def bundled_provider() -> Provider:
    """Return the provider of the bundled packages; it belongs to the first organization."""
    found = Provider.objects.filter(slug=BUNDLED_PROVIDER[0]).first()
    if found is not None:
        return found
    organization = Organization.objects.order_by("created_at").first()
    if organization is None:
        organization = Organization.objects.create(slug=FIRST_ORGANIZATION[0], name=FIRST_ORGANIZATION[1])
    try:
        return _create_provider(organization, None, *BUNDLED_PROVIDER)
    except ProviderSlugTaken:  # another process created it first
        return Provider.objects.get(slug=BUNDLED_PROVIDER[0])


def publish_bundled(root: Path) -> list[Version]:
    """Publish the charts in `root` (folders with a package.yaml) and return their versions; idempotent.

    A published version never changes: a chart whose content changed without a new version is published as
    `<version>+<first 8 digits of its digest>`, next to the old one. An invalid chart is logged and skipped, so that
    it does not keep the portal from starting.
    """
    provider = bundled_provider()
    found = []
    for folder in bundled.folders(root):
        try:
            found.append(_publish_files(provider, root, folder.name, bundled.files_of(folder)))
            conformance.publish_bundled_result(found[-1], folder)
        except (InvalidPackage, PackageNameTaken) as refusal:
            logger.error("package.not_offered", extra={"package": folder.name, "reason": refusal.detail})
    return found


def _publish_files(provider: Provider, root: Path, name: str, files: Mapping[str, bytes]) -> Version:
    data = pack(name, files)
    published = Version.objects.filter(digest=digest(data), package__provider=provider, package__name=name).first()
    if published is not None:
        return published
    try:
        return publish_archive(provider, data, listing=Listing.PUBLIC, rendering=rendered.find(root, name, files))
    except errors.VersionExists:
        version = bundled.changed_version(reading.read(data).version, data)
        logger.info("package.changed_without_a_new_version", extra={"package": name, "version": version})
        return publish_archive(provider, pack(name, bundled.with_version(files, version)), listing=Listing.PUBLIC)


def publish_bundled_stacks(root: Path) -> list[Version]:
    """Publish the stacks in `root`/stacks and return their versions; idempotent.

    A stack that is invalid, or whose packages are not published, is logged and skipped.
    """
    provider = bundled_provider()
    found = []
    for path in bundled.stacks(root):
        try:
            if chart := bundled.application_chart(path):
                _publish_files(provider, root, *chart)
            found.append(publish_stack(provider, bundled.pack_stack(path), path.name))
        except (InvalidPackage, PackageNameTaken) as refusal:
            logger.warning("stack.not_offered", extra={"stack": path.stem, "reason": refusal.detail})
    return found


def publish_stack(provider: Provider, data: bytes, name: str) -> Version:
    """Publish a stack file and return the version; raises InvalidPackage, PackageNameTaken.

    A file that changed without a new version is published beside the old one, as a bundled chart is.
    """
    stack_definition = reading.read_stack(data, name)
    try:
        stack.check(
            stack_definition,
            selectors.package_facts((member["package"] for member in stack_definition["members"]), provider),
        )
    except (stack.PackagesMissing, ArchiveRefused) as refusal:
        code = getattr(refusal, "code", "stack.not_offered")
        raise errors.stack_not_offered(stack_definition["name"], str(refusal), code) from None
    known = Version.objects.filter(
        package__provider=provider, package__name=stack_definition["name"], digest=digest(data)
    ).first()
    if known is not None:
        return known
    with transaction.atomic():
        version = _store_stack(provider, stack_definition, data)
        detail = {"version": version.version, "digest": version.digest}
        write_audit(provider.organization, None, "package.publish", version.package, detail)
    return version


def _store_stack(provider: Provider, stack_definition: Mapping[str, Any], data: bytes) -> Version:
    provider.packages.get_or_create(
        name=stack_definition["name"],
        defaults={
            "title": stack_definition["title"],
            "kind": PackageKind.STACK,
            "listing": Listing.PUBLIC,
        },
    )
    package = provider.packages.select_for_update().get(name=stack_definition["name"])
    if package.kind != PackageKind.STACK:
        raise errors.name_of_other_package(stack_definition["name"])
    number = stack_definition["version"]
    if package.versions.filter(version=number).exists():
        number = bundled.changed_version(number, data)
    plans = [{"recommended": False, **plan, "values": {}, "requests": None} for plan in stack_definition["plans"]]
    version, _ = Version.objects.get_or_create(
        package=package,
        version=number,
        defaults={
            "digest": digest(data),
            "definition": dict(stack_definition),
            "plans": plans,
            "readme": stack_definition["readme"],
            "icon": icon.safe(stack_definition.get("icon", "")),
        },
    )
    releases.order_versions(package)
    version.refresh_from_db()
    return version
