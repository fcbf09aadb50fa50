"""Computes a service's health updates from the cached objects of its cluster."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from anywhere.kubernetes.health import DEGRADED, FAILED, HEALTHY, PROGRESSING, SUSPENDED, UNKNOWN, Health
from anywhere.kubernetes.health.pods import just_restarted
from anywhere.kubernetes.kinds import POD_KINDS
from anywhere.kubernetes.release_health import objects_seen, service_health
from anywhere.lib import redact
from services.core.rules.network import connection
from services.core.rules.observing import probes
from services.core.rules.procedures import suspension
from services.core.rules.providers.causes import INSTALL_FAILED
from services.watcher.crash_logs import CrashLogs
from services.watcher.heartbeats import Heartbeats
from services.watcher.maintenance import Maintenance, is_at_rest
from services.watcher.object_cache import CachedObjects, ObjectCache, WatchedService
from services.watcher.sources import RELEASE
from services.watcher.writability import Writability

REASON_LENGTH = 500


@dataclass
class ShownHealth:
    """The health of a service as stored in the database; `digest` is the digest of its objects.

    The last three fields are what the watcher remembers between evaluations.
    """

    verdict: str
    code: str
    reason: str
    since: datetime | None
    digest: str = ""
    writability: Writability | None = None  # of a service with roles
    logs: CrashLogs | None = None  # while it is not healthy
    maintenance: Maintenance | None = None


@dataclass
class HealthUpdate:
    """A change of a service's health that has to be written to the database."""

    service: UUID
    verdict: str
    code: str
    reason: str
    since: datetime
    at: datetime
    verdict_changed: bool
    objects: Mapping[str, Any] | None = None  # None: unchanged
    fix: Mapping[str, str] | None = None

    @property
    def is_urgent(self) -> bool:
        """Return whether open pages should show it at once: the verdict has changed, and not to healthy."""
        return self.verdict_changed and self.verdict != "healthy"


def evaluate(
    cache: ObjectCache,
    service: UUID,
    shown: ShownHealth,
    now: datetime,
    zones: Mapping[str, str],
    forbidden: frozenset[str],
    nodes: Heartbeats | None = None,
) -> HealthUpdate | None:
    """Return the change in a service's health, or None; `forbidden` are the kinds the credential may not list."""
    health, objects = _observe(cache, service, shown, now, zones, forbidden, nodes or Heartbeats())
    return compare(service, shown, probes.with_problem(health, *cache.services[service].probed), objects, now)


def compare(
    service: UUID, shown: ShownHealth, health: Health, objects: Mapping[str, Any] | None, now: datetime
) -> HealthUpdate | None:
    """Return the update if `health` differs from `shown`, else None; `shown` is updated in place."""
    reason = redact.text(health.reason, limit=REASON_LENGTH)
    digest = shown.digest if objects is None else _digest(objects)
    changed = (health.verdict, health.code, reason) != (shown.verdict, shown.code, shown.reason)
    moved = objects is not None and digest != shown.digest
    if not changed and not moved and shown.since is not None:
        return None
    verdict_changed = health.verdict != shown.verdict or shown.since is None
    since = (health.since if health.since and health.since < now else now) if verdict_changed else shown.since
    assert since is not None
    shown.verdict, shown.code, shown.reason = health.verdict, health.code, reason
    shown.since, shown.digest = since, digest
    return HealthUpdate(
        service,
        health.verdict,
        health.code,
        reason,
        since,
        now,
        verdict_changed,
        objects if moved else None,
        health.fix,
    )


def _digest(objects: Mapping[str, Any]) -> str:
    return hashlib.blake2b(json.dumps(objects, sort_keys=True, default=str).encode(), digest_size=12).hexdigest()


def failed_install(wanted: WatchedService) -> Health | None:
    """Return the health of a service whose install failed before anything was installed; None for other services."""
    if wanted.applied or not wanted.failure:
        return None
    return Health(FAILED, "release.install_failed", f"{INSTALL_FAILED}: {wanted.failure}")


def _observe(
    cache: ObjectCache,
    service: UUID,
    shown: ShownHealth,
    now: datetime,
    zones: Mapping[str, str],
    forbidden: frozenset[str],
    nodes: Heartbeats,
) -> tuple[Health, Mapping[str, Any] | None]:
    newest = cache.newest(service)
    if newest is None:
        shown.writability = shown.logs = None
        if cache.services[service].applied and RELEASE not in forbidden:
            return Health(FAILED, "release.missing", "The cluster has no release of this service."), None
        pending = Health(UNKNOWN, "release.not_installed", "Nothing is installed yet.")
        return failed_install(cache.services[service]) or pending, None
    if service not in cache.manifests:
        return Health(shown.verdict, shown.code, shown.reason), None
    found = cache.objects_of(service)
    if any(suspension.is_stopped(obj) for obj in found.objects):
        shown.writability = shown.logs = shown.maintenance = None
        return _suspended(suspension.running(found.pods)), _objects(found, now, zones)
    status = newest[1]
    is_applied = not status.startswith("pending") and status != "uninstalling"
    unseen = {"Job", "Pod", *forbidden}  # Jobs and Pods may end and be deleted
    missing = [{"kind": r.kind, "name": r.name} for r in found.missing if is_applied and r.kind not in unseen]
    maintenance = shown.maintenance or Maintenance()
    is_progressing = shown.verdict == PROGRESSING
    progressing_since = max(shown.since, maintenance.seen_at or shown.since) if is_progressing and shown.since else None
    health = service_health(
        found.objects, found.pods, found.claims, found.events, now,
        missing=missing, progressing_since=progressing_since,
    )  # fmt: skip
    health = maintenance.judge(health, found, now, lacks_failover=cache.services[service].lacks_failover)
    shown.maintenance = None if is_at_rest(health, found) else maintenance
    was_crashing = shown.verdict in (FAILED, DEGRADED) and shown.code.startswith("container.")
    if was_crashing and health.verdict == PROGRESSING and any(just_restarted(pod, now) for pod in found.pods):
        health = Health(shown.verdict, shown.code, shown.reason)  # until it stays up; else restarts look like starts
    if found.shrunk and status == "deployed" and health.verdict in (HEALTHY, SUSPENDED):
        reference, replicas = found.shrunk[0]
        reason = (
            f"{reference.kind} {reference.name} was scaled from {reference.replicas} to {replicas} outside the portal."
        )
        health = Health(FAILED if health.code == "workload.no_replicas" else DEGRADED, "workload.scaled_down", reason)
    has_pods = found.pods or any(obj["kind"] in POD_KINDS for obj in found.objects)
    if health == Health(HEALTHY) and not missing and not has_pods:
        health = _health_without_workloads(is_applied)
    objects = _objects(found, now, zones)
    shown.logs = None if health.verdict == HEALTHY else shown.logs or CrashLogs()
    if shown.logs:
        health = shown.logs.judge(health, found.pods)
        objects |= {"full": shown.logs.claims} if shown.logs.claims else {}
    wanted = cache.services[service]
    if wanted.roles and status != "uninstalling":
        shown.writability = shown.writability or Writability(has_served=shown.verdict in (HEALTHY, DEGRADED))
        health = shown.writability.judge(
            health, shown.code if shown.verdict == FAILED else "", wanted, found, nodes, now
        )
        objects |= shown.writability.facts()
    else:
        shown.writability = None
    return health, objects


def _suspended(pods: list[str]) -> Health:
    rest = f" Still running: {', '.join(sorted(pods)[:3])}." if pods else ""
    return Health(SUSPENDED, suspension.HEALTH_CODE, f"It is suspended; its data is retained.{rest}")


def _health_without_workloads(is_applied: bool) -> Health:
    if not is_applied:
        return Health(PROGRESSING, "release.pending", "Helm is applying the objects.")
    return Health(HEALTHY, "", "It has no workload of its own; its objects are in the cluster.")


def _objects(found: CachedObjects, now: datetime, zones: Mapping[str, str]) -> dict[str, Any]:
    shown = objects_seen(found.objects, found.pods, found.claims, found.events, now, zones=zones)
    shown["others"] += [{"kind": reference.kind, "name": reference.name} for reference in found.others]
    shown["addresses"] = connection.addresses(found.objects)
    return shown
