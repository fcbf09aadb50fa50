"""API view for a publisher's corrections to how a chart is presented."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import To
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access
from catalog.api.correction_serializers import CorrectionsIn, CorrectionsOut
from catalog.models import Version
from catalog.publishing import corrections, releases


class Corrections(ApiView):
    """A publisher's corrections to a version and all later versions; the chart itself is not changed."""

    is_compressed = True
    is_read_only = True

    @extend_schema(operation_id="packages_corrections", responses=CorrectionsOut)
    def get(self, request: ApiRequest, name: str, version: str) -> Response:
        """Return the card, install form and Connect page as users see them, with the corrections in effect."""
        return self.show(CorrectionsOut, corrections.view(_version(request, name, version)))

    @extend_schema(operation_id="packages_preview_corrections", request=CorrectionsIn, responses=CorrectionsOut)
    def post(self, request: ApiRequest, name: str, version: str) -> Response:
        """Preview the card, install form and Connect page with these corrections; nothing is saved."""
        row = _version(request, name, version)
        return self.show(CorrectionsOut, corrections.view(row, self.read(CorrectionsIn)))

    @extend_schema(operation_id="packages_correct", request=CorrectionsIn, responses=CorrectionsOut)
    def put(self, request: ApiRequest, name: str, version: str) -> Response:
        """Replace all corrections for this version and later ones. Requires an owner."""
        row = _version(request, name, version, to="own")
        body: dict[str, Any] = self.read(CorrectionsIn)
        return self.show(CorrectionsOut, corrections.view(releases.correct_version(row, request.user, body)))


def _version(request: ApiRequest, name: str, version: str, to: To = "view") -> Version:
    package = access.get_own_package(request.user, name, to=to)
    return access.get_version(request.user, package, version)
