"""Two packages, each with a client that writes data and reads a changed value back from the server."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

import psycopg2
import redis

from tests.cluster.charts.postgresql_client import PATRONI

CACHE = """\
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}"}
spec:
  selector: {statefulset.kubernetes.io/pod-name: "{{ .Release.Name }}-0"}
  ports: [{name: cache, port: 6379}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: "{{ .Release.Name }}"}
spec:
  serviceName: "{{ .Release.Name }}"
  replicas: {{ .Values.replicaCount }}
  selector: {matchLabels: {cache: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {cache: "{{ .Release.Name }}"}}
    spec:
      containers:
        - name: cache
          image: docker.io/valkey/valkey:9.1.2
          command: [valkey-server, --dir, /data, --appendonly, "yes", --maxmemory, "{{ .Values.memory }}"]
          readinessProbe: {exec: {command: [valkey-cli, ping]}, periodSeconds: 1}
          resources: {requests: {cpu: 10m, memory: 16Mi}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
"""


@dataclass
class Installed:
    """A service in the namespace of its name. `login` has the credentials that the portal shows, by lowercase names."""

    name: str
    kubectl: Callable[..., str]
    forward: Any
    login: dict[str, str] = field(default_factory=dict)


class Postgresql(Installed):
    package, plan, servers, changed = "postgresql", "small", 2, 60

    def values(self, setting: int | None = None) -> dict[str, Any]:
        return {"patroni": PATRONI, **({"settings": {"maxConnections": setting}} if setting else {})}

    def setting(self) -> int:
        return int(self._run("show max_connections")[0])

    def write(self, record: str) -> None:
        self._run("create table if not exists life (step text); insert into life values (%s)", record)

    def read(self, count: int) -> set[str]:
        return set(self._run("table life"))

    def _run(self, statement: str, *values: str) -> list[str]:
        user = self.login.get("username") or self.login["user"]
        login = {"user": user, "password": self.login["password"], "dbname": self.login["database"]}
        with self.forward(self.name, self.name, 5432) as port:
            database = psycopg2.connect(host="127.0.0.1", port=port, connect_timeout=20, **login)
            try:
                with database, database.cursor() as cursor:
                    cursor.execute(statement, values)
                    return [row[0] for row in cursor.fetchall()] if cursor.description else []
            finally:
                database.close()


class Foreign(Installed):
    """A chart of CACHE without portal metadata; it is named when it is published."""

    package, plan, servers, changed = "", "", 2, 20

    def values(self, setting: int | None = None) -> dict[str, Any]:
        return {"memory": f"{setting}mb"} if setting else {}

    def setting(self) -> int:
        with self._client() as client:
            return int(client.config_get("maxmemory")["maxmemory"]) // 2**20

    def write(self, record: str) -> None:
        with self._client() as client:
            client.sadd("life", record)

    def read(self, count: int) -> set[str]:
        with self._client() as client:
            return set(client.smembers("life"))

    @contextmanager
    def _client(self) -> Iterator[Any]:
        with self.forward(self.name, self.name, 6379) as port:
            yield redis.Redis(port=port, decode_responses=True)
