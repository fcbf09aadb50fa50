"""The monthly statement between a provider and a customer. Both get the same: what a provider may see."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db.models import Exists, F, Min, OuterRef, QuerySet
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.lib import csv_text
from anywhere.lib.times import format_time
from catalog.models import Provider
from services.core.models import ManagementGrant, Service, ServiceState
from services.core.selectors.real_services import is_real
from services.metering import selectors
from services.metering.models import ManagedMonth
from services.metering.rules import bill
from services.metering.rules.service_levels import ServiceLevel, summary
from services.metering.service_levels import grants_between, measure_grants

SUBJECT = ("month", "provider", "organization", "kind", "package", "plan")
MANAGED = ("service", "managed_from", "managed_until", "availability_percent", "target_percent", "is_target_met")
MEASURED = ("observed_seconds", "down_seconds", "outages", "seconds_to_recover")
HEADER = (*SUBJECT, *selectors.NUMBERS, "cost", "currency", *MANAGED, *MEASURED)


def counted_services() -> QuerySet[Service]:
    """Return the services, present or past, that make their organization a customer of their provider."""
    return Service.objects.filter(is_real(), state__in=(ServiceState.PRESENT, ServiceState.UNINSTALLED))


def customers_of(provider: Provider) -> QuerySet[Organization]:
    """Return a provider's present and former customers."""
    services = counted_services().filter(organization=OuterRef("pk"), package__provider=provider)
    return Organization.objects.filter(Exists(services))


def providers_of(organization: Organization) -> QuerySet[Provider]:
    """Return the providers whose customer an organization is or was."""
    services = counted_services().filter(organization=organization, package__provider=OuterRef("pk"))
    return Provider.objects.filter(Exists(services))


def statement(provider: Provider, organization: Organization, month: str) -> dict[str, Any]:
    """Return the month's costs by package and plan, and the availability of each managed service."""
    now, (start, end) = timezone.now(), bill.month_of(month)
    grants = grants_between(start, end).filter(provider=provider, organization=organization)
    months = ManagedMonth.objects.filter(grant__in=grants, start=start).values_list("grant", *ServiceLevel._fields)
    saved = {grant: ServiceLevel(*columns) for grant, *columns in months}
    unsaved = {grant: level for grant, _, level in measure_grants(grants.exclude(pk__in=saved), start, end, now)}
    levels = {grant: level for grant, level in (saved | unsaved).items() if level.observed_seconds}
    services = counted_services().filter(organization=organization, package__provider=provider)
    return {
        "provider": provider.slug,
        "provider_name": provider.name,
        "organization": organization.slug,
        "organization_name": organization.name,
        "month": month,
        "months": selectors.months_since(services.aggregate(first=Min("created_at"))["first"] or now),
        "is_final": end <= now and not unsaved,
        **selectors.of_customer(provider, organization, month),
        "services": _managed_lines(levels, start),
        "availability": summary(levels.values()),
    }


def _managed_lines(levels: dict[Any, ServiceLevel], start: datetime) -> list[dict[str, Any]]:
    grants = ManagementGrant.objects.filter(pk__in=levels).order_by("service__name", "created_at", "pk")
    rows = grants.values("pk", "created_at", name=F("service__name"), package=F("service__package__name"))
    return [
        {
            "name": row["name"],
            "package": row["package"],
            "plan": levels[row["pk"]].plan,
            "managed_from": max(row["created_at"], start),
            "managed_until": levels[row["pk"]].until,
            "availability": summary([levels[row["pk"]]]),
        }
        for row in rows
    ]


def as_csv(document: dict[str, Any]) -> str:
    """Return a statement with a row for each cost and currency, and for each managed service."""
    rows = []
    for line in document["lines"]:
        for place, cost in enumerate(line["costs"] or [{}]):
            repeated = dict.fromkeys(selectors.NUMBERS if place else (), 0)  # so that a column can be summed
            rows.append({**line, **repeated, **cost, "kind": "cost", "cost": cost.get("amount")})
    for service in document["services"]:
        measured = service["availability"]
        target = next(iter(measured["targets"]), None)
        is_met = "" if target is None else str(not measured["below_target"]).lower()
        period = format_time(service["managed_from"]), format_time(service["managed_until"])
        cells = dict(zip(MANAGED, (service["name"], *period, measured["percent"], target, is_met), strict=True))
        rows.append({**service, **measured, **cells, "kind": "availability"})
    return csv_text.table(HEADER, ([row.get(name, document.get(name)) for name in HEADER] for row in rows))
