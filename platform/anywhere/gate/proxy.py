"""An HTTP proxy for the portal's processes: CONNECT tunnels to the API server of the cluster in the proxy user name.

The requested address is ignored: an agent connects only to its API server.
"""

from __future__ import annotations

import asyncio
import base64
import binascii
import hmac
import logging
from contextlib import suppress
from dataclasses import dataclass

from redis.exceptions import RedisError

from anywhere.gate.agents import Agents
from anywhere.gate.holders import Holders
from anywhere.gate.proxy_url import secret_of
from anywhere.gate.tunnel import PIECE, StreamBroken, carry

logger = logging.getLogger(__name__)
HEAD_SECONDS = 5.0
CONNECT_SECONDS = 5.0
LARGEST_HEAD = 16 * 1024
PASSED_ON = "X-Anywhere-Passed-On"  # set by another gate that did not hold the agent


class Refusal(Exception):
    """The error response to a failed CONNECT; its reason is shown to users."""

    def __init__(self, status: int, reason: str) -> None:
        super().__init__(reason)
        self.status = status


@dataclass(frozen=True)
class ConnectRequest:
    """One CONNECT."""

    cluster: str
    head: bytes
    is_passed_on: bool


class Proxy:
    """The proxy of one gate."""

    def __init__(self, agents: Agents, holders: Holders) -> None:
        self.agents = agents
        self.holders = holders

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Serve one connection."""
        try:
            wanted = read_connect(await asyncio.wait_for(reader.readuntil(b"\r\n\r\n"), HEAD_SECONDS))
            await self._connect(wanted, reader, writer)
        except Refusal as refusal:
            with suppress(ConnectionError):
                writer.write(f"HTTP/1.1 {refusal.status} {refusal}\r\nContent-Length: 0\r\n\r\n".encode())
                await writer.drain()
        except OSError, EOFError, TimeoutError, asyncio.LimitOverrunError:
            pass  # the client disconnected, or is not one of ours
        finally:
            writer.close()

    async def _connect(
        self, wanted: ConnectRequest, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        try:
            stream = await self.agents.open(wanted.cluster)
        except StreamBroken as error:
            raise Refusal(502, f"The cluster's agent cannot connect: {error}") from error
        if stream is None:
            await self._pass_on(wanted, reader, writer)
            return
        writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
        await carry(stream, reader, writer)

    async def _pass_on(
        self, wanted: ConnectRequest, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        """Hand the connection to the gate that holds the cluster's agent."""
        try:
            address = "" if wanted.is_passed_on else await self.holders.find(wanted.cluster)
            if not address:
                raise ConnectionError
            host, _, port = address.rpartition(":")
            opening = asyncio.open_connection(host, int(port), limit=4 * PIECE)
            there, to_there = await asyncio.wait_for(opening, CONNECT_SECONDS)
        except (OSError, TimeoutError, RedisError) as error:
            raise Refusal(503, await self._disconnected_reason(wanted.cluster)) from error
        to_there.write(wanted.head.replace(b"\r\n\r\n", f"\r\n{PASSED_ON}: 1\r\n\r\n".encode()))
        await asyncio.gather(_copy(reader, to_there), _copy(there, writer))

    async def _disconnected_reason(self, cluster: str) -> str:
        with suppress(RedisError):
            if seen := await self.holders.seen_at(cluster):
                return f"The cluster's agent is not connected since {seen:%d %b %Y %H:%M} UTC"
        return "The cluster's agent is not connected"


def read_connect(head: bytes) -> ConnectRequest:
    """Parse a request head; raise Refusal when it is not a CONNECT or has the wrong password."""
    first, *lines = head.decode("latin-1").split("\r\n")
    if not first.startswith("CONNECT "):
        raise Refusal(405, "Method Not Allowed")
    headers = {name.lower(): value.strip() for name, _, value in (line.partition(":") for line in lines)}
    scheme, _, given = headers.get("proxy-authorization", "").partition(" ")
    try:
        name, _, secret = base64.b64decode(given, validate=True).decode().partition(":")
    except binascii.Error, UnicodeDecodeError:
        name = secret = ""
    if scheme.lower() != "basic" or not hmac.compare_digest(secret.encode(), secret_of(name).encode()):
        raise Refusal(407, "Proxy Authentication Required")
    return ConnectRequest(name, head, PASSED_ON.lower() in headers)


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        while data := await reader.read(PIECE):
            writer.write(data)
            await writer.drain()
    finally:
        writer.close()
