"""API views for usage and prices."""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Any
from uuid import UUID

from django.http import HttpResponse
from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.lib.api.csv_downloads import CSV, csv_download
from anywhere.lib.api.serializers import In, Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from services.metering import errors, selectors
from services.metering.actions import prices
from services.metering.models import Price

MONTH = OpenApiParameter("month", str, description="Such as 2026-12, in UTC. Default: the current month.")


class MoneyOut(Out):
    """An amount of money."""

    currency = serializers.CharField()
    amount = serializers.DecimalField(max_digits=20, decimal_places=2)


class UsedAmountsOut(Out):
    """Amounts used, and their cost by currency."""

    hours = serializers.FloatField(help_text="Hours of the plan.")
    cpu_hours = serializers.FloatField(help_text="Requested cores × hours.")
    memory_gib_hours = serializers.FloatField()
    storage_gib_hours = serializers.FloatField()
    costs = MoneyOut(many=True)


class ServiceUsageOut(UsedAmountsOut):
    """The usage of a service under one plan; data retained after an uninstall has no plan."""

    service = serializers.UUIDField()
    name = serializers.CharField()
    cluster = serializers.CharField()
    package = serializers.CharField()
    plan = serializers.CharField()
    is_practice = serializers.BooleanField(help_text="On a practice cluster, where nothing has a price.")


class CustomerUsageOut(UsedAmountsOut):
    """An organization's usage of one plan of a package."""

    organization = serializers.CharField()
    package = serializers.CharField()
    plan = serializers.CharField()


class MonthUsageOut(Out):
    """The usage of a month."""

    month = serializers.CharField()
    months = serializers.ListField(child=serializers.CharField(), help_text="Months with usage, newest first.")
    lines = ServiceUsageOut(many=True)
    total = UsedAmountsOut()
    cut = serializers.BooleanField(help_text="The lines are truncated; the export has all of them.")


class ProviderMonthUsageOut(MonthUsageOut):
    """The usage of a provider's packages in a month."""

    lines = CustomerUsageOut(many=True)  # type: ignore[assignment]


class PriceOut(Out):
    """The price of a plan from a given time on."""

    id = serializers.UUIDField()
    plan = serializers.CharField(help_text="If empty, applies to every plan without its own price.")
    currency = serializers.CharField()
    per_hour = serializers.DecimalField(max_digits=14, decimal_places=6)
    per_cpu_hour = serializers.DecimalField(max_digits=14, decimal_places=6, help_text="Per requested core-hour.")
    per_memory_hour = serializers.DecimalField(max_digits=14, decimal_places=6, help_text="Per GiB-hour.")
    per_storage_month = serializers.DecimalField(
        max_digits=14, decimal_places=6, help_text="Per GiB-month (730 hours)."
    )
    since = serializers.DateTimeField()
    notice_until = serializers.DateTimeField(
        allow_null=True, help_text="If it is a rise for a service installed before `since`, it applies from this time."
    )


class SetPriceIn(In):
    """A new price for a plan; omitted amounts are zero."""

    plan = serializers.CharField(max_length=40, allow_blank=True, required=False, default="")
    currency = serializers.CharField(max_length=3)
    per_hour = serializers.DecimalField(14, 6, min_value=0, required=False, default=Decimal)
    per_cpu_hour = serializers.DecimalField(14, 6, min_value=0, required=False, default=Decimal)
    per_memory_hour = serializers.DecimalField(14, 6, min_value=0, required=False, default=Decimal)
    per_storage_month = serializers.DecimalField(14, 6, min_value=0, required=False, default=Decimal)
    since = serializers.DateTimeField(required=False, allow_null=True, default=None)

    def validate_currency(self, value: str) -> str:
        """Return the currency code in uppercase."""
        if not re.fullmatch(r"[A-Za-z]{3}", value):
            raise serializers.ValidationError("Enter a three-letter currency code, such as EUR.")
        return value.upper()


def read_month(request: ApiRequest) -> str:
    """Return the month that a request asks for."""
    text = request.query_params.get("month") or f"{timezone.now():%Y-%m}"
    if not re.fullmatch(r"20\d\d-(0[1-9]|1[0-2])", text):
        raise errors.unknown_month(text)
    return text


class MonthlyUsage(ApiView):
    """What an organization's services used in a month."""

    is_compressed = True

    @extend_schema(operation_id="usage_show", parameters=[MONTH], responses=MonthUsageOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return plan hours, CPU, memory and storage by service, with their costs; the most expensive first."""
        organization = organizations.get_organization(request.user, org)
        return self.show(MonthUsageOut, selectors.of_organization(organization, read_month(request)))


class UsageExport(ApiView):
    """An organization's usage as CSV."""

    has_etag = False

    @extend_schema(operation_id="usage_export", parameters=[MONTH], responses=CSV)
    def get(self, request: ApiRequest, org: str) -> HttpResponse:
        """Return the month's usage as CSV."""
        organization, month = organizations.get_organization(request.user, org), read_month(request)
        return csv_download(selectors.export_organization(organization, month), f"{org}-usage-{month}")


class ProviderUsage(ApiView):
    """The usage of a provider's packages in a month."""

    is_compressed = True

    @extend_schema(operation_id="providers_usage", parameters=[MONTH], responses=ProviderMonthUsageOut)
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return the usage by organization, package and plan, without names of services."""
        provider = catalog.get_provider(request.user, slug)
        return self.show(ProviderMonthUsageOut, selectors.of_provider(provider, read_month(request)))


class ProviderUsageExport(ApiView):
    """The usage of a provider's packages as CSV."""

    has_etag = False

    @extend_schema(operation_id="providers_usage_export", parameters=[MONTH], responses=CSV)
    def get(self, request: ApiRequest, slug: str) -> HttpResponse:
        """Return the month's usage as CSV."""
        provider, month = catalog.get_provider(request.user, slug), read_month(request)
        return csv_download(selectors.export_provider(provider, month), f"{slug}-usage-{month}")


class Prices(ApiView):
    """The prices of a package."""

    is_paged = True
    ordering = ("plan", "-since")

    @extend_schema(operation_id="prices_list", responses=page_of(PriceOut))
    def get(self, request: ApiRequest, provider: str, name: str) -> Response:
        """Return a page of prices by plan: future, current and past."""
        return self.page(selectors.prices(catalog.get_package(request.user, f"{provider}/{name}")), PriceOut)

    @extend_schema(operation_id="prices_set", request=SetPriceIn, responses={201: PriceOut})
    def post(self, request: ApiRequest, provider: str, name: str) -> Response:
        """Set the price of a plan from now or a later time. Requires an owner of the provider's organization.

        A rise reaches existing services 30 days after this request at the earliest.
        For packages from a repository shared with everybody, it requires an administrator of the portal.
        """
        package = catalog.get_priced_package(request.user, f"{provider}/{name}")
        body: dict[str, Any] = self.read(SetPriceIn)
        return self.show(PriceOut, prices.set_price(package, request.user, **body), status=201)


class OnePrice(ApiView):
    """One price of a package."""

    @extend_schema(operation_id="prices_show", responses=PriceOut)
    def get(self, request: ApiRequest, provider: str, name: str, id: UUID) -> Response:
        """Return the price."""
        rows = selectors.prices(catalog.get_package(request.user, f"{provider}/{name}"))
        return self.show(PriceOut, organizations.found(rows.filter(pk=id)))

    @extend_schema(operation_id="prices_remove", responses={204: None})
    def delete(self, request: ApiRequest, provider: str, name: str, id: UUID) -> Response:
        """Remove a price that is not in effect yet. Requires the same permission as setting a price."""
        package = catalog.get_priced_package(request.user, f"{provider}/{name}")
        found = Price.objects.select_related("package__provider__organization").filter(package=package, pk=id)
        prices.remove_price(organizations.found(found), request.user)
        return Response(status=204)
