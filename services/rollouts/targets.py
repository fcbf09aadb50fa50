"""Finds the version that a service's update policy installs next: of its package first, then of its server."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from anywhere.lib.errors import AppError
from catalog.access import check_verified
from catalog.models import ListedVersion, Version, VersionState
from catalog.rules import versions
from catalog.rules.definition import version_paths
from catalog.rules.values import find, put
from services.core.actions.service_choices import Choice, choice_after_change, guard_problems
from services.core.models import ManagementGrant, Service
from services.core.rules.apply import upgrades
from services.core.rules.providers import size_limits
from services.core.rules.providers.causes import title_of
from services.core.rules.values import conditions
from services.core.selectors import effective_values
from services.core.selectors.grants import grant_of
from services.rollouts.rules import levels, outcomes


@dataclass(frozen=True)
class Target:
    """A version of the package, or with `path` of the server. `row` is the package's, once its chart is fetched."""

    version: str
    path: str = ""
    row: Version | None = None

    def __str__(self) -> str:
        return f"{'server' if self.path else 'package'} version {self.version}"

    @property
    def needs_fetch(self) -> bool:
        """Return whether its chart is still in its repository."""
        return not self.path and self.row is None

    @property
    def change(self) -> dict[str, Any]:
        """Return the change as `choice_after_change` takes it."""
        return {"merge": True, "values": put({}, self.path, self.version)} if self.path else {"version": self.row}


def next_target(service: Service, level: str) -> tuple[Target | None, str]:
    """Return the next target; without one, why the newest version within the level is left out, if there is one."""
    reasons = []
    for path, present, offered in _offers(service):
        if not (newest := levels.candidates(level, present, offered)):
            continue
        untried = levels.candidates(level, present, offered, _tried(service, path))
        if newest[0] not in untried:
            reasons.append((Target(newest[0], path), "It failed here or was rolled back, so it is not retried."))
        for version in untried:
            target = Target(version, path, None if path else service.package.versions.filter(version=version).first())
            if target.needs_fetch or not (obstacle := _obstacle(service, level, target)):
                return target, ""
            reasons.append((target, obstacle))
    return None, next((f"The {target} must be installed manually. {why}" for target, why in reasons), "")


def _offers(service: Service) -> Iterator[tuple[str, str, list[str]]]:
    """Yield (path, the present version, those that are offered) for the package and for each version of a server."""
    yield "", service.version.version, _package_versions(service)
    for path in dict.fromkeys(entry["path"] for entry in service.version.definition.get("upgrades") or []):
        offered = upgrades.offered_versions(path, service.version.schema, service.version.values)
        yield path, str(find(effective_values.merged_values(service), path)), offered


def _package_versions(service: Service) -> list[str]:
    if service.package.provider.is_repository:
        listed = ListedVersion.objects.filter(
            repository__provider=service.package.provider_id, name=service.package.name
        )
        return list(listed.filter(gone=False, refusal="", deprecated=False).values_list("version", flat=True))
    rows = Version.objects.filter(package=service.package_id, state=VersionState.LISTED)
    rows = rows.exclude(metadata__contains={"deprecated": True})
    followed = rows.filter(release_channels=service.channel_id) if service.channel_id else rows
    offered = followed.filter(is_staged=False) | rows.filter(Q(pk=service.staged_id))
    return list(offered.values_list("version", flat=True))


def _tried(service: Service, path: str) -> set[str]:
    """Return the versions that the service had or was to get, except by an update that only has to wait."""
    updates = service.updates.values_list("path", "version", "cause", "operation")
    postponed = [operation for _, _, cause, operation in updates if operation and outcomes.is_temporary(cause)]
    revisions = service.revisions.exclude(operation__in=postponed).values_list("version__version", "values")
    had = {str(find(values, path)) if path else version for version, values in revisions}
    return had | {version for at, version, cause, _ in updates if at == path and not outcomes.is_temporary(cause)}


def _obstacle(service: Service, level: str, target: Target) -> str:
    """Return why a person has to decide on the update; "" when nobody has to."""
    try:
        if target.row:
            check_verified(target.row)
        choice = choice_after_change(service, target.change)
    except AppError as refusal:
        return f"{title_of(refusal.code) if refusal.code.startswith('service.') else refusal.title}."
    if refused := guard_problems(service, choice):
        return refused[0]["detail"]
    return _server_obstacle(service, level, choice) or _size_obstacle(service, target, choice)


def limiting_grant(service: Service, target: Target) -> ManagementGrant | None:
    """Return the grant whose window and size limits apply, because the provider has rolled out the target."""
    return grant_of(service) if target.row and target.row.rollouts.exists() else None


def _size_obstacle(service: Service, target: Target, choice: Choice) -> str:
    if (grant := limiting_grant(service, target)) is None:
        return ""
    limits = size_limits.SizeLimits(grant.min_replicas, grant.max_replicas, grant.max_volume_gib)
    definitions = service.version.definition, choice.version.definition
    wanted = effective_values.merged(choice.version, choice.plan, choice.values)
    refusal = size_limits.refusal(limits, definitions, effective_values.merged_values(service), wanted)
    return "It would resize the service beyond the limits of its provider." if refusal else ""


def _server_obstacle(service: Service, level: str, choice: Choice) -> str:
    """Return why the server may not change as it would; a version of the package may bring another server."""
    definition, old = choice.version.definition, effective_values.merged_values(service)
    new = effective_values.merged(choice.version, choice.plan, choice.values)
    rolling = upgrades.rolling_paths(conditions.in_force(definition.get("upgrades"), old), old, new)
    for path in version_paths(definition):
        before, after = find(old, path), find(new, path)
        if before is None or before == after:
            continue
        if not levels.reaches(level, str(before), str(after)):
            return f"The server would go from {before} to {after}, which is no {level} update."
        if path not in rolling:
            return f"The package does not declare the change from {before} to {after} a rolling update."
    before, after = service.version.app_version, choice.version.app_version
    is_undeclared = not version_paths(definition) and versions.is_version(before) and versions.is_version(after)
    if is_undeclared and versions.key(before).major != versions.key(after).major:
        return f"The application would go from {before} to {after}, another major version."
    return ""
