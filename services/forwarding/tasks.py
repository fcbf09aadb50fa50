"""Periodic Celery tasks for forwarded ports."""

from __future__ import annotations

from celery import shared_task

from services.forwarding import actions


@shared_task(name="services.end_unused_forwards", ignore_result=True, expires=55)
def end_unused_forwards() -> None:
    """End idle port forwards and record their traffic."""
    actions.end_unused()
