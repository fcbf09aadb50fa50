"""A port of a service over a WebSocket: one WebSocket is one TCP connection.

Binary messages carry the connection's bytes. The text message `end` means that the client has finished sending; an
empty text message is a heartbeat in either direction. If neither the service nor the client ended the connection, the
last text message is JSON: {why, problem}.
"""

from __future__ import annotations

import asyncio
import json
import logging
from collections import Counter
from collections.abc import Mapping
from typing import Any
from uuid import UUID, uuid4

from django.conf import settings
from django.db import InterfaceError, OperationalError
from rest_framework.exceptions import APIException

from anywhere.accounts.models import User
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.errors import AppError
from anywhere.lib.ids import uuid_of
from anywhere.operations.api.access_watch import AccessWatch
from anywhere.operations.api.changes import in_thread
from anywhere.operations.api.stream import authenticated_user
from services.approvals import credentials
from services.core import access
from services.core.api.socket_requests import Receive, Scope, Send, SocketSender, query_of, request_of
from services.core.errors import ports_forbidden
from services.core.live.pod_ports import PodPorts
from services.core.live.pods import LogTarget
from services.forwarding import actions, errors, rules, selectors
from services.forwarding.live import Limits, PortStream
from services.forwarding.rules import ForwardedPort

NAME = "forward"  # served at services/{id}/forward/
logger = logging.getLogger(__name__)
SILENT_SECONDS = 90.0  # a client that sent heartbeats is gone after this silence; `anywhere` sends one every 20 s
_open: Counter[UUID] = Counter()  # connections of each person in this process


async def serve(scope: Scope, id_: str, receive: Receive, send: Send) -> None:
    """Serve one connection until it ends."""
    client = SocketClient(receive, send)
    last_event: dict[str, Any] = {}
    try:
        why = await _serve(scope, id_, client)
        if why in ("idle", "longest"):
            last_event = {"why": why}
    except (AppError, APIException) as exc:
        last_event = {"why": "refused", "problem": as_app_error(exc).problem()}
    await client.close(last_event)


class SocketClient:
    """The program at the other end of a WebSocket."""

    def __init__(self, receive: Receive, send: Send) -> None:
        self._receive = receive
        self._sender = SocketSender(send)
        self._sending = asyncio.Lock()
        self._gives_signs = False

    async def read(self) -> bytes | None:
        """Return the next bytes; b"" at the end of input; None when the connection is closed or the client times out.

        A sleeping or offline machine does not close its connections, so its sessions in the service would stay open.
        """
        while True:
            try:
                async with asyncio.timeout(SILENT_SECONDS if self._gives_signs else None):
                    message = await self._receive()
            except TimeoutError:
                self._sender.is_gone = True
                return None
            if message["type"] == "websocket.disconnect":
                self._sender.is_gone = True
                return None
            if data := message.get("bytes"):
                return bytes(data)
            if message.get("text") == "end":
                return b""
            self._gives_signs = self._gives_signs or message.get("text") == ""

    async def write(self, data: bytes) -> None:
        """Send bytes."""
        await self._send({"type": "websocket.send", "bytes": data})

    async def sign(self) -> None:
        """Send a heartbeat unless a send is in progress: a slow reader must not block it or end the connection."""
        if not self._sending.locked():
            await self._send({"type": "websocket.send", "text": ""})

    async def close(self, last_event: Mapping[str, Any]) -> None:
        """Close the connection, first sending the reason if there is one."""
        if last_event:
            await self._send({"type": "websocket.send", "text": json.dumps(last_event, default=str)})
        await self._send({"type": "websocket.close", "code": 1000})

    async def _send(self, message: Mapping[str, Any]) -> None:
        async with self._sending:
            await self._sender(message)


def _allowed(scope: Scope, id_: str) -> tuple[LogTarget, User]:
    """Return the service and the requesting user, if that user may currently see its credentials."""
    user = authenticated_user(request_of(scope))
    service = access.get_service(user, id_, to="reveal")
    assert user is not None
    credentials.check(service, user)
    return LogTarget.of(service), user


def _begin(scope: Scope, id_: str, query: Mapping[str, str]) -> tuple[LogTarget, User, ForwardedPort]:
    """Return the service, the user and the requested port."""
    target, user = _allowed(scope, id_)
    found = selectors.forwarded_ports(target.service)
    endpoint, node = query.get("endpoint", ""), query.get("node", "")
    wanted = int(node) if node.isascii() and node.isdigit() and len(node) < 5 else None
    port = rules.choose(found, endpoint, wanted)
    if port is None:
        raise errors.unknown_port(endpoint, sorted({one.endpoint for one in found}))
    return target, user, port


async def _serve(scope: Scope, id_: str, client: SocketClient) -> str:
    query = query_of(scope)
    target, user, wanted = await in_thread(_begin, scope, id_, query)
    if _open[user.pk] >= settings.FORWARDS_PER_PERSON:
        raise errors.too_many_connections(settings.FORWARDS_PER_PERSON)
    _open[user.pk] += 1
    try:
        return await _connect(scope, target, user, wanted, client, uuid_of(query.get("session", "")))
    except Forbidden as exc:
        raise ports_forbidden(target.service.cluster.name) from exc
    finally:
        _open[user.pk] -= 1
        if not _open[user.pk]:
            del _open[user.pk]


async def _connect(
    scope: Scope, target: LogTarget, user: User, wanted: ForwardedPort, client: SocketClient, session: UUID | None
) -> str:
    service, id_ = target.service, session or uuid4()
    limits = Limits(settings.FORWARD_IDLE_MINUTES * 60, settings.FORWARD_HOURS * 3600)

    def renew() -> None:
        try:
            actions.note(service, user, id_)
        except OperationalError, InterfaceError:
            logger.warning("forward.not_recorded", extra={"service": str(service.pk)})

    async with ClusterStream(target.access) as cluster:
        pod = await PodPorts(cluster, service).find(wanted.service, wanted.service_port, wanted.node)
        async with cluster.port(pod.path, wanted.pod_port or pod.port) as port:
            await in_thread(actions.note, service, user, id_, 1)
            stream = PortStream(port, client, limits, lambda: in_thread(renew))
            try:
                with AccessWatch(user.pk, lambda: in_thread(_allowed, scope, str(service.pk))) as watch:
                    return await watch.run(stream.run)
            finally:
                await asyncio.shield(in_thread(actions.note, service, user, id_, 0, stream.sent, stream.received))
