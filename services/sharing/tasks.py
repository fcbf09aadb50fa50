"""Periodic work of shares."""

from __future__ import annotations

import logging
import time

from celery import shared_task

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import ClusterShare
from anywhere.lib.errors import AppError
from services.sharing.operations.handlers import apply_limits, own_namespace

logger = logging.getLogger(__name__)
BUDGET_SECONDS = 30.0


@shared_task(name="sharing.reapply_limits", ignore_result=True, expires=60)
def reapply_limits() -> None:
    """Apply quotas and network policies again: the addresses of a managed API server change."""
    shares = ClusterShare.objects.filter(is_ready=True, is_ending=False, host__reachable=True)
    ends = time.monotonic() + BUDGET_SECONDS
    for pk in shares.order_by("?").values_list("pk", flat=True):
        if time.monotonic() < ends and (share := shares.filter(pk=pk).first()):
            try:
                with open_cluster(access_of(share.host)) as gateways:
                    if own_namespace(gateways.kubernetes, share):
                        apply_limits(gateways.kubernetes, share)
            except AppError as error:
                logger.warning("share.not_applied", extra={"share": str(pk), "code": error.code})
