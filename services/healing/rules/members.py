"""Finds the pods of StatefulSets whose disk or node is gone, and says whether the others can rebuild them. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from anywhere.kubernetes.health.scheduling import VOLUME_ELSEWHERE
from anywhere.kubernetes.objects import Raw, is_condition_true, mappings_at, name_of, number_at, text_at
from catalog.rules.values import holds
from services.core.rules.procedures.commands import workloads
from services.healing.rules.playbooks import LostMember, Sign, is_older, silent_node

GONE_FOR = timedelta(minutes=10)  # time for a disk to be attached again, or for a node to be added beside it
NO_COPIES = "It cannot be rebuilt, since its data is not replicated with these values: restore a backup."
_MISSING = re.compile(r"does not exist|\.NotFound|code = NotFound")


@dataclass(frozen=True)
class MemberFacts:
    """The live objects around a release's StatefulSets, and the nodes of its volumes that the cluster no longer has."""

    pods: Sequence[Raw]
    claims: Sequence[Raw]
    events: Sequence[Raw]
    deleted_nodes: Collection[str]
    now: datetime


@dataclass(frozen=True)
class _Loss:
    text: str
    is_certain: bool


def declared(definition: Mapping[str, Any], values: Mapping[str, Any], release: str) -> dict[str, Mapping[str, Any]]:
    """Return the first entry of `rebuild` that applies, by the name of its workload."""
    names = {one.component: one.name for one in workloads(definition, release)}
    entries: dict[str, Mapping[str, Any]] = {}
    for entry in definition.get("rebuild") or []:
        if holds(entry, values):
            entries.setdefault(names[entry["component"]], entry)
    return entries


def pod_names(stateful_set: Raw) -> tuple[str, ...]:
    """Return the names of the pods that a StatefulSet should have."""
    first, size = number_at(stateful_set, "spec", "ordinals", "start"), number_at(stateful_set, "spec", "replicas")
    return tuple(f"{name_of(stateful_set)}-{number}" for number in range(first, first + size))


def node_of(claim: Raw) -> str:
    """Return the node that a claim's volume was made for; "" when it is not known."""
    return text_at(claim, "metadata", "annotations", "volume.kubernetes.io/selected-node")


def is_working(pod: Raw) -> bool:
    """Return whether a pod is ready and stays."""
    return is_condition_true(pod, "Ready") and not text_at(pod, "metadata", "deletionTimestamp")


def signs_of(stateful_set: Raw, facts: MemberFacts, *, has_copies: bool) -> Iterator[Sign]:
    """Yield a sign for each lost member. It has a repair only with copies, and while all other members are ready."""
    names = pod_names(stateful_set)
    working = {name_of(pod) for pod in facts.pods if is_working(pod)}
    templates = [name_of(one) for one in mappings_at(stateful_set, "spec", "volumeClaimTemplates")]
    for pod in facts.pods:
        name = name_of(pod)
        claims = [one for one in facts.claims if name_of(one) in {f"{template}-{name}" for template in templates}]
        if name not in names or name in working or not claims or not (loss := _loss(pod, claims, facts)):
            continue
        if not has_copies or len(names) == 1:
            if loss.is_certain:
                yield Sign("lost_member", f"{name} alone", f"{loss.text} {NO_COPIES}")
        elif away := [other for other in names if other != name and other not in working]:
            text = f"{loss.text} It is rebuilt only while all others are ready, and {away[0]} is not."
            yield Sign("lost_member", f"{name} waits", text)
        else:
            uids = {name_of(one): text_at(one, "metadata", "uid") for one in claims}
            node = silent_node(pod, facts.now)
            member = LostMember(name_of(stateful_set), name, text_at(pod, "metadata", "uid"), uids, node)
            text = f"{loss.text} {'It' if loss.is_certain else 'If that lasts, it'} can be rebuilt from the others."
            yield Sign("lost_member", name, text, name, node, member=member, needs_person=not loss.is_certain)


def _loss(pod: Raw, claims: Sequence[Raw], facts: MemberFacts) -> _Loss | None:
    name = name_of(pod)
    if text_at(pod, "metadata", "deletionTimestamp"):
        node = silent_node(pod, facts.now)
        return _Loss(f"{name} is on the unreachable node {node}.", False) if node else None
    if any(text_at(one, "status", "phase") == "Lost" for one in claims):
        return _Loss(f"The volume of {name} is gone.", True)
    if text_at(pod, "status", "phase") != "Pending":
        return None
    has_waited = is_older(text_at(pod, "metadata", "creationTimestamp"), GONE_FOR, facts.now)
    if any(VOLUME_ELSEWHERE.search(text_at(one, "message")) for one in mappings_at(pod, "status", "conditions")):
        is_deleted = any(node_of(one) in facts.deleted_nodes for one in claims)  # else it may be full or drained
        return _Loss(f"No available node reaches the volume of {name}.", has_waited and is_deleted)
    if _misses_disk(pod, claims, facts.events):
        return _Loss(f"The disk of {name} is not found.", has_waited)
    return None


def _misses_disk(pod: Raw, claims: Sequence[Raw], events: Sequence[Raw]) -> bool:
    if is_condition_true(pod, "PodReadyToStartContainers"):  # its volumes were mounted after the events
        return False
    messages = [
        text_at(event, "message")
        for event in events
        if text_at(event, "involvedObject", "uid") == text_at(pod, "metadata", "uid")
        and text_at(event, "reason") in ("FailedMount", "FailedAttachVolume")
    ]
    volumes = [f'volume "{text_at(one, "spec", "volumeName")}"' for one in claims]
    return any(volume in message and _MISSING.search(message) for message in messages for volume in volumes)
