"""Which services their provider manages, and for which packages it offers that."""

from __future__ import annotations

from django.db.models import QuerySet

from anywhere.accounts.models import Role
from anywhere.accounts.selectors import active_memberships
from anywhere.operations.models import Operation
from services.core.models import ManagementGrant, ProviderAction, Service, ServiceState


def active() -> QuerySet[ManagementGrant]:
    """Return the grants that give access. That of an uninstalled service does so again when the uninstall is undone."""
    return ManagementGrant.objects.filter(ended_at=None, service__state=ServiceState.PRESENT)


def grant_of(service: Service) -> ManagementGrant | None:
    """Return the grant of a service, unless it has ended."""
    return ManagementGrant.objects.select_related("provider").filter(service=service, ended_at=None).first()


def describe_grant(service: Service) -> list[str]:
    """Return who manages a service, as lines for an approver."""
    grant = grant_of(service)
    return [f"managed by: {grant.provider.slug}"] if grant else []


def allows_operation(operation: Operation, least: Role) -> bool:
    """Return whether a provider has requested the operation or its parent, and still has the grant and this role."""
    memberships = active_memberships().filter(user=operation.requested_by_id, role__gte=least, cluster_id=None)
    return ProviderAction.objects.filter(
        operation__in=[operation.pk, operation.parent_id],
        grant__ended_at=None,
        grant__provider__organization__in=memberships.values("organization"),
    ).exists()
