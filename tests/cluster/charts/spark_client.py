"""A real Spark Connect client outside the cluster, using a node port, and helpers to read the master's status."""

import json
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from pyspark.sql import Row
from pyspark.sql.connect.session import SparkSession

from tests.cluster.charts.release import SLOW, Release, eventually

# The smallest sizes that work: one worker with one core.
TINY = {
    "workers": {"replicas": 1, "cores": 1, "resources": {"cpu": "400m", "memory": "1Gi"}, "scratch": "1Gi"},
    "connect": {"resources": {"cpu": "400m", "memory": "1Gi"}},
    "master": {"resources": {"cpu": "300m", "memory": "384Mi"}},
    "service": {"type": "NodePort"},
    "networkPolicy": {"clients": "anywhere"},
}
# The image that has what Spark needs to reach Kafka, Cassandra and an object store.
CONNECTORS = {"image": {"tag": "4.1.4-connectors"}, "connectors": {"source": "image"}}


def uri(release: Release, token: str | None = None) -> str:
    """Return the external URI of Spark Connect, with the binding's token or the given one."""
    service = release.api.read_namespaced_service(f"{release.name}-connect", release.namespace)
    port = next(entry.node_port for entry in service.spec.ports if entry.name == "connect")
    given = release.binding()["token"] if token is None else token
    login = f"/;authorization=Bearer%20{given}" if given else ""
    return f"sc://{door(release)}:{port}{login}"


def door(release: Release) -> str:
    """Return the address of the node that runs Spark Connect, so that losing another node does not cut clients off."""
    return release.machine(next(filter(None, release.places("connect")), ""))


@contextmanager
def connected(release: Release, token: str | None = None) -> Iterator[SparkSession]:
    """Open a Spark Connect session."""
    session = SparkSession.builder.remote(uri(release, token)).create()
    try:
        yield session
    finally:
        with suppress(Exception):  # the server may be gone already
            session.stop()


def long_query(session: SparkSession, tasks: int = 12, seconds: float = 2.0) -> list[Row]:
    """Return the sums from this many tasks, each keeping a core busy for about the given time, and their shuffle."""
    rows = int(tasks * seconds * 20_000)
    work = "aggregate(sequence(1, 200), 0L, (a, x) -> a + x)"
    each = f"SELECT id % 3 AS rest, {work} AS n FROM range(0, {rows}, 1, {tasks})"
    summed = f"SELECT rest, count(*) AS rows, sum(n) AS total FROM ({each}) GROUP BY rest ORDER BY rest"
    return session.sql(summed).collect()


def warm_up(release: Release) -> None:
    """Make the JVM load the code for a write, which would otherwise delay the first write."""
    with connected(release) as session:
        session.range(4).repartition(4).write.mode("overwrite").parquet("s3a://data/warm")


class Numbers:
    """Writes numbers one after the other as files of the bound object store; a broken session is opened again."""

    def __init__(self, release: Release, table: str) -> None:
        self.release, self.table, self.session = release, table, None

    def __call__(self, number: int) -> None:
        """Return once the file with the number is written; raise the server's error."""
        try:
            if self.session is None:
                self.session = SparkSession.builder.remote(uri(self.release)).create()
            self.session.range(number, number + 1, 1, 1).write.mode("append").parquet(self.table)
        except Exception:
            self.close()
            raise

    def close(self) -> None:
        """Close the connection. When Python exits, an open one waits ten minutes for a server that is gone."""
        old, self.session = self.session, None
        if old is not None:
            with suppress(Exception):
                old.client.close()

    def read(self) -> list[int]:
        """Stop writing, and return the numbers in the files."""
        self.close()
        with connected(self.release) as session:
            return [row.id for row in session.read.parquet(self.table).collect()]


def master(release: Release) -> dict:
    """Return the master's status, workers and applications; empty while it does not respond."""
    pods = [pod for pod in release.pods("master") if pod.status.pod_ip]
    if not pods:
        return {}
    try:
        with urllib.request.urlopen(f"http://{pods[0].status.pod_ip}:8080/json/", timeout=5) as answer:
            return json.load(answer)
    except OSError:
        return {}


def alive(release: Release) -> set[str]:
    """Return the ids of the workers that the master knows to be alive."""
    return {worker["id"] for worker in master(release).get("workers", []) if worker["state"] == "ALIVE"}


def busy(release: Release) -> int:
    """Return the number of workers that run an executor of Spark Connect."""
    return sum(worker["coresused"] > 0 for worker in master(release).get("workers", []) if worker["state"] == "ALIVE")


def wait_for_workers(release: Release, number: int, seconds: float = SLOW) -> None:
    """Wait until the master knows exactly this many workers."""
    eventually(lambda: len(alive(release)) == number, f"{number} workers are registered", seconds)


def kill(release: Release, component: str, number: int = 0) -> str:
    """Delete a pod of a component without a grace period and return its name."""
    pod = release.pods(component)[number].metadata.name
    release.api.delete_namespaced_pod(pod, release.namespace, grace_period_seconds=0)
    return pod


def command_lines(release: Release, component: str) -> str:
    """Return the command lines of all processes in the first pod of a part."""
    pod = release.pods(component)[0].metadata.name
    return release.execute(pod, "bash", "-c", "cat /proc/[0-9]*/cmdline | tr '\\0' ' '", container="spark")
