"""The logs of a service as a live stream of events, or as a text file."""

from __future__ import annotations

import asyncio
import json
from collections import Counter
from collections.abc import AsyncGenerator, Sequence
from contextlib import aclosing
from functools import partial
from typing import Any
from uuid import UUID

import orjson
from django.http import HttpRequest, HttpResponse, StreamingHttpResponse
from rest_framework.exceptions import APIException
from rest_framework.request import Request

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.api import parameters
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.api.faults import as_response
from anywhere.lib.errors import AppError
from anywhere.operations.api.access_watch import while_allowed
from anywhere.operations.api.changes import in_thread
from anywhere.operations.api.stream import ClosedWithResponse, as_stream, authenticated_user, page_or_stream
from services.core import access
from services.core.live.pods import LogTarget
from services.logs import errors
from services.logs.api.query import parse_query
from services.logs.api.views import ServiceLogs, line_documents
from services.logs.live.reader import Batch, LogReader, LogRequest
from services.logs.rules.cursor import Cursor
from services.logs.rules.lines import Line

MOST_STREAMS = 10  # open streams per user
FIRST_WAIT, LONGEST_WAIT = 0.5, 10.0  # backoff before reconnecting to the cluster
WILL_RESUME = "The cluster's page has details. The logs continue as soon as it responds."
END = b"event: end\ndata: {}\n\n"
_open: Counter[Any] = Counter()


def _open_service(request: HttpRequest, id_: UUID) -> tuple[LogTarget, User]:
    """Return the service and the requesting user, if that user may still see it."""
    user = authenticated_user(request)
    service = access.get_service(user, id_)
    assert user is not None
    return LogTarget.of(service), user


async def _stream(request: HttpRequest, id: UUID) -> HttpResponse | StreamingHttpResponse:
    """Respond with the live stream or the text file; an error before streaming starts is a problem document."""
    check = partial(in_thread, _open_service, request, id)
    try:
        target, user = await check()
        view = ServiceLogs()
        view.setup(request, id=id)
        parameters.check(view, Request(request))
        wanted, cursor = parse_query(request.GET, request.headers.get("Last-Event-ID", ""))
        batches = _batches(request, target, wanted, cursor)
        if request.GET.get("download") == "true":
            first = await anext(batches)
            if isinstance(first, GatewayError):
                raise first
            service = target.service
            await in_thread(write_audit, service.organization, user, "service.download_logs", service)
            return _text_file(f"{service.name}.log", while_allowed(_text(batches), user.pk, check, _incomplete))
        if _open[user.pk] >= MOST_STREAMS:
            raise errors.too_many_log_streams(MOST_STREAMS)
    except (AppError, APIException) as exc:
        return as_response(as_app_error(exc))
    events = _events(user.pk, batches, wanted.follow)
    return as_stream(while_allowed(events, user.pk, check, lambda refusal: _problem(refusal) + END))


async def _batches(
    request: HttpRequest, target: LogTarget, wanted: LogRequest, cursor: Cursor | None
) -> AsyncGenerator[Batch | GatewayError]:
    """Yield batches, reconnecting when the connection to the cluster drops; yield an error while it cannot be read."""
    clock = asyncio.get_running_loop().time
    wait = FIRST_WAIT
    while True:
        began, is_read = clock(), False
        try:
            async with ClusterStream(target.access) as cluster:
                async with aclosing(LogReader(cluster, target, wanted, cursor).read()) as batches:
                    async for batch in batches:
                        is_read, cursor = True, batch.cursor or cursor
                        yield batch
            return
        except GatewayError as error:
            if not is_read:  # otherwise the connection may only have dropped; the next attempt shows
                yield error
        wait = FIRST_WAIT if clock() - began > LONGEST_WAIT else min(wait * 2, LONGEST_WAIT)
        await asyncio.sleep(wait)
        target, _ = await in_thread(_open_service, request, target.service.pk)


async def _events(user: Any, batches: AsyncGenerator[Batch | GatewayError], follow: bool) -> AsyncGenerator[bytes]:
    _open[user] += 1
    try:
        yield b"retry: 1000\n\n"
        async for batch in batches:
            if isinstance(batch, GatewayError) and not follow:
                raise batch
            yield _problem(batch, WILL_RESUME) if isinstance(batch, GatewayError) else _event(batch)
    except (AppError, APIException) as exc:
        yield _problem(as_app_error(exc))
    finally:
        _open[user] -= 1
        await batches.aclose()
    yield END


def _problem(error: AppError, more: str = "") -> bytes:
    document = error.problem()
    document["detail"] = f"{document['detail']} {more}".strip()
    return f"event: problem\ndata: {json.dumps(document, default=str)}\n\n".encode()


def _event(batch: Batch) -> bytes:
    """Return the server-sent events of a batch; a comment line when the batch is empty."""
    parts = []
    if batch.containers is not None:
        parts.append(b"event: containers\ndata: %b\n\n" % orjson.dumps({"containers": batch.containers}))
    if batch.cursor:
        parts.append(f"id: {batch.cursor}\n".encode())
        if batch.lines or batch.skipped or batch.gaps:
            gaps = sorted({f"{source.pod}/{source.container}" for source in batch.gaps})
            data = {"lines": line_documents(batch.lines), "skipped": batch.skipped, "gaps": gaps}
            parts.append(b"event: lines\ndata: %b\n" % orjson.dumps(data))  # json takes a fifth of a stream's time
        parts.append(b"\n")
    return b"".join(parts) or b": here\n\n"


async def _text(batches: AsyncGenerator[Batch | GatewayError]) -> AsyncGenerator[bytes]:
    """Yield the lines as text; what could not be read is reported at the end."""
    containers: Sequence[dict[str, Any]] = ()
    async with aclosing(batches):
        async for batch in batches:
            if isinstance(batch, GatewayError):
                yield _incomplete(batch)
                return
            if batch.lines:
                yield "".join([_as_text(line) for line in batch.lines]).encode()
            containers = batch.containers if batch.containers is not None else containers
    for one in containers:
        if one["message"]:
            yield f"{one['pod']}/{one['container']}: {one['message']}\n".encode()


def _incomplete(error: AppError) -> bytes:
    return f"Not complete: {error.detail}\n".encode()


def _as_text(line: Line) -> str:
    return f"{line.time} {line.source.pod}/{line.source.container} {line.text}\n"


def _text_file(name: str, parts: AsyncGenerator[bytes]) -> StreamingHttpResponse:
    answer = StreamingHttpResponse(ClosedWithResponse(parts), content_type="text/plain; charset=utf-8")
    answer["Content-Disposition"] = f'attachment; filename="{name}"'
    answer["Cache-Control"] = "no-store"
    answer["X-Accel-Buffering"] = "no"
    return answer


logs = page_or_stream(ServiceLogs, _stream)
