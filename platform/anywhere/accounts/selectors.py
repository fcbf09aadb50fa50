"""Queries on accounts that span tables."""

from __future__ import annotations

from django.db.models import Count, F, Prefetch, Q, QuerySet

from anywhere.accounts.models import Invitation, Membership, Organization, Role, Team, User


def organizations_of(user: User) -> QuerySet[Organization]:
    """Return the person's organizations, each with the person's `role`."""
    return Organization.objects.filter(memberships__user=user).annotate(role=F("memberships__role"))


def last_used(user: User) -> str | None:
    """Return the slug of the organization the person used last, else of the first they joined, or None."""
    rows = Membership.objects.filter(user=user).order_by(F("used_at").desc(nulls_last=True), "created_at", "pk")
    return rows.values_list("organization__slug", flat=True).first()


def invitations_for(user: User) -> QuerySet[Invitation]:
    """Return the invitations that the person can answer without a link: none if the address may be another's."""
    rows = Invitation.objects.filter(email=user.email).select_related("organization", "invited_by")
    return rows if user.is_address_confirmed else rows.none()


def invitations_of(organization: Organization) -> QuerySet[Invitation]:
    """Return the open invitations of an organization."""
    return Invitation.objects.filter(organization=organization).select_related("organization", "invited_by")


def active_owners() -> QuerySet[Membership]:
    """Return the memberships of all owners who are not disabled."""
    return Membership.objects.filter(role=Role.OWNER, user__is_active=True)


def people() -> QuerySet[User]:
    """Return the accounts of people, without service accounts."""
    return User.objects.filter(is_service_account=False)


def members_of(organization: Organization) -> QuerySet[Membership]:
    """Return the memberships of an organization's people, with their accounts and teams."""
    rows = organization.memberships.filter(user__is_service_account=False)
    return rows.select_related("user").prefetch_related("teams")


def teams_of(organization: Organization) -> QuerySet[Team]:
    """Return an organization's teams, with their members."""
    return organization.teams.prefetch_related("members__user")


def all_organizations() -> QuerySet[Organization]:
    """Return every organization with its `member_count` and the memberships of its active `owners`."""
    owners = Prefetch("memberships", active_owners().select_related("user").order_by("user__email"), to_attr="owners")
    members = Count("memberships", filter=Q(memberships__user__is_service_account=False))
    return Organization.objects.annotate(member_count=members).prefetch_related(owners)
