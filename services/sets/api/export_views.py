"""Exporting a service as a file for another tool."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core import access
from services.sets import live
from services.sets.api import errors
from services.sets.rules import export_formats
from services.sets.selectors import export_file

TOOLS = [*export_formats.TOOLS, "anywhere"]
TO = OpenApiParameter("to", str, enum=TOOLS, required=True, description="The tool that reads the file.")


class ExportCommandOut(Out):
    """A shell command and its purpose."""

    title = serializers.CharField()
    text = serializers.CharField()


class LeftOutOut(Out):
    """A secret value omitted from the file, and the release's Secret that contains it (empty if unknown)."""

    path = serializers.CharField()
    secret = serializers.CharField(allow_blank=True)
    key = serializers.CharField(allow_blank=True)


class ExportOut(Out):
    """A file for a tool, without any secret."""

    to = serializers.ChoiceField(TOOLS)
    file_name = serializers.CharField()
    text = serializers.CharField()
    commands = ExportCommandOut(many=True)
    left_out = LeftOutOut(many=True)
    notes = serializers.ListField(child=serializers.CharField())


class ServiceExport(ApiView):
    """The running release of a service, for another tool."""

    @extend_schema(operation_id="services_export", tags=["services"], parameters=[TO], responses=ExportOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the file with which the tool adopts the release unchanged; secrets are omitted and listed."""
        service = access.get_service(request.user, id)
        tool = request.query_params.get("to", "")
        if not tool:
            raise errors.export_tool_unknown(TOOLS)
        release = None if tool == "anywhere" else live.describe(service)
        made = export_formats.export(release, tool) if release else export_file.set_file(service)
        shown = {
            "to": tool,
            "file_name": made.file_name,
            "text": made.text,
            "commands": [one._asdict() for one in made.commands],
            "left_out": [one._asdict() for one in release.left_out] if release else [],
            "notes": list(made.notes),
        }
        return self.show(ExportOut, shown)
