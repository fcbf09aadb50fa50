"""Shares the clusters among the watchers, by leases that expire by the database's clock.

A watcher renews one row for all its clusters. Each claim of a cluster raises its epoch, and every write checks that.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from datetime import timedelta
from uuid import UUID

from django.db import connection, transaction
from django.db.models import F, QuerySet
from django.db.models.functions import Now

from services.core.models import ClusterLease, WatcherLease
from services.watcher import records

Epochs = Mapping[UUID, int]  # by cluster


def register_clusters() -> None:
    """Create a free lease for each new cluster, and delete those of clusters that are no longer watched."""
    watched = records.watched_clusters().values_list("pk", flat=True)
    new = watched.exclude(pk__in=ClusterLease.objects.values("pk")).order_by("pk")
    ClusterLease.objects.bulk_create([ClusterLease(cluster=cluster) for cluster in new], ignore_conflicts=True)
    ClusterLease.objects.exclude(pk__in=watched).delete()


def renew(holder: str, seconds: float) -> None:
    """Start or extend a watcher's lease."""
    until = Now() + timedelta(seconds=seconds)
    if not WatcherLease.objects.filter(pk=holder).update(expires_at=until):
        WatcherLease.objects.filter(expires_at__lt=Now()).delete()
        WatcherLease.objects.create(pk=holder, expires_at=until)


def balance(holder: str, seconds: float, step: int) -> Epochs:
    """Claim or give up at most `step` clusters towards an equal share, and return those that the watcher holds."""
    latest = Now() + timedelta(seconds=2 * seconds)  # a later expiry was written before the clock was set back
    alive = WatcherLease.objects.filter(expires_at__range=(Now(), latest)).values("pk")
    own, free = ClusterLease.objects.filter(holder=holder), ClusterLease.objects.exclude(holder__in=alive)
    missing = math.ceil(ClusterLease.objects.count() / max(alive.count(), 1)) - own.count()
    if missing > 0 and free.exists():
        _assign(free, min(missing, step), holder)
    elif missing < 0 and not free.exists():  # no faster than the others take them
        _assign(own, min(-missing, step), "")
    return dict(own.values_list("pk", "epoch"))


def _assign(leases: QuerySet[ClusterLease], count: int, holder: str) -> None:
    with _short_transaction():
        chosen = list(leases.select_for_update(skip_locked=True).values_list("pk", flat=True)[:count])
        ClusterLease.objects.filter(pk__in=chosen).update(holder=holder, epoch=F("epoch") + 1)


def release(holder: str) -> None:
    """End a watcher's lease, so that others take its clusters at once."""
    WatcherLease.objects.filter(pk=holder).delete()


@contextmanager
def fence(holder: str, epochs: Epochs, clusters: Collection[UUID]) -> Iterator[set[UUID]]:
    """Open a transaction and yield those of the clusters that are still held; nobody takes them until it ends."""
    with _short_transaction():
        leases = ClusterLease.objects.filter(pk__in=clusters, holder=holder).select_for_update()
        yield {cluster for cluster, epoch in leases.values_list("pk", "epoch") if epochs.get(cluster) == epoch}


@contextmanager
def _short_transaction() -> Iterator[None]:
    """Open a transaction that the database ends if this process freezes: its locks would prevent a takeover."""
    with transaction.atomic():
        with connection.cursor() as cursor:
            cursor.execute("SET LOCAL idle_in_transaction_session_timeout = '15s'")
        yield
