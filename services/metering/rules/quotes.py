"""What services would cost in a month, and the sentences that say so. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from services.metering.rules.bill import AMOUNTS, CENT, MONTH_HOURS, Schedule, Tariff

UNITS = ("per hour", "per CPU hour", "per GiB-hour of memory", "per GiB-month of storage")
FREE_ON_PRACTICE = "It is free on a practice cluster."


@dataclass(frozen=True)
class QuoteItem:
    """One service, with its {cpu, memory, storage} if they are known."""

    title: str
    schedule: Schedule
    requests: Mapping[str, float] | None

    def tariff_at(self, moment: datetime) -> Tariff | None:
        """Return what it pays at a moment."""
        return next((tariff for start, tariff in reversed(self.schedule) if start <= moment), None)


def rates(tariff: Tariff | None) -> str:
    """Return a tariff as "0.12 EUR per hour + 0.1 EUR per GiB-month of storage"."""
    parts = [
        f"{amount.normalize():,f} {tariff.currency} {unit}"
        for name, unit in zip(AMOUNTS, UNITS, strict=True)
        if tariff and (amount := getattr(tariff, name))
    ]
    return " + ".join(parts) or "no charge"


def quote(items: Sequence[QuoteItem], now: datetime, before: Sequence[QuoteItem] = ()) -> dict[str, Any] | None:
    """Return {monthly, summary, details}; None if nothing has a price. `before` are the same services as they run."""
    if not any(item.schedule for item in (*items, *before)):
        return None
    costs = _monthly(items, now)
    precision = "About" if all(map(_is_complete, items)) else "At least"
    summary = f"{precision} {_money(costs)} a month" if costs else "No charge at present"
    if before and all(map(_is_complete, before)) and (former := _monthly(before, now)) != costs:
        summary += f", instead of {_money(former) or 'no charge'}"
    details = []
    for item in items:
        if tariff := item.tariff_at(now):
            details.append(f"{item.title}: {rates(tariff)}.")
        upcoming = [(start, tariff) for start, tariff in item.schedule if start > now]
        details += [f"{item.title} from {start:%Y-%m-%d %H:%M} UTC: {rates(tariff)}." for start, tariff in upcoming]
    monthly = [{"currency": currency, "amount": str(amount)} for currency, amount in costs.items()]
    return {"monthly": monthly, "summary": f"{summary}.", "details": details}


def _is_complete(item: QuoteItem) -> bool:
    """Return whether its requests are known, or cost nothing."""
    return bool(item.requests) or not any(tariff.hourly(1, 1, 1, is_installed=False) for _, tariff in item.schedule)


def _monthly(items: Iterable[QuoteItem], now: datetime) -> dict[str, Decimal]:
    costs: dict[str, Decimal] = {}
    for item in items:
        if tariff := item.tariff_at(now):
            hourly = tariff.hourly(*((item.requests or {}).get(name, 0) for name in ("cpu", "memory", "storage")))
            costs[tariff.currency] = costs.get(tariff.currency, Decimal(0)) + hourly * MONTH_HOURS
    # Unlike `quantize`, this also takes the absurd requests that a dry run may have.
    return {
        name: Decimal(f"{(cost / CENT).to_integral(ROUND_HALF_UP) * CENT:.2f}") for name, cost in sorted(costs.items())
    }


def _money(costs: Mapping[str, Decimal]) -> str:
    return " + ".join(f"{amount:,} {currency}" for currency, amount in costs.items())
