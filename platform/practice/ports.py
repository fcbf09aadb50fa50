"""Simulated port forwarding: a client gets a notice that no real server runs, a browser a small page."""

from __future__ import annotations

import asyncio
import re
import struct
from collections.abc import Mapping

from aiohttp import WSMsgType, web

from practice.cluster import SimulatedCluster
from practice.kinds import Obj
from practice.status import bad_request

PROTOCOL = "v4.channel.k8s.io"
DATA, ERROR = 0, 1
FIRST_WORD_SECONDS = 1.0  # a client sends within this time, unless the server speaks first in its protocol
LONGEST_HEAD = 64 * 1024
TITLE = "Practice cluster"
NOTICE = "This is a practice cluster: nothing runs here, and no real server answers."
PAGE = f"""\
<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>{TITLE}</title>
<body style="font: 1rem/1.5 system-ui; margin: 3rem auto; max-width: 34rem; padding: 1rem">
<h1>{TITLE}</h1><p>{NOTICE}</p><p>On a real cluster, the service's web UI opens here.</p></body></html>
"""
_HTTP = re.compile(rb"(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) ")


def port_of(query: Mapping[str, str], headers: Mapping[str, str]) -> int:
    """Return the requested port; raise 400 when it is invalid or cannot be forwarded over this connection."""
    if headers.get("Upgrade", "").lower() != "websocket":
        raise bad_request("Upgrade request required: a practice cluster forwards ports over WebSocket only")
    given = query.get("ports", "")
    if not (given.isascii() and given.isdigit() and 0 < int(given[:6]) < 65536):
        raise bad_request(f'query parameter "ports" is not one port: "{given}"')
    return int(given)


def listens(pod: Obj, port: int) -> bool:
    """Return whether a running container of the pod declares the port; where none declares any, all ports answer."""
    rows = (pod.get("status") or {}).get("containerStatuses") or []
    running = {row["name"] for row in rows if "running" in (row.get("state") or {})}
    declared = [(one["name"], p["containerPort"]) for one in pod["spec"]["containers"] for p in one.get("ports") or []]
    return any(name in running and number == port for name, number in declared) if declared else bool(running)


async def serve(raw: web.Request, cluster: SimulatedCluster, port: int, is_open: bool) -> web.WebSocketResponse:
    """Answer one forwarded connection."""
    socket = web.WebSocketResponse(protocols=(PROTOCOL,))
    await socket.prepare(raw)
    if raw.transport is not None:
        cluster.connections.add(raw.transport)
    try:
        for channel in (DATA, ERROR):
            await socket.send_bytes(bytes([channel]) + struct.pack("<H", port))
        if is_open:
            await socket.send_bytes(bytes([DATA]) + _answer(await _first_bytes(socket)))
        else:
            message = f"error forwarding port {port} to pod: connect: connection refused"
            await socket.send_bytes(bytes([ERROR]) + message.encode())
        await socket.close()
    except ConnectionResetError:
        pass  # the client has disconnected
    finally:
        cluster.connections.discard(raw.transport)
    return socket


async def _first_bytes(socket: web.WebSocketResponse) -> bytes:
    """Return the client's first bytes (for HTTP, the whole request head); empty when it waits for the server."""
    received = b""
    try:
        async with asyncio.timeout(FIRST_WORD_SECONDS) as limit:
            async for message in socket:
                limit.reschedule(None)
                if message.type is WSMsgType.BINARY and message.data[:1] == bytes([DATA]):
                    received += message.data[1:]
                if received and (not _HTTP.match(received) or b"\r\n\r\n" in received or len(received) > LONGEST_HEAD):
                    break
    except TimeoutError:
        pass
    return received


def _answer(received: bytes) -> bytes:
    if not _HTTP.match(received):
        return f"{NOTICE}\r\n".encode()
    body = PAGE.encode()
    head = [
        "HTTP/1.1 200 OK", "Content-Type: text/html; charset=utf-8", f"Content-Length: {len(body)}",
        "Cache-Control: no-store", "Connection: close",
    ]  # fmt: skip
    return "\r\n".join(head).encode() + b"\r\n\r\n" + (b"" if received.startswith(b"HEAD ") else body)
