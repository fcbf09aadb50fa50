"""How people join an organization: they accept an invitation, or an administrator creates their account in it."""

from __future__ import annotations

from django.db import transaction

from anywhere.accounts import errors, invitation_links, sign_up_limits
from anywhere.accounts.access import found
from anywhere.accounts.actions import new_person, write_audit
from anywhere.accounts.limits import Place
from anywhere.accounts.memberships import changing_members, check_limitable, set_limit, set_source, write_limit_audit
from anywhere.accounts.models import DIRECT, Invitation, Membership, Organization, Role, User
from anywhere.accounts.selectors import valid_invitations
from anywhere.lib.locks import lock_until_commit

MAX_INVITATIONS = 500  # pending in one organization


def invite(
    organization: Organization, actor: User, email: str, role: Role, *, name: str = "", password: str = "",
    place: Place | None = None,
) -> tuple[Invitation | Membership, str]:  # fmt: skip
    """Invite any address; return the invitation and its one-time link, which cannot be retrieved again.

    A portal administrator who gives a password for an address without an account creates a member at once, and gets no
    link. Raise AlreadyMember, AlreadyInvited, TooManyInvitations, LimitedOwner or WeakPassword.
    """
    address = email.strip().lower()
    if address.endswith(".invalid"):  # the domain of service accounts
        raise errors.reserved_address()
    check_limitable(role, place)
    with transaction.atomic():
        if actor.is_staff and password and not User.objects.filter(email=address).exists():
            organization.invitations.filter(email=address).delete()
            joined = Membership.objects.create(
                organization=organization, user=new_person(address, name, password), role=role
            )
            write_audit(organization, actor, "member.add", ("member", joined.pk, address), {"role": role.label})
            set_limit(joined, actor, place)
            return joined, ""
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
        if place:
            invitation.set_place(place)  # saved with its links
            write_limit_audit(invitation, address, actor)
        return invitation, invitation_links.issue(invitation, actor)


def renew_link(invitation: Invitation, actor: User) -> tuple[Invitation, str]:
    """Mail the invitation again, and return it with a new link; the earlier links stop working."""
    with transaction.atomic():
        current = found(Invitation.objects.select_for_update().filter(pk=invitation.pk))
        write_audit(current.organization, actor, "member.renew_invitation", ("member", current.pk, current.email))
        return current, invitation_links.issue(current, actor)


def accept_link(signed_in: User | None, secret: str, name: str = "", password: str = "") -> Membership:
    """Accept the invitation of a link, and create the account if the address has none.

    The link never opens an existing account: that must be signed in. An inviter can use their own link, so an address
    is confirmed only by the mailed link, or for a new account by an administrator's.
    """
    with transaction.atomic():
        lock_until_commit(f"account:{invitation_links.invitation_of(secret).email}")
        invitation = invitation_links.invitation_of(secret)  # it may have been used while waiting
        was_mailed = invitation_links.was_mailed(invitation, secret)
        person = User.objects.filter(email=invitation.email).first()
        if person is None:
            is_vouched_for = invitation.invited_by is not None and invitation.invited_by.is_staff
            person = new_person(
                invitation.email,
                name,
                password,
                is_address_confirmed=was_mailed or is_vouched_for,
                allowance=sign_up_limits.allowance_of(invitation),
            )
            subject = ("user", person.pk, person.email)
            write_audit(None, person, "account.create", subject, {"invited_by": str(invitation.invited_by)})
        elif person != signed_in:
            raise errors.invitation_needs_sign_in(invitation.email)
        elif was_mailed:
            User.objects.filter(pk=person.pk).update(is_address_confirmed=True)
        return accept(invitation, person)


def accept(invitation: Invitation, person: User) -> Membership:
    """Accept the invitation and return the membership; raise NotFoundFault if it is no longer valid."""
    with changing_members(invitation.organization):
        invitation = found(valid_invitations().select_for_update().filter(pk=invitation.pk))
        membership, _ = Membership.objects.get_or_create(
            organization=invitation.organization,
            user=person,
            defaults={"id": invitation.pk, "role": invitation.role},
        )
        set_source(membership, DIRECT, membership.granted.get(DIRECT, invitation.role), person)  # if sign-on was first
        if invitation.place and not membership.place and membership.role < Role.OWNER:
            set_limit(membership, invitation.invited_by, invitation.place)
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
    with transaction.atomic():
        invitation = found(Invitation.objects.select_for_update().filter(pk=invitation.pk))
        check_limitable(role, invitation.place)
        before, invitation.role = Role(invitation.role).label, role
        invitation.save(update_fields=["role"])
        subject = ("member", invitation.pk, invitation.email)
        detail = {"before": before, "role": role.label}
        write_audit(invitation.organization, actor, "member.change_role", subject, detail)
    return invitation


def change_offered_access(invitation: Invitation, actor: User, role: Role | None, place: Place | None) -> Invitation:
    """Set or lift the invitation's limit, together with a new role if one is given; raise LimitedOwner."""
    with transaction.atomic():
        current = found(Invitation.objects.select_for_update().filter(pk=invitation.pk))
        check_limitable(role or Role(current.role), place)
        if place != current.place:
            current.set_place(place)
            current.save(update_fields=["cluster_id", "namespace"])
            write_limit_audit(current, current.email, actor)
        return change_offered_role(current, actor, role) if role and role != current.role else current
