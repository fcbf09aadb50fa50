"""A live stream of the changes in an organization: ids of services, operations, stacks, clusters and alerts.

The database is polled four times a second for all streams of the process, and not at all without a listener.
"""

from __future__ import annotations

import asyncio
import json
import logging
from collections.abc import AsyncGenerator, AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from typing import NamedTuple
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import DatabaseError, InterfaceError, close_old_connections
from django.http import HttpRequest, HttpResponse, StreamingHttpResponse
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.exceptions import APIException
from rest_framework.response import Response

from anywhere.accounts import access
from anywhere.accounts.errors import not_found
from anywhere.accounts.limits import Limit
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.api.faults import as_response
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.lib.errors import AppError
from anywhere.operations import changes
from anywhere.operations.access import changes_within
from anywhere.operations.api.access_watch import while_allowed
from anywhere.operations.api.hub import hub
from anywhere.operations.api.serializers import OperationMessageOut
from anywhere.operations.api.stream import as_stream, authenticated_user, page_or_stream
from anywhere.operations.changes import Changes, Moment
from anywhere.operations.models import RowChange

logger = logging.getLogger(__name__)
POLL_SECONDS = 0.25
KEEPALIVE_SECONDS = 15.0


class ChangeListener:
    """The changes in one stream's organization that have not been sent yet."""

    def __init__(self, organization: UUID) -> None:
        self.organization = organization
        self.woken = asyncio.Event()
        self._rows: set[tuple[str, UUID]] = set()

    def add(self, row: RowChange) -> None:
        """Add a change."""
        self._rows.add((row.kind, row.subject))
        self.woken.set()

    def take(self) -> set[tuple[str, UUID]]:
        """Return the changes since the last call."""
        rows, self._rows = self._rows, set()
        self.woken.clear()
        return rows


class ChangePoller:
    """Polls the database for changes while there are listeners, once for all of them."""

    def __init__(self) -> None:
        self.until: Moment | None = None
        self._listeners: set[ChangeListener] = set()
        self._delivered: set[int] = set()  # changes of transactions after `until` that were delivered already
        self._task: asyncio.Task[None] | None = None

    @asynccontextmanager
    async def listening(self, organization: UUID) -> AsyncIterator[ChangeListener]:
        """Return a listener that gets every change committed from now on."""
        listener = ChangeListener(organization)
        self._listeners.add(listener)
        try:
            if self.until is None:
                begun = await in_thread(changes.now)
                self.until = self.until or begun
            if self._task is None or self._task.done():
                self._task = asyncio.create_task(self._poll_while_listened())
            yield listener
        finally:
            self._listeners.discard(listener)

    async def _poll_while_listened(self) -> None:
        while self._listeners:  # a listener may have arrived while unsubscribing from the channel
            async with hub().listening(changes.URGENT_CHANNEL) as urgent:
                while self._listeners:
                    with suppress(TimeoutError):
                        async with asyncio.timeout(POLL_SECONDS):
                            await urgent.wait()
                    urgent.clear()
                    await hub().reconnect()
                    try:
                        await self._poll()
                    except (DatabaseError, InterfaceError) as error:
                        logger.warning("changes.database_away", extra={"error": type(error).__name__})
        self.until = None
        self._delivered.clear()

    async def _poll(self) -> None:
        assert self.until is not None
        wanted = {listener.organization for listener in self._listeners}
        until, rows = await in_thread(_read, self.until, wanted)
        for row in rows:
            if row.pk not in self._delivered:
                for listener in [one for one in self._listeners if one.organization == row.organization]:
                    listener.add(row)
        self._delivered = {row.pk for row in rows if row.transaction >= until.transaction}
        self.until = until


def _read(since: Moment, organizations: set[UUID]) -> tuple[Moment, list[RowChange]]:
    until = changes.now()  # before reading the rows, so that the next poll misses none
    return until, changes.since(since, organizations)


async def in_thread[**P, T](call: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
    """Return the result of a call that uses the database, made in a thread."""

    def with_connection() -> T:
        close_old_connections()
        try:
            return call(*args, **kwargs)
        finally:
            close_old_connections()

    return await sync_to_async(with_connection, thread_sensitive=False)()


_pollers: dict[asyncio.AbstractEventLoop, ChangePoller] = {}


def _poller() -> ChangePoller:
    return _pollers.setdefault(asyncio.get_running_loop(), ChangePoller())


class _Reader(NamedTuple):
    """Whose stream it is."""

    organization: UUID
    user: UUID
    limit: Limit | None


def _allowed(request: HttpRequest, slug: str, before: _Reader | None = None) -> _Reader:
    """Return who reads the stream. Refuse if they have got another limit than they had `before`."""
    user = authenticated_user(request)
    organization = access.get_organization(user, slug, is_used=False, applies_limit=True)
    assert user is not None
    reader = _Reader(organization.pk, user.pk, access.limit_of(user, organization))
    if before and reader != before:
        raise not_found()
    return reader


async def stream(request: HttpRequest, org: str) -> HttpResponse | StreamingHttpResponse:
    """Return the stream; it ends when the client disconnects, loses access or gets another limit."""
    try:
        reader = await in_thread(_allowed, request, org)
    except (AppError, APIException) as exc:
        return as_response(as_app_error(exc))
    after = request.headers.get("Last-Event-ID") or request.GET.get("after") or ""
    parts = _change_stream(reader, after)
    return as_stream(while_allowed(parts, reader.user, lambda: in_thread(_allowed, request, org, reader)))


async def _for_reader(found: Changes, reader: _Reader) -> Changes:
    return await in_thread(changes_within, found, reader.user, reader.limit) if reader.limit else found


async def _change_stream(reader: _Reader, after: str) -> AsyncGenerator[bytes]:
    yield b"retry: 2000\n\n"
    async with _poller().listening(reader.organization) as listener:
        found = await in_thread(changes.changes_after, reader.organization, after)
        yield _message(await _for_reader(found, reader))
        until = found.until
        while True:
            try:
                async with asyncio.timeout(KEEPALIVE_SECONDS):
                    await listener.woken.wait()
            except TimeoutError:
                pass
            until = _poller().until or until
            found = await _for_reader(changes.summarize(until, listener.take()), reader)
            # A message with only an id fires no event, but tells the client where to resume after a disconnect.
            yield _message(found) if found.rows or found.everything else f"id: {until}\n\n".encode()


def _message(found: Changes) -> bytes:
    data = json.dumps(found.document(), separators=(",", ":"))
    return f"id: {found.until}\nevent: changed\ndata: {data}\n\n".encode()


class ChangesOut(Out):
    """The ids of changed objects; if `everything` is true, reload all lists. Pass `id` as `after` to continue."""

    id = serializers.CharField()
    everything = serializers.BooleanField()
    services = serializers.ListField(child=serializers.UUIDField())
    operations = serializers.ListField(child=serializers.UUIDField())
    stacks = serializers.ListField(child=serializers.UUIDField())
    clusters = serializers.ListField(child=serializers.UUIDField())
    alerts = serializers.ListField(child=serializers.UUIDField())
    events = serializers.ListField(child=serializers.UUIDField(), help_text="Services with new Kubernetes events.")
    rollouts = serializers.ListField(
        child=serializers.UUIDField(), help_text="Rollouts of the organization's providers."
    )
    support = serializers.ListField(
        child=serializers.UUIDField(), help_text="Support requests of the organization, or to one of its providers."
    )
    audit = serializers.ListField(child=serializers.UUIDField(), help_text="New entries of the audit trail.")
    repositories = serializers.ListField(child=serializers.UUIDField(), help_text="Repositories that were refreshed.")
    joins = serializers.ListField(child=serializers.UUIDField())
    installs = serializers.ListField(
        child=serializers.UUIDField(), help_text="Packages of the organization's providers whose installs changed."
    )
    steps = serializers.ListField(
        child=serializers.UUIDField(), help_text="Child operations whose steps have advanced."
    )


class OrganizationChanges(ApiView):
    """What changed in an organization recently."""

    @extend_schema(
        operation_id="organizations_events",
        description=(
            "Return which services, operations, stacks, clusters and alerts changed after a given point. With"
            " `Accept: text/event-stream` live: `changed` events with this document, resumed by Last-Event-ID."
        ),
        parameters=[OpenApiParameter("after", str, description="The `id` of an earlier answer or event.")],
        responses={(200, "application/json"): ChangesOut, (200, "text/event-stream"): OperationMessageOut},
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return what changed after `after`; `everything` is true when `after` is omitted or too old."""
        organization = access.get_organization(request.user, org, applies_limit=True)
        found = changes.changes_after(organization.pk, request.query_params.get("after", ""))
        found = changes_within(found, request.user.pk, access.limit_of(request.user, organization))
        return Response({"id": str(found.until), **found.document()})


events = page_or_stream(OrganizationChanges, stream)
