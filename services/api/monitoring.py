"""The address of a cluster's monitoring."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.clusters import access as clusters
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from catalog import access as catalog
from catalog.references import reference
from services import errors
from services.actions import monitoring_requests
from services.live import monitoring
from services.selectors.monitoring import PACKAGE, PROVIDER, Endpoint

NAME = r"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"
NOT_A_NAME = "Use at most 63 lowercase letters, digits and hyphens, with no hyphen at either end."


class PrometheusIn(In):
    """A Prometheus by its Service in the cluster."""

    namespace = serializers.RegexField(NAME, error_messages={"invalid": NOT_A_NAME})
    service = serializers.RegexField(NAME, error_messages={"invalid": NOT_A_NAME})
    port = serializers.IntegerField(min_value=1, max_value=65535)


class MonitoringIn(In):
    """Nothing installs the package `monitoring`; an endpoint takes a Prometheus that is there."""

    endpoint = PrometheusIn(required=False)


class PrometheusOut(Out):
    """A Prometheus by its Service in the cluster."""

    namespace = serializers.CharField()
    service = serializers.CharField()
    port = serializers.IntegerField()


class MonitoringServiceOut(Out):
    """The installed package."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class MonitoringOut(Out):
    """Where the series of a cluster come from. `found` lists what looks like a Prometheus, while none is used."""

    state = serializers.ChoiceField(choices=["not_installed", "installing", "ready", "unreachable", "no_rights"])
    detail = serializers.CharField(allow_blank=True)
    service = MonitoringServiceOut(allow_null=True)
    endpoint = PrometheusOut(allow_null=True)
    found = PrometheusOut(many=True)
    operation = serializers.UUIDField(allow_null=True)


class ClusterMonitoring(ApiView):
    """The monitoring of a cluster."""

    @extend_schema(operation_id="clusters_monitoring", responses=MonitoringOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return whether there is a Prometheus, and whether it can be asked."""
        return self.show(MonitoringOut, monitoring.read_monitoring(clusters.get_cluster(request.user, id)))

    @extend_schema(
        operation_id="clusters_monitoring_set", request=MonitoringIn, responses={202: OperationOut, 200: MonitoringOut}
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Install the package `monitoring`, or use a Prometheus that is there, which is checked at once."""
        cluster = clusters.get_cluster(request.user, id, to="change")
        given: dict[str, Any] | None = self.read(MonitoringIn).get("endpoint")
        if given is None:
            version = catalog.latest_chart(reference(PACKAGE, PROVIDER))
            if version is None:
                raise errors.monitoring_not_in_catalogue()
            servers = monitoring.api_servers(cluster)
            operation = monitoring_requests.request_monitoring(cluster, request.user, version, servers)
            return self.accepted(OperationOut(operation).data)
        endpoint = Endpoint(**given)
        with open_cluster(access_of(cluster)) as gateways:
            state, detail = monitoring.check(gateways.kubernetes, endpoint)
        if state != "ready":
            raise errors.MonitoringRefused(detail)
        monitoring_requests.use_prometheus(cluster, request.user, endpoint)
        return self.show(MonitoringOut, monitoring.read_monitoring(cluster))

    @extend_schema(operation_id="clusters_monitoring_forget", responses={200: MonitoringOut})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Forget the Prometheus that was named. An installed package stays: uninstall it as any service."""
        cluster = clusters.get_cluster(request.user, id, to="change")
        monitoring_requests.use_prometheus(cluster, request.user, None)
        return self.show(MonitoringOut, monitoring.read_monitoring(cluster))
