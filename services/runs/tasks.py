"""Periodic tasks that keep the run history."""

from __future__ import annotations

import logging
import time
from functools import partial
from uuid import UUID

from celery import current_app, shared_task

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib.errors import AppError
from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.runs import selectors
from services.runs.operations import history, logs

logger = logging.getLogger(__name__)
RECORD_TASK = "runs.record"
CLUSTER_SECONDS = 60


@shared_task(name="runs.sweep", ignore_result=True, expires=15)
def sweep_runs() -> None:
    """Queue one task for each cluster with jobs, so that a slow one delays no other."""
    for organization, cluster in selectors.jobs().values_list("organization", "cluster").distinct():
        _enqueue(str(organization), str(cluster))


def _enqueue(organization: str, cluster: str) -> None:
    current_app.send_task(RECORD_TASK, [organization, cluster], ignore_result=True, expires=15)


@shared_task(name=RECORD_TASK, ignore_result=True)
def record_runs(organization: str, cluster: str) -> None:
    """Save the runs and logs of a cluster's jobs; in random order, since the time may not suffice for all."""
    again, ends = partial(_enqueue, organization, cluster), time.monotonic() + CLUSTER_SECONDS
    with shares.thread_of(OUTBOUND, UUID(organization), f"runs:{cluster}", again) as is_allowed:
        for service in selectors.jobs().filter(cluster=UUID(cluster)).prefetch_related("cluster").order_by("?"):
            if not is_allowed or time.monotonic() > ends:
                return
            try:
                with open_cluster(access_of(service.cluster)) as gateways:
                    history.update(gateways, service)
                    logs.save_all(gateways.kubernetes, service)
            except AppError as error:
                logger.info("runs.not_recorded", extra={"service": str(service.pk), "code": error.code})
