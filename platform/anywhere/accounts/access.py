"""Access control: the only way from a name or an id to a row. Rows that the user may not see give a 404."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from functools import partial
from typing import Any, Literal
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db.models import Model, Q, QuerySet, Subquery
from django.utils import timezone

from anywhere.accounts import errors
from anywhere.accounts.limits import Limit
from anywhere.accounts.models import SECOND_FACTOR, Membership, Organization, Role, TokenScope, User
from anywhere.lib.api.faults import SignInNeeded
from anywhere.lib.errors import UserFault

To = Literal["view", "operate", "change", "reveal", "own"]
NEEDS: dict[To, tuple[Role, tuple[TokenScope, ...]]] = {  # the lowest role; for a service account, any of the scopes
    "view": (Role.VIEWER, tuple(TokenScope)),
    "operate": (Role.OPERATOR, (TokenScope.OPERATE, TokenScope.DEPLOY)),
    "change": (Role.MEMBER, (TokenScope.DEPLOY,)),
    "reveal": (Role.MEMBER, (TokenScope.CREDENTIALS,)),
    "own": (Role.OWNER, ()),
}
NOUNS = {
    Role.OPERATOR: "an operator, a member or an owner",
    Role.MEMBER: "a member or an owner",
    Role.OWNER: "an owner",
}
USE_INTERVAL = timedelta(minutes=5)
SWITCH_INTERVAL = timedelta(seconds=30)  # keeps open pages of two organizations from writing on each request


def open_memberships(user: User) -> QuerySet[Membership]:
    """Return the user's memberships in organizations whose sign-in requirements their session or token meets."""
    rows = Membership.objects.filter(user=user, is_suspended=False)
    return rows if user.proofs is None else rows.filter(organization__required_proofs__contained_by=user.proofs)


def unmet_requirements(user: User, organization: Organization) -> list[str]:
    """Return which of "second_factor" and "sso" the organization requires and the session or token lacks."""
    missing = set() if user.proofs is None else set(organization.required_proofs) - set(user.proofs)
    return sorted(proof.partition(":")[0] for proof in missing)


def role_of(user: User | None, organization: Organization | UUID) -> Role | None:
    """Return the person's role in the organization, or None."""
    if user is None or not user.is_active:
        return None
    role = open_memberships(user).filter(organization=organization).values_list("role", flat=True).first()
    return None if role is None else Role(role)


def _refusal(user: User | None, role: Role | None, to: To) -> UserFault | None:
    if user is None or role is None:
        return errors.not_found()
    lowest, scopes = NEEDS[to]
    if user.is_service_account:
        if not scopes:
            return errors.people_only()
        if user.token and not set(scopes) & set(user.token.scopes):
            return errors.scope_missing(scopes[0], user.token.scopes)
    return errors.role_too_low(NOUNS[lowest], role.label) if role < lowest else None


def may(user: User | None, organization: Organization | UUID, to: To) -> bool:
    """Return whether the user's role in the organization and the scopes of their token allow `to`."""
    return _refusal(user, role_of(user, organization), to) is None


def require(user: User | None, organization: Organization | UUID, to: To) -> None:
    """Raise NotFoundFault for a user outside the organization, ForbiddenFault unless role and scopes allow `to`."""
    if refusal := _refusal(user, role_of(user, organization), to):
        raise refusal


def check_person(user: User) -> None:
    """Raise TokenNotAllowed for a service account."""
    if user.is_service_account:
        raise errors.people_only()


def _limit_of_token(user: User | None) -> Limit | None:
    token = user.token if user else None
    return Limit(token.cluster_id, token.namespace) if token and (token.cluster_id or token.namespace) else None


def limit_of(user: User | None, organization: Organization | UUID) -> Limit | None:
    """Return the limit of the request's token, or that of the person's membership in this organization."""
    key = organization if isinstance(organization, UUID) else organization.pk
    return _limit_of_token(user) or (user.limits.get(key) if user else None)


def check_place(user: User | None, organization: Organization | UUID, cluster_id: UUID | None, namespace: str) -> None:
    """Raise TokenNotAllowed or BeyondEnvironment if the request is limited to another cluster or namespace."""
    limit = limit_of(user, organization)
    if limit and not limit.covers(cluster_id, namespace):
        if limit.since:
            raise errors.beyond_environment(limit.namespace)
        raise errors.beyond_limit(limit.cluster_id is not None, limit.namespace)


def check_unlimited(user: User | None, organization: Organization | UUID) -> None:
    """Raise as `check_place` does if the request has any limit in this organization."""
    check_place(user, organization, None, "")


def in_place(model: type[Model], limit: Limit) -> Q:
    """Return the condition for rows within a limit; a model's `PLACE` has the paths to cluster and namespace.

    No row of a model without `PLACE` is within one.
    """
    if (paths := getattr(model, "PLACE", None)) is None:
        return Q(pk__in=())
    pairs = zip(paths, (limit.cluster_id, limit.namespace), strict=True)
    return Q(**{path: value for path, value in pairs if path and value})


def within_limit[Row: Model](
    rows: QuerySet[Row], user: User | None, through: str = "organization", inside: Callable[[Limit], Q] | None = None
) -> QuerySet[Row]:
    """Return the rows that no limit of the request hides; `through` is the path from a row to its organization.

    `inside` gives the condition for rows within a limit, by default `in_place`.
    """
    inside = inside or partial(in_place, rows.model)
    if limit := _limit_of_token(user):
        return rows.filter(inside(limit))
    if user is None or not user.limits:
        return rows
    condition = ~Q(**{f"{through}__in": list(user.limits)})
    for organization, limit in user.limits.items():
        condition |= Q(**{through: organization}) & inside(limit)
    return rows.filter(condition)


def check_administrator(user: User) -> None:
    """Raise ForbiddenFault unless the person is an administrator of the portal."""
    if not user.is_staff:
        raise errors.administrators_only()


def get_organization(
    user: User | None, slug: str, *, to: To = "view", is_used: bool = True, applies_limit: bool = False
) -> Organization:
    """Return the organization when the person's role in it allows `to`, with its `role`.

    Record it as the person's current organization, except for background requests of an open page (`is_used=False`).
    A token or member with a limit is refused, unless the caller applies it with `check_place` or `within_limit`.
    """
    own = Membership.objects.filter(user=_signed_in(user), is_suspended=False)
    newest = own.filter(used_at__isnull=False).order_by("-used_at").values("used_at")[:1]
    rows = own.select_related("organization").annotate(newest_use=Subquery(newest))
    membership = found(rows.filter(organization__slug=slug))
    organization: Organization = membership.organization
    if unmet := unmet_requirements(_signed_in(user), organization):
        raise errors.second_factor_required() if unmet == [SECOND_FACTOR] else errors.sso_required()
    if refusal := _refusal(user, Role(membership.role), to):
        raise refusal
    if not applies_limit:
        check_unlimited(user, organization)
    organization.role = Role(membership.role)  # type: ignore[attr-defined]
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


def found[Row: Model](rows: QuerySet[Row]) -> Row:
    """Return the first of the rows, or raise NotFoundFault."""
    row = rows.first()
    if row is None:
        raise errors.not_found()
    return row


def visible_to[Row: Model](
    rows: QuerySet[Row], user: User | None, through: str = "organization", *, applies_limit: bool = False
) -> QuerySet[Row]:
    """Return the rows of the person's organizations; `through` is the path from a row to its organization."""
    if user is None:
        return rows.none()
    rows = rows if applies_limit else within_limit(rows, user, through)
    return rows.filter(**{f"{through}__in": open_memberships(user).values("organization")})


def get_row[Row: Model](
    rows: QuerySet[Row],
    user: User | None,
    id: Any,
    *,
    to: To = "view",
    through: str = "organization",
    applies_limit: bool = False,
) -> Row:
    """Return the row with this id when the person's role in its organization allows `to`.

    It takes one query, or two when `to` is more than "view".
    """
    _signed_in(user)
    try:
        row = found(visible_to(rows, user, through, applies_limit=applies_limit).filter(pk=id))
    except ValidationError:  # not a UUID
        raise errors.not_found() from None
    if to != "view":
        owner: Any = row
        for part in through.split("__"):
            owner = getattr(owner, part)
        require(user, owner, to)
    return row
