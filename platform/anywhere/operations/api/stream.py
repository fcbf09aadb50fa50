"""Streams an operation's events as server-sent events. Redis only wakes the stream; the data is read from rows."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Coroutine
from typing import Any

from asgiref.sync import sync_to_async
from django.db import close_old_connections
from django.http import HttpRequest, HttpResponse, StreamingHttpResponse
from rest_framework.exceptions import APIException

from anywhere.accounts.models import User
from anywhere.accounts.sessions import SessionStore, user_of
from anywhere.accounts.tokens import TokenAuthentication
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.api.faults import as_response
from anywhere.lib.api.parameters import is_number
from anywhere.lib.api.views import ApiView
from anywhere.lib.errors import AppError
from anywhere.lib.times import format_time
from anywhere.operations import access, errors, pubsub, selectors
from anywhere.operations.api.access_watch import while_allowed
from anywhere.operations.api.hub import hub
from anywhere.operations.models import FINAL, Operation

Endpoint = Callable[..., Coroutine[Any, Any, Any]]
POLL_SECONDS = 2.0  # without a signal the rows are read this often
KEEPALIVE_SECONDS = 10.0


def authenticated_user(request: HttpRequest) -> User | None:
    """Return the user who makes the request, by token or session; each call reads them again."""
    from rest_framework.request import Request

    found = TokenAuthentication().authenticate(Request(request))
    if found:
        return found[0]
    request.session = SessionStore(request.session.session_key)
    return user_of(request)


def _allowed(request: HttpRequest, operation_id: str) -> User:
    close_old_connections()
    user = authenticated_user(request)
    access.get_operation(user, operation_id)
    assert user is not None
    return user


def _rows(operation_id: str, after: int) -> tuple[list[Any], bool]:
    close_old_connections()
    operation = Operation.objects.only("state").get(pk=operation_id)
    over = operation.state in FINAL  # read before the rows, so that no final event is missed
    return selectors.events_after(operation, after), over


in_thread = sync_to_async(_rows, thread_sensitive=False)
allowed = sync_to_async(_allowed, thread_sensitive=False)


def _after(request: HttpRequest) -> int:
    """Return the `seq` of the last event that the client has; raise InvalidRequest if `after` is not a number.

    A browser sends the last id it received as Last-Event-ID. An invalid value did not come from us and is ignored: the
    stream then starts from `after`, or from the first event.
    """
    given = request.headers.get("Last-Event-ID", "")
    if is_number(given):
        return int(given)
    return _whole_number(request, "after", "Use the `seq` of an event.")


def _whole_number(request: HttpRequest, name: str, hint: str) -> int:
    """Return a number from the query, 0 when it is left out; raise InvalidRequest for anything else."""
    given = [value for value in request.GET.getlist(name) if value]
    if not all(is_number(value) for value in given):
        raise errors.not_a_whole_number(name, hint)
    return int(given[-1]) if given else 0


async def stream(request: HttpRequest, id: str) -> HttpResponse | StreamingHttpResponse:
    """Return the stream, from Last-Event-ID (or ?after=) on; it ends after the `done` event."""
    operation_id = str(id)
    try:
        user = await allowed(request, operation_id)
        after = _after(request)
        _whole_number(request, "limit", "Use a whole number.")  # only validated: a stream sends all events
    except (AppError, APIException) as exc:
        return as_response(as_app_error(exc))
    return as_stream(while_allowed(_event_stream(operation_id, after), user.pk, lambda: allowed(request, operation_id)))


def wants_json(request: HttpRequest) -> bool:
    """Return whether the client wants a JSON document, not a stream."""
    accept = request.headers.get("Accept", "")
    return request.method != "GET" or ("application/json" in accept and "text/event-stream" not in accept)


def page_or_stream(view: type[ApiView], live: Endpoint) -> Endpoint:
    """Return an endpoint that serves `view` to clients that want JSON, and `live` to all others."""
    page = sync_to_async(view.as_view(), thread_sensitive=True)

    async def endpoint(request: HttpRequest, **path: Any) -> Any:
        return await (page if wants_json(request) else live)(request, **path)

    endpoint.cls, endpoint.initkwargs = view, {}  # type: ignore[attr-defined]  # read by the OpenAPI generator
    return endpoint


class ClosedWithResponse:
    """Closes an async generator with its response, even if the client disconnects while no chunk is awaited.

    Django only closes content that has a `close` method; an async generator would live on until garbage collection.
    """

    def __init__(self, parts: AsyncGenerator[bytes]) -> None:
        self.parts = parts
        self._loop = asyncio.get_running_loop()

    def __aiter__(self) -> AsyncIterator[bytes]:
        return self.parts

    def close(self) -> None:
        """Schedule closing the generator on its own event loop, and return at once."""
        if not self._loop.is_closed():
            asyncio.run_coroutine_threadsafe(self._close(), self._loop)

    async def _close(self) -> None:
        await self.parts.aclose()


def as_stream(parts: AsyncGenerator[bytes]) -> StreamingHttpResponse:
    """Return a streaming response that sends each part at once."""
    answer = StreamingHttpResponse(ClosedWithResponse(parts), content_type="text/event-stream")
    answer["Cache-Control"] = "no-cache, no-transform"
    answer["X-Accel-Buffering"] = "no"
    return answer


async def _event_stream(operation_id: str, after: int) -> AsyncGenerator[bytes]:
    yield b"retry: 1000\n\n"
    kept = time.monotonic()
    async with hub().listening(pubsub.channel(operation_id)) as woken:
        while True:
            woken.clear()
            rows, over = await in_thread(operation_id, after)
            for row in rows:
                after = row.seq
                yield _message(row)
                kept = time.monotonic()
            if over and not rows:
                yield b"event: end\ndata: {}\n\n"
                return
            if over or len(rows) == selectors.MAX_EVENTS:
                continue
            try:
                async with asyncio.timeout(POLL_SECONDS):
                    await woken.wait()
            except TimeoutError:
                pass
            now = time.monotonic()
            if now - kept > KEEPALIVE_SECONDS:
                yield b": here\n\n"
                kept = now


def _message(row: Any) -> bytes:
    data = {
        "seq": row.seq, "at": format_time(row.created_at), "event": row.event, "step": row.step,
        "level": row.level, "message": row.message, "data": row.data,
    }  # fmt: skip
    return f"id: {row.seq}\nevent: {row.event}\ndata: {json.dumps(data, default=str)}\n\n".encode()
