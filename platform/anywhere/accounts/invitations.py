"""How people join an organization: they accept an invitation, or an administrator creates their account in it."""

from __future__ import annotations

from django.db import transaction

from anywhere.accounts import errors
from anywhere.accounts.access import found
from anywhere.accounts.actions import new_person, write_audit
from anywhere.accounts.models import Invitation, Membership, Organization, Role, User

MAX_INVITATIONS = 500  # pending in one organization


def invite(
    organization: Organization, actor: User, email: str, role: Role, *, name: str = "", password: str = ""
) -> Invitation | Membership:
    """Invite an address and return the invitation; its owner becomes a member by accepting it.

    Only a portal administrator learns that the address has no account (UnknownPerson), and creates one by giving its
    initial password: the new person is then a member at once. Raise AlreadyMember, AlreadyInvited, TooManyInvitations
    or WeakPassword.
    """
    address = email.strip().lower()
    with transaction.atomic():
        if actor.is_staff and not User.objects.filter(email=address).exists():
            if not password:
                raise errors.unknown_person()
            organization.invitations.filter(email=address).delete()
            joined = Membership.objects.create(
                organization=organization, user=new_person(address, name, password), role=role
            )
            write_audit(organization, actor, "member.add", ("member", joined.pk, address), {"role": role.label})
            return joined
        if Membership.objects.filter(organization=organization, user__email=address).exists():
            raise errors.already_member()
        if organization.invitations.count() >= MAX_INVITATIONS:
            raise errors.too_many_invitations(MAX_INVITATIONS)
        invitation, is_new = Invitation.objects.get_or_create(
            organization=organization, email=address, defaults={"role": role, "invited_by": actor}
        )
        if not is_new:
            raise errors.already_invited()
        write_audit(organization, actor, "member.invite", ("member", invitation.pk, address), {"role": role.label})
    return invitation


def accept(invitation: Invitation, person: User) -> Membership:
    """Accept the invitation and return the membership; raise NotFoundFault if it was withdrawn meanwhile."""
    with transaction.atomic():
        found(Invitation.objects.select_for_update().filter(pk=invitation.pk))
        membership, _ = Membership.objects.get_or_create(
            organization=invitation.organization,
            user=person,
            defaults={"id": invitation.pk, "role": invitation.role},
        )
        subject = ("member", membership.pk, person.email)
        write_audit(invitation.organization, person, "member.join", subject, {"role": Role(membership.role).label})
        Invitation.objects.filter(pk=invitation.pk).delete()
    return membership


def decline(invitation: Invitation, person: User) -> None:
    """Delete the invitation that the person declined."""
    _end(invitation, person, "member.decline")


def withdraw(invitation: Invitation, actor: User) -> None:
    """Delete an invitation that an owner withdrew."""
    _end(invitation, actor, "member.withdraw_invitation")


def _end(invitation: Invitation, actor: User, action: str) -> None:
    with transaction.atomic():
        write_audit(invitation.organization, actor, action, ("member", invitation.pk, invitation.email))
        invitation.delete()


def change_offered_role(invitation: Invitation, actor: User, role: Role) -> Invitation:
    """Change the role that the invitation offers, and return the invitation."""
    before, invitation.role = Role(invitation.role).label, role
    with transaction.atomic():
        invitation.save(update_fields=["role"])
        subject = ("member", invitation.pk, invitation.email)
        detail = {"before": before, "role": role.label}
        write_audit(invitation.organization, actor, "member.change_role", subject, detail)
    return invitation
