"""Each failure that lasts two minutes is in some message within five, whatever else fails or flaps.

Clusters, nodes and services fail at random. The test writes what the watcher and the inventory task would write; the
evaluation, the outbox and the webhook are real. $ANYWHERE_ALERTS_SEED chooses another run.
"""

from __future__ import annotations

import json
import os
import random
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from anywhere.alerts.models import Channel
from anywhere.alerts.operations import outbox
from anywhere.alerts.senders.webhook import new_secret
from anywhere.clusters.models import Cluster
from anywhere.clusters.operations import inventory
from tests.support import factories, receivers

pytestmark = pytest.mark.release("commands")

STEP, LASTS, TOLD_WITHIN, END = 10, 120, 300, 1200  # seconds
INVENTORIES_EVERY = 30
# The ranges of seconds for which something works, and then fails.
STEADY, FLAPPING, OUTAGES = ((END, END), (0, 0)), ((20, 150), (10, 80)), ((60, 400), (40, 300))
RARELY = ((100, 900), (110, 400))


def failing_seconds(chance: random.Random, works: tuple[int, int], fails: tuple[int, int]) -> set[int]:
    seconds, at = set(), 0
    while at < END:
        begin = at + chance.randint(*works)
        at = begin + chance.randint(*fails)
        seconds.update(range(begin, at))
    return seconds


@dataclass
class Part:
    """A cluster or service: when it fails, and what the portal could see of that, by second."""

    row: Any
    fails: set[int]
    node: str = ""
    seen: dict[int, bool] = field(default_factory=dict)

    def changes(self, second: int, is_failing: bool) -> bool:
        before = next(reversed(self.seen.values()), None)
        self.seen[second] = is_failing
        return before != is_failing

    def lasting_failures(self) -> Iterator[int]:
        """Yield the start of each failure that was seen for two minutes."""
        start = None
        for second, is_failing in self.seen.items():
            start = (second if start is None else start) if is_failing else None
            if start is not None and start <= END - TOLD_WITHIN and second + STEP - start >= LASTS:
                yield start


class Site:
    """A cluster with two nodes, and three services on each."""

    def __init__(self, world: Any, chance: random.Random, package: Any, pattern: Any) -> None:
        self.world = world
        row = factories.cluster(world.organization, inventory_at=world.now, inventory_due_at=world.now)
        self.cluster = Part(row, failing_seconds(chance, *pattern))
        self.nodes = {name: failing_seconds(chance, *chance.choice([STEADY, FLAPPING, RARELY])) for name in "ab"}
        self.services = []
        for node in "aaabbb":
            seen = {"workloads": [{"pods": [{"node": node}]}]}
            service = factories.service(world.organization, cluster=row, package=package, objects_seen=seen)
            own = failing_seconds(chance, *chance.choice([FLAPPING, OUTAGES, RARELY, RARELY]))
            self.services.append(Part(service, own, node))

    def watch(self, second: int) -> None:
        now, rows = self.world.now, Cluster.objects.filter(pk=self.cluster.row.pk)
        is_away = second in self.cluster.fails
        if self.cluster.changes(second, is_away):
            rows.update(reachable=not is_away, reachable_since=now)
        if is_away:
            return
        for service in self.services:
            is_lost = second in self.nodes[service.node] and service is not self.services[0]  # it has a replica
            if service.changes(second, is_failing := is_lost or second in service.fails):
                code = "pod.node_lost" if is_lost else "container.exited"
                self.world.see(service.row, *(("failed", "", code) if is_failing else ("healthy",)))
        if second % INVENTORIES_EVERY == 0 and rows.filter(inventory_due_at__lte=now).exists():
            nodes = [{"name": name, "ready": second not in lost} for name, lost in self.nodes.items()]
            inventory.save(self.cluster.row, {"nodes": nodes}, now)


def is_told(name: str, start: int, received: list[tuple[int, dict[str, Any]]]) -> bool:
    """Return whether a message names the failure in time, or the last message of an open alert already does."""
    standing = {entry["alert"]: entry for second, entry in received if second < start}.values()
    entries = [entry for entry in standing if entry["event"] != "unsteady"]
    entries += [entry for second, entry in received if start <= second <= start + TOLD_WITHIN]
    return any(name in names_in(entry) for entry in entries if entry["event"] != "resolved")


def names_in(entry: dict[str, Any]) -> list[str]:
    return [entry["cluster"] if entry["code"] == "cluster.unreachable" else entry["service"], *entry["affected"]]


def test_each_failure_that_lasts_two_minutes_is_in_a_message_within_five(world, settings):
    chance, package = random.Random(os.environ.get("ANYWHERE_ALERTS_SEED", "1")), factories.package()
    sites = [Site(world, chance, package, pattern) for pattern in [STEADY, FLAPPING, FLAPPING, OUTAGES] * 2]
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    Channel.objects.all().delete()
    received: list[tuple[int, dict[str, Any]]] = []
    with receivers.hook() as hook:
        channel = factories.channel(world.organization, "webhook", {"secret": new_secret()}, settings={"url": hook.url})
        for second in range(0, END, STEP):
            for site in sites:
                site.watch(second)
            world.wait(seconds=STEP)
            while notice := outbox.claim(channel.pk, world.now):
                assert outbox.deliver(notice, world.now)
                received += [(second + STEP, entry) for entry in json.loads(hook.requests[-1].body)["data"]["alerts"]]
    parts = [part for site in sites for part in (site.cluster, *site.services)]
    failures = {(part.row.name, start) for part in parts for start in part.lasting_failures()}
    assert len(failures) > 30
    assert {failure for failure in failures if not is_told(*failure, received)} == set()
