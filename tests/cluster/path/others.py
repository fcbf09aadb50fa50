"""Third-party charts for the long test: values that suit the cluster's images, and a client for each."""

from __future__ import annotations

import socket
from collections.abc import Callable, Mapping
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx2 as httpx
import psycopg2
import redis

from catalog.rules import versions

Login = Mapping[str, str]  # the fields of the Connect page, by label
TEXT = "kept"


@dataclass(frozen=True)
class Chart:
    """A chart in two versions, as two archives; `repository` is the name of their folder."""

    repository: str
    name: str
    older: Path
    newer: Path

    @property
    def reference(self) -> str:
        """Return the chart's name in the catalogue."""
        return f"{self.repository}/{self.name}"


def charts_in(folder: Path) -> list[Chart]:
    """Return the charts of FOLDER/REPOSITORY/NAME-VERSION.tgz that have two versions; the newest two count."""
    found: dict[tuple[str, str], list[tuple[str, Path]]] = {}
    for path in folder.glob("*/*.tgz"):
        name, _, version = path.stem.rpartition("-")
        found.setdefault((path.parent.name, name), []).append((version, path))
    pairs = {key: sorted(rows, key=lambda row: versions.key(row[0]))[-2:] for key, rows in sorted(found.items())}
    return [Chart(*key, rows[0][1], rows[1][1]) for key, rows in pairs.items() if len(rows) == 2]


def missing_in(folder: Path) -> list[str]:
    """Return the charts of CASES of which the folder does not have two versions."""
    return sorted(set(CASES) - {chart.reference for chart in charts_in(folder)})


class Client:
    """Connects to a service with the login shown to the user; `port` is the port of its address."""

    keeps = True  # written data survives an upgrade

    def __init__(self, port: int, login: Login) -> None:
        self.port, self.login = port, login

    def write(self) -> None:
        """Store TEXT in the service."""

    def read(self) -> str:
        """Return the stored text."""
        raise NotImplementedError


class Postgres(Client):
    """A table of one row."""

    def _run(self, *statements: str) -> Any:
        login = {"user": self.login.get("User", "postgres"), "password": self.login["Password"]}
        database = psycopg2.connect(
            host="127.0.0.1", port=self.port, dbname=self.login.get("Database", "postgres"), connect_timeout=20, **login
        )
        with closing(database), database, database.cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
            return cursor.fetchone()

    def write(self) -> None:
        """Write the row."""
        self._run("create table life (step text)", f"insert into life values ('{TEXT}')", "select 1")

    def read(self) -> str:
        """Return the row."""
        return str(self._run("table life")[0])


class Valkey(Client):
    """A key; without a password where the chart has none by default."""

    def _client(self) -> Any:
        return redis.Redis(port=self.port, password=self.login.get("Password"), decode_responses=True)

    def write(self) -> None:
        """Write the key."""
        self._client().set("step", TEXT)
        self._client().save()  # a Deployment starts the new server before the old one writes its data

    def read(self) -> str:
        """Return the key."""
        return str(self._client().get("step"))


class Rabbit(Client):
    """A durable queue, by the management API."""

    def _call(self, method: str) -> httpx.Response:
        login = (self.login["User"], self.login["Password"])
        body = {"durable": True} if method == "PUT" else None
        address = f"http://127.0.0.1:{self.port}/api/queues/%2F/{TEXT}"
        answer = httpx.request(method, address, auth=login, json=body, timeout=120)  # on a busy machine
        answer.raise_for_status()
        return answer

    def write(self) -> None:
        """Declare the queue."""
        self._call("PUT")

    def read(self) -> str:
        """Return the name of the queue."""
        return str(self._call("GET").json()["name"])


class Web(Client):
    """The readiness endpoint of Prometheus and similar servers."""

    keeps = False

    def read(self) -> str:
        """Return TEXT if the server is ready."""
        httpx.get(f"http://127.0.0.1:{self.port}/-/ready", timeout=30).raise_for_status()
        return TEXT


class Nats(Client):
    """The greeting of a NATS server, and its answer to a ping."""

    keeps = False

    def read(self) -> str:
        """Return TEXT if the server responds."""
        with socket.create_connection(("127.0.0.1", self.port), timeout=20) as connection:
            connection.sendall(b"CONNECT {}\r\nPING\r\n")
            received = b""
            while b"PONG" not in received:
                part = connection.recv(4096)
                assert part, received
                received += part
        return TEXT


@dataclass(frozen=True)
class Case:
    """How a chart is tested: values in YAML, its client, and the port that the client connects to."""

    values: str
    client: Callable[[int, Login], Client]
    port: int


POSTGRES = 'image: {tag: "18.6"}\n'
# Each probe starts its own runtime, which exceeds the charts' probe timeouts on busy CPUs.
PATIENCE = (
    "readinessProbe: {initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 90}\n"
    "livenessProbe: {timeoutSeconds: 90}\n"
)
CASES = {
    "cloudpirates/postgres": Case(POSTGRES, Postgres, 5432),
    "cloudpirates/valkey": Case('image: {tag: "9.1.2"}\n', Valkey, 6379),
    "cloudpirates/rabbitmq": Case(
        f'{PATIENCE}image: {{tag: "4.3.6-management"}}\ninitContainer: {{image: {{tag: "1.38.0"}}}}\n', Rabbit, 15672
    ),
    "groundhog2k/postgres": Case(
        f"{POSTGRES}storage: {{requestedSize: 64Mi}}\nsettings: {{superuserPassword: {{value: chosen-by-hand}}}}\n",
        Postgres,
        5432,
    ),
    "groundhog2k/valkey": Case('image: {tag: "9.1.2"}\nstorage: {requestedSize: 64Mi}\n', Valkey, 6379),
    "groundhog2k/rabbitmq": Case(
        f"{PATIENCE}startupProbe: {{timeoutSeconds: 90}}\n"
        'image: {tag: "4.3.6-management"}\ninitImage: {tag: "1.38.0"}\nstorage: {requestedSize: 64Mi}\n'
        "authentication: {user: {value: ada}, password: {value: chosen-by-hand}, "
        "erlangCookie: {value: a-cookie-that-is-long-enough}}\n",
        Rabbit,
        15672,
    ),
    "nats/nats": Case(
        'container: {image: {tag: "2.15.1"}}\nnatsBox: {enabled: false}\nreloader: {enabled: false}\n', Nats, 4222
    ),
    "valkey/valkey": Case('image: {tag: "9.1.2"}\ndataStorage: {enabled: true, requestedSize: 64Mi}\n', Valkey, 6379),
    "prometheus-community/alertmanager": Case('image: {tag: "v0.33.1"}\n', Web, 9093),
    "prometheus-community/prometheus": Case(
        'server: {image: {tag: "v3.5.3"}}\nconfigmapReload: {prometheus: {enabled: false}}\n'
        "alertmanager: {enabled: false}\nkube-state-metrics: {enabled: false}\n"
        "prometheus-node-exporter: {enabled: false}\nprometheus-pushgateway: {enabled: false}\n",
        Web,
        80,
    ),
}
