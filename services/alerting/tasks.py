"""Periodic Celery tasks for alert rules and full volumes."""

from __future__ import annotations

from contextlib import suppress

from celery import shared_task
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from anywhere.clusters.models import Cluster, ClusterState
from anywhere.lib.errors import AppError
from anywhere.operations import backlog
from services.alerting.live import alert_rules, volume_checks
from services.alerting.selectors.volume_observations import due_services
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


@shared_task(name="services.check_volumes", ignore_result=True, expires=55)
def check_volumes() -> None:
    """Queue the measurement of volumes on each cluster where one is due."""
    now = timezone.now()
    volume_checks.put_off_services_without_volumes(now)
    due = due_services(now).order_by().values_list("cluster__organization", "cluster").distinct()
    backlog.add(check_volumes_of, due, spread_seconds=50)


@shared_task(name="services.check_volumes_of", ignore_result=True)
def check_volumes_of(cluster: str) -> None:
    """Measure the due volumes on a cluster."""
    if row := Cluster.objects.filter(pk=cluster, state=ClusterState.REGISTERED).first():
        with suppress(AppError):  # the cluster's own alert says why; the services stay due
            volume_checks.check(row, timezone.now())
