"""Saves the availability of each month that has ended, so that its statements no longer depend on sightings."""

from __future__ import annotations

from datetime import datetime, timedelta

from django.db.models import Min

from services.core.models import ManagementGrant
from services.metering.models import ManagedMonth
from services.metering.rules import bill
from services.metering.service_levels import grants_between, measure_grants

GRACE = timedelta(minutes=15)  # the watcher learns of some downtime afterwards
BATCH_SIZE = 1000


def close_months(now: datetime) -> None:
    """Save every ended month of every grant, unless it is saved already."""
    first = ManagementGrant.objects.aggregate(first=Min("created_at"))["first"] or now
    start, end = bill.month_of(f"{first:%Y-%m}")
    while end + GRACE <= now:
        unsaved = list(grants_between(start, end).exclude(months__start=start).values_list("pk", flat=True))
        for offset in range(0, len(unsaved), BATCH_SIZE):
            batch = ManagementGrant.objects.filter(pk__in=unsaved[offset : offset + BATCH_SIZE])
            levels = measure_grants(batch, start, end, now)
            months = [ManagedMonth(grant_id=grant, start=start, **level._asdict()) for grant, _, level in levels]
            ManagedMonth.objects.bulk_create(months, ignore_conflicts=True)
        start, end = end, bill.next_month(end)
