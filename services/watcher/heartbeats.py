"""Notices a lost node by its Lease, before Kubernetes does, and knows about when it was lost.

A kubelet renews its Lease four times in the Lease's duration, so every 10 seconds. Kubernetes marks the node's pods
only after 40 to 50 seconds without one. Times are those of arrival, so no two clocks are compared.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from anywhere.kubernetes import health_inputs, kinds
from anywhere.kubernetes.health_inputs import Kept
from anywhere.kubernetes.objects import name_of, number_at, text_at
from services.watcher.sources import ObjectSource

NAMESPACE = "kube-node-lease"
LATE, SILENT = 1.4, 1.8  # in intervals since the last heartbeat


def _trim(obj: Mapping[str, Any]) -> Kept:
    return {
        "metadata": {"name": name_of(obj)},
        "spec": health_inputs.pick(obj.get("spec"), "leaseDurationSeconds") | {"at": text_at(obj, "spec", "renewTime")},
    }


LEASES = ObjectSource("Lease", kinds.named("Lease").resource, _trim)


@dataclass(slots=True)
class _Node:
    renewal: str
    interval: timedelta
    heard_at: datetime
    steady_since: datetime  # no heartbeat was late since


class Heartbeats:
    """The heartbeats of a cluster's nodes. `on_change` is called when a node falls silent or is heard again.

    A node is silent only if another was heard all that time: when the API server or the watch stalls, none is.
    """

    def __init__(self, on_change: Callable[[], None] = lambda: None) -> None:
        self.on_change = on_change
        self.silent: dict[str, _Node] = {}
        self._heard: dict[str, _Node] = {}  # the longest unheard first

    def hear(self, name: str, renewal: str, interval: timedelta, now: datetime) -> None:
        """Note a node's Lease, and find the nodes that were silent while this one was not."""
        before = self._heard.get(name) or self.silent.get(name)
        if before and before.renewal == renewal:  # listed again
            return
        steady_since = before.steady_since if before and now - before.heard_at < interval * LATE else now
        self._heard.pop(name, None)
        self._heard[name] = _Node(renewal, interval, now, steady_since)
        quiet = []
        for other, node in self._heard.items():
            if now - max(node.heard_at, steady_since) < interval * SILENT:
                break
            if now - max(node.heard_at, steady_since) >= node.interval * SILENT:
                quiet.append(other)
        self.silent |= {other: self._heard.pop(other) for other in quiet}
        if self.silent.pop(name, None) or quiet:
            self.on_change()

    def knows(self, name: str) -> bool:
        """Return whether a node's Lease is watched."""
        return name in self._heard or name in self.silent

    def lost_at(self, name: str, now: datetime) -> datetime | None:
        """Return when a node whose heartbeat is late failed, to within half an interval; None for any other."""
        node = self._heard.get(name) or self.silent.get(name)
        return node.heard_at + node.interval / 2 if node and now - node.heard_at > node.interval * LATE else None

    # called by the follower

    def is_relevant(self, kind: str, namespace: str) -> bool:
        """Return True: only the Leases of nodes are followed."""
        return True

    def on_object(self, kind: str, obj: Kept) -> None:
        """Note a heartbeat."""
        interval = timedelta(seconds=(number_at(obj, "spec", "leaseDurationSeconds") or 40) / 4)
        self.hear(name_of(obj), obj["spec"]["at"], interval, datetime.now(UTC))

    def on_deleted(self, kind: str, namespace: str, name: str) -> None:
        """Forget a node that was removed."""
        self._heard.pop(name, None)
        if self.silent.pop(name, None):
            self.on_change()

    def on_listed(self, kind: str, names: set[tuple[str, str]], namespace: str = "") -> None:
        """Forget the nodes that were not listed."""
        for name in {*self._heard, *self.silent} - {name for _, name in names}:
            self.on_deleted(kind, namespace, name)

    def on_forbidden(self, kind: str) -> None:
        """Forget all nodes: without their Leases, only Kubernetes says which are lost."""
        self.on_listed(kind, set())
