"""Periodic tasks for policies."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from uuid import UUID

from celery import current_app, shared_task
from django.utils import timezone

from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.policies.models import Action
from services.policies.operations import sweep

SWEEP_TASK = "policies.sweep_cluster"
KEEP_ACTIONS = timedelta(days=90)


@shared_task(name="policies.sweep", ignore_result=True, expires=15)
def sweep_policies() -> None:
    """Queue the evaluation of due policies, one task per cluster, so that a slow one delays no other."""
    for organization, cluster in sweep.due_clusters(timezone.now()):
        _enqueue(str(organization), str(cluster))


def _enqueue(organization: str, cluster: str) -> None:
    current_app.send_task(SWEEP_TASK, [organization, cluster], ignore_result=True, expires=15)


@shared_task(name=SWEEP_TASK, ignore_result=True)
def sweep_cluster(organization: str, cluster: str) -> None:
    """Evaluate a batch of a cluster's due policies, and queue the next."""
    again = partial(_enqueue, organization, cluster)
    with shares.thread_of(OUTBOUND, UUID(organization), f"policies:{cluster}", again) as is_allowed:
        if is_allowed and sweep.sweep(UUID(cluster), timezone.now()):
            again()


@shared_task(name="policies.forget_old_actions", ignore_result=True, expires=600)
def forget_old_actions() -> None:
    """Delete the actions that are no longer shown."""
    Action.objects.filter(at__lt=timezone.now() - KEEP_ACTIONS).delete()
