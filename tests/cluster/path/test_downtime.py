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

from tests.cluster.charts import postgresql_client, valkey_client
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.release import SLOW, Release
from tests.cluster.charts.sizes import LESS
from tests.cluster.path.told import Told, telling_portal
from tests.support.bundled import CHARTS
from tests.support.power import off
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("downtime"),
    pytest.mark.images("haproxy"),
    pytest.mark.alone,
    pytest.mark.usefixtures("on_cloud_disks"),
]
AGREEMENT, LONGEST_FALSE_HEALTH = 15, 30  # seconds
STALL = 3.0  # a longer wait for one write is downtime
BOTH_OFF_SECONDS = 60
Write = Callable[[int], None]


def _postgresql(release: Release, staying: str) -> Write:
    writer = wait_for(lambda: postgresql_client.Writer(release), "a connection", 60, despite=Exception)
    writer.hosts = [release.machine(staying)]
    return writer


def _valkey(release: Release, staying: str) -> Write:
    return valkey_client.Writer(valkey_client.by_sentinel(release))


# For each package: the values beside its smallest size, and its client. All go through the same power cuts.
CLIENTS: dict[str, tuple[Callable[[Release], dict], Callable[[Release, str], Write]]] = {
    "postgresql": (postgresql_client.reachable, _postgresql),
    "valkey": (lambda _: {"networkPolicy": {"clients": "anywhere"}}, _valkey),
}


@dataclass
class Watched:
    """A service with its client, and the verdicts that the portal gave."""

    package: str
    release: Release
    id: str = ""
    ledger: Ledger = field(init=False)
    verdicts: list[tuple[float, str]] = field(default_factory=list)

    def writes_while(self, verdict: str) -> bool:
        """Return whether the client writes, and this is the portal's latest verdict."""
        return self.ledger.is_writing() and self.verdicts[-1][1] == verdict

    def stalls(self, since: float) -> list[tuple[float, float]]:
        """Return the times in which the client had no write acknowledged."""
        return [(a, b) for a, b in pairwise(self.ledger.times) if b > since and b - a > STALL]

    def false_health(self, since: float) -> float:
        """Return the longest time for which the portal said healthy within one stall."""
        healthy = [(a, b) for (a, verdict), (b, _) in pairwise(self.verdicts) if verdict == "healthy"]
        overlaps = (sum(max(0, min(b, end) - max(a, start)) for a, b in healthy) for start, end in self.stalls(since))
        return max(overlaps, default=0)


def test_downtime_is_what_a_client_sees(kubeconfig: str, name: str, tmp_path: Path) -> None:
    api = client.CoreV1Api(config.new_client_from_config(kubeconfig))
    services = [
        Watched(package, Release(package, name, CHARTS / package, "", "kubectl", api, tmp_path)) for package in CLIENTS
    ]
    with telling_portal(kubeconfig, tmp_path) as told, ExitStack() as clients:
        _install(told, services)
        database = services[0].release
        (primary,) = (pod for pod, role in database.told("server").items() if role == "primary")
        lost = api.read_namespaced_pod(primary, name).spec.node_name
        staying, second = sorted(database.places("server") - {lost})
        for service in services:
            assert service.release.places("server") == {lost, staying, second}
            _, connect = CLIENTS[service.package]
            service.ledger = Ledger(connect(service.release, staying), between=0.25)
            clients.enter_context(service.ledger.running(at_least=5))

        with _compared(told, services, "one node") as problems, off("node", lost):
            _follow(told, services, 45, lambda service: service.writes_while("degraded"))
        wait_for(lambda: _failovers(told, primary), f"the failover from {primary} is at the channel", 150)

        with _compared(told, services, "two nodes") as more, off("node", lost), off("node", second):
            _follow(told, services, BOTH_OFF_SECONDS, lambda service: _is_paged(told, service))
        assert not problems + more


def _install(told: Told, services: list[Watched]) -> None:
    for service in services:
        package, release = service.package, service.release
        release.external = CLIENTS[package][0](release)
        more = {"plan": "standard", "values": LESS[package] | release.external}
        ended = told.api.ended(told.api.install(package, package, namespace=release.namespace, **more)["id"], SLOW)
        assert ended["state"] == "succeeded", ended["error"]
        service.id = told.api.service(package)["id"]
    _follow(told, services, 10, lambda service: service.verdicts[-1][1] == "healthy")


def _follow(told: Told, services: list[Watched], seconds: float, until: Callable[[Watched], bool]) -> None:
    """Note the verdicts for at least these seconds, and until the condition holds for every service."""
    start, said = time.monotonic(), {}
    while True:
        for service in services:
            health = told.api.call("GET", f"services/{service.id}/")["health"]
            line = f"{health['verdict']}: {health['reason']}"
            if said.get(service.package) != line:
                print(time.strftime("%X"), service.package, line, flush=True)
            said[service.package] = line
            service.verdicts.append((time.monotonic(), health["verdict"]))
        if time.monotonic() > start + seconds and all(map(until, services)):
            return
        assert time.monotonic() < start + seconds + 300, said
        time.sleep(2)


@contextmanager
def _compared(told: Told, services: list[Watched], what: str) -> Iterator[list[str]]:
    """Yield a list that has the disagreements between portal and clients, once all have recovered."""
    problems: list[str] = []
    earlier, since = {service.id: _down_seconds(told, service) for service in services}, time.monotonic()
    yield problems
    _follow(told, services, 10, lambda service: service.writes_while("healthy"))
    for service in services:
        seen = sum(b - a for a, b in service.stalls(since))
        counted, wrong = _down_seconds(told, service) - earlier[service.id], service.false_health(since)
        line = f"{service.package}, {what}: client {seen:.0f} s, portal {counted} s, falsely healthy for {wrong:.0f} s"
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
    about = [one for one in _messages(told) if one["title"] == f"{service.package} does not accept writes"]
    return bool(about) and (about[-1]["severity"], about[-1]["event"]) in (
        ("critical", "opened"),
        ("critical", "unsteady"),
    )
