"""The API endpoint for a cluster's monitoring."""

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
from services.metrics import actions, errors
from services.metrics.live import monitoring
from services.metrics.selectors.monitoring import PACKAGE, PROVIDER, Endpoint

NAME = r"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"
NOT_A_NAME = "Use at most 63 lowercase letters, digits and hyphens, with no hyphen at either end."


class PrometheusIn(In):
    """A Prometheus, identified by its Service in the cluster."""

    namespace = serializers.RegexField(NAME, error_messages={"invalid": NOT_A_NAME})
    service = serializers.RegexField(NAME, error_messages={"invalid": NOT_A_NAME})
    port = serializers.IntegerField(min_value=1, max_value=65535)


class MonitoringIn(In):
    """An empty body installs the package `monitoring`; `endpoint` selects an existing Prometheus."""

    endpoint = PrometheusIn(required=False)


class PrometheusOut(Out):
    """A Prometheus, identified by its Service in the cluster."""

    namespace = serializers.CharField()
    service = serializers.CharField()
    port = serializers.IntegerField()


class MonitoringServiceOut(Out):
    """The installed package."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class MonitoringOut(Out):
    """The source of a cluster's metrics. While none is in use, `found` lists Services that look like a Prometheus."""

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
        """Return whether the cluster has a Prometheus, and whether it can be queried."""
        return self.show(MonitoringOut, monitoring.read_monitoring(clusters.get_cluster(request.user, id)))

    @extend_schema(
        operation_id="clusters_monitoring_set", request=MonitoringIn, responses={202: OperationOut, 200: MonitoringOut}
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Install the package `monitoring`, or use an existing Prometheus, which is checked immediately."""
        cluster = clusters.get_cluster(request.user, id, to="change")
        given: dict[str, Any] | None = self.read(MonitoringIn).get("endpoint")
        if given is None:
            version = catalog.latest_chart(reference(PACKAGE, PROVIDER))
            if version is None:
                raise errors.monitoring_not_in_catalogue()
            servers = monitoring.api_servers(cluster)
            operation = actions.request_monitoring(cluster, request.user, version, servers)
            return self.accepted(OperationOut(operation).data)
        endpoint = Endpoint(**given)
        with open_cluster(access_of(cluster)) as gateways:
            state, detail = monitoring.check(gateways.kubernetes, endpoint)
        if state != "ready":
            raise errors.MonitoringRefused(detail)
        actions.use_prometheus(cluster, request.user, endpoint)
        return self.show(MonitoringOut, monitoring.read_monitoring(cluster))

    @extend_schema(operation_id="clusters_monitoring_forget", responses={200: MonitoringOut})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Stop using the configured Prometheus. An installed package stays: uninstall it like any other service."""
        cluster = clusters.get_cluster(request.user, id, to="change")
        actions.use_prometheus(cluster, request.user, None)
        return self.show(MonitoringOut, monitoring.read_monitoring(cluster))
