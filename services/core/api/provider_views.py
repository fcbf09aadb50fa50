"""API endpoints with which a provider manages the installs of its packages."""

from __future__ import annotations

from django.http import HttpResponse
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.csv_downloads import CSV, csv_download
from anywhere.lib.api.serializers import Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from catalog.models import VersionState
from services.core.models import Service, Verdict
from services.core.selectors import provider_adoption, provider_installs


class ProviderInstallOut(Out):
    """A service of one of the provider's packages, without its name, location and values."""

    organization = serializers.CharField(source="organization.slug")
    organization_name = serializers.CharField(source="organization.name")
    package = serializers.CharField(source="package.name")
    version = serializers.CharField(source="version.version")
    version_state = serializers.ChoiceField(choices=VersionState.choices, source="version.state")
    verdict = serializers.ChoiceField(choices=Verdict.choices)
    cause = serializers.SerializerMethodField()
    since = serializers.DateTimeField(source="health_since", allow_null=True)
    cloud = serializers.CharField(allow_null=True, help_text="The kind of cluster, such as EKS; null when not known.")
    is_simulated = serializers.BooleanField(help_text="It is on a practice cluster.")
    installed_at = serializers.DateTimeField(source="created_at")

    def get_cause(self, service: Service) -> str:
        """Return why the service is not healthy, as a predefined text."""
        return provider_installs.cause(service)


class AdoptionWeekOut(Out):
    """The number of services on each version at one point in time."""

    at = serializers.DateTimeField()
    versions = serializers.DictField(child=serializers.IntegerField())


class AdoptionOut(Out):
    """The adoption of a package's newest version."""

    package = serializers.CharField()
    newest = serializers.CharField()
    on_newest = serializers.IntegerField()
    installs = serializers.IntegerField()
    weeks = AdoptionWeekOut(many=True)


class AdoptionListOut(Out):
    """The packages of a provider, by name."""

    results = AdoptionOut(many=True)


class ProviderInstalls(ApiView):
    """All installs of a provider's packages, across organizations."""

    is_paged = True

    @extend_schema(
        operation_id="providers_installs",
        parameters=[
            OpenApiParameter("package", str),
            OpenApiParameter("version", str),
            OpenApiParameter("affected", bool, description="`true`: only services on a withdrawn version."),
        ],
        responses=page_of(ProviderInstallOut),
    )
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of installs, newest first, without anybody's names, values and logs."""
        filters = {name: request.query_params.get(name, "") for name in ("package", "version")}
        is_affected = request.query_params.get("affected") == "true"
        provider = catalog.get_provider(request.user, slug)
        return self.page(provider_installs.installs(provider, **filters, is_affected=is_affected), ProviderInstallOut)


class ProviderInstallsExport(ApiView):
    """The installs as a table."""

    has_etag = False

    @extend_schema(operation_id="providers_export", responses=CSV)
    def get(self, request: ApiRequest, slug: str) -> HttpResponse:
        """Return all installs as CSV, at most 50 000."""
        text = provider_installs.export(catalog.get_provider(request.user, slug))
        return csv_download(text, f"{slug}-installs")


class ProviderAdoption(ApiView):
    """Versions over time."""

    @extend_schema(operation_id="providers_adoption", responses=AdoptionListOut)
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return for each package how many services have the newest version, and all versions in the last 12 weeks."""
        provider = catalog.get_provider(request.user, slug)
        return self.show(AdoptionListOut, {"results": provider_adoption.adoption(provider)})
