"""Periodic tasks that keep the run history."""

from __future__ import annotations

import logging
import time
from uuid import UUID

from celery import shared_task

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib.errors import AppError
from anywhere.operations import backlog
from services.runs import selectors
from services.runs.operations import history, logs

logger = logging.getLogger(__name__)
CLUSTER_SECONDS = 60


@shared_task(name="runs.sweep", ignore_result=True, expires=15)
def sweep_runs() -> None:
    """Queue one task for each cluster with jobs, so that a slow one delays no other."""
    backlog.add(record_runs, selectors.recorded().values_list("organization", "cluster").distinct(), spread_seconds=10)


@shared_task(name="runs.record")
def record_runs(cluster: str) -> None:
    """Save the runs and logs of a cluster's jobs; in random order, since the time may not suffice for all."""
    ends = time.monotonic() + CLUSTER_SECONDS
    for service in selectors.recorded().filter(cluster=UUID(cluster)).prefetch_related("cluster").order_by("?"):
        if time.monotonic() > ends:
            return
        try:
            with open_cluster(access_of(service.cluster)) as gateways:
                history.update(gateways, service)
                logs.save_all(gateways.kubernetes, service)
        except AppError as error:
            logger.info("runs.not_recorded", extra={"service": str(service.pk), "code": error.code})
