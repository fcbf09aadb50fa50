"""Queries on accounts that span tables."""

from __future__ import annotations

from django.db.models import F, QuerySet

from anywhere.accounts.models import Invitation, Membership, Organization, Role, User


def organizations_of(user: User) -> QuerySet[Organization]:
    """Return the person's organizations, each with the person's `role`."""
    return Organization.objects.filter(memberships__user=user).annotate(role=F("memberships__role"))


def last_used(user: User) -> str | None:
    """Return the slug of the organization the person used last, else of the first they joined, or None."""
    rows = Membership.objects.filter(user=user).order_by(F("used_at").desc(nulls_last=True), "created_at", "pk")
    return rows.values_list("organization__slug", flat=True).first()


def invitations_for(user: User) -> QuerySet[Invitation]:
    """Return the invitations that the person can accept or decline."""
    return Invitation.objects.filter(email=user.email).select_related("organization", "invited_by")


def invitations_of(organization: Organization) -> QuerySet[Invitation]:
    """Return the open invitations of an organization."""
    return Invitation.objects.filter(organization=organization).select_related("organization", "invited_by")


def active_owners() -> QuerySet[Membership]:
    """Return the memberships of all owners who are not disabled."""
    return Membership.objects.filter(role=Role.OWNER, user__is_active=True)
