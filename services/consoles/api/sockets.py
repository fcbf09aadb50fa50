"""A console over a WebSocket: authorization, message format and auditing.

Binary messages carry the input and, prefixed with a byte that identifies the stream, the output. Text messages are
JSON. The client sends {cols, rows}, {end: true} for the end of the input, {stay: true} and {here: true}. The server
sends {event: …}, including the event `here`, which the client answers. With one_off=true the
console gets a pod of its own, and the client first sends {command: [WORD, …]}.
"""

from __future__ import annotations

import json
from contextlib import AsyncExitStack
from functools import partial
from typing import Any

from django.conf import settings
from rest_framework.exceptions import APIException

from anywhere.accounts.models import User
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.errors import AppError
from anywhere.operations.api.access_watch import AccessWatch
from anywhere.operations.api.changes import in_thread
from anywhere.operations.api.stream import authenticated_user
from services.consoles import access, actions, errors, one_off, rules, selectors
from services.consoles.live import ConsoleEnd, ConsoleInput, ConsoleRequest, OpenTerminal
from services.consoles.models import OpenConsole
from services.consoles.rules import Console
from services.core.api.socket_requests import Receive, Scope, Send, SocketSender, query_of, request_of
from services.core.live.pods import LogTarget, ServicePods
from services.core.rules.observing.containers import Container
from services.core.selectors.service_details import switched_off

NAME = "console"  # served at services/{id}/console/
LARGEST_SIDE = 1000
USUAL_SIZE = (80, 24)


async def serve(scope: Scope, id_: str, receive: Receive, send: Send) -> None:
    """Serve a console of a service until it ends."""
    person = SocketPerson(receive, send)
    try:
        ended = await _serve(scope, id_, person)
    except (AppError, APIException) as exc:
        ended = ConsoleEnd("refused", error=as_app_error(exc))
    problem = ended.error.problem() if ended.error else None
    await person.send_event("end", why=ended.why, exit_code=ended.exit_code, problem=problem)
    await person.close()


class SocketPerson:
    """The person at the other end of a WebSocket."""

    def __init__(self, receive: Receive, send: Send) -> None:
        self._receive = receive
        self._sender = SocketSender(send)

    async def read(self) -> ConsoleInput | None:
        """Return the next message; None when the connection is closed."""
        message = await self._receive()
        if message["type"] == "websocket.disconnect":
            self._sender.is_gone = True
            return None
        if data := message.get("bytes"):
            return ConsoleInput(bytes(data))
        return _control(message.get("text") or "")

    async def write(self, stream: int, data: bytes) -> None:
        """Send output of the command."""
        await self._sender({"type": "websocket.send", "bytes": bytes([stream]) + data})

    async def send_event(self, event: str, **facts: Any) -> None:
        """Send an event."""
        text = json.dumps({"event": event, **facts}, default=str)
        await self._sender({"type": "websocket.send", "text": text})

    async def close(self) -> None:
        """Close the connection."""
        await self._sender({"type": "websocket.close", "code": 1000})


def _control(text: str) -> ConsoleInput:
    """Parse a text message; an unrecognized message counts only as a heartbeat."""
    try:
        control = json.loads(text)
    except ValueError, RecursionError:
        return ConsoleInput()
    if not isinstance(control, dict):
        return ConsoleInput()
    size = _size(control.get("cols"), control.get("rows")) if "cols" in control else None
    is_end, stays = control.get("end") is True, control.get("stay") is True
    return ConsoleInput(size=size, is_end=is_end, stays=stays, command=control.get("command"))


def _size(columns: Any, rows: Any) -> tuple[int, int]:
    sides = [str(side) for side in (columns, rows)]
    if not all(side.isascii() and side.isdigit() and 0 < len(side) < 5 for side in sides):
        return USUAL_SIZE
    return min(int(sides[0]), LARGEST_SIDE) or 1, min(int(sides[1]), LARGEST_SIDE) or 1


def _allowed(scope: Scope, id_: str) -> tuple[LogTarget, User]:
    """Return the service and the requesting user, if that user may currently open its consoles."""
    user = authenticated_user(request_of(scope))
    service = access.get_service_for_console(user, id_)
    assert user is not None
    return LogTarget.of(service), user


def _begin(scope: Scope, id_: str, name: str, container: str) -> tuple[LogTarget, User, Console]:
    """Return service, user and console; the default is a shell if a container is given, else the package's first."""
    target, user = _allowed(scope, id_)
    found = {one.name: one for one in selectors.consoles(target.service)}
    name = name or (rules.SHELL if container else next(iter(found)))
    if name not in found:
        if settings := switched_off(target.service, "consoles").get(name):
            raise errors.console_switched_off(target.service.name, name, settings)
        raise errors.unknown_console(name, list(found))
    return target, user, found[name]


async def _serve(scope: Scope, id_: str, person: SocketPerson) -> ConsoleEnd:
    query = query_of(scope)
    pod, container = query.get("pod", ""), query.get("container", "")
    target, user, console = await in_thread(_begin, scope, id_, query.get("console", ""), container)
    async with ClusterStream(target.access) as cluster, AsyncExitStack() as stack:
        if query.get("one_off") == "true":
            if (first := await person.read()) is None:
                return ConsoleEnd("left")
            console, job = rules.one_off(first.command), one_off.new_job(target)
            opened = await in_thread(actions.open_console, target.service, user, console.name, job.name, "")
            stack.push_async_callback(in_thread, actions.close_console, opened, "refused")  # unless it has run
            place = await stack.enter_async_context(
                one_off.pod_of(target, job, partial(_still_starting, person, opened))
            )
        else:
            place = await _running_place(ServicePods(cluster, target.service), console, pod, container)
            opened = await in_thread(actions.open_console, target.service, user, console.name, place.pod, place.name)
        wanted = ConsoleRequest(
            console=console,
            place=place,
            namespace=target.service.namespace,
            tty=query.get("tty") != "false",
            size=_size(query.get("cols"), query.get("rows")),
            idle_seconds=settings.CONSOLE_IDLE_MINUTES * 60,
            longest_seconds=settings.CONSOLE_HOURS * 3600,
        )
        return await _run(scope, opened, wanted, person, cluster)


async def _still_starting(person: SocketPerson, opened: OpenConsole) -> None:
    await person.send_event("starting")
    await in_thread(actions.keep_console, opened)


async def _running_place(pods: ServicePods, console: Console, pod: str, container: str) -> Container:
    await pods.read()
    place = rules.choose(console, pods.containers.values(), pod, container)
    if place is None:
        raise errors.no_place_for_console(pod, container)
    if place.state != "running":
        raise errors.container_not_running(place.pod, place.name, place.reason or place.state)
    return place


async def _run(
    scope: Scope, opened: OpenConsole, wanted: ConsoleRequest, person: SocketPerson, cluster: ClusterStream
) -> ConsoleEnd:
    terminal = OpenTerminal(wanted, person, lambda: in_thread(actions.keep_console, opened))
    why = "cut"
    try:
        with AccessWatch(opened.user_id, lambda: in_thread(_allowed, scope, str(opened.service_id))) as watch:
            ended = await watch.run(lambda: terminal.run(cluster))
        why = ended.why
        return ended
    except AppError:
        why = "refused"
        raise
    finally:
        await in_thread(actions.close_console, opened, why)
