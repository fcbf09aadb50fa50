"""The process's subscription to Redis channels."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import redis.asyncio
from django.conf import settings
from redis.exceptions import RedisError

logger = logging.getLogger(__name__)
RECONNECT_SECONDS = 5.0
SUBSCRIBE_SECONDS = 2.0  # a Redis that does not answer must not hold a stream up


class Hub:
    """One Redis connection for all streams of the process: any message on a channel wakes its listeners."""

    def __init__(self) -> None:
        self._listeners: dict[str, set[asyncio.Event]] = {}
        self._pubsub: Any = None
        self._reader: asyncio.Task[None] | None = None
        self._connected_at = 0.0
        self.is_connected = False  # not yet while connecting: that may still fail
        self._subscribing = asyncio.Lock()  # concurrent first commands would each open a connection

    def _disconnected(self) -> None:
        """Forget the connection, and wake the listeners that relied on it."""
        was_connected, self.is_connected, self._pubsub = self.is_connected, False, None
        if was_connected:
            for woken in set().union(*self._listeners.values()):
                woken.set()

    @asynccontextmanager
    async def listening(self, channel: str) -> AsyncIterator[asyncio.Event]:
        """Return an asyncio event that is set whenever a message is published on the channel."""
        woken = asyncio.Event()
        first = channel not in self._listeners
        self._listeners.setdefault(channel, set()).add(woken)
        try:
            if first:
                await self._subscribe(channel)
            yield woken
        finally:
            self._listeners[channel].discard(woken)
            if not self._listeners[channel]:
                del self._listeners[channel]
                if self._pubsub is not None:
                    try:
                        await self._pubsub.unsubscribe(channel)
                    except RedisError, OSError:
                        self._disconnected()

    async def reconnect(self) -> None:
        """Subscribe to all channels again when the connection was lost; at most every RECONNECT_SECONDS."""
        if self._pubsub is None and self._listeners and time.monotonic() - self._connected_at >= RECONNECT_SECONDS:
            await self._subscribe(next(iter(self._listeners)))

    async def _subscribe(self, channel: str) -> None:
        if not settings.REDIS_URL:
            return
        try:
            if (pubsub := self._pubsub) is None:
                self._connected_at = time.monotonic()
                client = redis.asyncio.Redis.from_url(settings.REDIS_URL, socket_connect_timeout=1)
                self._pubsub = pubsub = client.pubsub(ignore_subscribe_messages=True)
                async with asyncio.timeout(SUBSCRIBE_SECONDS), self._subscribing:
                    await pubsub.subscribe(*self._listeners)
                self._reader = asyncio.create_task(self._read(pubsub))
                self.is_connected = self._pubsub is pubsub
            else:
                async with asyncio.timeout(SUBSCRIBE_SECONDS), self._subscribing:
                    await pubsub.subscribe(channel)
        except RedisError, OSError:
            self._disconnected()
        except asyncio.CancelledError:
            if not self.is_connected:  # the listener left during the attempt; let another repeat it
                self._disconnected()
            raise

    async def _read(self, pubsub: Any) -> None:
        try:
            async for message in pubsub.listen():
                for woken in self._listeners.get(message["channel"].decode(), ()):
                    woken.set()
        except RedisError, OSError:
            logger.warning("live.connection_lost")
        finally:
            if self._pubsub is pubsub:
                self._disconnected()


_hubs: dict[asyncio.AbstractEventLoop, Hub] = {}


def hub() -> Hub:
    """Return the hub of the running event loop."""
    return _hubs.setdefault(asyncio.get_running_loop(), Hub())
