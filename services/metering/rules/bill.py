"""Computes a month's usage and cost from usage spans and prices that change over time. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import ROUND_HALF_UP, Decimal
from itertools import pairwise

GIB = 2**30
MONTH_HOURS = 730  # hours that a monthly price covers
CENT = Decimal("0.01")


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
    of_plan: dict[tuple[Hashable, str], list[Tariff]] = {}
    for tariff in sorted(tariffs, key=lambda one: one.since):
        of_plan.setdefault((tariff.package, tariff.plan), []).append(tariff)
    lines: dict[Hashable, BillLine] = {}
    for span in spans:
        first, last = max(span.start, start), min(span.end, end)
        if first < last:
            known = of_plan.get((span.package, span.plan), []), of_plan.get((span.package, ""), [])
            _add(lines.setdefault(span.key, BillLine()), span, first, last, known)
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


def _add(line: BillLine, span: Span, first: datetime, last: datetime, known: tuple[list[Tariff], list[Tariff]]) -> None:
    hours = (last - first).total_seconds() / 3600
    line.hours += hours if span.is_installed else 0
    line.cpu_hours += hours * span.cpu
    line.memory_hours += hours * span.memory / GIB
    line.storage_hours += hours * span.storage / GIB
    if span.is_free:
        return
    changes = sorted({one.since for tariffs in known for one in tariffs if first < one.since < last})
    for begin, until in pairwise([first, *changes, last]):
        if tariff := _at(known[0], begin) or _at(known[1], begin):
            part = Decimal(str((until - begin).total_seconds())) / 3600
            cost = part * _hourly(span, tariff)
            line.costs[tariff.currency] = line.costs.get(tariff.currency, Decimal(0)) + cost


def _at(tariffs: Sequence[Tariff], moment: datetime) -> Tariff | None:
    """Return the price in effect at `moment`; `tariffs` are sorted by start time."""
    return next((one for one in reversed(tariffs) if one.since <= moment), None)


def _hourly(span: Span, tariff: Tariff) -> Decimal:
    """Return the cost of one hour of the span."""
    return (
        (tariff.per_hour if span.is_installed else Decimal(0))
        + tariff.per_cpu_hour * Decimal(str(span.cpu))
        + tariff.per_memory_hour * Decimal(span.memory) / GIB
        + tariff.per_storage_month * Decimal(span.storage) / GIB / MONTH_HOURS
    )
