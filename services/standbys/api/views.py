"""API views for the standbys of a service."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.clusters.access import get_cluster_by_name
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service_across_clusters
from services.standbys import actions, selectors
from services.standbys.api.serializers import CreateStandbyIn, PromoteStandbyIn, ReleaseFormerPrimaryIn, StandbysOut


class Standbys(ApiView):
    """The standbys of a service."""

    @extend_schema(operation_id="standbys_list", responses=StandbysOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return its standbys with their lag; for a standby, the service that it follows."""
        service = get_service_across_clusters(request.user, id)
        standbys = {
            "is_offered": selectors.is_offered(service),
            "refusal": selectors.why_no_standby(service),
            "results": selectors.involving(service),
        }
        return self.show(StandbysOut, standbys)

    @extend_schema(operation_id="standbys_create", request=CreateStandbyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that installs a standby. Uninstall a standby to remove it."""
        source = get_service_across_clusters(request.user, id, to="change")
        body = {"name": source.name, "namespace": source.namespace, **self.read(CreateStandbyIn)}
        cluster = get_cluster_by_name(source.organization, body.pop("cluster"))
        return self.accepted(OperationOut(actions.request_standby(source, request.user, cluster=cluster, **body)).data)


class PromoteStandby(ApiView):
    """The promotion of a standby."""

    @extend_schema(operation_id="standbys_promote", request=PromoteStandbyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that makes this standby the primary, and suspends its source."""
        standby = get_service_across_clusters(request.user, id, to="change")
        is_off = self.read(PromoteStandbyIn)["source_is_off"]
        return self.accepted(OperationOut(actions.request_promotion(standby, request.user, is_source_off=is_off)).data)


class ReleaseFormerPrimary(ApiView):
    """Starting a former primary again."""

    @extend_schema(operation_id="standbys_release", request=ReleaseFormerPrimaryIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that runs this former primary as a separate service."""
        source = get_service_across_clusters(request.user, id, to="change")
        operation = actions.request_release(source, request.user, **self.read(ReleaseFormerPrimaryIn))
        return self.accepted(OperationOut(operation).data)
