"""Serves the portal's OpenAPI description, for client generators."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe
from drf_spectacular.generators import SchemaGenerator
from drf_spectacular.renderers import OpenApiJsonRenderer, OpenApiYamlRenderer

HEADERS = {"Cache-Control": "public, max-age=300", "Access-Control-Allow-Origin": "*"}


@lru_cache(maxsize=1)
def document() -> Any:
    """Return the description."""
    make: Any = SchemaGenerator
    return make().get_schema(request=None, public=True)


def _answer(renderer: Any, content_type: str) -> HttpResponse:
    return HttpResponse(renderer().render(document()), content_type=content_type, headers=HEADERS)


@require_safe
def as_json(request: HttpRequest) -> HttpResponse:
    """Return the description as JSON."""
    return _answer(OpenApiJsonRenderer, "application/json")


@require_safe
def as_yaml(request: HttpRequest) -> HttpResponse:
    """Return the description as YAML."""
    return _answer(OpenApiYamlRenderer, "application/yaml")
