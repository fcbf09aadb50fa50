"""Periodic Celery tasks that refresh repositories and fetch icons."""

from __future__ import annotations

from celery import shared_task

from catalog import icons
from catalog.repositories import refreshing


@shared_task(name="catalog.refresh_due_repositories", ignore_result=True, expires=60)
def refresh_due_repositories() -> None:
    """Refresh the repositories that are due."""
    refreshing.refresh_due()


@shared_task(name="catalog.fetch_due_icons", ignore_result=True, expires=15)
def fetch_due_icons() -> None:
    """Fetch the icons that are due."""
    icons.fetch_due()
