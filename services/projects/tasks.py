"""Periodic tasks for environments."""

from __future__ import annotations

from celery import shared_task

from services.projects.actions import holds
from services.projects.operations import detaching


@shared_task(name="projects.detach_copies", ignore_result=True, expires=600)
def detach_copies() -> None:
    """Detach the copies that an earlier version has left attached to their originals' backups."""
    detaching.detach_existing()


@shared_task(name="projects.start_held_work", ignore_result=True, expires=15)
def start_held_work() -> None:
    """Start the work of the copies that have been given their own credentials."""
    holds.start_where_replaced()
