"""The agents connected to this gate: authenticating them, and opening streams to their clusters."""

from __future__ import annotations

import asyncio
import json
import logging
import secrets
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from functools import partial

import aiohttp
from aiohttp import web
from redis.exceptions import RedisError

from anywhere.gate.proxy_url import proxy_url
from anywhere.gate.tunnel import HEAD, HELLO, LARGEST_MESSAGE, Stream, StreamBroken, Tunnel
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import GatewayError, Unauthorized
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.errors import AppError

logger = logging.getLogger(__name__)
REVIEW = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
TOKEN_UNKNOWN = "The cluster does not know the agent's token."
TOKEN_OF_OTHERS = "The token belongs to another account than this cluster's agent."
HELLO_SECONDS = 10.0  # timeout for an agent's first message
VERIFY_SECONDS = 15.0  # timeout for the cluster to verify the agent's token
PROVED_SECONDS = 3600.0  # how long a verified token keeps an agent connected; equals the token's lifetime
MOST_WAITING = 1000  # unauthenticated agents; enough for all agents to reconnect at once
MOST_WAITING_EACH = 4  # unauthenticated agents per cluster
MOST_EACH = 6  # authenticated agents per cluster; a rolling update has up to four
QUIET_SECONDS = 4.0  # an agent with open streams is pinged after such a silence, and has as long to answer
MOST_CHECKS = 64  # concurrent token verifications
MOST_STREAMS = 1000  # per agent
LONGEST_REASON = 120  # the reason in a WebSocket close frame is limited to 123 bytes


@dataclass(frozen=True)
class ExpectedAgent:
    """A cluster whose agent may connect: its TLS settings, and the user names that its agent may have."""

    access: ClusterAccess
    users: frozenset[str]


@dataclass(frozen=True)
class Hello:
    """An agent's first message."""

    token: str
    digest: str

    @classmethod
    def read(cls, payload: bytes) -> Hello:
        """Parse a hello message; raise StreamBroken for any other payload."""
        try:
            hello = json.loads(payload)
            return cls(str(hello["token"]), str(hello["digest"])[:64])
        except ValueError, KeyError, TypeError, RecursionError:
            raise StreamBroken("The first message is not that of an agent.") from None


@dataclass(frozen=True)
class Visit:
    """One connection of an agent; `on_admitted` frees its slot among the pending connections.

    `hellos` holds its first message, and later the message it sent to reauthenticate.
    """

    cluster: str
    expected: ExpectedAgent
    socket: web.WebSocketResponse
    on_admitted: Callable[[], None]
    hellos: asyncio.Queue[bytes] = field(default_factory=partial(asyncio.Queue, 1))


class Agents:
    """This gate's tunnels by cluster, newest last: the newest gets new streams, older ones finish theirs.

    `look_up` returns a cluster's ExpectedAgent. `on_change` is called with the agent's digest when an agent is
    admitted, and with "" when a cluster's last agent disconnects. `elsewhere` returns another gate that holds an agent
    of a cluster, or "".
    """

    def __init__(
        self,
        look_up: Callable[[str], Awaitable[ExpectedAgent | None]],
        on_change: Callable[[str, str], Awaitable[None]],
        proxy: str,
        elsewhere: Callable[[str], Awaitable[str]],
    ) -> None:
        self.tunnels: dict[str, list[Tunnel]] = {}
        self._unverified: dict[str, Tunnel] = {}  # keyed by a random name that only the verification knows
        self._look_up = look_up
        self._on_change = on_change
        self._elsewhere = elsewhere
        self._proxy = proxy  # the address of this process's own proxy
        self._waiting: Counter[str] = Counter()
        self._checks = asyncio.Semaphore(MOST_CHECKS)
        self._sockets: dict[Tunnel, web.WebSocketResponse] = {}

    async def serve(self, request: web.Request) -> web.StreamResponse:
        """Serve one agent's connection."""
        cluster = request.match_info["cluster"]
        with ExitStack() as waiting:
            if not self._has_room(cluster):
                return web.Response(status=503, text="Too many agents are connecting. Retry.\n")
            self._waiting[cluster] += 1
            waiting.callback(self._stop_waiting, cluster)
            expected = await self._look_up(cluster)
            if expected is None:
                return web.Response(status=404, text="No cluster with this ID has an agent.\n")
            socket = web.WebSocketResponse(max_msg_size=LARGEST_MESSAGE + 1, compress=False, autoping=False)
            await socket.prepare(request)
            await self._hold(Visit(cluster, expected, socket, waiting.close))
            return socket

    def _has_room(self, cluster: str) -> bool:
        return self._waiting.total() < MOST_WAITING and self._waiting[cluster] < MOST_WAITING_EACH

    def _stop_waiting(self, cluster: str) -> None:
        self._waiting[cluster] -= 1
        if not self._waiting[cluster]:
            del self._waiting[cluster]

    async def _hold(self, visit: Visit) -> None:
        tunnel = Tunnel(visit.socket.send_bytes)
        admitting = asyncio.create_task(self._admit(visit, tunnel))
        try:
            await tunnel.run(_receive(visit, tunnel, self._messages(visit, tunnel)))
        except ConnectionError as error:
            logger.info("agent.lost", extra={"cluster": visit.cluster, "reason": str(error)})
        finally:
            admitting.cancel()
            await asyncio.gather(admitting, return_exceptions=True)
            await self._forget(visit.cluster, tunnel)

    async def _messages(self, visit: Visit, tunnel: Tunnel) -> AsyncIterator[aiohttp.WSMessage]:
        """Yield an agent's messages; raise StreamBroken when it stops answering and another agent can take over.

        A node that loses power closes no connection. A cluster's only agent gets the tunnel's longer limit.
        """
        is_pinged = False
        while True:
            try:
                message = await visit.socket.receive(QUIET_SECONDS)
            except TimeoutError:
                if is_pinged and await self._has_other(visit.cluster, tunnel):
                    raise StreamBroken("it does not answer, and another agent takes over") from None
                if tunnel.streams and not is_pinged:
                    is_pinged = True
                    with suppress(TimeoutError):  # the connection's buffer is full
                        await asyncio.wait_for(visit.socket.ping(), QUIET_SECONDS)
                continue
            is_pinged = False
            if message.type in (aiohttp.WSMsgType.CLOSE, aiohttp.WSMsgType.CLOSING, aiohttp.WSMsgType.CLOSED):
                return
            if message.type is aiohttp.WSMsgType.PING:  # of a load balancer
                await visit.socket.pong(message.data)
            elif message.type is not aiohttp.WSMsgType.PONG:
                yield message

    async def _has_other(self, cluster: str, tunnel: Tunnel) -> bool:
        with suppress(RedisError):
            return any(one is not tunnel for one in self.tunnels.get(cluster, [])) or bool(
                await self._elsewhere(cluster)
            )
        return False

    async def _admit(self, visit: Visit, tunnel: Tunnel) -> None:
        """Accept the agent once it has authenticated, for as long as it can authenticate again.

        Otherwise close the connection with the reason.
        """
        try:
            await self._add_tunnel(visit, tunnel, await self._verified_hello(visit, tunnel, HELLO_SECONDS))
            await self._keep_verifying(visit, tunnel)
        except Exception as error:  # on any error, an unauthenticated agent must be disconnected
            is_known = isinstance(error, AppError | StreamBroken | TimeoutError)
            reason = _reason(error) if is_known else "The portal cannot authenticate the agent."
            extra = {"cluster": visit.cluster, "reason": reason}
            logger.warning("agent.refused", extra=extra, exc_info=not is_known)
            await visit.socket.close(code=1008, message=reason.encode()[:LONGEST_REASON])

    async def _verified_hello(self, visit: Visit, tunnel: Tunnel, seconds: float) -> Hello:
        """Wait for the agent's next hello message, verify it with the cluster, and return it."""
        async with asyncio.timeout(seconds):
            hello = Hello.read(await visit.hellos.get())
        async with self._checks, asyncio.timeout(VERIFY_SECONDS):
            await self._verify(visit.expected, tunnel, hello.token)
        return hello

    async def _add_tunnel(self, visit: Visit, tunnel: Tunnel, hello: Hello) -> None:
        visit.on_admitted()
        self._sockets[tunnel] = visit.socket
        self.tunnels.setdefault(visit.cluster, []).append(tunnel)
        await tunnel.send(HELLO)
        logger.info("agent.connected", extra={"cluster": visit.cluster})
        await self._on_change(visit.cluster, hello.digest)
        await self._close(self.tunnels[visit.cluster][:-MOST_EACH], "Newer agents of this cluster have connected.")

    async def _keep_verifying(self, visit: Visit, tunnel: Tunnel) -> None:
        """Wait until the tunnel closes; raise StreamBroken once the token is refused, or unverified for an hour.

        Agents of earlier versions authenticate only once. They reconnect immediately, until they are upgraded.
        """
        ends = time.monotonic() + PROVED_SECONDS
        while (left := ends - time.monotonic()) > 0:
            if tunnel.reason:  # checked too, because some calls swallow the task's cancellation
                return
            with suppress(TimeoutError, GatewayError):  # the API server may be unavailable for a while
                await self._verified_hello(visit, tunnel, left)
                ends = time.monotonic() + PROVED_SECONDS
        raise StreamBroken("The agent has not authenticated for an hour.")

    async def _forget(self, cluster: str, tunnel: Tunnel) -> None:
        self._sockets.pop(tunnel, None)
        held = self.tunnels.get(cluster, [])
        if tunnel in held:
            held.remove(tunnel)
            if not held:
                del self.tunnels[cluster]
                await self._on_change(cluster, "")

    async def _verify(self, expected: ExpectedAgent, tunnel: Tunnel, token: str) -> None:
        """Have the cluster confirm that the token is the agent's; raise StreamBroken or a GatewayError otherwise.

        The request goes through the tunnel, so the response comes from whoever is at the other end. Only the real API
        server has a certificate from the CA that was stored when the cluster was connected.
        """
        name = f"unverified-{secrets.token_hex(8)}"
        access = replace(expected.access, token=token, via=proxy_url(name, self._proxy))
        question = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
        self._unverified[name] = tunnel
        try:
            async with ClusterStream(access) as api:
                answer = await api.post(REVIEW, question, seconds=VERIFY_SECONDS)
        except Unauthorized:
            raise StreamBroken(TOKEN_UNKNOWN) from None
        finally:
            del self._unverified[name]
        user = _user_in(answer)
        if user not in expected.users:
            raise StreamBroken(TOKEN_OF_OTHERS)

    async def open(self, cluster: str) -> Stream | None:
        """Return a new stream to the API server of a cluster, None without its agent; StreamBroken on failure."""
        held = self.tunnels.get(cluster)
        tunnel = held[-1] if held else self._unverified.get(cluster)
        if tunnel is None:
            return None
        if len(tunnel.streams) >= MOST_STREAMS:
            raise StreamBroken("it carries too many connections")
        return await tunnel.open()

    async def drop(self, cluster: str, reason: str) -> None:
        """Close the connections of a cluster's agents and tell them why."""
        await self._close(self.tunnels.get(cluster, []), reason)

    async def _close(self, tunnels: list[Tunnel], reason: str) -> None:
        sockets = [self._sockets[tunnel] for tunnel in tunnels]
        await asyncio.gather(*(socket.close(code=1001, message=reason.encode()) for socket in sockets))


async def _receive(visit: Visit, tunnel: Tunnel, messages: AsyncIterator[aiohttp.WSMessage]) -> None:
    has_sent_hello = False
    async for message in messages:
        if message.type is not aiohttp.WSMsgType.BINARY:
            raise StreamBroken("the agent sends something else")
        if has_sent_hello:
            tunnel.receive(message.data)
        if not has_sent_hello or message.data[0] == HELLO:
            has_sent_hello = True
            with suppress(asyncio.QueueFull):  # one hello is being verified and another is already queued
                visit.hellos.put_nowait(message.data[HEAD.size :])


def _reason(error: Exception) -> str:
    return getattr(error, "detail", "") or str(error) or "The agent did not authenticate in time."


def _user_in(answer: object) -> str:
    try:
        return str(answer["status"]["userInfo"]["username"])  # type: ignore[index]  # checked by trying
    except KeyError, TypeError:
        return ""
