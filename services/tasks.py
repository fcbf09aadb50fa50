"""Periodic Celery tasks for services."""

from __future__ import annotations

import logging

from celery import current_app, shared_task
from django.utils import timezone

from anywhere.clusters.models import Cluster, ClusterState
from services.actions import consoles, forwards, stack_requests
from services.live import alert_rules
from services.models import ServiceState
from services.operations import binding_copies, late_success, retention

logger = logging.getLogger(__name__)
EVALUATE_TASK = "services.evaluate_alert_rules_of"


@shared_task(name="services.finish_late", ignore_result=True, expires=30)
def finish_late() -> None:
    """Publish the addresses of services that became ready late, and continue the stacks that waited for them."""
    for service in late_success.unfinished_services():
        late_success.request_finish(service)
    for stack in late_success.unfinished_stacks():
        stack_requests.request_retry(stack, None)


@shared_task(name="services.refresh_bindings", ignore_result=True, expires=240)
def refresh_bindings() -> None:
    """Bring the copies of bindings in other namespaces up to date."""
    binding_copies.update_all()


@shared_task(name="services.forget_old_history", ignore_result=True, expires=3000)
def delete_old_history() -> None:
    """Delete history that is older than the configured retention period."""
    found = retention.delete_old_history()
    if any(found.values()):
        logger.info("history.forgotten", extra=found)


@shared_task(name="services.evaluate_alert_rules", ignore_result=True, expires=25)
def evaluate_alert_rules() -> None:
    """Queue the evaluation of services' alert rules, one task per cluster, so that a slow one delays no other."""
    rows = Cluster.objects.filter(
        state=ClusterState.REGISTERED, is_practice=False, services__state=ServiceState.PRESENT
    )
    for id_ in rows.exclude(reachable=False).distinct().values_list("pk", flat=True):
        current_app.send_task(EVALUATE_TASK, [str(id_)], ignore_result=True, expires=25)


@shared_task(name=EVALUATE_TASK, ignore_result=True)
def evaluate_alert_rules_of(cluster: str) -> None:
    """Evaluate the alert rules of the services on a cluster."""
    if row := Cluster.objects.filter(pk=cluster, state=ClusterState.REGISTERED).defer("inventory").first():
        alert_rules.evaluate(row, timezone.now())


@shared_task(name="services.close_lost_consoles", ignore_result=True, expires=25)
def close_lost_consoles() -> None:
    """Close consoles whose portal process is gone; the command in the container has already ended."""
    consoles.close_lost()


@shared_task(name="services.end_unused_forwards", ignore_result=True, expires=55)
def end_unused_forwards() -> None:
    """End idle port forwards and record their traffic."""
    forwards.end_unused()
