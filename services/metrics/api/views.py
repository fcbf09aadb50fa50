"""The API endpoint for a service's metrics."""

from __future__ import annotations

from typing import Any
from uuid import UUID

import orjson
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.renderers import JSONRenderer
from rest_framework.response import Response

from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core import access
from services.core.api.span import SPAN, read_span
from services.metrics.live.metrics import read_metrics
from services.metrics.rules.panels import KINDS, UNITS


class NumbersRenderer(JSONRenderer):
    """A JSON renderer that uses orjson, which serializes numbers several times faster."""

    def render(self, data: Any, *_: Any, **__: Any) -> bytes:
        """Return the JSON document; types that orjson does not support are encoded as by the other endpoints."""
        return orjson.dumps(data, default=self.encoder_class().default, option=orjson.OPT_UTC_Z)


class SeriesOut(Out):
    """A series of a graph: a value for each of `times`, null for a gap. `limit` marks a request, limit or size."""

    label = serializers.CharField()  # type: ignore[assignment]
    values = serializers.ListField(child=serializers.FloatField(allow_null=True))
    limit = serializers.BooleanField()


class PanelOut(Out):
    """A graph. `problem` says why it, or a part of it, could not be read."""

    id = serializers.CharField()
    title = serializers.CharField()
    help = serializers.CharField(allow_blank=True)
    kind = serializers.ChoiceField(choices=KINDS)
    unit = serializers.ChoiceField(choices=UNITS)
    series = SeriesOut(many=True)
    problem = serializers.CharField(allow_blank=True)


class MarkOut(Out):
    """An operation or a change of health in the plotted time range."""

    time = serializers.IntegerField(help_text="In Unix time (seconds).")
    kind = serializers.ChoiceField(choices=["operation", "health"])
    title = serializers.CharField()
    severity = serializers.ChoiceField(choices=["info", "warning", "critical"])
    operation = serializers.UUIDField(allow_null=True)


class AmountsOut(Out):
    """The total usage, requests and limits of the service's pods; null where unknown."""

    used = serializers.FloatField(allow_null=True)
    requested = serializers.FloatField(allow_null=True)
    limit = serializers.FloatField(allow_null=True)


class VolumeUseOut(Out):
    """How full a volume is, in bytes."""

    name = serializers.CharField()
    used = serializers.FloatField(allow_null=True)
    capacity = serializers.FloatField(allow_null=True)
    shares_disk = serializers.BooleanField(
        required=False, help_text="The volume is a folder on a node's disk, and the figures are those of that disk."
    )


class NowOut(Out):
    """Current usage: CPU in cores, memory in bytes."""

    cpu = AmountsOut()
    memory = AmountsOut()
    restarts = serializers.IntegerField(allow_null=True)
    volumes = VolumeUseOut(many=True)


class MetricsHintOut(Out):
    """Why the panels of the package are empty."""

    code = serializers.CharField(help_text="metrics.off or metrics.not_collected.")
    detail = serializers.CharField()
    setting = serializers.CharField(allow_blank=True, help_text="The value of the service to set to true, if any.")


class MetricsOut(Out):
    """Plots on a shared time axis, and current usage, which needs no monitoring in the cluster."""

    state = serializers.ChoiceField(choices=["ready", "no_data", "unreachable", "not_installed", "simulated"])
    detail = serializers.CharField(allow_blank=True)
    source = serializers.CharField(allow_blank=True)  # type: ignore[assignment]
    to = serializers.DateTimeField()
    step = serializers.IntegerField(help_text="Interval between the points of `times`, in seconds.")
    times = serializers.ListField(child=serializers.IntegerField(), help_text="In Unix time (seconds); at most 300.")
    panels = PanelOut(many=True)
    marks = MarkOut(many=True)
    now = NowOut()
    hint = MetricsHintOut(allow_null=True)

    def get_fields(self) -> dict[str, Any]:
        """Return the fields; "from" is a Python keyword, so it is added here."""
        return {**super().get_fields(), "from": serializers.DateTimeField()}


class ServiceMetrics(ApiView):
    """The metrics of a service."""

    is_compressed = True
    renderer_classes = (NumbersRenderer,)

    @extend_schema(
        operation_id="services_metrics",
        parameters=[
            *SPAN,
            OpenApiParameter("panel", str, many=True, description="Only the panel of this id. May be repeated."),
        ],
        responses=MetricsOut,
    )
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the plots for a time range, and current usage."""
        service = access.get_measured_service(request.user, id)
        start, end = read_span(request.query_params)
        panels = frozenset(filter(None, request.query_params.getlist("panel")))
        # It has the shape of MetricsOut already; a serializer would visit each of its thousands of numbers.
        return Response(read_metrics(service, start, end, panels))
