"""Services that have the same data: a lineage is an original with its successors by moves and promotions."""

from __future__ import annotations

from anywhere.clusters import selectors as clusters
from anywhere.operations.models import ACTIVE
from services.core.models import Service, ServiceState, Suspension
from services.core.selectors.effective_values import APPLYING_KINDS, is_standby


def starts(service: Service, kind: str) -> bool:
    """Return whether an operation would start a service that does not run."""
    return kind in ("resume", "install") or (kind in APPLYING_KINDS and not service.is_installed)


def former_owners(service: Service) -> list[Service]:
    """Return the uninstalled services whose kept volumes a service would find by its name when it is installed."""
    if service.is_installed:
        return []
    rows = Service.objects.filter(
        organization=service.organization_id, cluster__in=clusters.registrations(service.cluster, removed=True),
        namespace=service.namespace, package=service.package_id, state=ServiceState.UNINSTALLED, volumes__isnull=False,
    )  # fmt: skip
    return [row for row in rows.exclude(pk=service.pk).distinct() if _fullname(row) == _fullname(service)]


def _fullname(service: Service) -> str:
    return str(service.values.get("fullnameOverride") or service.name)


def running_relative(service: Service, apart_from: Service) -> Service | None:
    """Return another service of its lineage that takes writes, or is being started."""
    rows = Service.objects.filter(
        organization=service.organization_id, lineage=service.lineage, state=ServiceState.PRESENT
    )
    for row in rows.exclude(pk__in=[service.pk, apart_from.pk]).exclude(suspension=Suspension.SUSPENDED):
        if not is_standby(row) and (row.is_installed or (row.operation and row.operation.state in ACTIVE)):
            return row
    return None
