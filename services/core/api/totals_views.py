"""The API endpoint for an organization's service counts."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core.selectors.service_counts import totals


class VerdictCountsOut(Out):
    """The number of services by health status; statuses without services are omitted."""

    healthy = serializers.IntegerField(required=False)
    progressing = serializers.IntegerField(required=False)
    degraded = serializers.IntegerField(required=False)
    failed = serializers.IntegerField(required=False)
    suspended = serializers.IntegerField(required=False)
    unknown = serializers.IntegerField(required=False)


class ClusterTotalOut(Out):
    """The services on a cluster."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    is_practice = serializers.BooleanField()
    state = serializers.CharField()
    reachable = serializers.BooleanField(allow_null=True)
    counts = VerdictCountsOut()


class PackageTotalOut(Out):
    """The services of a package."""

    name = serializers.CharField()
    provider = serializers.CharField()
    title = serializers.CharField()
    icon_url = serializers.CharField()
    category = serializers.CharField()
    is_job = serializers.BooleanField()
    counts = VerdictCountsOut()


class NamespaceTotalOut(Out):
    """The services in a namespace."""

    name = serializers.CharField()
    services = serializers.IntegerField()


class LabelTotalOut(Out):
    """The services with a label."""

    name = serializers.CharField()
    value = serializers.CharField(allow_blank=True)
    services = serializers.IntegerField()


class ServiceTotalsOut(Out):
    """How many services there are by cluster, package, namespace and label."""

    clusters = ClusterTotalOut(many=True)
    packages = PackageTotalOut(many=True)
    namespaces = NamespaceTotalOut(many=True)
    labels = LabelTotalOut(many=True)


class ServiceTotals(ApiView):
    """How many services an organization has of each kind."""

    @extend_schema(operation_id="services_totals", responses=ServiceTotalsOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the numbers of present services by cluster, package, namespace and label."""
        organization = organizations.get_organization(request.user, org)
        return self.show(ServiceTotalsOut, totals(organization))
