"""Periodic Celery tasks for services."""

from __future__ import annotations

import logging
from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.core.actions import service_requests, stack_requests, undo_requests
from services.core.operations import retention
from services.core.operations.apply import late_success, stored_secrets
from services.core.operations.probing import problems
from services.core.operations.release import binding_copies
from services.core.selectors import bindings

logger = logging.getLogger(__name__)


@shared_task(name="services.finish_late", ignore_result=True, expires=30)
def finish_late() -> None:
    """Publish the addresses of services that became ready late, and continue the stacks and changes that waited.

    A service whose probe failed cannot be healthy before one passes, so those that are due are queued for it.
    """
    service_requests.request_deferred_changes()
    backlog.add(probe_again, problems.services_to_recheck())
    for service in late_success.unfinished_services():
        late_success.request_finish(service)
    for stack in late_success.unfinished_stacks():
        stack_requests.request_retry(stack, None)


@shared_task(name="services.probe_again")
def probe_again(service: str) -> None:
    """Probe a service whose last probe found a problem, or whose probe fails in the cluster."""
    problems.recheck(UUID(service))


@shared_task(name="services.refresh_bindings", ignore_result=True, expires=240)
def refresh_bindings() -> None:
    """Queue the clusters that may have copies of bindings."""
    backlog.add(refresh_bindings_of, bindings.clusters_with_copies(), spread_seconds=240)


@shared_task(name="services.refresh_bindings_of")
def refresh_bindings_of(cluster: str) -> None:
    """Bring a cluster's copies of bindings in other namespaces up to date."""
    binding_copies.update_all(UUID(cluster))


@shared_task(name="services.examine_releases", ignore_result=True, expires=30)
def examine_releases() -> None:
    """Queue the clusters with services that no operation has examined."""
    backlog.add(examine_releases_of, stored_secrets.clusters_to_examine(), spread_seconds=25)


@shared_task(name="services.examine_releases_of")
def examine_releases_of(cluster: str) -> None:
    """Find the secrets of a cluster's services that no operation has examined."""
    stored_secrets.examine_releases(UUID(cluster))


@shared_task(name="services.forget_old_history", ignore_result=True, expires=3000)
def delete_old_history() -> None:
    """Delete history that is older than the configured retention period."""
    found = retention.delete_old_history()
    if any(found.values()):
        logger.info("history.forgotten", extra=found)


@shared_task(name="services.expire_uninstalled", ignore_result=True, expires=240)
def expire_uninstalled() -> None:
    """End the time for restoring services that were uninstalled 14 days ago, and delete the data that waited."""
    undo_requests.expire(timezone.now())
