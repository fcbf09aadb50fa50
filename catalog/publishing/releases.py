"""Publisher actions on published versions: state changes, release notes and release channels."""

from __future__ import annotations

from typing import Any

from django.db import transaction
from django.db.models import Q

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from catalog import errors, icons, references
from catalog.models import Listing, Package, PackageKind, ReleaseChannel, Version, VersionState
from catalog.models.packages import INSTALLABLE, UNLISTED
from catalog.publishing import corrections
from catalog.rules import versions
from catalog.rules.corrections import CARD
from catalog.signals import versions_changed

MAX_CHANNELS = 20
BUNDLED_WEIGHT = 1.0  # the weight of the portal's own packages in the search
# The state transitions that a user may make. Only the checks move a version from draft to checked.
NEXT_STATES: dict[str, tuple[VersionState, ...]] = {
    VersionState.DRAFT: (VersionState.WITHDRAWN,),
    VersionState.CHECKED: (VersionState.LISTED, VersionState.WITHDRAWN),
    VersionState.LISTED: (VersionState.DEPRECATED, VersionState.WITHDRAWN),
    VersionState.DEPRECATED: (VersionState.LISTED, VersionState.WITHDRAWN),
    VersionState.WITHDRAWN: (VersionState.LISTED, VersionState.DEPRECATED),
}
# Which version a package shows, in order of preference; the first choice is the newest listed, unstaged version.
# Users with a withdrawn version installed also see the package, so versions that are not listed yet come last.
_SHOWN: tuple[tuple[tuple[VersionState, ...], tuple[bool, ...]], ...] = (
    ((VersionState.LISTED,), (False,)),
    ((VersionState.DEPRECATED,), (False,)),
    (INSTALLABLE, (True,)),
    ((VersionState.WITHDRAWN,), (False, True)),
    (UNLISTED, (False, True)),
)


def order_versions(package: Package) -> None:
    """Number the versions, oldest first, and show the newest stable one that is listed on the package's card."""
    rows = list(package.versions.order_by("created_at").only("pk", "version", "position", "state", "is_staged"))
    rows.sort(key=lambda row: versions.key(row.version))
    for number, row in enumerate(rows, start=1):
        if row.position != number:
            Version.objects.filter(pk=row.pk).update(position=number)
    corrections.propagate(package)
    groups = ([row.version for row in rows if row.state in s and row.is_staged in staged] for s, staged in _SHOWN)
    latest = package.versions.get(version=versions.newest(next(filter(None, groups))))
    definition = latest.definition
    package.latest, package.is_offered = latest, latest.state in INSTALLABLE
    package.title, package.summary = definition["title"][:80], definition["summary"][:300]
    package.category, package.keywords = definition["category"], list(definition.get("keywords") or [])
    package.corrected = {key: text for key, text in corrections.in_force(latest).items() if key in CARD}
    terms = [package.name, package.title, *package.keywords, package.category, package.summary]
    terms += [term for member in definition.get("members") or [] for term in (member["package"], member["title"])]
    package.search_text = " ".join(terms).lower()
    if not package.provider.is_repository:  # for a repository, the index determines the newest version
        package.newest, package.newest_app_version = latest.version, latest.app_version
        package.deprecated = latest.state == VersionState.DEPRECATED or latest.metadata.get("deprecated") is True
        package.updated_at = latest.created_at
    package.weight = BUNDLED_WEIGHT if package.provider.slug == references.PORTAL else 0
    package.save()
    icons.request(package, latest)
    versions_changed.send(Package, provider=package.provider_id)


@transaction.atomic
def describe_version(version: Version, actor: User | None, description: dict[str, Any]) -> Version:
    """Update any of a version's state, reason, successor, security notice and release notes, and return the version.

    Raise StateNotPossible for an invalid state transition, and ReasonMissing for a withdrawal without a reason.
    """
    package = Package.objects.select_for_update().get(pk=version.package_id)
    row = Version.objects.get(pk=version.pk)
    before = row.state
    state = VersionState(description.get("state", before))
    if state != before and state not in NEXT_STATES[before]:
        raise errors.state_not_possible(row.version, before, [one.value for one in NEXT_STATES[before]])
    row.state = state
    row.state_reason = description.get("reason", row.state_reason if state == before else "")
    row.successor = description.get("successor", row.successor if state == before else "")
    row.release_notes = description.get("release_notes", row.release_notes)
    if state == VersionState.WITHDRAWN and not row.state_reason:
        raise errors.reason_missing(row.version)
    if state not in (VersionState.WITHDRAWN, VersionState.DEPRECATED):
        row.state_reason = row.successor = ""
    if row.successor:
        _check_successor(package, row)
    row.is_staged = row.is_staged and state != VersionState.WITHDRAWN  # listed again, it is offered to everybody
    row.save(update_fields=["state", "state_reason", "successor", "release_notes", "is_staged"])
    if state != before:
        order_versions(package)
        detail = {"version": row.version, "before": before, "state": state.value, "reason": row.state_reason}
        write_audit(package.provider.organization, actor, "package.describe_version", package, detail)
    if before in UNLISTED and state == VersionState.WITHDRAWN:  # it was never announced, and must not be now
        description = {**description, "security_notice": ""}
    _mark_security_update(package, row, actor, description)
    return row


def _mark_security_update(package: Package, version: Version, actor: User | None, description: dict[str, Any]) -> None:
    notice = description.get("security_notice", version.security_notice)
    since = description.get("affected_since", version.affected_since) if notice else ""
    if (notice, since) == (version.security_notice, version.affected_since):
        return
    if since and not package.versions.filter(version=since, position__lt=version.position).exists():
        raise errors.not_an_older_version(since, version.version)
    version.security_notice, version.affected_since = notice, since
    version.save(update_fields=["security_notice", "affected_since"])
    detail = {"version": version.version, "security_notice": notice, "affected_since": since}
    write_audit(package.provider.organization, actor, "package.describe_version", package, detail)


@transaction.atomic
def correct_version(version: Version, actor: User | None, wanted: dict[str, Any]) -> Version:
    """Replace a version's corrections and return the version; later versions inherit them.

    Raise InvalidCorrections, listing each correction that does not apply to the chart.
    """
    package = Package.objects.select_for_update().get(pk=version.package_id)
    if package.kind == PackageKind.STACK:
        raise errors.is_stack(package.name)
    row = Version.objects.get(pk=version.pk)
    corrections.check(row, wanted)
    before = corrections.in_force(row)
    if wanted != before:
        row.corrections = wanted
        row.save(update_fields=["corrections"])
        order_versions(package)
        changed = sorted(key for key in {*wanted, *before} if wanted.get(key) != before.get(key))
        detail = {"version": row.version, "changed": changed}
        write_audit(package.provider.organization, actor, "package.correct", package, detail)
        row.refresh_from_db()
    row.package = package
    return row


def set_staged(version: Version, is_staged: bool) -> None:
    """Set whether a rollout decides who is offered a version, and show the package accordingly."""
    package = Package.objects.select_for_update().get(pk=version.package_id)
    Version.objects.filter(pk=version.pk).update(is_staged=is_staged)
    order_versions(package)


def _check_successor(package: Package, version: Version) -> None:
    """Raise SuccessorNotFound unless the successor is another version that can be installed, or a package."""
    name = version.successor
    others = package.versions.filter(state__in=INSTALLABLE).exclude(pk=version.pk)
    if others.filter(version=name).exists():
        return
    provider, _, short = name.rpartition("/")
    known = Q(listing=Listing.PUBLIC) | Q(provider=package.provider_id)  # do not reveal hidden packages
    packages = Package.objects.filter(known, name=short, is_offered=True).exclude(pk=package.pk)
    if not (packages.filter(provider__slug=provider) if provider else packages).exists():
        raise errors.successor_not_found(name)


@transaction.atomic
def move_channel(package: Package, actor: User | None, name: str, version: Version) -> ReleaseChannel:
    """Point the channel to this version and return it; raise VersionNotListed if the version is not installable."""
    if version.state not in INSTALLABLE:
        raise errors.version_not_listed(version.version, version.state)
    Package.objects.select_for_update().get(pk=package.pk)
    channel = ReleaseChannel.objects.select_related("version").filter(package=package, name=name).first()
    if channel is not None and channel.version_id == version.pk:
        return channel
    if channel is None and package.release_channels.count() >= MAX_CHANNELS:
        raise errors.too_many_channels(MAX_CHANNELS)
    before = channel.version.version if channel else ""
    channel = channel or ReleaseChannel(package=package, name=name)
    channel.version = version
    channel.save()
    versions_changed.send(Package, provider=package.provider_id)
    detail = {"channel": name, "before": before, "version": version.version}
    write_audit(package.provider.organization, actor, "package.move_channel", package, detail)
    return channel


@transaction.atomic
def remove_channel(channel: ReleaseChannel, actor: User) -> None:
    """Remove the channel; services that followed it are offered the newest version again."""
    package = channel.package
    write_audit(package.provider.organization, actor, "package.remove_channel", package, {"channel": channel.name})
    channel.delete()
