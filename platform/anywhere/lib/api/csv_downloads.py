"""Tables that are downloaded as CSV."""

from __future__ import annotations

from django.http import HttpResponse
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiResponse

CSV = {(200, "text/csv"): OpenApiResponse(OpenApiTypes.STR)}  # the response in the OpenAPI description


def csv_download(text: str, name: str) -> HttpResponse:
    """Return an uncached response that a browser saves as `name`.csv."""
    headers = {"Content-Disposition": f'attachment; filename="{name}.csv"', "Cache-Control": "no-store"}
    return HttpResponse(text, content_type="text/csv; charset=utf-8", headers=headers)
