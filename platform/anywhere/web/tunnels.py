"""The part of the gate that tunnels to clusters with an agent."""

from __future__ import annotations

import asyncio
import logging
import socket
from collections.abc import AsyncIterator
from contextlib import suppress

from aiohttp import web
from redis.exceptions import RedisError

from anywhere.clusters.agents import expected_agent, without_agent
from anywhere.gate.agents import Agents, ExpectedAgent
from anywhere.gate.holders import EVERY_SECONDS, Holders
from anywhere.gate.proxy import Proxy
from anywhere.operations.api.changes import in_thread

logger = logging.getLogger(__name__)
CLUSTER = "{cluster:[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}}"
REMOVED_AFTER = 3  # renewal rounds between checks for removed clusters


class Tunnels:
    """This gate's agents, the proxy to their clusters, and the records shared with other gates."""

    def __init__(self, redis_url: str, host: str, port: int) -> None:
        self._host, self._port = host, port
        self.holders = Holders(redis_url, f"{_own_address(host)}:{port}")
        self.agents = Agents(self._look_up, self._note, f"http://{self.holders.address}", self.holders.find)
        self._proxy = Proxy(self.agents, self.holders)

    def add_to(self, app: web.Application) -> None:
        """Serve agents in the application, and the proxy for as long as it runs."""
        app.router.add_get(f"/agent/{CLUSTER}", self.agents.serve)
        app.cleanup_ctx.append(self._run)
        app.on_shutdown.append(self._close)

    async def _run(self, _: web.Application) -> AsyncIterator[None]:
        with suppress(RedisError):  # it is written with the next renewal
            await self.holders.start()
        server = await asyncio.start_server(self._proxy.serve, self._host, self._port, limit=4 * 64 * 1024)
        renewing = asyncio.create_task(self._renew())
        yield
        renewing.cancel()
        server.close()
        await self.holders.close()

    async def _close(self, _: web.Application) -> None:
        clusters = list(self.agents.tunnels)
        await asyncio.gather(*(self.agents.drop(cluster, "The portal is restarting.") for cluster in clusters))

    async def _renew(self) -> None:
        """Periodically renew the records of connected agents, and drop the agents of removed clusters."""
        rounds = 0
        while True:
            await asyncio.sleep(EVERY_SECONDS)
            rounds += 1
            try:
                await self.holders.renew()
                if rounds % REMOVED_AFTER == 0:
                    await self._forget_removed()
            except Exception:
                logger.exception("gate.not_renewed")

    async def _forget_removed(self) -> None:
        clusters = {*self.agents.tunnels, *await self.holders.known()}
        for cluster in await in_thread(without_agent, clusters):
            await self.agents.drop(cluster, "The cluster was removed from the portal.")
            await self.holders.forget(cluster)

    async def _look_up(self, cluster: str) -> ExpectedAgent | None:
        return await in_thread(expected_agent, cluster)

    async def _note(self, cluster: str, digest: str) -> None:
        with suppress(RedisError):  # written again with the next renewal
            await (self.holders.take(cluster, digest) if digest else self.holders.leave(cluster))


def _own_address(host: str) -> str:
    """Return the address under which other gates reach this one."""
    return socket.gethostbyname(socket.gethostname()) if host in ("0.0.0.0", "::", "") else host
