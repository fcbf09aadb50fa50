"""The role of a member: the highest that an owner, a sign-on provider or a team gives them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from anywhere.accounts import errors, places
from anywhere.accounts.access import found
from anywhere.accounts.actions import write_audit
from anywhere.accounts.limits import Place
from anywhere.accounts.models import DIRECT, Invitation, Membership, Organization, Role, User
from anywhere.accounts.selectors import active_owners
from anywhere.lib.locks import lock_until_commit


@contextmanager
def changing_members(organization: Organization, *, keeps_owner: bool = True) -> Iterator[None]:
    """Serialize changes of an organization's members; raise LastOwner and roll back if it loses its last owner."""
    with transaction.atomic():
        lock_until_commit(f"members:{organization.pk}")
        owners = active_owners().filter(organization=organization)
        needs_owner = keeps_owner and owners.exists()
        yield
        if needs_owner and not owners.exists():
            raise errors.last_owner()


def grant(
    organization: Organization, user: User, source: str, role: Role | None, actor: User | None = None
) -> Membership | None:
    """Set or take away the role that one source gives; return the membership, or None once it has no source.

    Only a change without an `actor` may remove the last owner: a person who has left the company must lose access.
    """
    with changing_members(organization, keeps_owner=actor is not None):
        membership = organization.memberships.filter(user=user).first()
        if membership is None:
            return _add(organization, user, source, role, actor) if role else None
        if role:
            set_source(membership, source, role, actor)
        elif others := {name: given for name, given in membership.granted.items() if name != source}:
            update_role(membership, others, actor)
        else:
            _remove(membership, actor)
            return None
    return membership


def suspend(organization: Organization, user: User, source: str) -> None:
    """Take away the role that one source gives, until it gives one again. The person stays in their teams."""
    with changing_members(organization, keeps_owner=False):
        membership = organization.memberships.filter(user=user).first()
        if membership and set(membership.granted) == {source}:
            membership.is_suspended = True
            membership.save(update_fields=["is_suspended"])
        else:
            grant(organization, user, source, None)


def set_source(membership: Membership, source: str, role: int, actor: User | None) -> None:
    """Set the role that one source gives. Call it within `changing_members`.

    That ends a suspension; the suspended source counts again only if it is this one.
    """
    others = {} if membership.is_suspended else membership.granted
    if membership.is_suspended:
        membership.is_suspended = False
        membership.save(update_fields=["is_suspended"])
    update_role(membership, others | {source: role}, actor)


def change_role(membership: Membership, actor: User, role: Role) -> Membership:
    """Change the member's direct role and return the membership; a team or a provider may still give a higher one."""
    with changing_members(membership.organization):
        current = found(Membership.objects.filter(pk=membership.pk))
        check_limitable(role, current.place)
        set_source(current, DIRECT, role, actor)
    return current


def change_access(membership: Membership, actor: User, role: Role | None, place: Place | None) -> Membership:
    """Set or lift the member's limit, together with a new direct role if one is given; raise LimitedOwner."""
    with changing_members(membership.organization):
        current = found(Membership.objects.filter(pk=membership.pk))
        if role:
            set_limit(current, actor, None if role == Role.OWNER else current.place)
            set_source(current, DIRECT, role, actor)
        set_limit(current, actor, place)
    return current


def set_limit(membership: Membership, actor: User | None, place: Place | None) -> None:
    """Limit a member to a place, or lift the limit; raise LimitedOwner. Call it within `changing_members`."""
    if place == membership.place:
        return
    check_limitable(Role(membership.role), place)
    membership.set_place(place)
    membership.save(update_fields=["cluster_id", "namespace", "limited_at"])
    write_limit_audit(membership, membership.user.email, actor)
    update_role(membership, membership.granted, actor)


def check_limitable(role: Role, place: Place | None) -> None:
    """Raise LimitedOwner for an owner with a limit."""
    if place and role == Role.OWNER:
        raise errors.limited_owner()


def write_limit_audit(row: Membership | Invitation, email: str, actor: User | None) -> None:
    """Record the limit that a member or an invited person has now."""
    subject = ("member", row.pk, email)
    if row.place:
        name = places.name_of(row.organization_id, row.place) or row.namespace
        write_audit(row.organization, actor, "member.limit", subject, {"environment": name})
    else:
        write_audit(row.organization, actor, "member.lift_limit", subject)


def remove_member(membership: Membership, actor: User) -> None:
    """Remove the person from the organization and its teams."""
    with changing_members(membership.organization):
        _remove(membership, actor)


def remove_everywhere(user: User) -> None:
    """Remove the person from all organizations, also as the last owner."""
    for membership in user.memberships.order_by("organization_id"):
        with changing_members(membership.organization, keeps_owner=False):
            _remove(membership, None)


def update_role(membership: Membership, sources: dict[str, int], actor: User | None) -> None:
    """Store the sources and the role that follows from them and the teams. Call it within `changing_members`."""
    before, role = Role(membership.role), Role(max([*sources.values(), *(t.role for t in membership.teams.all())]))
    if membership.place:
        role = min(role, Role.MEMBER)
    if (role, sources) == (before, membership.granted):
        return
    membership.role, membership.sources = role, sources
    membership.save(update_fields=["role", "sources"])
    if role != before:
        subject, detail = ("member", membership.pk, membership.user.email), {"before": before.label, "role": role.label}
        write_audit(membership.organization, actor, "member.change_role", subject, detail)


def _add(organization: Organization, user: User, source: str, role: Role, actor: User | None) -> Membership:
    """Add a member, with the limit that their invitation has or that their last membership had."""
    invitation = organization.invitations.filter(email=user.email).first()
    former = organization.former_limits.filter(user=user).first()
    place = next((row.place for row in (invitation, former) if row and row.place), None)
    given = min(role, Role.MEMBER) if place else role
    membership = Membership(organization=organization, user=user, role=given, sources={source: role})
    membership.set_place(place)
    membership.save(force_insert=True)
    write_audit(organization, actor, "member.add", ("member", membership.pk, user.email), {"role": given.label})
    if place:
        write_limit_audit(membership, user.email, actor)
    return membership


def _remove(membership: Membership, actor: User | None) -> None:
    write_audit(membership.organization, actor, "member.remove", ("member", membership.pk, membership.user.email))
    former = membership.organization.former_limits
    former.filter(user=membership.user).delete()
    if membership.place:
        former.create(user=membership.user, cluster_id=membership.cluster_id, namespace=membership.namespace)
    membership.delete()
