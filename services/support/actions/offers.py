"""A provider offers to manage the services of a package, or stops offering that."""

from __future__ import annotations

from collections.abc import Mapping

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from catalog.models import Package, PackageKind
from services.core.errors import unknown_plan
from services.core.models import ManagementOffer
from services.support import errors


@transaction.atomic
def offer(package: Package, user: User, availability_targets: Mapping[str, float] | None = None) -> None:
    """Offer management; raise NoProvider, StackNotManaged or UnknownPlan.

    A managed service keeps the targets that it has: a provider cannot lower them after an outage.
    """
    if package.provider.is_repository:
        raise errors.nobody(package.name, package.provider.slug)
    if package.kind == PackageKind.STACK:
        raise errors.stack_not_managed(package.title)
    known = [plan["name"] for plan in package.latest.plans] if package.latest else []
    if unknown := [plan for plan in availability_targets or () if plan not in (*known, ManagementOffer.OTHER_PLANS)]:
        raise unknown_plan(package.newest, unknown[0], known)
    given = {} if availability_targets is None else {"availability_targets": dict(availability_targets)}
    ManagementOffer.objects.update_or_create(package=package, defaults=given)
    write_audit(package.provider.organization, user, "package.offer_management", package, given)


@transaction.atomic
def withdraw(package: Package, user: User) -> None:
    """Take no further services. Those that the provider manages stay so."""
    if ManagementOffer.objects.filter(package=package).delete()[0]:
        write_audit(package.provider.organization, user, "package.withdraw_management", package)
