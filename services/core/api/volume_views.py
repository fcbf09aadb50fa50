"""API endpoints for volumes that outlived their service."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.clusters import access as clusters
from anywhere.lib.api.serializers import In, Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.actions import volume_requests
from services.core.api.serializers.details import ClusterRefOut
from services.core.selectors import kept_volumes

PARAMETERS = [
    OpenApiParameter("cluster", str, description="An id or a name."),
    OpenApiParameter("q", str, description="Part of the name of the volume, its service or namespace."),
]


class FormerServiceOut(Out):
    """The service that a volume belonged to."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    title = serializers.CharField(source="package.title")


class VolumeOut(Out):
    """A retained volume, with when it was created and since when it has been retained."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    cluster = ClusterRefOut()
    namespace = serializers.CharField()
    service = FormerServiceOut()
    size = serializers.CharField(allow_blank=True)
    storage_class = serializers.CharField(allow_blank=True)
    made_at = serializers.DateTimeField(allow_null=True)
    kept_since = serializers.DateTimeField(source="created_at")
    operation = OperationOut(allow_null=True)


class DeleteVolumeIn(In):
    """The name of the volume as confirmation, since its data is deleted permanently."""

    confirm = serializers.CharField(max_length=253)


class Volumes(ApiView):
    """The volumes that an organization keeps after uninstalling their services."""

    is_paged = True

    @extend_schema(
        operation_id="volumes_list",
        parameters=PARAMETERS,
        responses=page_of(VolumeOut),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of retained volumes, most recently retained first."""
        organization = organizations.get_organization(request.user, org)
        filters = {one.name: request.query_params.get(one.name, "") for one in PARAMETERS}
        clusters.check_filter(organization, filters["cluster"])
        return self.page(kept_volumes.list_volumes(organization, **filters), VolumeOut)


class VolumeDetail(ApiView):
    """One volume."""

    @extend_schema(operation_id="volumes_show", responses=VolumeOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the volume."""
        return self.show(VolumeOut, kept_volumes.get_volume(request.user, id))


class VolumeDelete(ApiView):
    """Deleting a volume."""

    @extend_schema(operation_id="volumes_delete", request=DeleteVolumeIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that deletes the volume and its data permanently."""
        volume = kept_volumes.get_volume(request.user, id, to="change")
        operation = volume_requests.request_delete(volume, request.user, **self.read(DeleteVolumeIn))
        return self.accepted(OperationOut(operation).data)
