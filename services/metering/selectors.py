"""Usage of a month: of an organization by service, and of a provider by organization, package and plan."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import Any, NamedTuple

from django.db.models import Min, Q, QuerySet
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.lib import csv_text, optional_cache
from catalog.models import Package, Provider
from services.core.models import Service
from services.metering.models import FirstInstall, Price, UsageSpan
from services.metering.rules import bill

MAX_LINES = 500  # per API response; the export has all lines
KEPT_SECONDS = 24 * 3600
NUMBERS = ("hours", "cpu_hours", "memory_gib_hours", "storage_gib_hours")


class ServiceKey(NamedTuple):
    """The grouping key of an organization's usage report."""

    service: str
    name: str
    cluster: str
    package: str
    plan: str
    is_practice: bool


class CustomerKey(NamedTuple):
    """The grouping key of a provider's usage report; providers see no service or cluster names."""

    organization: str
    package: str
    plan: str


def of_organization(organization: Organization, month: str) -> dict[str, Any]:
    """Return the month's usage of an organization."""
    first = _first_usage(organization, UsageSpan.objects.filter(organization=organization))
    return _answer(_organization_lines(organization, month), first, month)


def of_provider(provider: Provider, month: str) -> dict[str, Any]:
    """Return the month's usage of a provider's packages, without practice clusters."""
    return _answer(_provider_lines(provider, month), _first_usage(provider, provider_spans(provider)), month)


def of_customer(provider: Provider, organization: Organization, month: str) -> dict[str, Any]:
    """Return the lines of the provider's usage report that are about one organization, and their total."""
    lines = _provider_lines(provider, month, organization=organization)
    shown = [key._asdict() | _numbers(lines[key]) for key in sorted(lines)]
    return {"lines": shown, "total": _numbers(bill.total(lines.values()))}


def export_organization(organization: Organization, month: str) -> str:
    """Return the month's usage of an organization as CSV."""
    return _table(ServiceKey._fields[:-1], _organization_lines(organization, month), month)


def export_provider(provider: Provider, month: str) -> str:
    """Return the month's usage of a provider's packages as CSV."""
    return _table(CustomerKey._fields, _provider_lines(provider, month), month)


def prices(package: Package) -> QuerySet[Price]:
    """Return the prices of a package, ordered by plan, then newest first."""
    return Price.objects.filter(package=package).order_by("plan", "-since")


def price_list(packages: Iterable[Any]) -> bill.PriceList:
    """Return all prices of the packages with these ids."""
    return bill.PriceList(map(_tariff, Price.objects.filter(package__in=packages)))


def installed_at(service: Service) -> datetime:
    """Return since when a service counts as an existing one for a price rise."""
    return FirstInstall.objects.filter(service=service).values_list("at", flat=True).first() or service.created_at


def provider_spans(provider: Provider) -> QuerySet[UsageSpan]:
    """Return the usage of a provider's packages on real clusters."""
    return UsageSpan.objects.filter(package__provider=provider, service__cluster__is_practice=False)


def _organization_lines(organization: Organization, month: str) -> dict[Any, bill.BillLine]:
    def key(span: UsageSpan) -> ServiceKey:
        service = span.service
        return ServiceKey(
            str(service.pk), service.name, service.cluster.name, span.package.reference, span.plan,
            service.cluster.is_practice,
        )  # fmt: skip

    return _lines(UsageSpan.objects.filter(organization=organization), month, key)


def _provider_lines(provider: Provider, month: str, **filters: Any) -> dict[Any, bill.BillLine]:
    return _lines(
        provider_spans(provider).filter(**filters),
        month,
        lambda span: CustomerKey(span.organization.slug, span.package.name, span.plan),
    )


def _lines(rows: QuerySet[UsageSpan], month: str, key: Any) -> dict[Any, bill.BillLine]:
    start, end = bill.month_of(month)
    now = timezone.now()
    rows = rows.filter(Q(end=None) | Q(end__gt=start), start__lt=end)
    rows = rows.select_related("service__cluster", "organization", "package__provider").only(
        "is_installed", "plan", "cpu", "memory", "storage", "start", "end", "first_installed_at",
        "service__name", "service__created_at", "service__cluster__name", "service__cluster__is_practice",
        "organization__slug", "package__name", "package__provider__slug",
    )  # fmt: skip
    tariffs = Price.objects.filter(package__in=rows.order_by().values("package"), since__lt=end)
    return bill.make_lines(_spans(rows, key, now), [_tariff(one) for one in tariffs], start, min(end, now))


def _spans(rows: QuerySet[UsageSpan], key: Any, now: datetime) -> Iterator[bill.Span]:
    for row in rows.iterator(chunk_size=2000):
        yield bill.Span(
            key(row), row.start, row.end or now, row.package_id, row.plan, row.is_installed,
            row.cpu, row.memory, row.storage, is_free=row.service.cluster.is_practice,
            installed_at=row.first_installed_at or row.service.created_at,
        )  # fmt: skip


def _tariff(price: Price) -> bill.Tariff:
    return bill.Tariff(
        price.package_id, price.plan, price.currency, price.per_hour, price.per_cpu_hour, price.per_memory_hour,
        price.per_storage_month, price.since, price.notice_until,
    )  # fmt: skip


def _answer(lines: dict[Any, bill.BillLine], first: datetime, month: str) -> dict[str, Any]:
    order = sorted(lines, key=lambda key: (-max(lines[key].costs.values(), default=0), -lines[key].hours, key))
    shown = [{**key._asdict(), **_numbers(lines[key])} for key in order[:MAX_LINES]]
    total = _numbers(bill.total(lines.values()))
    return {
        "month": month,
        "months": months_since(first),
        "lines": shown,
        "total": total,
        "cut": len(lines) > MAX_LINES,
    }


def _first_usage(owner: Organization | Provider, rows: QuerySet[UsageSpan]) -> datetime:
    """Return the start of the oldest span, cached for a day, or the current time if there is no span."""
    key = f"metering.first.{owner.pk}"
    first: datetime | None = optional_cache.get(key)
    if first is None:
        first = rows.aggregate(first=Min("start"))["first"]
        if first is not None:
            optional_cache.put(key, first, KEPT_SECONDS)
    return first or timezone.now()


def months_since(first: datetime) -> list[str]:
    """Return the months since the first usage, newest first."""
    now = timezone.now()
    found, month = [], first.replace(day=1, hour=0, minute=0, second=0, microsecond=0)
    while month <= now:
        found.append(f"{month:%Y-%m}")
        month = bill.next_month(month)
    return found[::-1]


def _numbers(line: bill.BillLine) -> dict[str, Any]:
    amounts = (line.hours, line.cpu_hours, line.memory_hours, line.storage_hours)
    costs = [{"currency": currency, "amount": amount} for currency, amount in line.costs.items()]
    return {**{name: round(amount, 2) for name, amount in zip(NUMBERS, amounts, strict=True)}, "costs": costs}


def _table(names: tuple[str, ...], lines: dict[Any, bill.BillLine], month: str) -> str:
    """Return CSV with a row for each bill line and currency, so that a column can be summed."""
    rows = []
    for key, line in sorted(lines.items()):
        numbers = _numbers(line)
        cells = [month, *key[: len(names)], *(numbers[name] for name in NUMBERS)]
        first, *others = numbers["costs"] or [{"currency": "", "amount": ""}]
        rows.append([*cells, first["amount"], first["currency"]])
        again = [*cells[: -len(NUMBERS)], *[0] * len(NUMBERS)]
        rows += [[*again, more["amount"], more["currency"]] for more in others]
    return csv_text.table(("month", *names, *NUMBERS, "cost", "currency"), rows)
