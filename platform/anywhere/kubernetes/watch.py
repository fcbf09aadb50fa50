"""An asyncio client for watching one cluster's API: raw JSON, one event per line, the same connection policy."""

from __future__ import annotations

import asyncio
import json
import socket
import ssl
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

import aiohttp
from aiohttp.abc import AbstractResolver, ResolveResult
from yarl import URL

from anywhere.kubernetes.connection import MAX_BYTES, gate_unreachable
from anywhere.kubernetes.endpoint import CheckedEndpoint, endpoint_of
from anywhere.kubernetes.errors import AgentDisconnected, BadResponse, GatewayError, TimedOut, TooLarge, Unreachable
from anywhere.kubernetes.exec_protocol import MAX_MESSAGE, PING_SECONDS, PROTOCOLS
from anywhere.kubernetes.interactive import InteractiveCommand
from anywhere.kubernetes.port_forward import PROTOCOL as PORT_FORWARD
from anywhere.kubernetes.port_forward import PodPort
from anywhere.kubernetes.port_forward import opened as opened_port
from anywhere.kubernetes.responses import Answer, decode, decode_numbers, error_of
from anywhere.kubernetes.tls import tls_context, tls_error

if TYPE_CHECKING:
    from anywhere.kubernetes.access import ClusterAccess

CONNECT_SECONDS = 5.0
COMMAND_SECONDS = 20.0  # timeout for starting a command
_TEXT = "text/plain, application/json"
MAX_LINE = 8 * 1024 * 1024
_names = ThreadPoolExecutor(max_workers=16, thread_name_prefix="names")


@dataclass
class WatchCounts:
    """The number of requests that a client has sent and of bytes that it has read."""

    requests: int = 0
    bytes: int = 0


class _Checked(AbstractResolver):
    """Resolves to the validated addresses, regardless of what DNS returns now."""

    def __init__(self, get_endpoint: Callable[[], CheckedEndpoint]) -> None:
        self.get_endpoint = get_endpoint

    async def resolve(
        self, host: str, port: int = 0, family: socket.AddressFamily = socket.AF_INET
    ) -> list[ResolveResult]:
        """Return the addresses."""
        return [
            ResolveResult(
                hostname=host,
                host=address,
                port=port,
                family=socket.AF_INET6 if ":" in address else socket.AF_INET,
                proto=0,
                flags=socket.AI_NUMERICHOST,
            )
            for address in self.get_endpoint().addresses
        ]

    async def close(self) -> None:
        """Do nothing; there is nothing to close."""


class ClusterStream:
    """Reads and watches of one cluster. Open it with `async with`; the name is resolved and checked then."""

    def __init__(self, access: ClusterAccess, connections: int = 60) -> None:
        self.access = access
        self.connections = connections  # the limit of concurrent connections
        self.counts = WatchCounts()
        self._session: aiohttp.ClientSession | None = None
        self._endpoint: CheckedEndpoint | None = None
        self._tls: ssl.SSLContext | None = None

    async def look_up(self) -> None:
        """Resolve and validate the server's address again; new connections use the result."""
        lookup = asyncio.get_running_loop().run_in_executor(_names, endpoint_of, self.access)
        try:
            self._endpoint = await asyncio.wait_for(lookup, CONNECT_SECONDS)
        except TimeoutError:
            raise Unreachable(
                "The DNS lookup of the cluster's server timed out.", code="cluster.name_timeout"
            ) from None

    def _checked(self) -> CheckedEndpoint:
        assert self._endpoint is not None
        return self._endpoint

    async def __aenter__(self) -> ClusterStream:
        await self.look_up()
        self._tls = tls_context(self.access)
        connector = aiohttp.TCPConnector(
            resolver=None if self.access.via else _Checked(self._checked),
            limit=self.connections,
            use_dns_cache=False,
            keepalive_timeout=30,
            ssl=self._tls,
        )
        headers = {"User-Agent": "anywhere-watcher", "Accept-Encoding": "identity"}
        if self.access.token:
            headers["Authorization"] = f"Bearer {self.access.token}"
        trace = aiohttp.TraceConfig()
        trace.on_request_redirect.append(_refuse_redirect)  # a WebSocket has no option for it
        self._session = aiohttp.ClientSession(
            proxy=self.access.via or None,
            connector=connector,
            headers=headers,
            auto_decompress=False,
            max_line_size=16384,
            trace_configs=[trace],
        )
        return self

    async def __aexit__(self, *exc: object) -> None:
        if self._session is not None:
            await self._session.close()
            self._session = None

    def _url(self, path: str) -> str:
        endpoint = self._checked()
        return endpoint.url(endpoint.host) + path

    def _open(
        self, path: str, query: Mapping[str, str], accept: str, seconds: float | None, quiet: float,
        buffer: int = 262_144, body: Mapping[str, Any] | None = None,
    ) -> Any:  # fmt: skip
        assert self._session is not None and self._endpoint is not None
        self.counts.requests += 1
        return self._session.request(
            "GET" if body is None else "POST",
            self._url(path),
            json=body,
            params=dict(query),
            headers={"Accept": accept},
            allow_redirects=False,
            server_hostname=self.access.tls_server_name or self._endpoint.host,
            timeout=aiohttp.ClientTimeout(total=seconds, connect=CONNECT_SECONDS, sock_read=quiet),
            read_bufsize=buffer,
        )

    async def get(
        self,
        path: str,
        query: Mapping[str, str] | None = None,
        *,
        accept: str = "application/json",
        seconds: float = 30.0,
    ) -> Any:
        """Return the decoded response to a GET, which must complete within `seconds` and 32 MiB."""
        return await self._ask(self._open(path, query or {}, accept, seconds, seconds), "GET", seconds)

    async def post(self, path: str, body: Mapping[str, Any], *, seconds: float = 30.0) -> Any:
        """Return the decoded response to a POST that persists nothing, such as a review."""
        return await self._ask(self._open(path, {}, "application/json", seconds, seconds, body=body), "POST", seconds)

    async def _ask(self, request: Any, method: str, seconds: float) -> Any:
        try:
            async with request as response:
                body = await self._read(response, MAX_BYTES)
                if response.status not in (200, 201):
                    raise error_of(Answer(response.status, {}, body), method)
                return decode(body)
        except (aiohttp.ClientError, TimeoutError, OSError) as exc:
            raise _error(exc, seconds) from exc

    async def _read(self, response: aiohttp.ClientResponse, most: int) -> bytes:
        if response.headers.get("Content-Encoding", "identity").lower() != "identity":
            raise BadResponse("The answer is compressed although that was not asked for.")
        parts, total = [], 0
        async for chunk in response.content.iter_any():
            total += len(chunk)
            self.counts.bytes += len(chunk)
            if total > most:
                raise TooLarge(f"The answer is larger than {most // 1048576} MiB.")
            parts.append(chunk)
        return b"".join(parts)

    async def watch(
        self, path: str, query: Mapping[str, str], *, accept: str = "application/json", quiet_seconds: float = 90.0
    ) -> AsyncIterator[tuple[str, dict[str, Any]]]:
        """Yield (type, object) for every event until the server ends the watch.

        Raise an error when nothing arrives for `quiet_seconds` (request bookmarks) or a line is not an event, and
        `cluster.gone` when the requested resourceVersion has expired.
        """
        try:
            async with self._open(path, {**query, "watch": "1"}, accept, None, quiet_seconds) as response:
                await self._check(response)
                async for line in self._lines(response):
                    yield _event(line)
        except (aiohttp.ClientError, TimeoutError, OSError) as exc:
            raise _error(exc, quiet_seconds) from exc

    async def text(self, path: str, query: Mapping[str, str], *, quiet_seconds: float = 60.0) -> AsyncGenerator[bytes]:
        """Yield chunks of a text stream, such as a log, until the server ends it or is silent for too long.

        A slow consumer applies backpressure to the server: at most 128 KiB are buffered.
        """
        try:
            async with self._open(path, query, _TEXT, None, quiet_seconds, 65_536) as response:
                await self._check(response)
                async for chunk in response.content.iter_any():
                    self.counts.bytes += len(chunk)
                    yield chunk
        except (aiohttp.ClientError, TimeoutError, OSError) as exc:
            raise _error(exc, quiet_seconds) from exc

    @asynccontextmanager
    async def command(
        self, pod: str, container: str, command: Sequence[str], *, tty: bool = False
    ) -> AsyncIterator[InteractiveCommand]:
        """Start an interactive command in a container and yield it; `pod` is the pod's URL path.

        Closing the connection does not end a command that has a TTY. Raise Forbidden without access to pods/exec.
        """
        query = [("command", word) for word in command] + [("container", container), ("stdin", "true")]
        query += [("stdout", "true"), ("tty", "true") if tty else ("stderr", "true")]
        async with await self._websocket(f"{pod}/exec", query, PROTOCOLS, heartbeat=PING_SECONDS) as socket:
            yield InteractiveCommand(socket)

    @asynccontextmanager
    async def port(self, pod: str, port: int) -> AsyncIterator[PodPort]:
        """Yield a connection to a port of a pod; `pod` is its URL path. Forbidden without access to pods/portforward.

        Only the first `read` shows whether anything listens on the port.
        """
        socket = await self._websocket(f"{pod}/portforward", [("ports", str(port))], (PORT_FORWARD,))
        async with opened_port(socket) as connection:
            yield connection

    async def _websocket(
        self, path: str, query: Sequence[tuple[str, str]], protocols: Sequence[str], heartbeat: float | None = None
    ) -> aiohttp.ClientWebSocketResponse:
        assert self._session is not None and self._endpoint is not None
        self.counts.requests += 1
        try:
            async with asyncio.timeout(COMMAND_SECONDS):
                return await self._session.ws_connect(
                    URL(f"{self._url(path)}?{urlencode(query)}", encoded=True),
                    protocols=protocols,
                    heartbeat=heartbeat,
                    max_msg_size=MAX_MESSAGE,
                    server_hostname=self.access.tls_server_name or self._endpoint.host,
                )
        except aiohttp.WSServerHandshakeError as exc:
            raise error_of(Answer(exc.status, {}, b""), "GET") from exc
        except (aiohttp.ClientError, TimeoutError, OSError) as exc:
            raise _error(exc, COMMAND_SECONDS) from exc

    async def _check(self, response: aiohttp.ClientResponse) -> None:
        """Check that a stream has started; otherwise raise the server's error."""
        if response.status != 200:
            raise error_of(Answer(response.status, {}, await self._read(response, MAX_BYTES)), "GET")
        if response.headers.get("Content-Encoding", "identity").lower() != "identity":
            raise BadResponse("The answer is compressed although that was not asked for.")

    async def _lines(self, response: aiohttp.ClientResponse) -> AsyncIterator[bytes]:
        rest = b""
        async for chunk in response.content.iter_any():
            self.counts.bytes += len(chunk)
            lines = (rest + chunk).split(b"\n") if rest else chunk.split(b"\n")
            rest = lines.pop()
            if len(rest) > MAX_LINE:
                raise TooLarge("One object of the cluster exceeds the portal's size limit.")
            for line in lines:
                if line:
                    yield line
            del chunk, lines  # a quiet watch would keep them for minutes
            await asyncio.sleep(0)


async def _refuse_redirect(*_: object) -> None:
    raise BadResponse("The server redirects to another address, which is not followed.")


def _event(line: bytes) -> tuple[str, dict[str, Any]]:
    try:
        event = decode_numbers(line)
        kind, obj = event["type"], event["object"]
    except (BadResponse, KeyError, TypeError) as exc:
        raise BadResponse("A line of the watch is not an event.") from exc
    if not isinstance(obj, dict) or not isinstance(kind, str):
        raise BadResponse("A line of the watch is not an event.")
    if kind == "ERROR":
        code = obj.get("code")
        raise error_of(
            Answer(code if isinstance(code, int) and code >= 400 else 500, {}, json.dumps(obj).encode()), "GET"
        )
    return kind, obj


def _error(exc: BaseException, seconds: float) -> GatewayError:
    if isinstance(exc, aiohttp.ClientHttpProxyError):
        return AgentDisconnected(f"{exc.message}.")
    if isinstance(exc, aiohttp.ClientProxyConnectionError):
        return gate_unreachable()
    if isinstance(exc, aiohttp.ClientConnectorCertificateError | aiohttp.ClientConnectorSSLError | ssl.SSLError):
        return _tls_error(exc)
    if isinstance(exc, aiohttp.ConnectionTimeoutError):
        return Unreachable("The cluster's server does not answer.")
    if isinstance(exc, TimeoutError):
        return TimedOut(f"The cluster did not answer within {seconds:g} seconds.")
    if isinstance(exc, aiohttp.ClientConnectorError):
        return Unreachable(f"The cluster's server refuses the connection: {exc.os_error.strerror or 'no answer'}.")
    if isinstance(exc, aiohttp.ServerDisconnectedError | aiohttp.ClientPayloadError | ConnectionError):
        return Unreachable("The cluster's server ended the connection.")
    if isinstance(exc, aiohttp.ClientResponseError):
        return BadResponse("The server's response is not valid HTTP.")
    return Unreachable("The connection to the cluster's server failed.")


def _tls_error(exc: BaseException) -> GatewayError:
    cause = getattr(exc, "certificate_error", None) or getattr(exc, "os_error", None) or exc
    if isinstance(cause, ssl.SSLEOFError):
        return Unreachable("The cluster's server ended the connection.")
    return tls_error(cause) if isinstance(cause, ssl.SSLError) else Unreachable(f"TLS failed: {exc}")
