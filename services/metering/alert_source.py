"""The alert that tells an organization of a price rise, for as long as its notice runs."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from uuid import UUID

from django.db.models.functions import Coalesce

from anywhere.alerts.observations import Known, Observation, source
from services.metering import selectors
from services.metering.models import Price, UsageSpan
from services.metering.rules.bill import NOTICE, Tariff
from services.metering.rules.quotes import rates

PREFIX = "price:"


@source
def price_rises(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield each coming rise once to every organization whose services or kept volumes it reaches."""
    failing: dict[tuple[UUID, str], Observation] = {}
    for organization, slug, price, former, tariff in _coming_rises(now):
        key, package = f"{PREFIX}{price.pk}", price.package
        if (organization, key) in failing:
            continue
        plan = f", plan {price.plan}," if price.plan else ""
        failing[organization, key] = Observation(
            organization,
            key,
            since=price.created_at,
            code="price.rising",
            title=f"The price of {package.title}{plan} rises on {price.notice_until:%Y-%m-%d}",
            detail=f"Until {price.notice_until:%Y-%m-%d %H:%M} UTC: {rates(former)}. From then on: {rates(tariff)}.",
            next="To avoid the new price, change the plan or uninstall the services before then.",
            package=package.name,
            page=f"/o/{slug}/usage",
        )
    yield from failing.values()
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in failing:
            yield Observation(organization, key, is_failing=False)


def _coming_rises(now: datetime) -> Iterator[tuple[UUID, str, Price, Tariff | None, Tariff]]:
    """Yield for each service and rise: the organization's id and slug, the price, and the tariffs before and after."""
    rows = Price.objects.filter(notice_until__gt=now, notice_until__lte=now + NOTICE).select_related("package")
    announced = {(price.package_id, price.plan, price.since): price for price in rows}
    if not (packages := {price.package_id for price in announced.values()}):
        return
    prices = selectors.price_list(packages)
    spans = UsageSpan.objects.filter(package__in=packages, end=None, service__cluster__is_practice=False)
    spans = spans.annotate(installed_at=Coalesce("first_installed_at", "service__created_at")).order_by("installed_at")
    columns = ("organization", "organization__slug", "package", "plan", "installed_at")
    for organization, slug, package, plan, installed_at in spans.values_list(*columns):
        former = None
        for start, tariff in prices.schedule(package, plan, installed_at):
            price = announced.get((package, tariff.plan, tariff.since))
            if price and start > now and tariff.is_rise_from(former):
                yield organization, slug, price, former, tariff
            former = tariff
