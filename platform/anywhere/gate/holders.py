"""Record in Redis, shared by all gates, which gate holds each cluster's agent and when the agent was last seen."""

from __future__ import annotations

import time
from datetime import UTC, datetime

from redis.asyncio import Redis

from anywhere.lib import redis_client

ALIVE_SECONDS = 30  # without a heartbeat for this long, a gate and its agents count as gone
KEPT_SECONDS = 7 * 24 * 3600  # kept to report since when a gate's agents have been disconnected
EVERY_SECONDS = 10.0
GATES = "tunnels:gates"  # address of a gate's proxy → its last heartbeat, as Unix time
HOLDERS = "tunnels:holders"  # cluster → address of the gate that holds its agent, or held it last
LEFT = "tunnels:left"  # cluster → when its agent left
HELD = "tunnels:held"  # followed by a gate's address: its clusters, whose other agent may be at another gate
DIGESTS = "tunnels:digests"  # cluster → digest of the code of its agent


def connected_agents() -> dict[str, str]:
    """Return the digest of the code of every connected agent, by cluster."""
    gates, holders, digests = (_read(name) for name in (GATES, HOLDERS, DIGESTS))
    return {cluster: digest for cluster, digest in digests.items() if _is_alive(gates.get(holders.get(cluster, "")))}


def _read(name: str) -> dict[str, str]:
    found: dict[bytes, bytes] = redis_client.client().hgetall(name)  # type: ignore[assignment]  # awaitable elsewhere
    return {key.decode(): value.decode() for key, value in found.items()}


def _is_alive(lived: bytes | str | None) -> bool:
    return bool(lived) and time.time() - int(lived or 0) < ALIVE_SECONDS


class Holders:
    """The registry of which gate holds each cluster's agent; `address` is the address of this gate's proxy."""

    def __init__(self, redis_url: str, address: str) -> None:
        self.address = address
        self._held = f"{HELD}:{address}"
        self._redis = Redis.from_url(redis_url, decode_responses=True, socket_timeout=5, socket_connect_timeout=5)
        self._digests: dict[str, str] = {}  # of the agents connected to this gate, even if Redis lacks them

    async def start(self) -> None:
        """Register this gate without agents: those of a previous gate at the same address are gone."""
        gates, holders = await self._redis.hgetall(GATES), await self._redis.hgetall(HOLDERS)
        gone = [cluster for cluster, address in holders.items() if address == self.address]
        async with self._redis.pipeline(transaction=False) as pipeline:
            for cluster in gone:
                pipeline.hdel(HOLDERS, cluster)
                pipeline.hset(LEFT, cluster, gates.get(self.address, _now()))
            for address in [address for address, lived in gates.items() if time.time() - int(lived) > KEPT_SECONDS]:
                pipeline.hdel(GATES, address)
            pipeline.hset(GATES, self.address, _now())
            pipeline.delete(self._held)
            await pipeline.execute()

    async def take(self, cluster: str, digest: str) -> None:
        """Record that a new agent of the cluster is connected to this gate."""
        self._digests[cluster] = digest
        await self._write(cluster, digest)

    async def _write(self, cluster: str, digest: str) -> None:
        async with self._redis.pipeline(transaction=False) as pipeline:
            pipeline.hset(GATES, self.address, _now())
            pipeline.hset(HOLDERS, cluster, self.address)
            pipeline.hset(DIGESTS, cluster, digest)
            pipeline.hdel(LEFT, cluster)
            pipeline.sadd(self._held, cluster)
            pipeline.expire(self._held, KEPT_SECONDS)
            await pipeline.execute()

    async def renew(self) -> None:
        """Send this gate's heartbeat and reconcile its agents in Redis, which may have been down or flushed."""
        async with self._redis.pipeline() as pipeline:
            pipeline.hset(GATES, self.address, _now())
            pipeline.delete(self._held)
            if self._digests:
                pipeline.sadd(self._held, *self._digests)
                pipeline.expire(self._held, KEPT_SECONDS)
            await pipeline.execute()
        gates, holders = await self._redis.hgetall(GATES), await self._redis.hgetall(HOLDERS)
        for cluster, digest in list(self._digests.items()):
            holder = holders.get(cluster, "")
            if holder != self.address and not _is_alive(gates.get(holder)):
                await self._write(cluster, digest)
        for held, address in holders.items():
            if address == self.address and held not in self._digests:
                await self.leave(str(held))

    async def leave(self, cluster: str) -> None:
        """Record that the cluster's agent has disconnected, unless it moved to another gate."""
        self._digests.pop(cluster, None)
        await self._redis.srem(self._held, cluster)
        if await self._redis.hget(HOLDERS, cluster) == self.address:
            async with self._redis.pipeline(transaction=False) as pipeline:
                pipeline.hdel(HOLDERS, cluster)
                pipeline.hdel(DIGESTS, cluster)
                pipeline.hset(LEFT, cluster, _now())
                await pipeline.execute()

    async def known(self) -> set[str]:
        """Return every cluster recorded in Redis, including those whose agents are disconnected."""
        return {str(cluster) for name in (HOLDERS, LEFT) for cluster in await self._redis.hkeys(name)}

    async def forget(self, cluster: str) -> None:
        """Delete the Redis entries of a removed cluster."""
        for name in (HOLDERS, DIGESTS, LEFT):
            await self._redis.hdel(name, cluster)

    async def find(self, cluster: str) -> str:
        """Return the address of another gate's proxy that holds an agent of the cluster, "" when none does."""
        gates, holder = await self._redis.hgetall(GATES), await self._redis.hget(HOLDERS, cluster)
        others = [str(address) for address, lived in gates.items() if address != self.address and _is_alive(lived)]
        if holder in others:
            return str(holder)
        for address in others:
            if await self._redis.sismember(f"{HELD}:{address}", cluster):
                return address
        return ""

    async def seen_at(self, cluster: str) -> datetime | None:
        """Return when an agent of the cluster was connected last; None when that is not known."""
        left = await self._redis.hget(LEFT, cluster)
        if not left and (address := await self._redis.hget(HOLDERS, cluster)):
            left = await self._redis.hget(GATES, address)  # the gate was killed
        return datetime.fromtimestamp(int(left), UTC) if left else None

    async def close(self) -> None:
        """Close the connection."""
        await self._redis.aclose()


def _now() -> str:
    return str(int(time.time()))
