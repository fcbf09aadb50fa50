"""What a provider can do with a service that it manages, read from the portal's own rows."""

from __future__ import annotations

from typing import Any

from django.db.models import F, Prefetch, Q, QuerySet

from anywhere.accounts.models import Organization
from anywhere.alerts.models import Alert, AlertState
from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.operations.models import State
from catalog import references
from catalog.models import Package, PackageKind, Provider, Version, VersionState
from catalog.rules.versions import is_stable
from services.core.models import ManagementGrant, ManagementOffer, ProviderAction, Revision, Service
from services.core.selectors import grants, service_details
from services.rollouts.selectors import maintenance_window
from services.support.rules.consent import consent

MAX_ACTIONS = 20
# Anybody can make a practice cluster fail, so only the provider's own count.
IS_REAL_OR_OWN = Q(service__cluster__is_practice=False) | Q(organization=F("provider__organization"))


def offer(package: Package) -> dict[str, Any]:
    """Return whether the provider manages a package's services; for a stack, the titles of those that it manages."""
    packages = [package]
    if package.kind == PackageKind.STACK and package.latest:
        names = [member["package"] for member in package.latest.definition["members"]]
        packages = list(references.charts(names, package.provider).values())
    offers = ManagementOffer.objects.filter(package__in=packages, package__provider=package.provider_id)
    rows = list(offers.order_by("package__title").values_list("package", "package__title", "availability_targets"))
    return {
        "provider": package.provider.slug,
        "provider_name": package.provider.name,
        "is_offered": bool(rows),
        "packages": [title for _, title, _ in rows],
        "availability_targets": next((targets for pk, _, targets in rows if pk == package.pk), {}),
        "consent": consent(package.provider.name),
    }


def managed_services(provider: Provider, organization: str = "", name: str = "") -> QuerySet[ManagementGrant]:
    """Return the provider's grants with the columns that its list shows, and `severity` to sort by."""
    rows = grants.active().filter(provider=provider)
    if organization:
        rows = rows.filter(organization__slug=organization)
    if name:
        rows = rows.filter(service__name=name)
    of_service = ("name", "plan", "verdict", "health_code", "health_since", "package__name", "package__title")
    of_others = ("version__version", "cluster__is_practice", "cluster__reachable", "operation__error")
    services = Service.objects.select_related("package", "version", "cluster", "operation")
    # Read for one page only: as joins, they would be read for every grant before the sort.
    details = (
        Prefetch("service", services.only(*of_service, *of_others)),
        Prefetch("organization", Organization.objects.only("slug", "name")),
    )
    rows = rows.only("created_at", "service", "organization").prefetch_related(*details)
    return rows.annotate(severity=F("service__severity"))


def recent_actions(grant: ManagementGrant) -> list[ProviderAction]:
    """Return what the provider did last under this grant and its predecessors, newest first."""
    rows = ProviderAction.objects.filter(grant__origin=grant.origin).select_related("actor", "operation")
    return list(rows.defer("operation__input_blob").order_by("-created_at")[:MAX_ACTIONS])


def newer_versions(service: Service) -> tuple[list[str], list[str]]:
    """Return the listed versions up to the service's channel, newest first, in two groups.

    The second has prereleases, and versions whose rollout has not reached the service: the provider has to name those.
    """
    rows = Version.objects.filter(package=service.package_id, state=VersionState.LISTED)
    if service.channel:
        rows = rows.filter(Q(position__lte=service.channel.version.position) | Q(pk__in=[service.staged_id]))
    newer = rows.filter(position__gt=service.version.position).order_by("-position").values_list("version", flat=True)
    released = list(filter(is_stable, newer.filter(Q(is_staged=False) | Q(pk__in=[service.staged_id]))))
    return released, list(newer.exclude(version__in=released))


def safe_procedures(service: Service) -> list[dict[str, Any]]:
    """Return the procedures that declare no danger. A restore replaces data, whatever it declares."""
    declared = service_details.procedures(service)
    return [procedure for procedure in declared if not procedure["danger"] and procedure["name"] != "restore"]


def _has_failed_change(service: Service) -> bool:
    """Return whether the desired state differs from that of the last revision that worked."""
    working = _working_revisions(service).first()
    return working is not None and not _is_same(service, working)


def rollback_target(service: Service) -> Revision | None:
    """Return the revision to which the provider may roll back.

    That takes back a change that failed, or else an update. A customer's change that worked stays: it may have
    removed a user or required TLS.
    """
    revisions = _working_revisions(service)[:MAX_ACTIONS]
    target = next((revision for revision in revisions if not _is_same(service, revision)), None)
    if target is None or _has_failed_change(service):
        return target
    is_update = target.version.position < service.version.position and _has_same_settings(service, target)
    return target if is_update and target.version.state != VersionState.WITHDRAWN else None


def _working_revisions(service: Service) -> QuerySet[Revision]:
    return service.revisions.exclude(status="failed").select_related("version").order_by("-number")


def _is_same(service: Service, revision: Revision) -> bool:
    return service.version_id == revision.version_id and _has_same_settings(service, revision)


def _has_same_settings(service: Service, revision: Revision) -> bool:
    """Return whether plan, values and secrets agree, apart from secrets that a later version has generated."""
    has_secrets = (revision.secrets or {}).items() <= (service.secrets or {}).items()
    return has_secrets and (service.plan, service.values) == (revision.plan, revision.values)


def needs_repair(service: Service) -> bool:
    """Return whether a service is unhealthy, has an alert about its health, or its last operation has failed."""
    if service.verdict in UNHEALTHY or (service.operation and service.operation.state == State.FAILED):
        return True
    alerts = Alert.objects.filter(organization=service.organization_id, service_id=service.pk, state=AlertState.OPEN)
    return alerts.filter(source__in=("health", "package"), is_failing=True).exists()


def choices(grant: ManagementGrant) -> dict[str, Any]:
    """Return what the provider's actions can be given now."""
    service = grant.service
    target = rollback_target(service)
    return {
        "versions": [number for group in newer_versions(service) for number in group[:MAX_ACTIONS]],
        "rollback_version": target.version.version if target else None,
        "procedures": safe_procedures(service),
        "components": service_details.scaling(service),
        "volumes": service_details.volume_sizes(service),
        "window": maintenance_window(grant),
    }
