"""Periodic Celery tasks for alert rules."""

from __future__ import annotations

from functools import partial

from celery import current_app, shared_task
from django.utils import timezone

from anywhere.clusters.models import Cluster, ClusterState
from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.alerting.live import alert_rules
from services.core.models import ServiceState

EVALUATE_TASK = "services.evaluate_alert_rules_of"


@shared_task(name="services.evaluate_alert_rules", ignore_result=True, expires=25)
def evaluate_alert_rules() -> None:
    """Queue the evaluation of services' alert rules, one task per cluster, so that a slow one delays no other."""
    rows = Cluster.objects.filter(
        state=ClusterState.REGISTERED, is_practice=False, services__state=ServiceState.PRESENT
    )
    for id_ in rows.exclude(reachable=False).distinct().values_list("pk", flat=True):
        _enqueue(str(id_))


def _enqueue(cluster: str) -> None:
    current_app.send_task(EVALUATE_TASK, [cluster], ignore_result=True, expires=25)


@shared_task(name=EVALUATE_TASK, ignore_result=True)
def evaluate_alert_rules_of(cluster: str) -> None:
    """Evaluate the alert rules of the services on a cluster."""
    if row := Cluster.objects.filter(pk=cluster, state=ClusterState.REGISTERED).defer("inventory").first():
        with shares.thread_of(OUTBOUND, row.organization_id, cluster, partial(_enqueue, cluster)) as is_allowed:
            if is_allowed:
                alert_rules.evaluate(row, timezone.now())
