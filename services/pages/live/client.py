"""The HTTP client of one web page of a service: each of its connections is a forwarded port of a pod."""

from __future__ import annotations

import asyncio
import socket
import time
from base64 import b64decode
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

import aiohttp
from aiohttp.client_proto import ResponseHandler

from anywhere.kubernetes import kinds
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound
from anywhere.kubernetes.port_forward import PodPort
from anywhere.kubernetes.watch import ClusterStream
from services.core.errors import ports_forbidden
from services.core.live.pod_ports import PodAddress, PodPorts
from services.core.models import Service
from services.pages import errors
from services.pages.rules.pages import Page

CONNECTIONS = 500  # per page: a notebook in a browser tab holds about five
CLUSTER_REQUESTS = 10  # to the cluster itself, for pods and credentials
CONNECT_SECONDS = 20.0  # includes waiting for a free connection
KEPT_SECONDS = 20.0  # how long an idle connection is kept for the next request
KNOWN_SECONDS = 10.0  # how long the last chosen pod is reused without a new lookup
CREDENTIALS_SECONDS = 60.0
CHUNK = 64 * 1024
LONGEST_HEADER = 64 * 1024


@dataclass(frozen=True)
class PageTarget:
    """A service's page and the access to its cluster."""

    service: Service
    page: Page
    access: ClusterAccess = field(repr=False)

    @property
    def key(self) -> tuple[Any, ...]:
        """Return the cache key: targets with the same key can share a client."""
        return self.service.pk, self.page, self.access.digest


class PodConnector(aiohttp.BaseConnector):
    """Provides an HTTP client with connections that `dial` opens."""

    def __init__(self, dial: Callable[[], AbstractAsyncContextManager[PodPort]]) -> None:
        super().__init__(limit=CONNECTIONS, keepalive_timeout=KEPT_SECONDS)
        self._dial = dial
        self._open: set[asyncio.Task[None]] = set()

    async def _create_connection(self, *_: Any) -> ResponseHandler:
        begun: asyncio.Future[ResponseHandler] = asyncio.get_running_loop().create_future()
        task = asyncio.create_task(self._carry(begun))
        self._open.add(task)
        task.add_done_callback(self._open.discard)
        try:
            return await begun
        except asyncio.CancelledError:
            task.cancel()
            raise

    async def _carry(self, begun: asyncio.Future[ResponseHandler]) -> None:
        """Relay bytes between the client and the pod until one of them closes."""
        protocol = None
        try:
            async with self._dial() as port:
                near, far = socket.socketpair()
                _, protocol = await asyncio.get_running_loop().create_connection(self._factory, sock=far)
                reader, writer = await asyncio.open_connection(sock=near)
                begun.set_result(protocol)
                try:
                    await _copy(port, reader, writer)
                finally:
                    writer.close()
        except Exception as error:  # otherwise the request would wait forever
            if not begun.done():
                begun.set_exception(error)
            elif protocol is not None:
                protocol.set_exception(error)  # pass the error to the request that awaits the response


async def _copy(port: PodPort, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    async def send() -> None:
        while data := await reader.read(CHUNK):
            await port.write(data)

    async def receive() -> None:
        while data := await port.read():
            writer.write(data)
            await writer.drain()

    tasks = [asyncio.create_task(send()), asyncio.create_task(receive())]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        with suppress(ConnectionError):  # the client closed first
            for task in done:
                task.result()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


class PageClient:
    """Sends requests to the pods of one page. Call `open` first (it may be repeated) and `close` last."""

    def __init__(self, target: PageTarget) -> None:
        self.target = target
        self._cluster = ClusterStream(target.access, CONNECTIONS + CLUSTER_REQUESTS)
        self._ports = PodPorts(self._cluster, target.service)
        self._pod: tuple[float, PodAddress] | None = None
        self._credentials: tuple[float, dict[str, str]] | None = None
        self._asking = asyncio.Lock()
        self._is_open = False
        self.is_lost = False  # the last request did not reach the cluster; its address may have changed
        self.http = aiohttp.ClientSession(
            connector=PodConnector(self._connect),
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(total=None, connect=CONNECT_SECONDS),
            auto_decompress=False,
            skip_auto_headers=("User-Agent", "Accept", "Accept-Encoding", "Content-Type"),
            max_line_size=LONGEST_HEADER,
            max_field_size=LONGEST_HEADER,
        )

    async def open(self) -> None:
        """Resolve the cluster's address: on first use, and again after the cluster was unreachable."""
        async with self._asking:
            if not self._is_open:
                await self._cluster.__aenter__()
                self._is_open = True
            elif self.is_lost:
                await self._cluster.look_up()
            self.is_lost = False

    async def close(self) -> None:
        """Close all connections."""
        await self.http.close()
        await self._cluster.__aexit__()

    async def find_pod(self) -> PodAddress:
        """Return the pod that serves the page."""
        async with self._asking:
            if self._pod is None or self._pod[0] < time.monotonic():
                found = await self._ports.find(self.target.page.service, self.target.page.port)
                self._pod = time.monotonic() + KNOWN_SECONDS, found
            return self._pod[1]

    @asynccontextmanager
    async def _connect(self) -> AsyncIterator[PodPort]:
        pod = await self.find_pod()
        try:
            async with self._cluster.port(pod.path, pod.port) as port:
                yield port
        except Forbidden as refusal:
            raise ports_forbidden(self.target.service.cluster.name) from refusal
        except GatewayError as error:
            self._pod = None
            if error.code == "pod.port_closed":
                raise errors.page_unreachable(self.target.service.name, self.target.page.port) from error
            raise

    async def sign_in(self) -> str:
        """Return the sign-in header or cookie value, built from the credentials in the cluster; "" without one."""
        sign_in = self.target.page.sign_in
        return sign_in.filled(await self.credentials()) if sign_in else ""

    async def credentials(self) -> dict[str, str]:
        """Return the entries of the service's binding Secret."""
        await self.find_pod()  # also verifies that the release, and so its Secret, belongs to the service
        async with self._asking:
            if self._credentials is None or self._credentials[0] < time.monotonic():
                self._credentials = time.monotonic() + CREDENTIALS_SECONDS, await self._read_credentials()
            return self._credentials[1]

    async def _read_credentials(self) -> dict[str, str]:
        service = self.target.service
        name = (service.binding or {}).get("secret")
        if not name:
            return {}
        try:
            secret = await self._cluster.get(kinds.path("Secret", service.namespace, name))
        except NotFound:
            return {}
        return {key: b64decode(value).decode(errors="replace") for key, value in (secret.get("data") or {}).items()}


async def check_answers(target: PageTarget) -> None:
    """Check that a pod accepts connections for the page; otherwise raise an AppError that says what is missing."""
    client = PageClient(target)
    try:
        await client.open()
        async with client.http.head(f"http://{target.service.name}{target.page.path}", allow_redirects=False):
            pass
    except (aiohttp.ClientError, ConnectionError) as error:
        raise errors.page_broken(target.service.name) from error
    finally:
        await client.close()
