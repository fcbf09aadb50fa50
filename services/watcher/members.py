"""Follows the members of one workload with a `role`: which serve, which lead, and when writes stopped."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from anywhere.kubernetes.health.pods import is_on_lost_node
from anywhere.kubernetes.health.sentences import join_names
from anywhere.kubernetes.objects import Raw, is_running_and_ready, name_of, text_at, value_at
from services.core.rules.observing.roles import (
    FAILOVER,
    NO_LEADER,
    NO_WRITES,
    SWITCHOVER,
    UNEXPLAINED,
    Leader,
    WriteRule,
)
from services.watcher.heartbeats import Heartbeats

LONGEST_UNNOTICED = timedelta(minutes=2)  # no loss is dated back further


@dataclass(frozen=True)
class Outage:
    """Why a service takes no writes."""

    code: str
    reason: str
    remedy: str
    since: datetime


@dataclass(frozen=True)
class Takeover:
    """A change of leader; `how` is FAILOVER, SWITCHOVER or UNEXPLAINED."""

    title: str
    how: str


@dataclass(frozen=True)
class Absence:
    """Since when a member does not serve, and what a takeover from it would be."""

    since: datetime
    how: str
    is_node_lost: bool = False


@dataclass(frozen=True)
class Question:
    """Asks members for their role, in this order, until `count` lead. It stands until one of its fields changes."""

    leader: Leader
    count: int
    pods: frozenset[tuple[str, str]]  # name and uid
    after: str  # the last procedure, which may have moved the leader without a trace on any pod
    first: tuple[str, ...] = field(default=(), compare=False)


@dataclass
class MemberState:
    """The memory of one workload. `observe` appends to `takeovers` and `pauses`, and its caller empties them."""

    leaders: tuple[str, ...] = ()  # the last that were known
    joined: int = 0  # the most that have served: one that is still joining is not missed
    serving: dict[str, str] = field(default_factory=dict)  # their nodes, by name
    outage: Outage | None = None
    question: Question | None = None
    answer: tuple[Question, tuple[str, ...]] | None = None
    takeovers: list[Takeover] = field(default_factory=list)
    pauses: list[tuple[datetime, datetime]] = field(default_factory=list)  # times without writes that no verdict shows
    stalled_until: datetime | None = None  # after the loss of a node, unless the probe passes sooner
    is_probed: bool = False
    _left: dict[str, Absence] = field(default_factory=dict)  # leaders that went away and have no successor yet
    _claims: list[str] = field(default_factory=list)  # labelled, newest first: one on a lost node keeps its label

    def observe(
        self, role: WriteRule, wanted: int, pods: Sequence[Raw], nodes: Heartbeats, after: str, now: datetime
    ) -> None:
        """Update the memory from the workload's pods."""
        named = {name_of(pod): pod for pod in pods}
        serving = {name: node_of(pod) for name, pod in named.items() if _serves(pod, nodes)}
        gone = {name: _absence(named.get(name), nodes, now) for name in self.serving if name not in serving}
        was_serving, self.serving = len(self.serving), serving
        self._left = {name: gone[name] for name in self.leaders if name in gone} | self._left
        members = len(serving) + sum(is_lost(pod, nodes) for pod in pods)
        self.joined = min(max(self.joined, members), wanted, role.most or wanted)
        since = max((one.since for one in gone.values()), default=now)
        if role.pause_seconds and any(one.is_node_lost for one in gone.values()):
            self.stalled_until = since + timedelta(seconds=role.pause_seconds)
            self.pauses.append((since, min(now, self.stalled_until)))
        needed = role.needed(wanted, self.joined)
        is_back = was_serving < needed <= len(serving)
        if self.stalled_until and self.is_probed and is_back:  # the members have yet to find each other
            self.stalled_until = now + timedelta(seconds=role.pause_seconds)
        elif self.stalled_until and self.stalled_until <= now and needed <= len(serving):
            self.stalled_until = None
        found = None
        self.question = None
        if role.leader and wanted > 1:
            if not role.leader.label and len(serving) >= (needed if self.leaders else wanted):
                uids = frozenset((name, text_at(named[name], "metadata", "uid")) for name in serving)
                self.question = Question(role.leader, self._count(role.leader), uids, after, self.leaders)
            found = self._follow_leader(role.leader, named, nodes, now)
        if found is None and len(serving) < needed:
            reason = f"It does not accept writes: they need {needed} of its {wanted} {role.title} pods."
            found = Outage(NO_WRITES, reason, role.remedy, since)
        if found is None and self.stalled_until and now < self.stalled_until:
            reason = f"It does not accept writes for up to {role.pause_seconds} seconds after a node is lost or back."
            found = Outage(NO_WRITES, reason, "Wait: the other servers take over automatically.", since)
        if found and self.outage:
            found = Outage(found.code, found.reason, found.remedy, min(found.since, self.outage.since))
        if found and found.since < (self.outage.since if self.outage else now):
            self.pauses.append((found.since, now))
        self.outage = found

    def _count(self, leader: Leader) -> int:
        return max(1, self.joined // leader.per) if leader.per else 1

    def _follow_leader(
        self, leader: Leader, pods: Mapping[str, Raw], nodes: Heartbeats, now: datetime
    ) -> Outage | None:
        """Note a takeover, and return the outage if a leader is missing."""
        seen = self._labelled(leader, pods) if leader.label else self._answered()
        if seen is None:
            return self.outage if self.question and self.outage and self.outage.code == NO_LEADER else None
        if len(seen) < self._count(leader):
            for name in set(self.leaders) - set(seen):
                self._left.setdefault(name, self._demotion(leader, name, nodes, now))
            since = min((one.since for one in self._left.values()), default=now)
            reason = f"{'A part of its data' if leader.per else 'It'} has no {leader.name}."
            return Outage(NO_LEADER, reason, leader.remedy, since)
        former, new = sorted(set(self.leaders) - set(seen)), sorted(set(seen) - set(self.leaders))
        if former and new:
            left = [self._left.get(name) or self._demotion(leader, name, nodes, now) for name in former]
            how = next(how for how in (FAILOVER, UNEXPLAINED, SWITCHOVER) if any(one.how == how for one in left))
            self.takeovers.append(Takeover(f"{join_names(new)} took over from {join_names(former)}", how))
            if self.outage is None and how != SWITCHOVER:  # it was over before it could be seen
                self._note_pause(leader, min(one.since for one in left), nodes.knows(self.serving[new[0]]), now)
        self.leaders, self._left = seen, {}
        return None

    def _labelled(self, leader: Leader, pods: Mapping[str, Raw]) -> tuple[str, ...] | None:
        """Return the serving leaders; None when no pod has the label, as under an earlier version of the chart."""
        labels = {name: text_at(pod, "metadata", "labels", leader.label) for name, pod in pods.items()}
        if not any(labels.values()):
            return None
        labelled = sorted(name for name in labels if labels[name] == leader.name)
        self._claims = [name for name in labelled if name not in self._claims] + [
            name for name in self._claims if name in labelled
        ]
        return tuple(sorted([name for name in self._claims if name in self.serving][: self._count(leader)]))

    def _answered(self) -> tuple[str, ...] | None:
        """Return the serving leaders; None while the answer is due, and as long as no member has ever led."""
        if self.question is None:
            return tuple(name for name in self.leaders if name in self.serving) if self.leaders else None
        if self.answer is None or self.answer[0] != self.question:
            return None
        return self.answer[1] if self.leaders or len(self.answer[1]) >= self.question.count else None

    def _demotion(self, leader: Leader, name: str, nodes: Heartbeats, now: datetime) -> Absence:
        """Return the absence of a former leader whose pod still looks ready."""
        if lost_at := nodes.lost_at(self.serving.get(name, ""), now):
            return Absence(max(lost_at, now - LONGEST_UNNOTICED), FAILOVER, True)
        return Absence(now, UNEXPLAINED if leader.label else SWITCHOVER)

    def _note_pause(self, leader: Leader, since: datetime, has_heartbeats: bool, now: datetime) -> None:
        """Note a pause from what is known of it: a label shows its end, a heartbeat its start."""
        usual = timedelta(seconds=leader.pause_seconds)
        if not has_heartbeats:
            since = min(since, now - usual)
        self.pauses.append((since, now if leader.label else min(now, since + usual)))


def node_of(pod: Raw) -> str:
    """Return the name of a pod's node."""
    return text_at(pod, "spec", "nodeName")


def is_lost(pod: Raw, nodes: Heartbeats) -> bool:
    """Return whether a pod's node does not answer, whether or not Kubernetes has noticed."""
    return is_on_lost_node(pod) or (is_running_and_ready(pod) and node_of(pod) in nodes.silent)


def _serves(pod: Raw, nodes: Heartbeats) -> bool:
    is_stopping = value_at(pod, "metadata", "deletionTimestamp")
    return is_running_and_ready(pod) and not is_stopping and node_of(pod) not in nodes.silent


def _absence(pod: Raw | None, nodes: Heartbeats, now: datetime) -> Absence:
    if pod is None:
        return Absence(now, UNEXPLAINED)
    if is_lost(pod, nodes):
        return Absence(max(nodes.lost_at(node_of(pod), now) or now, now - LONGEST_UNNOTICED), FAILOVER, True)
    return Absence(now, SWITCHOVER if value_at(pod, "metadata", "deletionTimestamp") else FAILOVER)
