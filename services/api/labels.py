"""The address of a service's labels."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.parsers import MergePatchParser, StrictJSONParser
from anywhere.lib.api.serializers import In
from anywhere.lib.api.views import ApiRequest, GenerationView
from services import access
from services.actions.label_requests import label_service
from services.actions.preconditions import require_unchanged
from services.api.serializers import ServiceOut
from services.api.views import IF_MATCH


class LabelsIn(In):
    """Labels to set; null removes one, and those that are not named stay."""

    labels = serializers.DictField(child=serializers.CharField(allow_null=True, allow_blank=True, max_length=63))


class ServiceLabels(GenerationView):
    """The labels of a service."""

    parser_classes = (StrictJSONParser, MergePatchParser)

    @extend_schema(
        operation_id="services_label", request=LabelsIn, parameters=[IF_MATCH], responses=ServiceOut
    )
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Return the service with its labels; nothing is changed on the cluster."""
        service = access.get_service(request.user, id, to="change")
        with require_unchanged(service, request.headers.get("If-Match")):
            changed = label_service(service, request.user, self.read(LabelsIn)["labels"])
        return self.show(ServiceOut, changed)
