"""The API endpoint of a provider's customers."""

from __future__ import annotations

from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.pagination import OffsetPages
from anywhere.lib.api.serializers import Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog.access import get_provider
from services.metering.api.statement_views import ServiceLevelOut
from services.trends import customers


class CustomerOut(Out):
    """An organization that runs or ran a provider's packages. Simulated and temporary services are not counted."""

    organization = serializers.CharField()
    organization_name = serializers.CharField()
    installs = serializers.IntegerField()
    managed_services = serializers.IntegerField()
    open_incidents = serializers.IntegerField()
    availability = ServiceLevelOut(help_text="In the last 30 days.")


class Customers(ApiView):
    """A provider's customers."""

    is_paged = True

    @extend_schema(
        operation_id="customers_list",
        tags=["metering"],
        parameters=[OpenApiParameter("q", str, description="Only those whose name has this text.")],
        responses=page_of(CustomerOut),
    )
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of customers: those with the most open incidents first, then by name."""
        provider, pages = get_provider(request.user, slug), OffsetPages()
        page = pages.paginate_queryset(customers.ranked(provider, request.query_params.get("q", "")), request, self)
        rows = customers.with_figures(provider, page, timezone.now())
        return pages.get_paginated_response(CustomerOut(rows, many=True).data)
