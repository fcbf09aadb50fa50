"""The playbooks, the signs that call for them in live objects, and the limits on acting. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from anywhere.kubernetes.objects import Raw, kind_of, mappings_at, name_of, text_at, value_at
from anywhere.lib.times import parse_time

OFF, SUGGEST, ACT = "off", "suggest", "act"
BUDGETS = ((2, timedelta(hours=1), "an hour"), (5, timedelta(days=1), "a day"))
FAILED_FOR = timedelta(hours=1)  # time to read why it failed
SILENT_FOR = timedelta(seconds=30)  # beyond the pod's grace period
DELETING_FOR = timedelta(minutes=5)


@dataclass(frozen=True)
class Playbook:
    """One kind of trouble and its repair. Without `may_act`, only a person repairs it."""

    title: str
    repair: str
    default: str
    may_act: bool = True

    @property
    def modes(self) -> tuple[str, ...]:
        """Return the modes that it can be set to."""
        return (OFF, SUGGEST, ACT) if self.may_act else (OFF, SUGGEST)


PLAYBOOKS = {
    "deleted_objects": Playbook("Deleted objects", "Restore", ACT),
    "changed_fields": Playbook("Manual changes", "Revert", SUGGEST),
    "crash_loop": Playbook("Crashes after a change", "Roll back", SUGGEST),
    "failed_pods": Playbook("Evicted and failed pods", "Delete", ACT),
    "lost_node": Playbook("Pods on an unreachable node", "Replace", SUGGEST, may_act=False),
    "lost_member": Playbook("Members with a lost volume", "Rebuild", SUGGEST),
    "finalizers": Playbook("Stuck finalizers", "", SUGGEST, may_act=False),
}


@dataclass(frozen=True)
class LostMember:
    """A pod of a StatefulSet, with the uids of its claims by name. `node` is set when the pod is on a silent one."""

    workload: str
    pod: str
    uid: str
    claims: dict[str, str]
    node: str


@dataclass(frozen=True)
class Sign:
    """What a playbook has found. `key` tells it from others; its repair needs `pod`, `revision` or `difference`."""

    playbook: str
    key: str
    text: str
    pod: str = ""  # its uid is the key, except with `member`
    node: str = ""
    revision: int = 0
    difference: str = ""
    member: LostMember | None = None
    needs_person: bool = False

    @property
    def repair(self) -> str:
        """Return the verb of its repair; "" when the portal has none."""
        return PLAYBOOKS[self.playbook].repair if self.pod or self.revision or self.difference else ""


def signs_in(objects: Sequence[Raw], pods: Sequence[Raw], now: datetime) -> Iterator[Sign]:
    """Yield the signs in the objects of a release and in their pods."""
    for obj in (*objects, *pods):
        finalizers = value_at(obj, "metadata", "finalizers")
        if finalizers and is_older(text_at(obj, "metadata", "deletionTimestamp"), DELETING_FOR, now):
            text = f"{kind_of(obj)} {name_of(obj)} is deleted, but waits for the controller of {', '.join(finalizers)}."
            yield Sign("finalizers", text_at(obj, "metadata", "uid"), text)
    for pod in pods:
        uid, name, node = text_at(pod, "metadata", "uid"), name_of(pod), silent_node(pod, now)
        owners = {kind_of(owner) for owner in mappings_at(pod, "metadata", "ownerReferences")}
        if text_at(pod, "metadata", "deletionTimestamp"):
            if "StatefulSet" in owners and node:
                text = f"Pod {name} cannot be replaced, since the node {node} does not confirm that it has terminated."
                yield Sign("lost_node", uid, text, name, node)
        elif "ReplicaSet" in owners and text_at(pod, "status", "phase") == "Failed":
            changes = [text_at(one, "lastTransitionTime") for one in mappings_at(pod, "status", "conditions")]
            if is_older(max([text_at(pod, "metadata", "creationTimestamp"), *changes]), FAILED_FOR, now):
                yield Sign("failed_pods", uid, f"Pod {name} failed more than an hour ago, and was replaced.", name)


def silent_node(pod: Raw, now: datetime) -> str:
    """Return the node that does not confirm the end of a deleted pod; else ""."""
    is_overdue = is_older(text_at(pod, "metadata", "deletionTimestamp"), SILENT_FOR, now)
    return text_at(pod, "spec", "nodeName") if is_overdue and not value_at(pod, "metadata", "finalizers") else ""


def is_older(time: str, age: timedelta, now: datetime) -> bool:
    """Return whether a timestamp is set, and older than this."""
    at = parse_time(time)
    return at is not None and now - at > age


def spent_budget(repairs: Sequence[datetime], now: datetime) -> str:
    """Return why a service with repairs at these times gets no other now; "" when it may."""
    for most, period, words in BUDGETS:
        if sum(now - at < period for at in repairs) >= most:
            return f"Healing is paused: it has had {most} repairs within {words}."
    return ""


def outbreak(sick: int, services: int) -> str:
    """Return why nothing is repaired when this many services of a cluster became unhealthy together; else ""."""
    is_many = sick >= 3 and sick * 10 > services
    return f"Healing is paused: {sick} services became unhealthy together, so check the cluster." if is_many else ""
