"""What beat asks for: tokens renewed before they end, inventories kept fresh."""

from __future__ import annotations

from celery import shared_task

from anywhere.clusters import joins
from anywhere.clusters.operations import agent, periodic


@shared_task(name="clusters.renew_due_credentials", ignore_result=True, expires=60)
def renew_due_credentials() -> None:
    """Ask for new tokens where their renewal is due."""
    periodic.renew_due_credentials()


@shared_task(name="clusters.refresh_due_inventories", ignore_result=True, expires=60)
def refresh_due_inventories() -> None:
    """Ask for fresh inventories where they are old."""
    periodic.refresh_due_inventories()


@shared_task(name="clusters.upgrade_agents", ignore_result=True, expires=60)
def upgrade_agents() -> None:
    """Upgrade connected agents that have the code of another version."""
    agent.upgrade_agents()


@shared_task(name="clusters.expire_joins", ignore_result=True, expires=60)
def expire_joins() -> None:
    """End the joins whose command nobody ran in time."""
    joins.expire()
