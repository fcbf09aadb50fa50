"""API views for monthly statements, for the customer and for the provider."""

from __future__ import annotations

from django.http import HttpResponse
from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import get_organization
from anywhere.accounts.models import Organization
from anywhere.lib.api.csv_downloads import CSV, csv_download
from anywhere.lib.api.serializers import Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog.models import Provider
from services.metering import access, statements
from services.metering.api.views import MONTH, CustomerUsageOut, UsedAmountsOut, read_month


class ServiceLevelOut(Out):
    """The availability of one or more services while they were managed."""

    percent = serializers.FloatField(allow_null=True, help_text="Rounded down; null without observed time.")
    targets = serializers.ListField(child=serializers.FloatField(), help_text="Those of their plans, lowest first.")
    below_target = serializers.IntegerField(help_text="How many of the services have missed their own target.")
    observed_seconds = serializers.IntegerField()
    down_seconds = serializers.IntegerField()
    outages = serializers.IntegerField()
    seconds_to_recover = serializers.IntegerField(
        allow_null=True, help_text="The mean duration of the outages that have ended."
    )


class StatementServiceOut(Out):
    """A service in the part of a month that its grant covers."""

    name = serializers.CharField()
    package = serializers.CharField()
    plan = serializers.CharField()
    managed_from = serializers.DateTimeField()
    managed_until = serializers.DateTimeField()
    availability = ServiceLevelOut()


class MonthlyStatementOut(Out):
    """A month's costs and availability; the provider and the customer get the same."""

    provider = serializers.CharField()
    provider_name = serializers.CharField()
    organization = serializers.CharField()
    organization_name = serializers.CharField()
    month = serializers.CharField()
    months = serializers.ListField(child=serializers.CharField(), help_text="Since the first install, newest first.")
    is_final = serializers.BooleanField(help_text="The month is closed, and its figures no longer change.")
    lines = CustomerUsageOut(many=True)
    total = UsedAmountsOut()
    services = StatementServiceOut(many=True)
    availability = ServiceLevelOut()


class StatementProviderOut(Out):
    """A provider from which an organization has statements."""

    slug = serializers.CharField()
    name = serializers.CharField()


def _download(provider: Provider, organization: Organization, month: str) -> HttpResponse:
    text = statements.as_csv(statements.statement(provider, organization, month))
    return csv_download(text, f"{provider.slug}-{organization.slug}-statement-{month}")


class StatementProviders(ApiView):
    """The providers from which an organization has statements."""

    is_paged = True
    ordering = ("slug",)

    @extend_schema(operation_id="statements_list", responses=page_of(StatementProviderOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of the providers whose packages it has installed, outside of practice clusters."""
        return self.page(statements.providers_of(get_organization(request.user, org)), StatementProviderOut)


class OwnStatement(ApiView):
    """An organization's statement from a provider."""

    is_compressed = True

    @extend_schema(operation_id="statements_show", parameters=[MONTH], responses=MonthlyStatementOut)
    def get(self, request: ApiRequest, org: str, provider: str) -> Response:
        """Return the month's costs and the availability of managed services, as the provider sees them too."""
        parties = access.as_customer(request.user, org, provider)
        return self.show(MonthlyStatementOut, statements.statement(*parties, read_month(request)))


class OwnStatementExport(ApiView):
    """An organization's statement from a provider, as CSV."""

    has_etag = False

    @extend_schema(operation_id="statements_export", parameters=[MONTH], responses=CSV)
    def get(self, request: ApiRequest, org: str, provider: str) -> HttpResponse:
        """Return the month's statement as CSV."""
        return _download(*access.as_customer(request.user, org, provider), read_month(request))


class CustomerStatement(ApiView):
    """A provider's statement for a customer."""

    is_compressed = True

    @extend_schema(operation_id="customers_statement", parameters=[MONTH], responses=MonthlyStatementOut)
    def get(self, request: ApiRequest, slug: str, customer: str) -> Response:
        """Return the month's costs and the availability of managed services, as the customer sees them too."""
        parties = access.as_provider(request.user, slug, customer)
        return self.show(MonthlyStatementOut, statements.statement(*parties, read_month(request)))


class CustomerStatementExport(ApiView):
    """A provider's statement for a customer, as CSV."""

    has_etag = False

    @extend_schema(operation_id="customers_statement_export", parameters=[MONTH], responses=CSV)
    def get(self, request: ApiRequest, slug: str, customer: str) -> HttpResponse:
        """Return the month's statement as CSV."""
        return _download(*access.as_provider(request.user, slug, customer), read_month(request))
