"""Who may approve, how many must, and what waits for them."""

from __future__ import annotations

from uuid import UUID

from django.db.models import Q, QuerySet
from django.utils import timezone

from anywhere.accounts.models import Membership, Role
from anywhere.accounts.selectors import active_memberships
from anywhere.clusters.models import Cluster
from services.approvals.models import Approval, ApprovalState, HeldRequest
from services.core import extensions
from services.core.models import Service
from services.core.selectors.guarding import guard_of


def needed(service: Service, *, is_wanted: bool = True) -> int:
    """Return how many people must approve. The rules of organization and cluster hold even unless it `is_wanted`."""
    return 2 if service.organization.needs_second_person or service.cluster.needs_approval else int(is_wanted)


def guard_of_changes(service: Service) -> Cluster | None:
    """Return the cluster that needs a second person for changes of the service."""
    return guard_of(service) or next(filter(None, (find(service) for find in extensions.FURTHER_GUARDS)), None)


def approvers(organization: UUID, service: Service | None = None) -> QuerySet[Membership]:
    """Return the memberships of the people who may change all services of the organization, or this one."""
    reach = Q(cluster_id=None) | (Q(cluster_id=service.cluster_id, namespace=service.namespace) if service else Q())
    rows = active_memberships().filter(reach, organization=organization)
    return rows.filter(role__gte=Role.MEMBER, user__is_service_account=False)


def given(approval: Approval, service: Service | None = None) -> int:
    """Return how many people have approved and still may; `service` is the only one that the approval is about."""
    return approvers(approval.organization_id, service).filter(user__in=approval.sign_offs.values("user")).count()


def requests() -> QuerySet[HeldRequest]:
    """Return all held requests, with what is shown of them."""
    related = ("organization", "approval", "requested_by", "decided_by")
    return HeldRequest.objects.select_related(*related).defer("call_blob")


def waiting() -> QuerySet[HeldRequest]:
    """Return the requests that can be decided."""
    return requests().filter(state=ApprovalState.WAITING, expires_at__gt=timezone.now())
