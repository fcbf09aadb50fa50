"""The logs of a service as a page of JSON."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from contextlib import aclosing
from dataclasses import replace
from typing import Any
from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core import access
from services.core.live.pods import LogTarget
from services.logs import errors
from services.logs.api.query import MOST_LINES, parse_query
from services.logs.live.reader import LogReader, LogRequest
from services.logs.rules.cursor import Cursor
from services.logs.rules.levels import LEVELS
from services.logs.rules.lines import Line

PAGE_SECONDS = 10.0  # a page request occupies a thread of the web process

TEXT = """\
Return the logs of all containers of a service, merged in chronological order.

With `Accept: application/json` this is a page: the last lines, or with `after` those that follow an earlier page. With
`Accept: text/event-stream` it is a stream: the existing lines, then new ones as they come. Its events are `containers`
(first, and whenever one of them starts, ends or fails), `lines`, `problem` while the cluster cannot be read (the stream
stays open and continues) and `end`. A client whose connection was cut sends the last `id` as `Last-Event-ID` and gets
what follows, without repeats and as far as the node still has it. With `download` it is a text file.

The service's secrets, and text that looks like a secret, are masked. A line longer than 16384 bytes is truncated and
marked as such. Up to 50 containers are read at once. A cluster keeps only the last lines of a container, and none of a
deleted pod.
"""


class LogLineOut(Out):
    """A log line. `level` is empty if the line has no level."""

    time = serializers.CharField(allow_blank=True, help_text="The node's timestamp; node clocks may differ.")
    pod = serializers.CharField()
    container = serializers.CharField()
    level = serializers.ChoiceField(choices=["", *LEVELS])
    text = serializers.CharField(allow_blank=True)


class LogContainerOut(Out):
    """A container of the service. `message` tells why its log has nothing to show, or cannot be read."""

    pod = serializers.CharField()
    container = serializers.CharField()
    state = serializers.ChoiceField(choices=["waiting", "running", "ended"])
    reason = serializers.CharField(allow_blank=True)
    restarts = serializers.IntegerField()
    failing = serializers.BooleanField()
    has_previous = serializers.BooleanField()
    message = serializers.CharField(allow_blank=True)


class LogsOut(Out):
    """A page of lines, oldest first, and the containers, failing ones first. `after=id` gives the lines after it."""

    lines = LogLineOut(many=True)
    containers = LogContainerOut(many=True)
    id = serializers.CharField()


class LogMessageOut(Out):
    """The data of an event: `skipped` lines came too fast; the logs in `gaps` were rotated and may be missing lines."""

    lines = LogLineOut(many=True, required=False)
    skipped = serializers.IntegerField(required=False)
    gaps = serializers.ListField(child=serializers.CharField(), required=False)
    containers = LogContainerOut(many=True, required=False)


class ServiceLogs(ApiView):
    """The logs of a service."""

    has_etag = False

    @extend_schema(
        operation_id="services_logs",
        description=TEXT,
        parameters=[
            OpenApiParameter("pod", str, many=True, description="Filter by pod. May be repeated."),
            OpenApiParameter("container", str, many=True, description="Filter by container name."),
            OpenApiParameter("previous", bool, description="Logs of each container's run before its last restart."),
            OpenApiParameter("since", str, description="A time as `2026-01-31T12:00:00Z`, or an age: `10m`, `2h`."),
            OpenApiParameter("q", str, description="Only lines with this text, ignoring case."),
            OpenApiParameter("level", str, many=True, enum=LEVELS, description="Filter by level. May be repeated."),
            OpenApiParameter(
                "limit", {"type": "integer", "minimum": 1},
                description="How many of the newest existing lines to return: 10000 at most. Defaults to 1000, "
                "or to all lines with `since`, `after` or `download`.",
            ),
            OpenApiParameter("after", str, description="Return only the lines after the page or event with this `id`."),
            OpenApiParameter("follow", bool, description="`false` ends after the existing lines or a `problem`."),
            OpenApiParameter("download", bool, description="As a text file. The download is audited."),
        ],
        responses={
            (200, "application/json"): LogsOut, (200, "text/event-stream"): LogMessageOut, (200, "text/plain"): str,
        },
    )  # fmt: skip
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return a page of lines."""
        service = access.get_service(request.user, id)
        wanted, cursor = parse_query(request.query_params)
        return Response(asyncio.run(read_page(LogTarget.of(service), wanted, cursor)))


async def read_page(target: LogTarget, wanted: LogRequest, cursor: Cursor | None) -> dict[str, Any]:
    """Return the existing lines and the cursor to continue from; if they exceed a page, only the oldest lines."""
    lines: list[dict[str, str]] = []
    containers: Any = []
    wanted = replace(wanted, follow=False)
    try:
        async with asyncio.timeout(PAGE_SECONDS), ClusterStream(target.access) as cluster:
            async with aclosing(LogReader(cluster, target, wanted, cursor).read()) as batches:
                async for batch in batches:
                    lines += line_documents(batch.lines)
                    containers = batch.containers if batch.containers is not None else containers
                    cursor = batch.cursor or cursor
                    if len(lines) >= MOST_LINES:
                        break
    except TimeoutError:
        raise errors.logs_too_long() from None
    return {"lines": lines, "containers": containers, "id": str(cursor or Cursor(wanted.since, {}))}


def line_documents(lines: Iterable[Line]) -> list[dict[str, str]]:
    """Return lines as the API shows them."""
    return [
        {"time": time, "pod": source.pod, "container": source.container, "level": level, "text": text}
        for _, time, source, text, level in lines
    ]
