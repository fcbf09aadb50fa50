"""Tells a drained node from a fault: a pod that waits for its node while others of its workload serve is no problem.

Nodes are not watched, since a credential for one namespace cannot. A drain shows on the pods: as their eviction, and in
the scheduler's message about the cordoned node. The eviction is remembered, since the node may be deleted and replaced.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from anywhere.kubernetes.health import DEGRADED, FAILED, HEALTHY, PROGRESSING, Cause, Health
from anywhere.kubernetes.health.scheduling import CORDONED, MAINTENANCE, MAINTENANCE_SECONDS
from anywhere.kubernetes.health.workloads import counts
from anywhere.kubernetes.objects import Raw, condition, elapsed, name_of, text_at
from anywhere.kubernetes.release_health.causes import all_causes
from anywhere.kubernetes.release_health.workload_pods import controller_of, group_by_workload
from anywhere.lib.times import parse_time
from services.watcher.object_cache import CachedObjects

EVICTED = "EvictionByEvictionAPI"  # the reason of the condition DisruptionTarget
# The starts of codes. A new node takes pods before its storage and network plugins run.
AFTER_EVICTION = (
    "placement.", "capacity.", "storage.in_use_elsewhere", "storage.attach_failed", "storage.mount_failed",
    "pod.no_sandbox",
)  # fmt: skip


@dataclass
class Maintenance:
    """The memory of one service, from an eviction or a problem until it is healthy."""

    nodes: dict[tuple[str, str], str] = field(default_factory=dict)  # by workload, the node of its last eviction
    seen_at: datetime | None = None  # the time until then is not held against the pods' start

    def judge(self, health: Health, found: CachedObjects, now: datetime, *, lacks_failover: bool) -> Health:
        """Return the health with the maintenance as its reason, if that explains it."""
        if evicted := [pod for pod in found.pods if is_evicted(pod)]:
            self.nodes |= {controller_of(pod): text_at(pod, "spec", "nodeName") for pod in evicted}
            times = (parse_time(condition(pod, "DisruptionTarget").get("lastTransitionTime")) for pod in evicted)
            self.seen_at = max(filter(None, (self.seen_at, *times)), default=None)
        if health.verdict not in (PROGRESSING, DEGRADED, FAILED) or health.cause is None:
            return health
        pods = {name_of(pod): pod for pod in found.pods}
        if not self._explains(health.cause, pods):
            return health
        waiting = pods[health.cause.name]
        node = self.nodes.get(controller_of(waiting))
        text = f"{f'Node {node}' if node else 'A node'} is in maintenance"
        causes = all_causes(found.objects, found.pods, found.events, found.claims, now)
        problems = [one for one in causes if one.code != "container.not_ready"]
        groups, _ = group_by_workload(found.objects, found.pods)
        covered = {
            name_of(pod) for one in groups if counts(one.workload).ready and not lacks_failover for pod in one.pods
        }
        if all(self._explains(one, pods) and one.name in covered and _is_new(pods[one.name], now) for one in problems):
            self.seen_at = now
            return Health(PROGRESSING, MAINTENANCE, f"{text}: {name_of(waiting)} waits while the other pods serve.")
        return replace(health, reason=f"{text}. {health.reason}")

    def _explains(self, cause: Cause, pods: Mapping[str, Raw]) -> bool:
        if cause.kind != "Pod" or cause.name not in pods:
            return False
        if controller_of(pods[cause.name]) in self.nodes:
            return cause.code.startswith(AFTER_EVICTION)
        return cause.code.startswith("placement.") and CORDONED in cause.message


def is_evicted(pod: Raw) -> bool:
    """Return whether a pod is stopping because of a drain."""
    is_stopping = bool(text_at(pod, "metadata", "deletionTimestamp"))
    return is_stopping and condition(pod, "DisruptionTarget").get("reason") == EVICTED


def is_at_rest(health: Health, found: CachedObjects) -> bool:
    """Return whether there is nothing to remember; an evicted pod stays ready for a moment."""
    return health.verdict == HEALTHY and not any(map(is_evicted, found.pods))


def _is_new(pod: Raw, now: datetime) -> bool:
    return elapsed(now, parse_time(text_at(pod, "metadata", "creationTimestamp"))) < MAINTENANCE_SECONDS
