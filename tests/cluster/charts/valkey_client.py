"""Real clients of Valkey outside the cluster: through the proxy, and by asking the sentinels."""

import socket
import time

import redis
from redis.backoff import NoBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.retry import Retry
from redis.sentinel import Sentinel, SentinelConnectionPool, SentinelManagedConnection

from tests.cluster.charts.release import Release, eventually

# Small, and exposed on a node port.
THREE = {
    "replicas": 3,
    "resources": {"cpu": "30m", "memory": "96Mi"},
    "persistence": {"size": "1Gi"},
    "service": {"type": "NodePort"},
    "networkPolicy": {"clients": "anywhere"},
}
PATIENCE = {"socket_timeout": 3, "socket_connect_timeout": 2, "retry": Retry(NoBackoff(), 0), "decode_responses": True}


# Three primaries with a replica each.
SIX = {
    "cluster": {"enabled": True},
    "replicas": 6,
    "resources": {"cpu": "30m", "memory": "96Mi"},
    "persistence": {"size": "1Gi"},
    "networkPolicy": {"clients": "anywhere"},
    "metrics": {"enabled": True},
}


class Named:
    """A connection to a pod's DNS name, resolved through the Kubernetes API instead of the cluster's DNS."""

    release: Release

    def _connect(self) -> socket.socket:
        name = self.host
        pods = {pod.metadata.name: pod.status.pod_ip for pod in self.release.pods()}
        if not (address := name if name in pods.values() else pods.get(name.split(".")[0])):
            raise socket.gaierror(f"{name} has no address")  # like the cluster's DNS; no other resolver is tried
        self.host = address
        try:
            return super()._connect()
        finally:
            self.host = name


def login(release: Release) -> dict[str, str]:
    """Return the user and password of the binding."""
    binding = release.binding()
    return {"username": binding["username"], "password": binding["password"]}


def by_proxy(release: Release, service: str = "", node: str = "", **changes: str | None) -> redis.Redis:
    """Return a client of the Service that routes to the primary, through its node port."""
    ports = release.api.read_namespaced_service(release.name + service, release.namespace).spec.ports
    store = redis.Redis(
        host=release.machine(node), port=ports[0].node_port, **PATIENCE, **{**login(release), **changes}
    )
    eventually(lambda: answers(store), "the Service answers", 120)
    return store


def answers(store: redis.Redis) -> bool:
    """Return whether the client gets an answer."""
    try:
        return store.ping()
    except redis.RedisError:
        return False


def by_sentinel(release: Release) -> redis.Redis:
    """Return a client that asks the binding's sentinels for the primary each time it connects."""
    binding = release.binding()
    plain = type("NamedConnection", (Named, redis.Connection), {"release": release})
    managed = type("NamedPrimary", (Named, SentinelManagedConnection), {"release": release})
    asked = Sentinel([])
    for node in binding["sentinel.nodes"].split(","):
        host, port = node.rsplit(":", 1)
        pool = redis.ConnectionPool(
            connection_class=plain, host=host, port=int(port), password=binding["sentinel.password"], **PATIENCE
        )
        asked.sentinels.append(redis.Redis(connection_pool=pool))
    pool = SentinelConnectionPool(
        binding["sentinel.master"], asked, connection_class=managed, **PATIENCE, **login(release)
    )
    return redis.Redis(connection_pool=pool)


def by_cluster(release: Release, **user: str) -> RedisCluster:
    """Return a cluster-aware client; the servers' names resolve to the current pods."""

    def address(named: tuple[str, int]) -> tuple[str, int]:
        pods = {pod.metadata.name: pod.status.pod_ip for pod in release.pods()}
        return pods.get(named[0].split(".")[0]) or named[0], named[1]

    patience = {key: value for key, value in PATIENCE.items() if key != "retry"}
    start = [ClusterNode(pod.status.pod_ip, 6379) for pod in release.pods() if pod.status.pod_ip]
    return RedisCluster(startup_nodes=start, address_remap=address, **patience, **{**login(release), **user})


def direct(release: Release, number: int) -> redis.Redis:
    """Return a client of one server, by the address of its pod."""
    return redis.Redis(host=release.pods()[number].status.pod_ip, **PATIENCE, **login(release))


class Writer:
    """Writes numbers one after the other; a write is acknowledged once a replica has it too."""

    def __init__(self, store: redis.Redis) -> None:
        self.store = store

    def __call__(self, number: int) -> None:
        """Return once the primary and a replica have the number; raise if they do not confirm it."""
        both = self.store.pipeline(transaction=False).set(f"ledger:{number}", number).wait(1, 1000).execute()
        if both[1] < 1:
            raise TimeoutError(f"{number} is on no replica yet")


class ClusterWriter:
    """Like Writer, for a cluster-aware client. `accepted` has the times at which a primary took a write."""

    def __init__(self, release: Release) -> None:
        self.release = release
        self.store = by_cluster(release)
        self.accepted: list[float] = []

    def __call__(self, number: int) -> None:
        """Return once the key's primary and one of its replicas have the number; raise if they do not confirm it."""
        key = f"ledger:{number}"
        try:
            self.store.set(key, number)
            self.accepted.append(time.monotonic())
            node = self.store.get_node_from_key(key)
            copies = self.store.get_redis_connection(node).wait(1, 1000)
        except redis.RedisError, redis.exceptions.RedisClusterException:
            # A new client rediscovers the servers when their old addresses stop responding.
            self.store = by_cluster(self.release)
            raise
        if copies < 1:
            raise TimeoutError(f"{number} is on no replica yet")


def numbers(store: redis.Redis | RedisCluster, first: int = 0) -> list[int]:
    """Return the stored numbers, starting from the first."""
    found = (int(key.split(":")[1]) for key in store.scan_iter("ledger:*", count=1000))
    return [number for number in found if number >= first]


def roles(release: Release, only: list[int] | None = None) -> dict[int, str]:
    """Return each server's reported role: primary or replica, or "alone" for a replica without its primary."""
    found = {}
    for number in range(len(release.pods())) if only is None else only:
        facts = direct(release, number).info("replication")
        found[number] = "primary" if facts["role"] == "master" else "replica"
        if facts["role"] != "master" and facts["master_link_status"] != "up":
            found[number] = "alone"
    return found


def primary(release: Release, nodes: int = 3) -> int:
    """Return the ordinal of the primary, once all other servers replicate from it."""

    def settled() -> int | None:
        try:
            seen = roles(release)
        except redis.RedisError, OSError, TypeError:
            return None
        one = [number for number, role in seen.items() if role == "primary"]
        return one[0] + 1 if len(one) == 1 and "alone" not in seen.values() and len(seen) == nodes else None

    return eventually(settled, f"one primary and {nodes - 1} replicas", 240) - 1


def shards(release: Release, servers: int = 6, copies: int = 1) -> dict[int, int]:
    """Return each primary's slots by ordinal, once all slots are assigned and each primary has all its replicas."""

    def settled() -> dict[int, int] | None:
        try:
            seen = {number: direct(release, number) for number in range(len(release.pods()))}
            facts = {number: store.info("replication") for number, store in seen.items()}
            nodes = {number: store.execute_command("CLUSTER NODES").values() for number, store in seen.items()}
        except redis.RedisError, OSError, TypeError, IndexError:
            return None
        if len(facts) != servers or any(len(known) != servers for known in nodes.values()):
            return None
        found = {}
        for number, each in facts.items():
            if each["role"] == "slave" and each["master_link_status"] != "up":
                return None
            mine = next(node for node in nodes[number] if "myself" in node["flags"])
            if each["role"] == "master":
                found[number] = sum(int(slots[-1]) - int(slots[0]) + 1 for slots in mine["slots"])
                if each["connected_slaves"] != copies:
                    return None
        return found if sum(found.values()) == 16384 else None

    return eventually(settled, f"{servers} servers share the keys", 240)


def known(release: Release) -> list[tuple[str, str, str]]:
    """Return what each sentinel knows: replicas, other sentinels and the quorum."""
    counts = []
    for pod in release.pods():
        ask = ". /settings/lib.sh; sentinel 127.0.0.1 SENTINEL MASTER valkey"
        lines = release.execute(pod.metadata.name, "sh", "-c", ask, container="valkey").split()
        facts = dict(zip(lines[::2], lines[1::2], strict=False))
        counts.append((facts["num-slaves"], facts["num-other-sentinels"], facts["quorum"]))
    return counts


def wait_for_sentinels(release: Release, servers: int = 3) -> None:
    """Wait until all sentinels could fail over; they discover the replicas ten seconds after starting."""
    replicas = [str(servers - 1)] * servers
    eventually(lambda: [each[0] for each in known(release)] == replicas, "the sentinels know the replicas", 60)
