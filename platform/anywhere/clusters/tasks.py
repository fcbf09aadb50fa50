"""Periodic Celery tasks for clusters, such as token renewal and inventory refresh."""

from __future__ import annotations

from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.clusters import joins
from anywhere.clusters.operations import agent, periodic
from anywhere.operations import backlog


@shared_task(name="clusters.renew_due_credentials", ignore_result=True, expires=60)
def renew_due_credentials() -> None:
    """Queue the renewal of the tokens that are due."""
    backlog.add(renew_credential, periodic.with_due_credential(timezone.now()), spread_seconds=50)


@shared_task(name="clusters.renew_credential")
def renew_credential(cluster: str) -> None:
    """Renew the token of one cluster."""
    periodic.renew_credential(UUID(cluster), timezone.now())


@shared_task(name="clusters.refresh_due_inventories", ignore_result=True, expires=60)
def refresh_due_inventories() -> None:
    """Queue the inventories that are due, and clean up interrupted registrations."""
    backlog.add(refresh_inventory, periodic.with_due_inventory(timezone.now()), spread_seconds=25)
    periodic.finish_interrupted_registrations()


@shared_task(name="clusters.refresh_inventory")
def refresh_inventory(cluster: str) -> None:
    """Read the inventory of one cluster."""
    periodic.refresh_inventory(UUID(cluster))


@shared_task(name="clusters.upgrade_agents", ignore_result=True, expires=60)
def upgrade_agents() -> None:
    """Queue the upgrade of connected agents that have the code of another version."""
    backlog.add(upgrade_agent, agent.with_outdated_agent(), spread_seconds=50)


@shared_task(name="clusters.upgrade_agent")
def upgrade_agent(cluster: str) -> None:
    """Upgrade the agent of one cluster."""
    agent.upgrade(UUID(cluster))


@shared_task(name="clusters.expire_joins", ignore_result=True, expires=60)
def expire_joins() -> None:
    """Expire the joins whose command was not run in time."""
    joins.expire()
