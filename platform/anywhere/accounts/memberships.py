"""The role of a member: the highest that an owner, a sign-on provider or a team gives them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from anywhere.accounts import errors
from anywhere.accounts.access import found
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import DIRECT, Membership, Organization, Role, User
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
        set_source(current, DIRECT, role, actor)
    return current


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
    if (role, sources) == (before, membership.granted):
        return
    membership.role, membership.sources = role, sources
    membership.save(update_fields=["role", "sources"])
    if role != before:
        subject, detail = ("member", membership.pk, membership.user.email), {"before": before.label, "role": role.label}
        write_audit(membership.organization, actor, "member.change_role", subject, detail)


def _add(organization: Organization, user: User, source: str, role: Role, actor: User | None) -> Membership:
    membership = organization.memberships.create(user=user, role=role, sources={source: role})
    write_audit(organization, actor, "member.add", ("member", membership.pk, user.email), {"role": role.label})
    return membership


def _remove(membership: Membership, actor: User | None) -> None:
    write_audit(membership.organization, actor, "member.remove", ("member", membership.pk, membership.user.email))
    membership.delete()
