"""API endpoints for Helm releases that this portal did not install."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.clusters import access as clusters
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.adoption.actions import adopting
from services.adoption.live import found_releases

LABEL = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
OTHER_PORTALS = OpenApiParameter("other_portals", bool, description="Also those that another portal manages.")


class FoundReleaseOut(Out):
    """A Helm release on a cluster. If they could not be read, the chart is empty and the health is unknown."""

    name = serializers.CharField()
    namespace = serializers.CharField()
    revision = serializers.IntegerField()
    status = serializers.CharField()
    changed_at = serializers.DateTimeField(allow_null=True)
    chart = serializers.CharField(allow_blank=True)
    version = serializers.CharField(allow_blank=True)
    app_version = serializers.CharField(allow_blank=True)
    health = serializers.CharField()
    reason = serializers.CharField(allow_blank=True)
    note = serializers.CharField(allow_blank=True, help_text="Who else manages it, or why it cannot be adopted.")
    of_other_portal = serializers.BooleanField(required=False, help_text="Adopting it requires `take_over`.")


class FoundReleasesOut(Out):
    """The Helm releases found on a cluster."""

    results = FoundReleaseOut(many=True)


class AdoptIn(In):
    """The release to adopt."""

    name = serializers.RegexField(r"^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$", max_length=53)
    namespace = serializers.RegexField(LABEL, max_length=63)
    take_over = serializers.BooleanField(
        default=False, help_text="Adopt it from another portal, which then stops managing it."
    )


class FoundReleases(ApiView):
    """Helm releases that were installed outside the portal."""

    @extend_schema(operation_id="clusters_releases", parameters=[OTHER_PORTALS], responses=FoundReleasesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the Helm releases that no portal manages, read live from the cluster."""
        cluster = clusters.get_cluster(request.user, id, to="change")
        found = found_releases(cluster, with_other_portals=request.query_params.get("other_portals") == "true")
        return self.show(FoundReleasesOut, {"results": found})


class AdoptRelease(ApiView):
    """Adopting a release."""

    @extend_schema(operation_id="clusters_adopt_release", request=AdoptIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Adopt a Helm release as a service. Nothing restarts; the operation's result has the id of the service."""
        cluster = clusters.get_cluster(request.user, id, to="change")
        operation = adopting.request_adopt(cluster, request.user, **self.read(AdoptIn))
        return self.accepted(OperationOut(operation).data)
