"""The periodic task of healing."""

from __future__ import annotations

from celery import shared_task
from django.utils import timezone

from services.healing import policy


@shared_task(name="healing.add_and_wake", ignore_result=True, expires=30)
def add_and_wake() -> None:
    """Create the healing policy of new services, and make that of unhealthy ones due."""
    policy.add_and_wake(timezone.now())
