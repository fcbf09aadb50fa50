"""API views for packages and providers."""

from __future__ import annotations

import base64
import binascii

from django.http import HttpResponse
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter, OpenApiResponse, extend_schema
from rest_framework import serializers
from rest_framework.parsers import MultiPartParser
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.lib.api.pagination import OffsetPages
from anywhere.lib.api.parsers import StrictJSONParser
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from catalog import access, errors, icons, selectors
from catalog.api import serializers as shapes
from catalog.api.publish_authentication import PUBLISHERS
from catalog.api.publish_serializers import PublishFileIn, PublishIn
from catalog.models import PackageKind, Provider, Version
from catalog.publishing import actions
from catalog.rules import icon
from catalog.rules.definition import CATEGORIES
from catalog.search import browsing, facets
from catalog.search.words import SearchResult, search, words_of
from catalog.visibility import Visibility

SANDBOX = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; sandbox"
SEARCH = [
    OpenApiParameter("q", str, description="Words to search for; typos are tolerated."),
    OpenApiParameter("name", str, description="Only packages with exactly this name, from any provider."),
    OpenApiParameter("category", str, enum=[*CATEGORIES]),
    OpenApiParameter("badge", str, many=True, enum=[*facets.BADGES], description="Can be repeated."),
    OpenApiParameter("sort", str, enum=[*selectors.SORTS, "relevance"]),
    OpenApiParameter("grouped", bool, description="One card for all packages of a name, with the number of providers."),
]


class Packages(ApiView):
    """The packages of the catalogue."""

    is_paged = True

    @extend_schema(
        operation_id="packages_list",
        parameters=SEARCH,
        responses=page_of(
            shapes.PackageCardOut, facets=shapes.FacetsOut(), did_you_mean=serializers.CharField(allow_null=True)
        ),
    )
    def get(self, request: ApiRequest) -> Response:
        """Return a page of packages that match the search words and filters.

        Grouped results are ordered by relevance unless `sort` is given. Without search words, your organizations'
        packages and curated ones come first, by their `rank`; then the rest by installs, and deprecated ones last.
        """
        parameters = request.query_params
        category, badges = parameters.get("category", ""), [badge for badge in parameters.getlist("badge") if badge]
        visibility = Visibility.of(request.user)
        rows, cells, did_you_mean = self._found(request, visibility)
        shown = facets.document(cells, category, badges)
        extra = {"facets": shown, "did_you_mean": did_you_mean}
        rows = facets.narrowed(rows, category, badges)
        is_search, sort = bool(words_of(parameters.get("q", ""))), parameters.get("sort", "")
        if parameters.get("grouped") == "true":
            order = sort if sort in selectors.SORTS else "score" if is_search else ""
            return self.page(browsing.grouped(rows, order, visibility), shapes.PackageCardOut, extra, OffsetPages())
        if parameters.get("name") and not sort and not is_search:
            return self.page(
                browsing.ByPublisher(rows, parameters["name"], visibility), shapes.PackageCardOut, extra, OffsetPages()
            )
        self.ordering = self._order(sort, is_search)  # type: ignore[misc]
        return self.page(selectors.cards(rows), shapes.PackageCardOut, extra)

    @staticmethod
    def _found(request: ApiRequest, visibility: Visibility) -> SearchResult:
        """Return the packages that match the `name` and `q` parameters."""
        query, name = request.query_params.get("q", "")[:200], request.query_params.get("name", "")
        rows = visibility.packages().filter(name=name) if name else visibility.packages()
        if words_of(query):
            return search(rows, query, visibility.nearest)
        return SearchResult(rows, facets.cells(rows) if name else facets.of_catalogue(visibility), None)

    @staticmethod
    def _order(sort: str, is_search: bool) -> tuple[str, ...]:
        sort = sort or ("relevance" if is_search else "name")
        if sort == "relevance":
            return ("-score", "name") if is_search else selectors.SORTS["name"]
        return selectors.SORTS[sort]


class OnePackage(ApiView):
    """One package."""

    is_compressed = True

    @extend_schema(
        operation_id="packages_show",
        parameters=[
            OpenApiParameter("version", str, description="The newest when left out."),
            OpenApiParameter("organization", str, description="Resolve the name as an install in this one does."),
        ],
        responses=shapes.PackageOut,
    )
    def get(self, request: ApiRequest, name: str) -> Response:
        """Return the package with its newest version, or with the requested version."""
        slug = request.query_params.get("organization")
        organization = organizations.get_organization(request.user, slug, applies_limit=True) if slug else None
        package = selectors.cards().get(pk=access.get_package(request.user, name, organization).pk)
        version = access.get_version(request.user, package, request.query_params.get("version", ""))
        members = selectors.members_of(version) if package.kind == PackageKind.STACK else []
        known = selectors.with_listed(package, selectors.listed(access.visible_versions(request.user, package)))
        return self.show(shapes.PackageOut, package, version=version, versions=known, members=members)


class Form(ApiView):
    """The install form of a version."""

    is_compressed = True

    @extend_schema(operation_id="packages_form", responses=shapes.FormOut)
    def get(self, request: ApiRequest, name: str, version: str) -> Response:
        """Return the schema, the values with their comments, the plans, and the paths of secret values."""
        package = access.get_package(request.user, name)
        return Response(selectors.form(access.get_version(request.user, package, version)))


class Icon(ApiView):
    """The icon of a package."""

    has_etag = False

    @extend_schema(
        operation_id="packages_icon",
        parameters=[OpenApiParameter("v", str, description="Any value; a new one bypasses caches.")],
        responses={(200, "image/svg+xml"): OpenApiResponse(OpenApiTypes.STR)},
    )
    def get(self, request: ApiRequest, name: str) -> HttpResponse:
        """Return the icon as an SVG, sandboxed by a Content-Security-Policy header."""
        package = access.get_package(request.user, name)
        drawing = icons.drawing_of(package)
        seconds = 60 if drawing == icon.PLACEHOLDER else 86400  # its icon may be fetched meanwhile
        headers = {"Content-Security-Policy": SANDBOX, "Cache-Control": f"private, max-age={seconds}"}
        return HttpResponse(drawing, content_type="image/svg+xml", headers=headers)


class Providers(ApiView):
    """The providers of the person's organizations."""

    is_paged = True
    ordering = ("slug",)

    @extend_schema(operation_id="providers_list", responses=page_of(shapes.ProviderOut))
    def get(self, request: ApiRequest) -> Response:
        """Return a page of providers. Providers of repositories are excluded, since nobody publishes to them."""
        own = Provider.objects.filter(is_repository=False).select_related("organization")
        rows = organizations.visible_to(own, request.user)
        return self.page(rows, shapes.ProviderOut)

    @extend_schema(operation_id="providers_create", request=shapes.ProviderIn, responses={201: shapes.ProviderOut})
    def post(self, request: ApiRequest) -> Response:
        """Create a provider. Requires an owner of the organization."""
        body = self.read(shapes.ProviderIn)
        organization = organizations.get_organization(request.user, body.pop("organization"), to="own")
        return self.show(shapes.ProviderOut, actions.create_provider(organization, request.user, **body), status=201)


class Versions(ApiView):
    """What a provider has published."""

    parser_classes = [StrictJSONParser, MultiPartParser]
    authentication_classes = PUBLISHERS
    is_paged = True

    @extend_schema(operation_id="providers_versions", responses=page_of(shapes.PublishedOut))
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of versions, newest first."""
        provider = access.get_provider(request.user, slug)
        rows = Version.objects.filter(package__provider=provider).select_related("package__provider")
        shown = rows.only(*selectors.VERSION_FIELDS, "package__name", "package__provider__slug")
        return self.page(shown.prefetch_related("release_channels"), shapes.PublishedOut)

    @extend_schema(
        operation_id="providers_publish",
        request={"application/json": PublishIn, "multipart/form-data": PublishFileIn},
        responses={202: OperationOut},
    )
    def post(self, request: ApiRequest, slug: str) -> Response:
        """Publish a chart archive. Malicious and broken archives are rejected immediately. Requires an owner."""
        provider = access.get_provider(request.user, slug, to="own")
        if request.FILES:
            body = self.read(PublishFileIn)
            archive = bytes(body.pop("archive").read())
        else:
            body = self.read(PublishIn)
            archive = _decoded(body.pop("archive"))
        operation = actions.request_publish(provider, request.user, archive, body)
        return self.accepted(OperationOut(operation, context=self.get_serializer_context()).data)


def _decoded(text: str) -> bytes:
    try:
        return base64.b64decode(text, validate=True)
    except binascii.Error, ValueError:
        raise errors.archive_not_base64() from None
