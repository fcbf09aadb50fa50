"""Periodic Celery tasks for alert rules."""

from __future__ import annotations

from celery import shared_task
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from anywhere.clusters.models import Cluster, ClusterState
from anywhere.operations import backlog
from services.alerting.live import alert_rules
from services.core.models import Service, ServiceState
from services.metrics.selectors.monitoring import may_have_endpoint


@shared_task(name="services.evaluate_alert_rules", ignore_result=True, expires=25)
def evaluate_alert_rules() -> None:
    """Queue the evaluation of alert rules on each cluster that has a Prometheus, or had one in its last round."""
    rows = Cluster.objects.filter(
        may_have_endpoint() | Q(rule_round__isnull=False),
        Exists(Service.objects.filter(cluster=OuterRef("pk"), state=ServiceState.PRESENT)),
        state=ClusterState.REGISTERED,
        is_practice=False,
    ).exclude(reachable=False)
    backlog.add(evaluate_alert_rules_of, rows.values_list("organization", "pk"), spread_seconds=25)


@shared_task(name="services.evaluate_alert_rules_of", ignore_result=True)
def evaluate_alert_rules_of(cluster: str) -> None:
    """Evaluate the alert rules of the services on a cluster."""
    if row := Cluster.objects.filter(pk=cluster, state=ClusterState.REGISTERED).defer("inventory").first():
        alert_rules.evaluate(row, timezone.now())
