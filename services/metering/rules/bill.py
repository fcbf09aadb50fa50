"""Computes a month's usage and cost from usage spans and prices that change over time. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from decimal import ROUND_HALF_UP, Decimal
from itertools import zip_longest

GIB = 2**30
MONTH_HOURS = 730  # hours that a monthly price covers
CENT = Decimal("0.01")
NOTICE = timedelta(days=30)  # from setting a higher price until existing services pay it
AMOUNTS = ("per_hour", "per_cpu_hour", "per_memory_hour", "per_storage_month")


@dataclass(frozen=True)
class Span:
    """Constant usage from `start` to `end`; `is_free` marks usage that is not charged."""

    key: Hashable  # the grouping key of the bill line
    start: datetime
    end: datetime
    package: Hashable
    plan: str
    is_installed: bool
    cpu: float
    memory: int
    storage: int
    is_free: bool = False
    installed_at: datetime | None = None  # `start` by default


@dataclass(frozen=True)
class Tariff:
    """A price of a package's plan, or of all its plans, from a moment on."""

    package: Hashable
    plan: str
    currency: str
    per_hour: Decimal
    per_cpu_hour: Decimal
    per_memory_hour: Decimal
    per_storage_month: Decimal
    since: datetime
    notice_until: datetime | None = None

    def is_rise_from(self, former: Tariff | None) -> bool:
        """Return whether any amount is higher; after no price or another currency, every amount above zero is."""
        is_comparable = former is not None and former.currency == self.currency
        return any(getattr(self, name) > (getattr(former, name) if is_comparable else 0) for name in AMOUNTS)

    def hourly(self, cpu: float, memory: float, storage: float, *, is_installed: bool = True) -> Decimal:
        """Return the cost of an hour with these cores and bytes."""
        return (
            (self.per_hour if is_installed else Decimal(0))
            + self.per_cpu_hour * Decimal(str(cpu))
            + self.per_memory_hour * Decimal(memory) / GIB
            + self.per_storage_month * Decimal(storage) / GIB / MONTH_HOURS
        )


Schedule = list[tuple[datetime, Tariff]]


class PriceList:
    """The tariffs of some packages over time."""

    def __init__(self, tariffs: Iterable[Tariff]) -> None:
        self._by_plan: dict[tuple[Hashable, str], list[Tariff]] = {}
        for tariff in sorted(tariffs, key=lambda tariff: tariff.since):
            self._by_plan.setdefault((tariff.package, tariff.plan), []).append(tariff)

    def __bool__(self) -> bool:
        return bool(self._by_plan)

    def schedule(self, package: Hashable, plan: str, installed_at: datetime) -> Schedule:
        """Return the tariffs that a service pays, each with its start, oldest first.

        A rise after the install starts when its notice ends, and never if another price has replaced it by then.
        """
        own, general = self._by_plan.get((package, plan), []), self._by_plan.get((package, ""), [])
        listed = [tariff for tariff in general if not own or tariff.since < own[0].since] + own
        paid: Schedule = []
        for tariff, following in zip_longest(listed, listed[1:]):
            start = tariff.since
            if tariff.notice_until and installed_at < start and tariff.is_rise_from(paid[-1][1] if paid else None):
                start = tariff.notice_until
            if following is None or start < following.since:
                paid.append((start, tariff))
        return paid


@dataclass
class BillLine:
    """Total usage, and its cost by currency."""

    hours: float = 0.0
    cpu_hours: float = 0.0
    memory_hours: float = 0.0  # GiB
    storage_hours: float = 0.0  # GiB
    costs: dict[str, Decimal] = field(default_factory=dict)


def month_of(text: str) -> tuple[datetime, datetime]:
    """Return the start of a month such as "2026-12" and of the next month, in UTC; raise ValueError if invalid."""
    start = datetime.strptime(text, "%Y-%m").replace(tzinfo=UTC)
    return start, next_month(start)


def next_month(start: datetime) -> datetime:
    """Return the start of the month after the month that begins at `start`."""
    return start.replace(year=start.year + start.month // 12, month=start.month % 12 + 1)


def make_lines(
    spans: Iterable[Span], tariffs: Sequence[Tariff], start: datetime, end: datetime
) -> dict[Hashable, BillLine]:
    """Return the bill lines by key for the usage between `start` and `end`. Costs are rounded to whole cents."""
    prices = PriceList(tariffs)
    lines: dict[Hashable, BillLine] = {}
    for span in spans:
        first, last = max(span.start, start), min(span.end, end)
        if first < last:
            schedule = prices.schedule(span.package, span.plan, span.installed_at or span.start)
            _add(lines.setdefault(span.key, BillLine()), span, first, last, schedule)
    for line in lines.values():
        line.costs = {name: cost.quantize(CENT, ROUND_HALF_UP) for name, cost in sorted(line.costs.items())}
    return lines


def total(lines: Iterable[BillLine]) -> BillLine:
    """Return the sum of the lines; the total cost is the sum of their rounded costs."""
    found = BillLine()
    for line in lines:
        found.hours += line.hours
        found.cpu_hours += line.cpu_hours
        found.memory_hours += line.memory_hours
        found.storage_hours += line.storage_hours
        for currency, cost in line.costs.items():
            found.costs[currency] = found.costs.get(currency, Decimal(0)) + cost
    return found


def _add(line: BillLine, span: Span, first: datetime, last: datetime, schedule: Schedule) -> None:
    hours = (last - first).total_seconds() / 3600
    line.hours += hours if span.is_installed else 0
    line.cpu_hours += hours * span.cpu
    line.memory_hours += hours * span.memory / GIB
    line.storage_hours += hours * span.storage / GIB
    if span.is_free:
        return
    for (since, tariff), following in zip_longest(schedule, schedule[1:]):
        begin, until = max(since, first), min(following[0], last) if following else last
        if begin < until:
            part = Decimal(str((until - begin).total_seconds())) / 3600
            cost = part * tariff.hourly(span.cpu, span.memory, span.storage, is_installed=span.is_installed)
            line.costs[tariff.currency] = line.costs.get(tariff.currency, Decimal(0)) + cost
