"""A real PostgreSQL client outside the cluster: at a node port that leads to the primary, or at a pod's own address."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import psycopg2
import psycopg2.extensions

from tests.cluster.charts.release import Release, eventually, internal
from tests.cluster.node_ports import free_node_port
from tests.support.build_sources import MIRROR
from tests.support.bundled import copy_chart
from tests.support.history import released_source

PATRONI = {"image": {"tag": "3.13-slim-patroni" if MIRROR else "3.13-slim"}}  # with the wheels, or from PyPI
# Values for servers with minimal resources.
CHEAP = {
    "patroni": PATRONI,
    "resources": {"cpu": "50m", "memory": "256Mi"},
    "persistence": {"size": "1Gi"},
    "settings": {"maxConnections": 30, "sharedBuffers": "32MB"},
}
PATIENCE = {
    "connect_timeout": 2,
    "keepalives_idle": 3,
    "keepalives_interval": 1,
    "keepalives_count": 3,
    "tcp_user_timeout": 4000,
}


def chart_at(commit: str, folder: Path, name: str = "postgresql") -> Path:
    """Return a chart as it was at a commit, with its libraries."""
    released_source(commit, folder, "helm-charts")
    return copy_chart(name, folder / "with-libraries", folder / "helm-charts")


def reachable(release: Release) -> dict:
    """Return values that expose the server outside the cluster on an unused node port."""
    port = free_node_port(release.api)
    return {**CHEAP, "service": {"type": "NodePort", "nodePort": port}, "networkPolicy": {"clients": "anywhere"}}


def login(release: Release, **more: str) -> dict:
    """Return the binding as psycopg2 connection arguments."""
    binding = release.binding()
    known = {"user": binding["username"], "password": binding["password"], "dbname": binding["database"]}
    return {**known, **more}


@contextmanager
def connected(release: Release, pod: str = "", **more: str) -> Iterator[psycopg2.extensions.connection]:
    """Open an autocommit connection to the primary, through any node's node port, or to a pod."""
    where = {"host": "", "port": "5432"}
    if pod:
        where["host"] = release.api.read_namespaced_pod(pod, release.namespace).status.pod_ip
    else:
        service = release.api.read_namespaced_service(release.name, release.namespace)
        where |= {"host": ",".join(machines(release)), "port": str(service.spec.ports[0].node_port)}
    made = psycopg2.connect(**{**where, **PATIENCE, **login(release, **more)})
    made.autocommit = True
    try:
        yield made
    finally:
        made.close()


def machines(release: Release, apart_from: str = "") -> list[str]:
    """Return the addresses of the ready nodes, except the named one."""
    return [
        internal(node)
        for node in release.api.list_node().items
        if node.metadata.name != apart_from
        and any(state.type == "Ready" and state.status == "True" for state in node.status.conditions)
    ]


def rows(release: Release, statement: str, pod: str = "", **more: str) -> list[tuple]:
    """Return the rows of one statement."""
    with connected(release, pod, **more) as here, here.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall() if cursor.description else []


def answers(release: Release) -> bool:
    """Return whether the primary's address routes to it; a node may learn of a new pod later than the test does."""
    with suppress(psycopg2.OperationalError):
        return rows(release, "SELECT pg_is_in_recovery()") == [(False,)]
    return False


def roles(release: Release) -> dict[str, str]:
    """Return each server's reported role by pod name; empty for a server that does not respond."""
    found = {}
    for pod in release.pods():
        found[pod.metadata.name] = ""
        with suppress(psycopg2.OperationalError):
            in_recovery = rows(release, "SELECT pg_is_in_recovery()", pod.metadata.name)[0][0]
            found[pod.metadata.name] = "replica" if in_recovery else "primary"
    return found


def wait_for_copies(release: Release, number: int, behind: int = 0, seconds: float = 180) -> None:
    """Wait until this many replicas stream from the primary and lag by at most this many bytes."""
    admin = {"user": "postgres", "password": release.secret("auth")["admin-password"], "dbname": "postgres"}
    question = (
        "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' "
        f"AND pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) <= {behind}"
    )

    def streaming() -> bool:
        with suppress(psycopg2.OperationalError):
            return rows(release, question, **admin)[0][0] == number
        return False

    eventually(streaming, f"{number} replicas are in step", seconds)


def primary(release: Release) -> str:
    """Return the only server that accepts writes; nothing if there is none or more than one."""
    found = [pod for pod, role in roles(release).items() if role == "primary"]
    return found[0] if len(found) == 1 else ""


class Writer:
    """Writes numbers into the table "ledger", each acknowledged on commit; reconnects when needed."""

    def __init__(self, release: Release, apart_from: str = "") -> None:
        rows(release, "CREATE TABLE IF NOT EXISTS ledger (id int, at timestamptz DEFAULT clock_timestamp())")
        service = release.api.read_namespaced_service(release.name, release.namespace)
        self.where = {"port": str(service.spec.ports[0].node_port), **PATIENCE, **login(release)}
        self.hosts = machines(release, apart_from)
        self.connection: psycopg2.extensions.connection | None = None

    def __call__(self, number: int) -> None:
        """Write the number and return once it is acknowledged; raise the server's or the network's error."""
        try:
            if self.connection is None:
                self.connection = psycopg2.connect(host=self.hosts[0], **self.where)
                self.connection.autocommit = True
            with self.connection.cursor() as cursor:
                cursor.execute("INSERT INTO ledger (id) VALUES (%s)", (number,))
        except psycopg2.Error:
            self.hosts.append(self.hosts.pop(0))
            if self.connection is not None:
                self.connection.close()
                self.connection = None
            raise


def numbers(release: Release, pod: str = "") -> list[int]:
    """Return the numbers in the table, read from the primary or from one pod."""
    return [number for (number,) in rows(release, "SELECT id FROM ledger", pod)]
