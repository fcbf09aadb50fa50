"""What administrators of the portal do with people, and with organizations that have lost their owners."""

from __future__ import annotations

from django.db import transaction
from django.utils import timezone

from anywhere.accounts import errors, memberships
from anywhere.accounts.actions import write_account_audit, write_audit
from anywhere.accounts.models import DIRECT, Organization, Role, User
from anywhere.accounts.selectors import active_owners, people
from anywhere.lib.locks import lock_until_commit


def change_person(
    person: User,
    actor: User,
    is_active: bool | None = None,
    is_staff: bool | None = None,
    is_address_confirmed: bool | None = None,
) -> User:
    """Change what is given and return the person. Nobody disables or demotes themselves, so an administrator stays."""
    if person == actor and False in (is_active, is_staff):
        raise errors.own_account()
    with transaction.atomic():
        lock_until_commit("administrators")
        if not people().filter(pk=actor.pk, is_staff=True, is_active=True).exists():  # demoted while waiting
            raise errors.administrators_only()
        person.refresh_from_db()
        if is_active is not None and is_active != person.is_active:
            _set_active(person, actor, is_active)
        if is_address_confirmed is not None and is_address_confirmed != person.is_address_confirmed:
            person.is_address_confirmed = is_address_confirmed
            write_account_audit(person, "account.confirm_address", detail={"on": is_address_confirmed}, actor=actor)
        if is_staff is not None and is_staff != person.is_staff:
            if is_staff:
                _check_confirmed(person)
            person.is_staff = person.is_superuser = is_staff
            write_audit(None, actor, "account.set_administrator", ("user", person.pk, person.email), {"on": is_staff})
        person.save(update_fields=["is_active", "last_disabled_at", "is_address_confirmed", "is_staff", "is_superuser"])
    return person


def appoint_owner(organization: Organization, actor: User, email: str) -> None:
    """Make a person the owner of an organization that has no active one."""
    with memberships.changing_members(organization):
        if active_owners().filter(organization=organization).exists():
            raise errors.has_owner()
        person = people().filter(email=email.lower(), is_active=True).first()
        if person is None:
            raise errors.unknown_person()
        if not organization.memberships.filter(user=person).exists():
            _check_confirmed(person)
        if membership := memberships.grant(organization, person, DIRECT, Role.OWNER, actor):
            memberships.set_limit(membership, actor, None)
        write_audit(None, actor, "organization.appoint_owner", organization, {"owner": person.email})


@transaction.atomic
def lift_limits(person: User, actor: User) -> None:
    """Lift the sign-up limits of a person, and of the organizations that they own and share those limits with."""
    owned = Organization.objects.filter(memberships__user=person, memberships__role=Role.OWNER)
    if person.allowance_id:
        owned.filter(allowance=person.allowance_id).update(allowance=None)
        person.allowance = None
        person.save(update_fields=["allowance"])
        write_account_audit(person, "account.lift_limits", actor=actor)


def _set_active(person: User, actor: User, is_active: bool) -> None:
    person.is_active = is_active
    if not is_active:
        person.last_disabled_at = timezone.now()
        person.api_tokens.all().delete()
    write_account_audit(person, "account.enable" if is_active else "account.disable", actor=actor)


def _check_confirmed(person: User) -> None:
    if not person.is_address_confirmed:
        raise errors.address_unconfirmed(person.email)
