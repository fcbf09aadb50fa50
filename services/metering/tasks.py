"""Periodic tasks: record usage and delete old usage."""

from __future__ import annotations

from celery import shared_task
from django.utils import timezone

from services.metering.actions import recording


@shared_task(name="metering.record", ignore_result=True, expires=50)
def record() -> None:
    """Record the current usage of services."""
    recording.record(timezone.now())


@shared_task(name="metering.forget_old_usage", ignore_result=True, expires=3000)
def delete_old_usage() -> None:
    """Delete usage that is older than the configured retention period."""
    recording.delete_old_usage(timezone.now())
