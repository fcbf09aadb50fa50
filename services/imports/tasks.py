"""Periodic tasks for imports."""

from __future__ import annotations

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.imports import live, selectors
from services.imports.models import ServiceImport


@shared_task(name="imports.sweep", ignore_result=True, expires=15)
def sweep_imports() -> None:
    """Queue the measurement of each import that follows its source."""
    following = ServiceImport.objects.filter(selectors.FOLLOWING)
    backlog.add(measure_import, following.values_list("service__organization", "service__cluster", "pk"))


@shared_task(name="imports.measure")
def measure_import(pk: str) -> None:
    """Measure the lag of one import."""
    if (row := selectors.rows().filter(selectors.FOLLOWING, pk=pk).first()) and not row.is_busy:
        live.measure(row, timezone.now())
