"""The alert source for versions that should be replaced: withdrawn ones, and those that a security update fixes.

An organization gets one alert for each cause, however many of its services and stacks that affects.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.contrib.postgres.aggregates import ArrayAgg
from django.db.models import Q

from anywhere.alerts.observations import Known, Observation, source
from catalog.models import Version, VersionState
from catalog.models.packages import INSTALLABLE, UNLISTED
from catalog.rules.versions import is_stable
from catalog.selectors import VERSION_FIELDS
from services.core.models import Service, Stack

PREFIX = "advisory:"
MAX_NAMED = 5


@dataclass(frozen=True)
class VersionAdvisory:
    """What a provider says about `version`, to those who run one of the `affected` versions."""

    version: Version
    affected: Sequence[UUID]
    code: str
    title: str
    reason: str
    advice: str


@source
def affected_versions(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield each advisory to the organizations that it affects, until they no longer run such a version."""
    advisories = list(_advisories())
    installs = _installs({version for advisory in advisories for version in advisory.affected})
    failing = set()
    for advisory in advisories:
        affected: dict[UUID, list[str]] = defaultdict(list)
        for version in advisory.affected:
            for organization, names in installs.get(version, ()):
                affected[organization] += names
        for organization, names in affected.items():
            observation = _observation(advisory, organization, names)
            failing.add((organization, observation.key))
            yield observation
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in failing:
            yield Observation(organization, key, is_failing=False)


def _advisories() -> Iterator[VersionAdvisory]:
    marked = Version.objects.filter(Q(state=VersionState.WITHDRAWN) | ~Q(security_notice=""))
    rows = Version.objects.filter(package__in=marked.values("package")).select_related("package")
    by_package: dict[UUID, list[Version]] = defaultdict(list)
    for version in rows.only(*VERSION_FIELDS, "is_staged", "package__name", "package__title").order_by("position"):
        by_package[version.package_id].append(version)
    for versions in by_package.values():
        for place, version in enumerate(versions):
            if version.state == VersionState.WITHDRAWN:
                yield _of_withdrawal(version, versions)
            if version.security_notice and version.state not in UNLISTED:
                yield _of_security_update(version, versions[:place], versions[place:])


def _of_withdrawal(version: Version, versions: Sequence[Version]) -> VersionAdvisory:
    usable = [other for other in versions if other.state in INSTALLABLE]
    stable = [other for other in usable if is_stable(other.version)]
    target = next((other for other in usable if other.version == version.successor), None) or max(
        stable, key=lambda other: (other.position > version.position, not other.is_staged, other.position), default=None
    )
    if version.successor and all(other.version != version.successor for other in versions):
        advice = f"Its provider recommends the package {version.successor} as its replacement."
    else:
        advice = _advice(target)
    title = f"{version.package.title} {version.version} was withdrawn by its provider"
    return VersionAdvisory(
        version, [version.pk], code="advisory.withdrawn", title=title, reason=version.state_reason, advice=advice
    )


def _of_security_update(version: Version, older: Sequence[Version], fixed: Sequence[Version]) -> VersionAdvisory:
    first = next((place for place, other in enumerate(older) if other.version == version.affected_since), 0)
    affected = [other.pk for other in older[first:]]
    advice = _advice(next((other for other in fixed if other.state in INSTALLABLE), None))
    title = f"{version.package.title} {version.version} is a security update"
    return VersionAdvisory(
        version, affected, code="advisory.security_update", title=title, reason=version.security_notice, advice=advice
    )


def _advice(target: Version | None) -> str:
    if target is None:
        return "There is no version to change to yet. Ask its provider for one."
    when = " once its rollout offers it to you" if target.is_staged else ""
    return f"Change to version {target.version}{when}. Until then, everything keeps running."


def _installs(versions: set[UUID]) -> dict[UUID, list[tuple[UUID, list[str]]]]:
    """Return for each version the organizations that run it, with the names of their services or stacks."""
    installs = defaultdict(list)
    for rows in (Service.objects.filter(is_trial=False), Stack.objects.all()):
        groups = rows.filter(version__in=versions, state="present").order_by().values_list("version", "organization")
        for version, organization, names in groups.annotate(names=ArrayAgg("name")):
            installs[version].append((organization, names))
    return installs


def _observation(advisory: VersionAdvisory, organization: UUID, names: Sequence[str]) -> Observation:
    more = f" and {len(names) - MAX_NAMED} more" if len(names) > MAX_NAMED else ""
    return Observation(
        organization,
        f"{PREFIX}{advisory.version.pk}:{advisory.code}",
        code=advisory.code,
        title=advisory.title,
        detail=f"This affects {', '.join(sorted(names)[:MAX_NAMED])}{more}. The provider writes: {advisory.reason}",
        next=advisory.advice,
        package=advisory.version.package.name,
    )
