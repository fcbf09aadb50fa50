"""Records the usage of services, opening a new span whenever it changes, and deletes old usage."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, NamedTuple
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.db.models import Q

from anywhere.accounts.models import Organization
from anywhere.clusters.models import ClusterState
from anywhere.lib import quantities
from anywhere.lib.locks import try_lock_until_commit
from services.core.models import ReleaseState, Service, ServiceState
from services.core.operations.retention import delete_in_batches
from services.core.selectors.kept_volumes import unused_volumes
from services.metering.models import UsageSpan

LOCK = "metering.record"  # two recorders at once would both open spans
SHARDS = 16
FREE_TRIAL = timedelta(days=1)  # a scratch service of `verify` that is kept for longer becomes an ordinary service


class CurrentUsage(NamedTuple):
    """The plan and resources that a service uses now."""

    organization: UUID
    package: UUID
    is_installed: bool
    plan: str
    cpu: float
    memory: int
    storage: int
    first_installed_at: datetime | None


def shards() -> dict[UUID, list[UUID]]:
    """Return the organizations by the id of their shard; each shard is recorded in a transaction of its own."""
    by_shard: dict[UUID, list[UUID]] = {}
    for pk in Organization.objects.values_list("pk", flat=True):
        by_shard.setdefault(UUID(int=pk.int % SHARDS), []).append(pk)
    return by_shard


def record(now: datetime, shard: UUID | None = None) -> int:
    """Update the open spans, of one shard or all, to match current usage; return the number closed or opened."""
    scope = Q(organization__in=shards().get(shard, [])) if shard else Q()
    kept_trials = Service.objects.filter(scope, is_trial=True, created_at__lte=now - FREE_TRIAL)
    kept_trials.filter(state=ServiceState.PRESENT).update(is_trial=False)
    with transaction.atomic():
        if not try_lock_until_commit(f"{LOCK}:{shard}"):
            return 0
        taken = _current_usage(scope, now)
        ended = []
        spans = UsageSpan.objects.filter(scope, end=None).values_list("pk", "service", *CurrentUsage._fields)
        for pk, service, *usage in spans:
            if taken.get(service) == CurrentUsage(*usage):
                del taken[service]
            else:
                ended.append(pk)
        UsageSpan.objects.filter(pk__in=ended).update(end=now)
        fresh = [UsageSpan(service_id=service, start=now, **_columns(one)) for service, one in taken.items()]
        UsageSpan.objects.bulk_create(fresh, batch_size=1000)
        return len(ended) + len(fresh)


def delete_old_usage(now: datetime) -> int:
    """Delete spans that ended before the retention period and return their number; 0 days keeps everything."""
    if not settings.KEEP_USAGE_DAYS:
        return 0
    return sum(delete_in_batches(UsageSpan.objects.filter(end__lt=now - timedelta(days=settings.KEEP_USAGE_DAYS))))


def _columns(one: CurrentUsage) -> dict[str, Any]:
    found = one._asdict()
    return {"organization_id": found.pop("organization"), "package_id": found.pop("package"), **found}


def _current_usage(scope: Q, now: datetime) -> dict[UUID, CurrentUsage]:
    """Return the current usage of each installed service, and of each uninstalled service with kept volumes."""
    is_installed = ~Q(release=ReleaseState.NONE) | Q(applied_generation__gt=0)
    rows = Service.objects.filter(scope, is_installed, state=ServiceState.PRESENT)
    rows = rows.exclude(is_trial=True)
    found = {
        key: CurrentUsage(organization, package, True, plan, *_amounts(requested or {}), first_install)
        for key, organization, package, plan, requested, first_install in rows.values_list(
            "pk", "organization_id", "package_id", "plan", "objects_seen__requested", "first_install__at"
        )
    }
    # Volumes on a removed cluster are not metered, because nobody can delete them through the portal.
    there = unused_volumes().filter(scope).exclude(cluster__state=ClusterState.REMOVED)
    there = there.exclude(service__is_trial=True, service__created_at__gt=now - FREE_TRIAL)
    there = there.exclude(service__state=ServiceState.SCRATCH)
    kept = there.values_list(
        "service_id", "organization_id", "service__package_id", "size", "service__first_install__at"
    )
    for key, organization, package, size, first_install in kept.order_by():
        row = found.get(key, CurrentUsage(organization, package, False, "", 0.0, 0, 0, first_install))
        found[key] = row._replace(storage=row.storage + _bytes(size))
    return found


def _amounts(requested: Mapping[str, float]) -> tuple[float, int, int]:
    return float(requested.get("cpu", 0)), int(requested.get("memory", 0)), int(requested.get("storage", 0))


def _bytes(size: str) -> int:
    try:
        return int(quantities.number(size or 0))
    except ValueError:
        return 0
