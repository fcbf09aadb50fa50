"""The agent in a cluster: it dials out to the portal and opens connections to the API server for it, to nothing else.

It runs from a ConfigMap in a plain Python image, so it needs the standard library alone.
"""

from __future__ import annotations

import asyncio
import base64
import hashlib
import json
import logging
import os
import pathlib
import random
import signal
import ssl
import struct
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import suppress
from urllib.parse import unquote, urlsplit
from urllib.request import proxy_bypass_environment  # type: ignore[attr-defined]  # typeshed lacks it

from anywhere.gate import tunnel

log = logging.getLogger("agent")
TOKEN = pathlib.Path("/var/run/secrets/anywhere/token")  # the kubelet renews it
CONNECTED = pathlib.Path("/run/agent/connected")  # the readiness probe looks for it
CONNECT_SECONDS = 10.0
LEAVE_SECONDS = 25.0  # for open streams when the pod is stopped
PROVE_SECONDS = 1200.0  # between proofs that the agent still has a token, which the gate wants every hour
SHORTEST_PAUSE, LONGEST_PAUSE, GROWTH = 0.5, 6.0, 1.5
LASTED_SECONDS = 10.0  # a connection that lasted so long was a good one
LARGEST_HEAD = 64 * 1024
CONTINUATION, BINARY, CLOSE, PING, PONG = 0, 2, 8, 9, 10


class Refused(Exception):
    """The gate, or the proxy before it, does not let the agent in."""


def digest() -> str:
    """Return the digest of the agent's code and manifest, by which the portal knows whether it is up to date."""
    files = (pathlib.Path(__file__).with_name(name) for name in ("agent.py", "tunnel.py", "manifest.py"))
    # A pod of an earlier Deployment gets this code too, but mounts no manifest.py. It must still connect.
    return hashlib.sha256(b"".join(file.read_bytes() for file in files if file.exists())).hexdigest()[:16]


def frame(kind: int, data: bytes) -> bytes:
    """Return one WebSocket frame, masked with zeros, which leaves the data as they are.

    Masks keep web pages from choosing bytes that confuse a proxy on the way. What goes here is encrypted by the API
    server and the portal, and to mask it would take most of the agent's processor time.
    """
    size = len(data)
    if size < 126:
        head = struct.pack("!BB", 0x80 | kind, 0x80 | size)
    elif size < 65536:
        head = struct.pack("!BBH", 0x80 | kind, 0x80 | 126, size)
    else:
        head = struct.pack("!BBQ", 0x80 | kind, 0x80 | 127, size)
    return b"".join((head, bytes(4), data))


async def frames(reader: asyncio.StreamReader) -> AsyncIterator[tuple[int, bytes]]:
    """Yield (kind, data) of every WebSocket message."""
    parts = b""
    while True:
        is_last, kind, data = await _frame(reader)
        if kind in (BINARY, CONTINUATION):
            parts += data
            if len(parts) > tunnel.LARGEST_MESSAGE:
                raise Refused("the gateway sent an unexpected message")
            if is_last:
                yield BINARY, parts
                parts = b""
        else:
            yield kind, data


async def _frame(reader: asyncio.StreamReader) -> tuple[bool, int, bytes]:
    first, second = await reader.readexactly(2)
    size = second & 0x7F
    if size >= 126:
        size = int.from_bytes(await reader.readexactly(2 if size == 126 else 8), "big")
    if size > tunnel.LARGEST_MESSAGE:
        raise Refused("the gateway sent an unexpected message")
    return bool(first & 0x80), first & 0x0F, await reader.readexactly(size)


async def dial(url: str, settings: Mapping[str, str]) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    """Return an open WebSocket, through the proxy that $HTTPS_PROXY names unless $NO_PROXY exempts the host."""
    to = urlsplit(url)
    host = to.hostname or ""
    port = to.port or (443 if to.scheme == "https" else 80)
    tls = _trusting(settings.get("GATE_CA", "")) if to.scheme == "https" else None
    proxy = settings.get("HTTPS_PROXY", "")
    if proxy and proxy_bypass_environment(host, {"no": settings.get("NO_PROXY", "")}):
        proxy = ""
    if proxy:
        reader, writer = await _through_proxy(proxy, f"[{host}]:{port}" if ":" in host else f"{host}:{port}")
    else:
        reader, writer = await asyncio.open_connection(host, port, ssl=tls, limit=LARGEST_HEAD * 4)
    try:
        if proxy and tls:
            await writer.start_tls(tls, server_hostname=host)
        key = base64.b64encode(os.urandom(16)).decode()
        upgrade = [
            "Upgrade: websocket",
            "Connection: Upgrade",
            "Sec-WebSocket-Version: 13",
            f"Sec-WebSocket-Key: {key}",
        ]
        status, reason = await _ask(reader, writer, [f"GET {to.path} HTTP/1.1", f"Host: {to.netloc}", *upgrade])
        if status != 101:
            raise Refused(f"the gateway answers {status} {reason}")
    except BaseException:
        writer.close()
        raise
    return reader, writer


def _trusting(authority: str) -> ssl.SSLContext:
    """Return the context that trusts this CA alone, or the public ones without it."""
    context = ssl.create_default_context(cadata=authority or None)
    if authority:
        # From 3.13 on Python demands extensions that a CA of one's own often lacks, and curl and browsers do not.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


async def _through_proxy(proxy: str, target: str) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
    by = urlsplit(proxy if "://" in proxy else f"http://{proxy}")
    if by.scheme != "http":
        raise Refused("HTTPS_PROXY has to begin with http://")
    reader, writer = await asyncio.open_connection(by.hostname, by.port or 3128, limit=LARGEST_HEAD * 4)
    lines = [f"CONNECT {target} HTTP/1.1", f"Host: {target}"]
    if by.username:
        pair = f"{unquote(by.username)}:{unquote(by.password or '')}"
        lines.append("Proxy-Authorization: Basic " + base64.b64encode(pair.encode()).decode())
    try:
        status, reason = await _ask(reader, writer, lines)
        if status != 200:
            raise Refused(f"the proxy {by.hostname} answers {status} {reason}")
    except BaseException:
        writer.close()
        raise
    return reader, writer


async def _ask(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, lines: list[str]) -> tuple[int, str]:
    """Return status and reason of the answer to a request without a body."""
    writer.write("\r\n".join([*lines, "", ""]).encode())
    head = await reader.readuntil(b"\r\n\r\n")
    version, _, rest = head.split(b"\r\n")[0].decode("latin-1").partition(" ")
    status, _, reason = rest.partition(" ")
    if not version.startswith("HTTP/") or not status.isdigit():
        raise Refused("what answers does not speak HTTP")
    return int(status), reason


class Agent:
    """One agent: it stays connected until it is stopped."""

    def __init__(
        self, settings: Mapping[str, str], token: pathlib.Path = TOKEN, connected: pathlib.Path = CONNECTED
    ) -> None:
        self.settings = settings
        self._token, self._connected = token, connected
        self.tunnel: tunnel.Tunnel | None = None

    async def stay_connected(self) -> None:
        """Connect again and again; wait longer after every failure, and never in step with other agents."""
        pause = SHORTEST_PAUSE
        while True:
            began = time.monotonic()
            try:
                await self.serve()
            except (TimeoutError, OSError, EOFError, Refused, asyncio.LimitOverrunError) as error:
                log.warning("not connected: %s", error or type(error).__name__)
            if time.monotonic() - began > LASTED_SECONDS:
                pause = SHORTEST_PAUSE
            await asyncio.sleep(pause * random.uniform(0.5, 1))
            pause = min(pause * GROWTH, LONGEST_PAUSE)

    async def serve(self) -> None:
        """Hold one connection until it ends."""
        dialling = dial(self.settings["GATE"], self.settings)
        reader, writer = await asyncio.wait_for(dialling, 2 * CONNECT_SECONDS)

        async def send(message: bytes, kind: int = BINARY) -> None:
            writer.write(frame(kind, message))
            await writer.drain()

        async def receive() -> None:
            async for kind, data in frames(reader):
                if kind == PING:
                    await send(data, PONG)
                elif kind == CLOSE:
                    raise Refused(data[2:].decode("utf-8", "replace") or "the gateway closed the connection")
                elif kind == BINARY:
                    current.receive(data)
                    if data[0] == tunnel.HELLO:
                        self._is_connected(current)

        current = tunnel.Tunnel(send, self._open_api_server)
        proving = None
        try:
            await self._say_hello(current)
            proving = asyncio.ensure_future(self._prove_again(current))
            await current.run(receive())
        finally:
            if proving is not None:
                proving.cancel()
            self.tunnel = None
            with suppress(FileNotFoundError):
                self._connected.unlink()
            writer.close()

    async def _say_hello(self, current: tunnel.Tunnel) -> None:
        hello = json.dumps({"token": self._token.read_text().strip(), "digest": digest()})
        await current.send(tunnel.HELLO, 0, hello.encode())

    async def _prove_again(self, current: tunnel.Tunnel) -> None:
        """Send the token again and again, as the kubelet renews it; not in step with other agents."""
        while True:
            await asyncio.sleep(PROVE_SECONDS * random.uniform(0.5, 1))
            with suppress(OSError):  # the next one may be read and sent again
                await self._say_hello(current)

    def _is_connected(self, current: tunnel.Tunnel) -> None:
        """Take note that the gate has let this agent in."""
        if self.tunnel is not current:
            log.info("connected")
            self.tunnel = current
            self._connected.touch()

    async def _open_api_server(self, stream: tunnel.Stream) -> None:
        """Connect one stream with the API server. The portal cannot name another target."""
        host, port = self.settings["KUBERNETES_SERVICE_HOST"], self.settings["KUBERNETES_SERVICE_PORT"]
        try:
            connecting = asyncio.open_connection(host, int(port), limit=4 * tunnel.PIECE)
            reader, writer = await asyncio.wait_for(connecting, CONNECT_SECONDS)
        except (TimeoutError, OSError) as error:
            stream.tunnel.streams.pop(stream.number, None)
            reason = f"the API server does not answer the agent: {error or 'too late'}"
            with suppress(ConnectionError):
                await stream.tunnel.send(tunnel.RESET, stream.number, reason.encode()[:200])
            return
        await tunnel.carry(stream, reader, writer)

    async def finish_streams(self) -> None:
        """Return when the open streams have ended, or after a while; a newer agent gets the new ones."""
        ends = time.monotonic() + LEAVE_SECONDS
        while self.tunnel is not None and self.tunnel.streams and time.monotonic() < ends:
            await asyncio.sleep(0.1)


async def main(agent: Agent) -> None:
    """Keep the agent connected until SIGTERM."""
    logging.basicConfig(level="INFO", format="%(asctime)s %(message)s")
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    connecting = asyncio.ensure_future(agent.stay_connected())
    stopping = asyncio.ensure_future(stopped.wait())
    await asyncio.wait([connecting, stopping], return_when=asyncio.FIRST_COMPLETED)
    if connecting.done():
        connecting.result()  # a setting is missing, for instance
    await agent.finish_streams()
    connecting.cancel()


if __name__ == "__main__":
    asyncio.run(main(Agent(os.environ)))
