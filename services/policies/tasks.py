"""Periodic tasks for policies."""

from __future__ import annotations

from datetime import timedelta
from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.clusters.models import Cluster
from anywhere.operations import backlog
from services.policies.models import Action
from services.policies.operations import sweep

KEEP_ACTIONS = timedelta(days=90)


@shared_task(name="policies.sweep", ignore_result=True, expires=15)
def sweep_policies() -> None:
    """Queue the evaluation of due policies, one task per cluster, so that a slow one delays no other."""
    backlog.add(sweep_cluster, sweep.due_clusters(timezone.now()), spread_seconds=10)


@shared_task(name="policies.sweep_cluster")
def sweep_cluster(cluster: str) -> None:
    """Evaluate a batch of a cluster's due policies, and queue the next."""
    if sweep.sweep(UUID(cluster), timezone.now()):
        backlog.add(sweep_cluster, Cluster.objects.filter(pk=cluster).values_list("organization", "pk"))


@shared_task(name="policies.forget_old_actions", ignore_result=True, expires=600)
def forget_old_actions() -> None:
    """Delete the actions that are no longer shown."""
    Action.objects.filter(at__lt=timezone.now() - KEEP_ACTIONS).delete()
