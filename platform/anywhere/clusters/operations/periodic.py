"""Periodic tasks: renew tokens, refresh inventories, and clean up interrupted registrations.

Each row is claimed by a compare-and-swap of its due time, so that two workers never process the same row.
"""

from __future__ import annotations

import logging
import random
from datetime import datetime, timedelta
from uuid import UUID

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from anywhere.clusters.connection import PORTAL, UPLOADED, access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.clusters.operations import inventory
from anywhere.clusters.operations.establish import settle
from anywhere.clusters.rules import tokens
from anywhere.lib.errors import AppError
from anywhere.lib.times import parse_time
from anywhere.operations.models import ACTIVE, Operation

logger = logging.getLogger(__name__)
RETRY = timedelta(minutes=10)
JITTER_SECONDS = 30  # so that clusters that came due together, as after an outage, drift apart
FORGET_AFTER = timedelta(seconds=30)


def _due_credentials(now: datetime) -> QuerySet[Credential]:
    return Credential.objects.filter(purpose=PORTAL, renew_at__lte=now, cluster__state=ClusterState.REGISTERED)


def with_due_credential(now: datetime) -> list[tuple[UUID, UUID]]:
    """Return (organization, cluster) of the tokens to renew."""
    return list(_due_credentials(now).values_list("cluster__organization", "cluster"))


def renew_credential(cluster_id: UUID, now: datetime) -> bool:
    """Renew a cluster's token if it is due, and return whether that worked; a failure is retried after ten minutes."""
    due = _due_credentials(now).filter(cluster=cluster_id)
    credential = due.select_related("cluster").first()
    if credential is None:
        return False
    if not Credential.objects.filter(pk=credential.pk, renew_at=credential.renew_at).update(renew_at=now + RETRY):
        return False
    extra = {"cluster": str(credential.cluster_id)}
    try:
        with open_cluster(access_of(credential.cluster)) as gateways:
            token = gateways.kubernetes.token_request(
                credential.namespace, credential.service_account, tokens.LIFE_SECONDS
            )
    except AppError as error:
        logger.warning("credential.not_renewed", extra={**extra, "code": error.code})
        return False
    expires_at = parse_time(token.expires_at)
    with transaction.atomic():
        row = Credential.objects.select_for_update().filter(pk=credential.pk, renewed_at=credential.renewed_at).first()
        if row is None:  # replaced meanwhile
            return False
        row.secret = {"token": token.token}
        row.expires_at, row.renewed_at = expires_at, now
        row.renew_at = tokens.renewal_time(now, expires_at)
        row.save()
    logger.info("credential.renewed", extra=extra)
    return True


def _due_inventories(now: datetime) -> QuerySet[Cluster]:
    return Cluster.objects.filter(state=ClusterState.REGISTERED, inventory_due_at__lte=now).exclude(reachable=False)


def with_due_inventory(now: datetime) -> list[tuple[UUID, UUID]]:
    """Return (organization, cluster) of the inventories to read; the watcher handles unreachable clusters."""
    return list(_due_inventories(now).values_list("organization", "pk"))


def refresh_inventory(cluster_id: UUID, now: datetime | None = None) -> bool:
    """Read a cluster's inventory if it is due, and return whether that worked."""
    moment = now or timezone.now()
    due = _due_inventories(moment).filter(pk=cluster_id)
    cluster = due.first()
    seconds = inventory.EVERY_SECONDS - random.uniform(0, JITTER_SECONDS)  # noqa: S311 - no secret
    if cluster is None or not due.update(inventory_due_at=moment + timedelta(seconds=seconds)):
        return False
    try:
        with open_cluster(access_of(cluster)) as gateways:
            document = inventory.read(gateways.kubernetes, cluster.namespace)
    except AppError as error:
        logger.warning("inventory.not_read", extra={"cluster": str(cluster.pk), "code": error.code})
        return False
    inventory.save(cluster, document, now, seconds)
    return True


def finish_interrupted_registrations(now: datetime | None = None) -> int:
    """Clean up clusters left half registered or half removed with no active operation; return their number.

    Their uploaded credentials are deleted, and their state is corrected.
    """
    moment = now or timezone.now()
    active = Operation.objects.filter(subject_type="cluster", state__in=ACTIVE).values("subject_id")
    uploads = Credential.objects.filter(purpose=UPLOADED, created_at__lt=moment - FORGET_AFTER).values("cluster")
    half = Q(pk__in=uploads) | Q(state__in=[ClusterState.REGISTERING, ClusterState.REMOVING])
    rows = list(Cluster.objects.filter(half, created_at__lt=moment - FORGET_AFTER).exclude(pk__in=active))
    for cluster in rows:
        settle(cluster)
    return len(rows)
