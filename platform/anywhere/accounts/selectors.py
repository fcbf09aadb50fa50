"""Queries on accounts that span tables."""

from __future__ import annotations

from django.db.models import Count, Exists, F, OuterRef, Prefetch, Q, QuerySet
from django.utils import timezone

from anywhere.accounts.models import Invitation, Membership, Organization, Role, Team, User


def organizations_of(user: User) -> QuerySet[Organization]:
    """Return the person's organizations, each with the person's `role`."""
    rows = Organization.objects.filter(memberships__user=user, memberships__is_suspended=False)
    return rows.annotate(role=F("memberships__role"))


def last_used(user: User) -> str | None:
    """Return the slug of the organization the person used last, else of the first they joined, or None."""
    rows = Membership.objects.filter(user=user, is_suspended=False)
    rows = rows.order_by(F("used_at").desc(nulls_last=True), "created_at", "pk")
    return rows.values_list("organization__slug", flat=True).first()


def valid_invitations() -> QuerySet[Invitation]:
    """Return the invitations that can be accepted, by any route. An owner who was removed keeps no way back in.

    Those from before there were links have no expiry.
    """
    is_old = Q(link_expires_at=None)
    is_in_time = is_old | Q(link_expires_at__gt=timezone.now())
    return Invitation.objects.filter(is_in_time, _inviter_is_owner() | (is_old & Q(invited_by=None)))


def _inviter_is_owner() -> Exists:
    return Exists(active_owners().filter(organization=OuterRef("organization"), user=OuterRef("invited_by")))


def invitations_for(user: User) -> QuerySet[Invitation]:
    """Return the invitations that the person can answer without a link: none if the address may be another's."""
    rows = valid_invitations().filter(email=user.email).select_related("organization", "invited_by")
    return rows if user.is_address_confirmed else rows.none()


def invitations_of(organization: Organization) -> QuerySet[Invitation]:
    """Return the unanswered invitations of an organization, also those that an owner has to renew."""
    rows = Invitation.objects.filter(organization=organization).annotate(has_inviter=_inviter_is_owner())
    return rows.select_related("organization", "invited_by")


def active_memberships() -> QuerySet[Membership]:
    """Return the memberships that give access: neither is the account disabled, nor the membership suspended."""
    return Membership.objects.filter(user__is_active=True, is_suspended=False)


def active_owners() -> QuerySet[Membership]:
    """Return the active memberships of all owners."""
    return active_memberships().filter(role=Role.OWNER)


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
