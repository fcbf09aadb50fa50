"""A real Prometheus discovers the pods by annotation, loads every chart's alerts and evaluates every panel.

The alerts are those that the charts give to the Prometheus Operator; only their `for` durations are shortened.
"""

import re
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress

import pytest
import redis
from kubernetes import client

from tests.cluster.charts import postgresql_client
from tests.cluster.charts.prometheus_client import WATCHED, Prometheus, alerts, hasty, panels
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.valkey_client import by_proxy

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("monitoring"),
    pytest.mark.images("prometheus", "postgres-exporter"),
]
RUNNING = ("valkey", "postgresql")  # scraped while running; each release is named after its chart
OF_THE_CLUSTER = re.compile(r"\b(kubelet|kube|container)_")


@pytest.fixture(scope="module")
def running(release: Callable[[str, str], Release]) -> dict[str, Release]:
    """Return the monitored services, each with its exporter."""
    found = {name: release(name, name) for name in RUNNING}
    outside = {
        "valkey": {"service": {"type": "NodePort"}, "networkPolicy": {"clients": "anywhere"}},
        "postgresql": postgresql_client.reachable(found["postgresql"]) | {"settings": {"maxConnections": 50}},
    }
    for name, made in found.items():
        made.bring_up({"metrics": {"enabled": True}, **outside.get(name, {})})
    return found


@pytest.fixture(scope="module")
def prometheus(
    api: client.CoreV1Api, namespace: str, release: Callable[[str, str], Release], running: dict[str, Release]
) -> Prometheus:
    """Return a Prometheus that has scraped the services for a while."""
    made = Prometheus(api, namespace)
    made.start([hasty(alerts(release(chart, chart))) for chart in WATCHED])
    eventually(lambda: len(made.series("up == 1")) >= len(RUNNING), "the pods are found", 120)
    time.sleep(30)  # rates need several samples
    return made


def test_the_alert_rules_of_every_chart_load_and_none_fires_while_healthy(prometheus: Prometheus) -> None:
    groups = prometheus.ask("rules")["groups"]
    found = [rule for group in groups for rule in group["rules"]]
    assert {group["name"] for group in groups} == set(WATCHED)
    assert not [(rule["name"], rule.get("lastError")) for rule in found if rule["health"] != "ok"]
    of_running = {rule["name"] for group in groups for rule in group["rules"] if group["name"] in RUNNING}
    assert not prometheus.firing() & of_running


@pytest.mark.parametrize("chart", WATCHED)
def test_every_panel_query_returns_data(chart: str, prometheus: Prometheus) -> None:
    """An invalid expression would be an error; a running service's own metrics must also return samples."""
    answers = {asked: prometheus.series(asked) for asked in panels(chart, prometheus.namespace)}
    own = [asked for asked in answers if not OF_THE_CLUSTER.search(asked)]
    assert own
    if chart in RUNNING:
        assert not [asked for asked in own if not answers[asked]]


@contextmanager
def fires(prometheus: Prometheus, *alerts: str) -> Iterator[None]:
    """Expect these alerts to fire for the fault caused in the block, and to resolve once it is fixed afterwards."""
    assert not prometheus.firing() & set(alerts)
    yield
    eventually(lambda: not prometheus.firing() & set(alerts), f"{alerts} are over", 90)


def seen(prometheus: Prometheus, *alerts: str) -> None:
    """Wait until these alerts fire."""
    eventually(lambda: set(alerts) <= prometheus.firing(), f"{alerts} fire", 90)


def test_missing_components_fire_an_alert(prometheus: Prometheus) -> None:
    """These releases have no running pods. For a model server that never had a version, that is no fault."""
    seen(prometheus, "SparkMasterIsGone", "SparkConnectIsGone")
    assert "ModelDoesNotAnswer" not in prometheus.firing()


def test_an_unresponsive_valkey_fires_an_alert(prometheus: Prometheus, running: dict[str, Release]) -> None:
    with fires(prometheus, "ValkeyDown"), by_proxy(running["valkey"]) as store, by_proxy(running["valkey"]) as other:
        with suppress(redis.RedisError):  # the script never finishes
            store.eval("while true do end", 0)
        seen(prometheus, "ValkeyDown")
        other.script_kill()


def test_a_valkey_without_a_primary_fires_an_alert(prometheus: Prometheus, running: dict[str, Release]) -> None:
    alone = ("ValkeyWithoutPrimary", "ValkeyReplicaWithoutPrimary")
    with fires(prometheus, *alone), by_proxy(running["valkey"]) as store:
        store.replicaof("127.0.0.1", 9)
        seen(prometheus, *alone)
        store.replicaof("NO", "ONE")


def test_a_postgresql_with_few_connections_left_fires_an_alert(
    prometheus: Prometheus, running: dict[str, Release]
) -> None:
    with fires(prometheus, "PostgreSQLConnections"), ExitStack() as held:
        for _ in range(43):  # 86 %, which leaves room for the exporter and the superuser
            held.enter_context(postgresql_client.connected(running["postgresql"], "postgresql-0"))
        seen(prometheus, "PostgreSQLConnections")


def test_a_missing_replica_and_a_server_that_refuses_connections_fire_alerts(
    prometheus: Prometheus, running: dict[str, Release]
) -> None:
    admin = {"user": "postgres", "password": running["postgresql"].secret("auth")["admin-password"]}
    with postgresql_client.connected(running["postgresql"], "postgresql-0", **admin) as store, store.cursor() as asked:
        with fires(prometheus, "PostgreSQLReplicaAway"):
            asked.execute("SELECT pg_create_physical_replication_slot('away')")
            seen(prometheus, "PostgreSQLReplicaAway")
            asked.execute("SELECT pg_drop_replication_slot('away')")
        with fires(prometheus, "PostgreSQLDown"):
            asked.execute("ALTER ROLE replicator NOLOGIN")
            asked.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'replicator'")
            seen(prometheus, "PostgreSQLDown")
            asked.execute("ALTER ROLE replicator LOGIN")


def test_an_alert_fires_when_memory_is_full_and_resolves_when_it_is_freed(
    prometheus: Prometheus, running: dict[str, Release]
) -> None:
    with by_proxy(running["valkey"]) as store:
        room = int(store.info("memory")["maxmemory"])
        keys = [f"filling-{number}" for number in range(32)]
        for key in keys:
            if store.info("memory")["used_memory"] < 0.93 * room:
                store.set(key, b"x" * (room // 32))
        eventually(lambda: "ValkeyMemoryFull" in prometheus.firing(), "the alert fires", 90)
        store.delete(*keys)
        eventually(lambda: "ValkeyMemoryFull" not in prometheus.firing(), "the alert is over", 90)
