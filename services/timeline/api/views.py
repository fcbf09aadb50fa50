"""The API endpoint for a service's timeline."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any
from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.alerts.models import Severity
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core import access
from services.core.api.span import SPAN, read_span
from services.core.models import Verdict
from services.timeline.live import read_log_counts
from services.timeline.selectors import KINDS, MOST, in_order, kept_days, timeline

LOG = "log"
TEXT = f"""\
Return what happened to a service in a time range, newest first: health, operations, alerts (also those of its whole
cluster), failovers, Kubernetes events, and restarts of containers. Events with the same reason that are close in time
are merged into one entry with a count. Each kind, and events together with restarts, is limited to {MOST} entries;
`cut` lists the kinds that were truncated: request a shorter range.

`kind=log` adds how many lines and errors the service logged, and processes that were killed for memory inside a
running container. Only this kind queries the cluster, which may take some seconds.
"""


class TimelineEntryOut(Out):
    """A timeline entry. `until` is null if it is ongoing, or had not ended by the end of the time range."""

    id = serializers.CharField()
    kind = serializers.ChoiceField(choices=[*KINDS, LOG])
    at = serializers.DateTimeField()
    until = serializers.DateTimeField(allow_null=True)
    severity = serializers.ChoiceField(choices=Severity.choices)
    verdict = serializers.ChoiceField(choices=Verdict.choices, allow_null=True, help_text="Health entries only.")
    title = serializers.CharField(help_text="For an event or a restart, its reason.")
    detail = serializers.CharField(allow_blank=True)
    count = serializers.IntegerField(help_text="How often it happened.")
    objects = serializers.ListField(child=serializers.CharField(), help_text="The first objects involved.")
    by = serializers.CharField(allow_null=True, help_text="Who asked for an operation.")
    operation = serializers.UUIDField(allow_null=True)
    alert = serializers.UUIDField(allow_null=True)


class LogCountsOut(Out):
    """Log line counts over time; null where unknown: no node keeps the lines, or there are too many to count."""

    state = serializers.ChoiceField(choices=["ready", "no_lines", "unreachable"])
    detail = serializers.CharField()
    step = serializers.IntegerField(help_text="Interval between the points of `times`, in seconds.")
    times = serializers.ListField(child=serializers.IntegerField(), help_text="In Unix time (seconds).")
    lines = serializers.ListField(child=serializers.IntegerField(allow_null=True))
    errors = serializers.ListField(child=serializers.IntegerField(allow_null=True))  # type: ignore[assignment]
    known_from = serializers.IntegerField(allow_null=True)


class TimelineOut(Out):
    """Timeline entries, newest first. `kept_days` is the retention of each kind; null means unlimited."""

    to = serializers.DateTimeField()
    entries = TimelineEntryOut(many=True)
    cut = serializers.ListField(child=serializers.ChoiceField(choices=KINDS))
    kept_days = serializers.DictField(child=serializers.IntegerField(allow_null=True))
    logs = LogCountsOut(allow_null=True, help_text="With `kind=log`.")

    def get_fields(self) -> dict[str, Any]:
        """Return the fields; "from" is a Python keyword, so it is added here."""
        return {**super().get_fields(), "from": serializers.DateTimeField()}


class ServiceTimeline(ApiView):
    """What happened to a service."""

    is_compressed = True

    @extend_schema(
        operation_id="services_timeline",
        description=TEXT,
        parameters=[
            *SPAN,
            OpenApiParameter(
                "kind", str, many=True, enum=[*KINDS, LOG],
                description="Only this kind; may be repeated. All but `log` when left out.",
            ),
        ],
        responses=TimelineOut,
    )  # fmt: skip
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the entries of a span of time."""
        service = access.get_service(request.user, id)
        start, end = read_span(request.query_params)
        kinds = set(filter(None, request.query_params.getlist("kind")))
        begin, until = datetime.fromtimestamp(start, UTC), datetime.fromtimestamp(end, UTC)
        found: dict[str, Any] = {"entries": [], "cut": []}
        if kinds != {LOG}:
            found = timeline(service, begin, until, kinds - {LOG})
        logs = read_log_counts(service, start, end) if LOG in kinds else None
        if logs:
            found["entries"] = sorted([*found["entries"], *logs["entries"]], key=in_order, reverse=True)
        return self.show(TimelineOut, {**found, "from": begin, "to": until, "kept_days": kept_days(), "logs": logs})
