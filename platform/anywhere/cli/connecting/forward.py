"""Port forwarding to a service: each local connection is relayed over a WebSocket to the portal."""

from __future__ import annotations

import asyncio
import json
import socket
import threading
import uuid
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import aiohttp
import httpx2 as httpx

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import CliError
from anywhere.lib import tls_client

HOST = "127.0.0.1"
KEEPALIVE_SECONDS = 20.0  # keep-alive interval: proxies close idle connections
SILENT_SECONDS = 90.0  # the portal sends a keep-alive every 20 s; after this much silence it counts as gone
CHUNK = 64 * 1024
PORTAL_SILENT = "The portal stopped responding. Connections to the service were closed."
ENDS = {
    "idle": "A connection was closed, as it was idle for too long.",
    "longest": "A connection was closed: it reached the time limit.",
}
CLOSED = (aiohttp.WSMsgType.CLOSE, aiohttp.WSMsgType.CLOSING, aiohttp.WSMsgType.CLOSED)
FINAL = (401, 403, 404)  # statuses that a retry would not change


@dataclass(frozen=True)
class PortListener:
    """A listening local port and its target, as the portal describes it."""

    server: socket.socket
    target: dict[str, Any]

    @property
    def port(self) -> int:
        """Return the local port number."""
        return int(self.server.getsockname()[1])


def listen(targets: Sequence[dict[str, Any]], wanted: int | None = None) -> list[PortListener]:
    """Listen on a port for each target: `wanted`, else the target's own port, else any free port.

    Raise CliError when a requested or fixed port is in use.
    """
    found: list[PortListener] = []
    for target in targets:
        port = target["port"] if wanted is None or target["is_fixed"] else wanted
        try:
            server = socket.create_server((HOST, port))
        except OSError as exc:
            if wanted is not None or target["is_fixed"]:
                for one in found:
                    one.server.close()
                raise errors.port_taken(port, exc, target["is_fixed"]) from None
            server = socket.create_server((HOST, 0))
        found.append(PortListener(server, target))
    return found


class Forwarder:
    """Relays the listeners' connections in its own thread until it is closed or permanently refused."""

    def __init__(self, client: Client, service_id: str, listeners: Sequence[PortListener]) -> None:
        self.address = str(client.http.base_url.join(f"services/{service_id}/forward/"))
        self.headers = {"Authorization": str(client.http.headers.get("Authorization", ""))}
        self.listeners = listeners
        self.session = str(uuid.uuid4())
        self.connections = 0
        self.refusal: CliError | None = None
        self.ended = threading.Event()
        self._printed: set[str] = set()
        self._loop = asyncio.new_event_loop()
        self._running = self._loop.create_task(self._run())
        self._thread = threading.Thread(target=self._carry, daemon=True)
        self._thread.start()

    def close(self) -> None:
        """End every connection and close the ports."""
        with suppress(RuntimeError):  # the loop has already ended
            self._loop.call_soon_threadsafe(self._running.cancel)
        self._thread.join(5)

    def _carry(self) -> None:
        try:
            with suppress(asyncio.CancelledError):
                self._loop.run_until_complete(self._running)
        finally:
            self.ended.set()  # always release the waiters

    async def _run(self) -> None:
        context = tls_client.context(httpx.create_ssl_context()) if self.address.startswith("https") else True
        connector = aiohttp.TCPConnector(ssl=context, limit=0)
        async with aiohttp.ClientSession(headers=self.headers, connector=connector, trust_env=True) as http:
            async with asyncio.TaskGroup() as group:

                def serve(listener: PortListener) -> Any:
                    async def one(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
                        self.connections += 1
                        task = group.create_task(self._serve(http, listener.target, reader, writer))
                        await asyncio.wait([task])

                    return one

                for listener in self.listeners:
                    await asyncio.start_server(serve(listener), sock=listener.server)
                group.create_task(self._until_refused())

    async def _until_refused(self) -> None:
        while self.refusal is None:
            await asyncio.sleep(0.2)
        self._running.cancel()

    async def _serve(
        self, http: aiohttp.ClientSession, target: dict[str, Any], reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
    ) -> None:  # fmt: skip
        query = {"endpoint": target["endpoint"], "node": target["node"], "session": self.session}
        given = {key: str(value) for key, value in query.items() if value is not None}
        try:
            # Not aiohttp's heartbeat: it ends a connection that is only slow to read.
            async with http.ws_connect(self.address, params=given, max_msg_size=0, compress=0) as there:
                parts = [asyncio.create_task(part) for part in (_send(reader, there), _send_keepalives(there))]
                try:
                    await self._receive(there, writer)
                finally:
                    for part in parts:
                        part.cancel()
                    await asyncio.gather(*parts, return_exceptions=True)
        except aiohttp.WSServerHandshakeError as exc:
            self._print_once(
                f"The portal answered {exc.status}. A reverse proxy in front of it must forward WebSockets."
            )
        except aiohttp.ClientError as exc:
            self._print_once(f"The portal cannot be reached: {exc}")
        except OSError:
            pass  # the local program disconnected
        finally:
            writer.close()

    async def _receive(self, there: aiohttp.ClientWebSocketResponse, writer: asyncio.StreamWriter) -> None:
        while True:
            try:
                message = await there.receive(SILENT_SECONDS)
            except TimeoutError:
                self._print_once(PORTAL_SILENT)
                writer.close()  # first, since closing the WebSocket may take a while
                return
            if message.type in CLOSED:
                break
            if message.type is aiohttp.WSMsgType.BINARY:
                writer.write(message.data)
                await writer.drain()
            elif message.type is aiohttp.WSMsgType.TEXT and message.data:
                self._take(json.loads(message.data))
        if there.close_code != aiohttp.WSCloseCode.OK:
            self._print_once("The portal closed a connection. Connect again.")

    def _take(self, event: dict[str, Any]) -> None:
        """Handle the event that says why the portal closed a connection."""
        problem = event.get("problem")
        if not problem:
            self._print_once(ENDS.get(event.get("why", ""), "The portal closed a connection."))
            return
        error = errors.of_problem(int(problem.get("status", 500)), problem)
        if problem.get("status") in FINAL:
            self.refusal = error
        else:
            self._print_once(f"A connection was refused: {error.title}. {error.detail}")

    def _print_once(self, text: str) -> None:
        """Print a text, once: programs retry repeatedly."""
        if text not in self._printed:
            self._printed.add(text)
            output.err.print(text, soft_wrap=True)


async def _send(reader: asyncio.StreamReader, there: aiohttp.ClientWebSocketResponse) -> None:
    try:
        while data := await reader.read(CHUNK):
            await there.send_bytes(data)
        await there.send_str("end")
    except OSError:
        await there.close()  # the local program disconnected


async def _send_keepalives(there: aiohttp.ClientWebSocketResponse) -> None:
    with suppress(OSError, aiohttp.ClientError):
        while True:
            await asyncio.sleep(KEEPALIVE_SECONDS)
            await there.send_str("")
