"""The charts of a provider as a Helm repository: `helm repo add NAME https://…/api/v1/providers/PROVIDER/charts`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.http import HttpResponse
from django.utils.cache import get_conditional_response
from drf_spectacular.extensions import OpenApiAuthenticationExtension
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiResponse, extend_schema
from rest_framework.authentication import SessionAuthentication
from rest_framework.negotiation import BaseContentNegotiation
from rest_framework.renderers import BaseRenderer, JSONRenderer
from rest_framework.request import Request
from rest_framework.response import Response

from anywhere.accounts.errors import not_found
from anywhere.accounts.tokens import BasicTokenAuthentication, TokenAuthentication
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.lib.helm_yaml import to_yaml
from catalog import access
from catalog.charts import cache
from catalog.publishing import served_charts

ARCHIVE = "application/gzip"


class BasicTokenScheme(OpenApiAuthenticationExtension):  # type: ignore[no-untyped-call]
    """Describes `Authorization: Basic …` with a token as the password."""

    target_class = BasicTokenAuthentication
    name = "basic_token"

    def get_security_definition(self, auto_schema: Any) -> dict[str, str]:
        """Return the OpenAPI security scheme."""
        return {"type": "http", "scheme": "basic"}


class IndexRenderer(BaseRenderer):
    """Renders an index.yaml; error responses stay JSON."""

    media_type = "application/yaml"
    format = "yaml"
    charset = None

    def render(
        self, data: Any, accepted_media_type: str | None = None, renderer_context: Mapping[str, Any] | None = None
    ) -> bytes:
        """Return the encoded response body."""
        if (renderer_context or {})["response"].exception:
            return bytes(JSONRenderer().render(data))
        return to_yaml(data).encode()


class OneRenderer(BaseContentNegotiation):
    """Ignores the Accept header: for an archive Helm accepts only gzip, but error responses are JSON."""

    def select_parser(self, request: Request, parsers: Any) -> Any:
        """Return the first parser; no request body is read."""
        return parsers[0]

    def select_renderer(self, request: Request, renderers: Any, format_suffix: str | None = None) -> Any:
        """Return the first renderer."""
        return renderers[0], renderers[0].media_type


class ChartIndex(ApiView):
    """The index of a provider's charts."""

    authentication_classes = [BasicTokenAuthentication, TokenAuthentication, SessionAuthentication]
    renderer_classes = [IndexRenderer]
    content_negotiation_class = OneRenderer
    is_compressed = True

    @extend_schema(operation_id="providers_chart_index", responses={(200, "application/yaml"): OpenApiTypes.OBJECT})
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return the index.yaml of a Helm repository, with the versions that the person may install."""
        provider = access.get_charts_provider(request.user, slug)
        return Response(served_charts.index(request.user, provider))


class ChartArchive(ApiView):
    """A chart archive."""

    authentication_classes = ChartIndex.authentication_classes
    content_negotiation_class = OneRenderer
    has_etag = False

    @extend_schema(operation_id="providers_chart", responses={(200, ARCHIVE): OpenApiResponse(OpenApiTypes.BINARY)})
    def get(self, request: ApiRequest, slug: str, file_name: str) -> HttpResponse:
        """Download a chart archive by its file name in the index."""
        version = served_charts.find(request.user, access.get_charts_provider(request.user, slug), file_name)
        if version is None:
            raise not_found()
        response = HttpResponse(cache.fetch(version.digest).read_bytes(), content_type=ARCHIVE)
        response["ETag"] = f'"{version.digest}"'
        return get_conditional_response(request._request, etag=response["ETag"], response=response) or response
