"""The API endpoint for advice on a service's requests."""

from __future__ import annotations

from uuid import UUID

from django.utils import timezone
from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core import access
from services.sizing import live


class RequestAdviceOut(Out):
    """The advice for one resource of the containers that a value sizes: CPU in cores, memory in bytes."""

    path = serializers.CharField(help_text="The value.")
    containers = serializers.ListField(child=serializers.CharField())
    resource = serializers.ChoiceField(choices=list(live.QUERIES))
    requested = serializers.FloatField(allow_null=True)
    used = serializers.FloatField(allow_null=True, help_text="The 90th percentile of CPU, or the peak of memory.")
    hours = serializers.IntegerField(help_text="How much history there is.")
    advised = serializers.FloatField(allow_null=True, help_text="Null when the request should stay.")
    reason = serializers.CharField()


class RightSizingOut(Out):
    """What the containers of a service should request. `detail` says what that is based on, or what is missing."""

    state = serializers.ChoiceField(choices=live.STATES)
    detail = serializers.CharField()
    results = RequestAdviceOut(many=True)
    values = serializers.DictField(help_text="The `values` of a PATCH of the service that applies the advice.")


class ServiceRightSizing(ApiView):
    """Right-sizing of a service."""

    @extend_schema(operation_id="services_right_sizing", responses=RightSizingOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return advice on CPU and memory requests, from the use in the last 8 days."""
        return self.show(RightSizingOut, live.read_advice(access.get_service(request.user, id), timezone.now()))
