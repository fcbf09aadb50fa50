"""What people who signed up by themselves can consume, until an administrator lifts their limits.

Each mailbox has one allowance. The person's organizations share it, and so do the accounts that their invitations
create, so that neither multiplies it. Rows are counted when they are first saved; restoring one calls `check_room`.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

from django.db import transaction
from django.db.models import Q, Sum
from django.db.models.signals import pre_save
from django.utils import timezone

from anywhere.accounts import errors
from anywhere.accounts.models import Allowance, AllowanceUse, Invitation, Organization
from anywhere.lib.locks import lock_until_commit


@dataclass(frozen=True)
class RowLimit:
    """How many rows of a table may exist at a time."""

    what: str
    most: int
    counted: Q = field(default_factory=Q)
    only_if: str = ""  # a flag that the rows have
    is_portal_wide: bool = False


@dataclass(frozen=True)
class UseLimit:
    """How much may be used within some days."""

    kind: str
    what: str
    most: int
    days: int = 1


CONNECTED = ~Q(state="removed")
ORGANIZATIONS = RowLimit("organizations", 2)
ROWS = {
    "clusters.Cluster": (
        RowLimit("clusters", 3, CONNECTED),
        RowLimit("practice clusters", 1, CONNECTED, "is_practice"),
        RowLimit("practice clusters of all new organizations", 50, CONNECTED, "is_practice", is_portal_wide=True),
    ),
    "services.Service": (RowLimit("services", 20, ~Q(state="uninstalled")),),
    "catalog.Repository": (RowLimit("repositories", 2),),
    "catalog.Provider": (RowLimit("providers and repositories together", 5),),
    "alerts.Channel": (RowLimit("notification channels", 5),),
    "machines.ServiceAccount": (RowLimit("service accounts", 5),),
    # It could create accounts under other people's addresses, and tell which addresses have one.
    "signon.IdentityProvider": (RowLimit("identity providers", 0),),
}
INVITATIONS = UseLimit("invitations", "invitations a day", 10)
MAILS = UseLimit("mails", "notification emails a day", 100)
UPLOADS = UseLimit("uploads", "MiB of charts and uploaded source in 30 days", 500, days=30)
LIMITS: tuple[RowLimit | UseLimit, ...] = (
    ORGANIZATIONS,
    *(limit for limits in ROWS.values() for limit in limits),
    INVITATIONS,
    MAILS,
    UPLOADS,
)


def connect() -> None:
    """Check each new row of the limited tables."""
    pre_save.connect(_check_organization, Organization)
    for label in ROWS:
        pre_save.connect(_check_row, label)


def allowance_of(invitation: Invitation) -> Allowance | None:
    """Return the allowance that an invitation uses and passes on: the organization's, else the inviter's."""
    inviter = invitation.invited_by
    return invitation.organization.allowance or (inviter.allowance if inviter and not inviter.is_staff else None)


def use(allowance: Allowance | None, limit: UseLimit, amount: int = 1, *, key: UUID | None = None) -> None:
    """Record a use if there is an allowance; raise SignUpLimitReached if it does not fit.

    Attempts with the same `key` count once, with their largest amount.
    """
    if allowance is None:
        return
    key = key or uuid4()
    with transaction.atomic():
        lock_until_commit(f"allowance:{allowance.pk}:{limit.kind}")
        uses = AllowanceUse.objects.filter(allowance=allowance, kind=limit.kind)
        uses.filter(created_at__lt=timezone.now() - timedelta(days=limit.days)).delete()
        if uses.filter(pk=key, amount__gte=amount).exists():
            return
        if uses.exclude(pk=key).aggregate(total=Sum("amount", default=0))["total"] + amount > limit.most:
            raise errors.sign_up_limit_reached(limit.most, limit.what)
        uses.update_or_create(id=key, allowance=allowance, kind=limit.kind, defaults={"amount": amount})


def use_storage(organization: Organization, data: bytes) -> None:
    """Record a file that the portal stores, rounded up to whole MiB; raise SignUpLimitReached."""
    use(organization.allowance, UPLOADS, -(-len(data) // 2**20))


def _check_organization(instance: Organization, **_: Any) -> None:
    if instance._state.adding and instance.allowance_id:
        lock_until_commit(f"allowance:{instance.allowance_id}:organizations")
        if Organization.objects.filter(allowance=instance.allowance_id).count() >= ORGANIZATIONS.most:
            raise errors.sign_up_limit_reached(ORGANIZATIONS.most, ORGANIZATIONS.what)


def _check_row(instance: Any, **_: Any) -> None:
    if instance._state.adding:
        check_room(instance)


def check_room(instance: Any) -> None:
    """Raise SignUpLimitReached unless a row that does not count yet fits. Call it in the transaction that adds it."""
    if not (instance.organization_id and (allowance := instance.organization.allowance_id)):
        return
    model = type(instance)
    for limit in ROWS[model._meta.label]:
        if limit.only_if and not getattr(instance, limit.only_if):
            continue
        lock_until_commit(f"allowance:{'all' if limit.is_portal_wide else allowance}:{model._meta.label}")
        rows = model.objects.filter(limit.counted, organization__allowance__isnull=False)
        if limit.only_if:
            rows = rows.filter(**{limit.only_if: True})
        if not limit.is_portal_wide:
            rows = rows.filter(organization__allowance=allowance)
        if rows.count() >= limit.most:
            raise errors.sign_up_limit_reached(limit.most, limit.what)
