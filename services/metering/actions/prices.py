"""Actions on prices: a publisher sets a price from now or a later time; past usage keeps its price."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from django.db import IntegrityError, transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.lib.inheritance import Occasion
from anywhere.lib.times import format_time
from catalog.models import Package
from services.core.models import Service
from services.metering import errors, selectors
from services.metering.models import FirstInstall, Price
from services.metering.rules.bill import NOTICE

CLOCK_SKEW = timedelta(minutes=5)  # tolerance for a client whose clock is behind


def set_price(package: Package, user: User, plan: str, since: datetime | None, **amounts: Any) -> Price:
    """Create and return a price for a plan, or for all plans without a price of their own.

    Raise UserFault if the newest version has no such plan, or if the start time is in the past or already has a price.
    """
    known = [one["name"] for one in package.latest.plans] if package.latest else []
    if plan and plan not in known:
        raise errors.unknown_plan(plan, known)
    now = timezone.now()
    if since is not None and since < now - CLOCK_SKEW:
        raise errors.price_in_the_past()
    since = max(since or now, now)
    try:
        with transaction.atomic():
            price = Price.objects.create(
                package=package,
                plan=plan,
                since=since,
                notice_until=max(since, now + NOTICE),
                created_by=user,
                **amounts,
            )
            _audit(package, user, "package.set_price", price)
    except IntegrityError:
        raise errors.price_set_already(since) from None
    return price


def remove_price(price: Price, user: User) -> None:
    """Remove a price that is not in effect yet; raise PriceInEffect if it already is.

    Nobody was told of a rise that this price would have replaced, so its notice starts again.
    """
    with transaction.atomic():
        found, now = Price.objects.select_for_update().get(pk=price.pk), timezone.now()
        if found.since <= now:
            raise errors.price_in_effect()
        earlier = Price.objects.filter(package=price.package, plan__in=(found.plan, ""), since__lt=found.since)
        earlier.filter(notice_until__range=(found.since, now + NOTICE)).update(notice_until=now + NOTICE)
        _audit(price.package, user, "package.remove_price", found)
        found.delete()


def keep_notice(original: Service, heir: Service, occasion: Occasion) -> None:
    """Let a successor count as installed when the original was."""
    at = min(selectors.installed_at(original), selectors.installed_at(heir))
    FirstInstall.objects.update_or_create(service=heir, defaults={"at": at})


def _audit(package: Package, user: User, action: str, price: Price) -> None:
    detail = {"plan": price.plan, "currency": price.currency, "since": format_time(price.since, numeric_offset=True)}
    detail |= {name: str(getattr(price, name)) for name in ("per_hour", "per_cpu_hour", "per_memory_hour")}
    detail["per_storage_month"] = str(price.per_storage_month)
    write_audit(package.provider.organization, user, action, package, detail)
