"""Who sees a held request, and who decides it."""

from __future__ import annotations

from uuid import UUID

from django.db.models import Exists, Q, QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import User
from services.approvals import calls, selectors
from services.approvals.models import HeldRequest


def visible_requests(user: User, org: str) -> QuerySet[HeldRequest]:
    """Return the organization's requests; only their requester and the people who may approve have `shows_plan`."""
    organization = access.get_organization(user, org, applies_limit=True)
    rows = selectors.requests().filter(organization=organization)
    if limit := access.limit_of(user, organization):  # the requests of others may reach any place
        rows = rows.filter(requested_by=user, token=calls.token_of(user))
        rows = rows.filter(created_at__gte=limit.since) if limit.since else rows
    may_approve = Exists(selectors.approvers(organization.pk).filter(user=user))
    return rows.annotate(shows_plan=Q(requested_by=user) | Q(may_approve))


def get_request(user: User, org: str, request_id: UUID, *, to_decide: bool = False) -> HeldRequest:
    """Return a request that the caller may see; `to_decide` somebody else's takes a person who may change services."""
    held = access.found(visible_requests(user, org).filter(pk=request_id))
    if to_decide and held.requested_by_id != user.pk:
        access.require(user, held.organization, "change")
        access.check_person(user)
    return held
