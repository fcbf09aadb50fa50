"""Access control: the only way from a name or an id to a row. Rows that the user may not see give a 404."""

from __future__ import annotations

from datetime import timedelta
from typing import Any, Literal, TypeVar
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db.models import Model, QuerySet, Subquery
from django.utils import timezone

from anywhere.accounts import errors
from anywhere.accounts.models import Membership, Organization, Role, User
from anywhere.lib.api.faults import SignInNeeded

To = Literal["view", "change", "own"]
NEEDS: dict[str, Role] = {"view": Role.VIEWER, "change": Role.MEMBER, "own": Role.OWNER}
NOUNS = {"change": "a member or an owner", "own": "an owner"}
Row = TypeVar("Row", bound=Model)
USE_INTERVAL = timedelta(minutes=5)
SWITCH_INTERVAL = timedelta(seconds=30)  # keeps open pages of two organizations from writing on each request


def role_of(user: User | None, organization: Organization | UUID) -> Role | None:
    """Return the person's role in the organization, or None."""
    if user is None or not user.is_active:
        return None
    role = Membership.objects.filter(user=user, organization=organization).values_list("role", flat=True).first()
    return None if role is None else Role(role)


def check(role: Role | None, to: To) -> Role:
    """Return the role when it allows `to`; raise NotFoundFault without a role, ForbiddenFault when it is too low."""
    if role is None:
        raise errors.not_found()
    if role < NEEDS[to]:
        raise errors.role_too_low(NOUNS[to], role.label)
    return role


def check_administrator(user: User) -> None:
    """Raise ForbiddenFault unless the person is an administrator of the portal."""
    if not user.is_staff:
        raise errors.administrators_only()


def get_organization(user: User | None, slug: str, *, to: To = "view", is_used: bool = True) -> Organization:
    """Return the organization when the person's role in it allows `to`, with its `role`.

    Record it as the person's current organization, except for background requests of an open page (`is_used=False`).
    """
    own = Membership.objects.filter(user=_signed_in(user))
    newest = own.filter(used_at__isnull=False).order_by("-used_at").values("used_at")[:1]
    rows = own.select_related("organization").annotate(newest_use=Subquery(newest))
    membership = found(rows.filter(organization__slug=slug))
    organization: Organization = membership.organization
    organization.role = check(Role(membership.role), to)  # type: ignore[attr-defined]
    if is_used:
        _record_use(membership)
    return organization


def _record_use(membership: Any) -> None:
    """Record that the person uses this organization: at most every few minutes, sooner after a switch."""
    now = timezone.now()
    wait = USE_INTERVAL if membership.used_at == membership.newest_use else SWITCH_INTERVAL
    if membership.used_at is None or membership.used_at < now - wait:
        Membership.objects.filter(pk=membership.pk).update(used_at=now)


def _signed_in(user: User | None) -> User:
    if user is None:
        raise SignInNeeded("Sign in, or send a token.")
    return user


def found(rows: QuerySet[Row]) -> Row:
    """Return the first of the rows, or raise NotFoundFault."""
    row = rows.first()
    if row is None:
        raise errors.not_found()
    return row


def visible_to(rows: QuerySet[Row], user: User | None, through: str = "organization") -> QuerySet[Row]:
    """Return the rows of the person's organizations; `through` is the path from a row to its organization."""
    if user is None:
        return rows.none()
    return rows.filter(**{f"{through}__in": Membership.objects.filter(user=user).values("organization")})


def get_row(rows: QuerySet[Row], user: User | None, id: Any, *, to: To = "view", through: str = "organization") -> Row:
    """Return the row with this id when the person's role in its organization allows `to`.

    It takes one query, or two when `to` is more than "view".
    """
    _signed_in(user)
    try:
        row = found(visible_to(rows, user, through).filter(pk=id))
    except ValidationError:  # not a UUID
        raise errors.not_found() from None
    if to != "view":
        owner: Any = row
        for part in through.split("__"):
            owner = getattr(owner, part)
        check(role_of(user, owner), to)
    return row
