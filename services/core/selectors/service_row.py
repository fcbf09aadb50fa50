"""The row of one service, as every operation on it locks and writes it."""

from __future__ import annotations

from django.db.models import QuerySet

from anywhere.lib.compiled import Parameter, compiled
from services.core.models import Service


@compiled
def service_row(service: Parameter, *, lock: bool = False) -> QuerySet[Service]:
    """Return the service of this id."""
    rows = Service.objects.filter(pk=service)
    return rows.select_for_update(of=("self",)) if lock else rows
