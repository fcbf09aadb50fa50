"""The catalogue for visitors: a fixed list of fields of public packages. It is in this app because it has prices."""

from __future__ import annotations

from typing import Any

from django.db.models import Q, QuerySet
from django.db.models.functions import Lower
from django.http import HttpResponse
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter, OpenApiResponse, extend_schema, extend_schema_field
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.permissions import IsSignedIn
from anywhere.lib.api.serializers import Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.signon.sign_up import current_settings
from catalog import icons
from catalog.api.views import SANDBOX
from catalog.models import Package
from catalog.models.packages import INSTALLABLE
from catalog.rules import icon
from catalog.visibility import PUBLIC, with_cards
from services.metering import estimates

PACKAGE = OpenApiParameter("package", str, description="One package, as `provider/name`.")


class PublicPlanOut(Out):
    """A plan, without its values."""

    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField()
    price = serializers.CharField(allow_null=True, help_text="What a month costs, as a sentence; null without a price.")


class PublicPackageOut(Out):
    """What anybody may know about a public package."""

    reference = serializers.CharField()
    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField()
    category = serializers.CharField()
    provider = serializers.CharField(source="provider.slug")
    provider_name = serializers.CharField(source="provider.name")
    icon_url = serializers.SerializerMethodField()
    offers_management = serializers.SerializerMethodField()
    plans = serializers.SerializerMethodField(help_text="Empty unless the request names the package.")

    def get_icon_url(self, package: Package) -> str:
        """Return the URL of the icon."""
        return f"/api/v1/catalog/public/icon/?package={package.reference}"

    def get_offers_management(self, package: Package) -> bool:
        """Return whether its provider offers to manage it."""
        return hasattr(package, "management_offer")

    @extend_schema_field(PublicPlanOut(many=True))
    def get_plans(self, package: Package) -> Any:
        """Return the plans of the newest version."""
        version = package.latest if self.context["with_plans"] else None
        if version is None or version.state not in INSTALLABLE:
            return []
        prices = {estimate["plan"]: estimate["summary"] for estimate in estimates.of_plans(version)}
        plans = version.plans or [{"name": "", "title": "Standard", "summary": ""}]
        return PublicPlanOut([{**plan, "price": prices.get(plan["name"])} for plan in plans], many=True).data


class MayReadPublicCatalog(IsSignedIn):
    """Also admits visitors, once an administrator has made the catalogue public."""

    def has_permission(self, request: Any, view: Any) -> bool:
        """Return whether the caller may read it."""
        return super().has_permission(request, view) or current_settings().is_catalog_public


def _packages(reference: str | None) -> QuerySet[Package]:
    rows = with_cards().filter(PUBLIC).select_related("provider", "management_offer")
    if reference is None:
        return rows
    provider, _, name = reference.partition("/")
    return rows.filter(provider__slug=provider, name=name)


class PublicPackages(ApiView):
    """The public packages. They need no sign-in if the catalogue is public."""

    permission_classes = [MayReadPublicCatalog]
    is_paged = True
    ordering = ("lowercase_title", "id")

    @extend_schema(
        operation_id="public_packages_list",
        parameters=[OpenApiParameter("q", str, description="A part of the name, title or summary."), PACKAGE],
        responses=page_of(PublicPackageOut),
    )
    def get(self, request: ApiRequest) -> Response:
        """Return a page of packages by title, or one package with its plans and prices."""
        text, reference = request.query_params.get("q", ""), request.query_params.get("package") or None
        matches = Q(name__icontains=text) | Q(title__icontains=text) | Q(summary__icontains=text)
        rows = _packages(reference).filter(matches).annotate(lowercase_title=Lower("title"))
        return self.page(rows, PublicPackageOut, with_plans=bool(reference))


class PublicPackageIcon(ApiView):
    """The icon of a public package."""

    permission_classes = [MayReadPublicCatalog]
    has_etag = False

    @extend_schema(
        operation_id="public_packages_icon",
        parameters=[PACKAGE],
        responses={(200, "image/svg+xml"): OpenApiResponse(OpenApiTypes.STR)},
    )
    def get(self, request: ApiRequest) -> HttpResponse:
        """Return a sandboxed SVG; a placeholder for a package that is unknown or not public."""
        package = _packages(request.query_params.get("package", "")).first()
        drawing = icons.drawing_of(package) if package else icon.PLACEHOLDER
        headers = {"Content-Security-Policy": SANDBOX, "Cache-Control": "private, max-age=3600"}
        return HttpResponse(drawing, content_type="image/svg+xml", headers=headers)
