"""While a client writes and one node or two lose power, the portal's health and downtime agree with what it sees."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from kubernetes import client, config

from tests.cluster.charts import (
    cassandra_client,
    kafka_client,
    kafka_ledger,
    postgresql_client,
    s3_client,
    valkey_client,
)
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.release import SLOW, Release
from tests.cluster.charts.sizes import LESS
from tests.cluster.path.test_alerts import name  # noqa: F401  (a namespace without the shared portal)
from tests.cluster.path.told import Told, telling_portal
from tests.support.power import off
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.slow]
AGREEMENT, LONGEST_FALSE_HEALTH = 15, 30  # seconds
STALL = 3.0  # a longer wait for one write is downtime
BOTH_OFF_SECONDS = 60
Write = Callable[[int], None]


@contextmanager
def _postgresql(release: Release, staying: str) -> Iterator[Write]:
    writer = wait_for(lambda: postgresql_client.Writer(release), "a connection", 60, despite=Exception)
    writer.hosts = [release.machine(staying)]
    yield writer


@contextmanager
def _valkey(release: Release, staying: str) -> Iterator[Write]:
    yield valkey_client.Writer(valkey_client.by_sentinel(release))


@contextmanager
def _kafka(release: Release, staying: str) -> Iterator[Write]:
    kafka_client.make_topic(release, "ledger")
    yield kafka_ledger.Writer(release, "ledger")


@contextmanager
def _cassandra(release: Release, staying: str) -> Iterator[Write]:
    with cassandra_client.connected(release) as session:
        yield cassandra_client.Writer(session)


@contextmanager
def _object_store(release: Release, staying: str) -> Iterator[Write]:
    address = f"{release.machine(staying)}:{release.external['service']['nodePort']}"
    store = s3_client.store(address, release.binding(), seconds=5)
    yield lambda number: store.put_object(Bucket="data", Key=str(number), Body=b"x")


# For each package: the values beside its smallest size, its client, and the component that has a leader.
ENGINES: dict[str, tuple[Callable[[Release], dict], Any, str]] = {
    "postgresql": (postgresql_client.reachable, _postgresql, "server"),
    "valkey": (lambda _: {"networkPolicy": {"clients": "anywhere"}}, _valkey, "server"),
    "kafka": (lambda release: {**kafka_client.free_ports(release), "controllers": 0}, _kafka, "server"),
    "cassandra": (lambda _: {"networkPolicy": {"clients": "anywhere"}}, _cassandra, ""),
    "object-store": (s3_client.free_port, _object_store, "master"),
}


@dataclass
class Watched:
    """A service with its client, and the verdicts that the portal gave."""

    package: str
    release: Release
    id: str = ""
    ledger: Ledger = field(init=False)
    verdicts: list[tuple[float, str]] = field(default_factory=list)

    def stalls(self, since: float) -> list[tuple[float, float]]:
        """Return the times in which the client had no write acknowledged."""
        return [(a, b) for a, b in pairwise(self.ledger.times) if b > since and b - a > STALL]

    def false_health(self, since: float) -> float:
        """Return the longest time for which the portal said healthy within one stall."""
        healthy = [(a, b) for (a, verdict), (b, _) in pairwise(self.verdicts) if verdict == "healthy"]
        overlaps = (sum(max(0, min(b, end) - max(a, start)) for a, b in healthy) for start, end in self.stalls(since))
        return max(overlaps, default=0)


@pytest.mark.parametrize("packages", ["postgresql+valkey", "kafka", "cassandra", "object-store"])
def test_downtime_is_what_a_client_sees(kubeconfig: str, name: str, tmp_path: Path, packages: str) -> None:  # noqa: F811
    api = client.CoreV1Api(config.new_client_from_config(kubeconfig))
    releases = {
        one: Release(one, name, Path("helm-charts", one), "", "kubectl", api, tmp_path) for one in packages.split("+")
    }
    services = [Watched(package, release) for package, release in releases.items()]
    with telling_portal(kubeconfig, tmp_path) as told, ExitStack() as clients:
        _install(told, services)
        first = services[0]
        leaders = {one.package: _leader(one) for one in services}
        lost = api.read_namespaced_pod(leaders[first.package] or f"{first.package}-0", name).spec.node_name
        staying, second = sorted(first.release.places(ENGINES[first.package][2] or "server") - {lost})
        replaced = [
            pod for pod in leaders.values() if pod and api.read_namespaced_pod(pod, name).spec.node_name == lost
        ]
        for one in services:
            one.ledger = Ledger(clients.enter_context(ENGINES[one.package][1](one.release, staying)), between=0.25)
            clients.enter_context(one.ledger.running(at_least=5))

        with _compared(told, services, "one node") as problems, off("node", lost):
            _follow(told, services, 45, lambda one: one.ledger.is_writing() and one.verdicts[-1][1] == "degraded")
        for pod in replaced:
            wait_for(lambda: _failovers(told, pod), f"the failover from {pod} is at the channel", 150)  # noqa: B023

        with _compared(told, services, "two nodes") as more, off("node", lost), off("node", second):
            _follow(told, services, BOTH_OFF_SECONDS, lambda one: _is_paged(told, one))
        assert not problems + more


def _install(told: Told, services: list[Watched]) -> None:
    started = []
    for one in services:
        one.release.external = ENGINES[one.package][0](one.release)
        more = {"plan": "standard", "values": LESS[one.package] | one.release.external}
        started.append(told.api.install(one.package, one.package, namespace=one.release.namespace, **more))
    for one, operation in zip(services, started, strict=True):
        ended = told.api.ended(operation["id"], SLOW)
        assert ended["state"] == "succeeded", ended["error"]
        one.id = told.api.service(one.package)["id"]
    _follow(told, services, 10, lambda one: one.verdicts[-1][1] == "healthy")


def _leader(one: Watched) -> str:
    """Return the pod that leads, "" for a package without leaders."""
    component = ENGINES[one.package][2]
    roles = one.release.told(component) if component else {}
    return next((pod for pod, role in roles.items() if role in ("primary", "leader")), "")


def _follow(told: Told, services: list[Watched], seconds: float, until: Callable[[Watched], object]) -> None:
    """Note the verdicts for at least these seconds, and until the condition holds for every service."""
    start = time.monotonic()
    while True:
        for one in services:
            health = told.api.call("GET", f"services/{one.id}/")["health"]
            if not one.verdicts or one.verdicts[-1][1] != health["verdict"]:
                print(f"{time.strftime('%X')} {one.package}: {health['verdict']}: {health['reason']}", flush=True)
            one.verdicts.append((time.monotonic(), health["verdict"]))
        if time.monotonic() > start + seconds and all(map(until, services)):
            return
        assert time.monotonic() < start + seconds + 300, [(one.package, one.verdicts[-1]) for one in services]
        time.sleep(2)


@contextmanager
def _compared(told: Told, services: list[Watched], what: str) -> Iterator[list[str]]:
    """Yield a list that has the disagreements between portal and clients once all have recovered from the block."""
    problems: list[str] = []
    before, since = [_down_seconds(told, one) for one in services], time.monotonic()
    yield problems
    _follow(told, services, 10, lambda one: one.ledger.is_writing() and one.verdicts[-1][1] == "healthy")
    for one, earlier in zip(services, before, strict=True):
        seen, counted = sum(b - a for a, b in one.stalls(since)), _down_seconds(told, one) - earlier
        wrong = one.false_health(since)
        line = f"{one.package}, {what}: client {seen:.0f} s, portal {counted} s, falsely healthy for {wrong:.0f} s"
        print(line, flush=True)
        if abs(seen - counted) > AGREEMENT or wrong > LONGEST_FALSE_HEALTH:
            problems.append(line)


def _down_seconds(told: Told, one: Watched) -> int:
    return int(told.api.call("GET", f"services/{one.id}/")["availability"]["down_seconds"])


def _messages(told: Told) -> list[dict[str, Any]]:
    return [one for request in told.hook.requests for one in json.loads(request.body)["data"]["alerts"]]


def _failovers(told: Told, former: str) -> list[dict[str, Any]]:
    return [one for one in _messages(told) if one["title"].endswith(f" took over from {former}")]


def _is_paged(told: Told, service: Watched) -> bool:
    about = [one for one in _messages(told) if one["title"] == f"{service.package} does not take writes"]
    return bool(about) and (about[-1]["severity"], about[-1]["event"]) in (
        ("critical", "opened"),
        ("critical", "unsteady"),
    )
