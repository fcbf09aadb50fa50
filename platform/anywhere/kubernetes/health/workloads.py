"""Health of Deployment, StatefulSet, DaemonSet and ReplicaSet, based on their own status."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from anywhere.kubernetes.health.sentences import plural, sentence
from anywhere.kubernetes.health.verdicts import DEGRADED, FAILED, HEALTHY, PROGRESSING, SUSPENDED, Health
from anywhere.kubernetes.objects import (
    Raw,
    condition,
    has_unobserved_changes,
    is_condition_true,
    number_at,
    text_at,
    value_at,
)
from anywhere.lib.times import parse_time

SLEEP_ANNOTATION = "anywhere/sleep"  # on a Deployment that is scaled to zero when idle and woken by a request
ASLEEP = "workload.asleep"


@dataclass(frozen=True)
class ReplicaCounts:
    """A workload's numbers of ready and desired pods."""

    ready: int
    desired: int


def counts(obj: Raw) -> ReplicaCounts:
    """Return the counts of any of the four kinds."""
    if text_at(obj, "kind") == "DaemonSet":
        return ReplicaCounts(
            number_at(obj, "status", "numberReady"), number_at(obj, "status", "desiredNumberScheduled")
        )
    return ReplicaCounts(number_at(obj, "status", "readyReplicas"), number_at(obj, "spec", "replicas", default=1))


def _failed_or_degraded(seen: ReplicaCounts) -> str:
    return FAILED if seen.ready == 0 else DEGRADED


def _progressing(seen: ReplicaCounts, why: str, code: str = "workload.progressing") -> Health:
    return Health(PROGRESSING, code, f"{seen.ready} of {plural(seen.desired, 'pod')} ready: {why}.")


def _awaited(seen: ReplicaCounts) -> str:
    if seen.ready >= seen.desired:
        return "waiting for it to stay ready" if seen.desired == 1 else "waiting for them to stay ready"
    if seen.ready:
        return "waiting for the others"
    return "waiting for it" if seen.desired == 1 else "waiting for them"


def _scaled_to_zero(obj: Raw) -> Health:
    left = number_at(obj, "status", "replicas")
    if left:
        return Health(PROGRESSING, "workload.scaling_down", f"{plural(left, 'pod')} still to stop.")
    return Health(SUSPENDED, "workload.no_replicas", "It is scaled to 0.")


def deployment(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a Deployment."""
    seen = counts(obj)
    if value_at(obj, "spec", "paused") is True:
        return Health(SUSPENDED, "workload.paused", "The rollout is paused.")
    if seen.desired == 0 and value_at(obj, "metadata", "annotations", SLEEP_ANNOTATION) is not None:
        return Health(HEALTHY, ASLEEP, "It sleeps until the next request.")
    if has_unobserved_changes(obj):
        return _progressing(seen, "the cluster has not observed the change yet", "workload.not_observed")
    if seen.desired == 0:
        return _scaled_to_zero(obj)
    stuck = condition(obj, "Progressing")
    if stuck.get("reason") == "ProgressDeadlineExceeded":
        since = parse_time(stuck.get("lastUpdateTime"))
        why = "The rollout made no progress within its deadline."
        return Health(_failed_or_degraded(seen), "workload.deadline_exceeded", why, since)
    if is_condition_true(obj, "ReplicaFailure"):
        return Health(
            _failed_or_degraded(seen),
            "workload.cannot_create_pods",
            sentence(text_at(condition(obj, "ReplicaFailure"), "message")),
        )
    updated, total = number_at(obj, "status", "updatedReplicas"), number_at(obj, "status", "replicas")
    if updated < seen.desired:
        return _progressing(seen, f"{updated} of them on the new version")
    if total > updated:
        return _progressing(seen, f"{plural(total - updated, 'old pod')} still to stop")
    if number_at(obj, "status", "availableReplicas") < seen.desired or seen.ready < seen.desired:
        return _progressing(seen, _awaited(seen))
    return Health(HEALTHY)


def stateful_set(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a StatefulSet."""
    seen = counts(obj)
    if number_at(obj, "status", "observedGeneration") == 0 or has_unobserved_changes(obj):
        return _progressing(seen, "the cluster has not observed the change yet", "workload.not_observed")
    if seen.desired == 0:
        return _scaled_to_zero(obj)
    if seen.ready < seen.desired:
        return _progressing(seen, _awaited(seen))
    if number_at(obj, "status", "replicas") > seen.desired:
        more = plural(number_at(obj, "status", "replicas") - seen.desired, "pod")
        return _progressing(seen, f"{more} more than desired still to stop")
    if text_at(obj, "spec", "updateStrategy", "type") == "OnDelete":
        return Health(HEALTHY)
    updated = number_at(obj, "status", "updatedReplicas")
    partition = number_at(obj, "spec", "updateStrategy", "rollingUpdate", "partition")
    if partition:
        if updated < seen.desired - partition:
            return _progressing(seen, f"{updated} of {seen.desired - partition} on the new version")
        return Health(HEALTHY)
    if text_at(obj, "status", "updateRevision") != text_at(obj, "status", "currentRevision"):
        return _progressing(seen, f"{updated} of them on the new version")
    return Health(HEALTHY)


def daemon_set(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a DaemonSet."""
    seen = counts(obj)
    if number_at(obj, "status", "observedGeneration") == 0 or has_unobserved_changes(obj):
        return _progressing(seen, "the cluster has not observed the change yet", "workload.not_observed")
    on_delete = text_at(obj, "spec", "updateStrategy", "type") == "OnDelete"
    if not on_delete and number_at(obj, "status", "updatedNumberScheduled") < seen.desired:
        return _progressing(seen, f"{number_at(obj, 'status', 'updatedNumberScheduled')} of them on the new version")
    if number_at(obj, "status", "numberAvailable") < seen.desired or seen.ready < seen.desired:
        return _progressing(seen, _awaited(seen))
    return Health(HEALTHY)


def replica_set(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a ReplicaSet."""
    seen = counts(obj)
    if has_unobserved_changes(obj):
        return _progressing(seen, "the cluster has not observed the change yet", "workload.not_observed")
    if seen.desired == 0:
        return Health(SUSPENDED, "workload.no_replicas", "It is scaled to 0.")
    if is_condition_true(obj, "ReplicaFailure"):
        return Health(
            _failed_or_degraded(seen),
            "workload.cannot_create_pods",
            sentence(text_at(condition(obj, "ReplicaFailure"), "message")),
        )
    if number_at(obj, "status", "availableReplicas") < seen.desired:
        return _progressing(seen, _awaited(seen))
    return Health(HEALTHY)
