"""Periodic Celery tasks for clusters, such as token renewal and inventory refresh."""

from __future__ import annotations

from celery import shared_task

from anywhere.clusters import joins
from anywhere.clusters.operations import agent, periodic


@shared_task(name="clusters.renew_due_credentials", ignore_result=True, expires=60)
def renew_due_credentials() -> None:
    """Renew the tokens that are due."""
    periodic.renew_due_credentials()


@shared_task(name="clusters.refresh_due_inventories", ignore_result=True, expires=60)
def refresh_due_inventories() -> None:
    """Refresh the inventories that are due."""
    periodic.refresh_due_inventories()


@shared_task(name="clusters.upgrade_agents", ignore_result=True, expires=60)
def upgrade_agents() -> None:
    """Upgrade connected agents that have the code of another version."""
    agent.upgrade_agents()


@shared_task(name="clusters.expire_joins", ignore_result=True, expires=60)
def expire_joins() -> None:
    """Expire the joins whose command was not run in time."""
    joins.expire()
