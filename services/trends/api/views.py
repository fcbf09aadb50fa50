"""The API endpoints of the provider's and the administrator's overviews."""

from __future__ import annotations

from django.utils import timezone
from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import check_administrator
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from services.core.api.totals_views import VerdictCountsOut
from services.trends import selectors


class PortalDayOut(Out):
    """The size of the portal at one moment."""

    at = serializers.DateTimeField()
    organizations = serializers.IntegerField()
    clusters = serializers.IntegerField()
    services = serializers.IntegerField()
    failed_operations = serializers.IntegerField(help_text="In the 24 hours before.")


class PortalTrendsOut(Out):
    """All organizations together."""

    days = PortalDayOut(many=True, help_text="Oldest first; the last one is now.")
    health = VerdictCountsOut()


class ProviderWeekOut(Out):
    """The seven days before a moment."""

    at = serializers.DateTimeField()
    hours = serializers.FloatField(help_text="How long its packages were installed, without practice clusters.")
    support_requests = serializers.IntegerField(help_text="New ones.")


class ProviderTrendsOut(Out):
    """All packages of a provider together."""

    weeks = ProviderWeekOut(many=True, help_text="Oldest first; the last one ends now.")
    open_support_requests = serializers.IntegerField()
    unanswered_support_requests = serializers.IntegerField(help_text="Open ones in which the customer wrote last.")


class PortalTrends(ApiView):
    """The portal over time."""

    has_etag = False  # the response includes the current time

    @extend_schema(operation_id="status_trends", tags=["status"], responses=PortalTrendsOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the numbers of organizations, clusters, services and failures of 30 days; administrators only."""
        check_administrator(request.user)
        return self.show(PortalTrendsOut, selectors.of_portal(timezone.now()))


class ProviderTrends(ApiView):
    """A provider over time."""

    has_etag = False

    @extend_schema(operation_id="providers_trends", tags=["catalog"], responses=ProviderTrendsOut)
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return the usage and the number of support requests in each of the last 12 weeks."""
        provider = catalog.get_provider(request.user, slug)
        return self.show(ProviderTrendsOut, selectors.of_provider(provider, timezone.now()))
