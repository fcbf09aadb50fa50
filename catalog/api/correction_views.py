"""The address by which a publisher corrects what people see of a chart."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import To
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access, corrections, releases
from catalog.api.correction_serializers import CorrectionsIn, CorrectionsOut
from catalog.models import Version


class Corrections(ApiView):
    """What a publisher corrects of a version and of those after it; the chart itself stays as it is."""

    is_compressed = True
    is_question = True

    @extend_schema(operation_id="packages_corrections", responses=CorrectionsOut)
    def get(self, request: ApiRequest, name: str, version: str) -> Response:
        """Return card, install form and Connect page as people see them, and what is corrected in them."""
        return self.show(CorrectionsOut, corrections.view(_version(request, name, version)))

    @extend_schema(operation_id="packages_preview_corrections", request=CorrectionsIn, responses=CorrectionsOut)
    def post(self, request: ApiRequest, name: str, version: str) -> Response:
        """Return the same as it would be with these corrections; nothing is kept."""
        row = _version(request, name, version)
        return self.show(CorrectionsOut, corrections.view(row, self.read(CorrectionsIn)))

    @extend_schema(operation_id="packages_correct", request=CorrectionsIn, responses=CorrectionsOut)
    def put(self, request: ApiRequest, name: str, version: str) -> Response:
        """Keep these corrections in place of all that there were, for this version and later ones; an owner does it."""
        row = _version(request, name, version, to="own")
        body: dict[str, Any] = self.read(CorrectionsIn)
        return self.show(CorrectionsOut, corrections.view(releases.correct_version(row, request.user, body)))


def _version(request: ApiRequest, name: str, version: str, to: To = "view") -> Version:
    package = access.get_own_package(request.user, name, to=to)
    return access.get_version(request.user, package, version)
