"""API views for verifying clusters."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.clusters.access import get_cluster
from anywhere.clusters.selectors import facts_of
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.verification import access, actions, selectors
from services.verification.api.serializers import DownloadsOut, PackageVerificationOut, VerifyClusterIn


class VerifyCluster(ApiView):
    """Verifying a cluster."""

    @extend_schema(operation_id="clusters_verify", request=VerifyClusterIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that installs, probes, backs up, restores and removes each package.

        Its result has the `report`, also when it has failed. That of conformance tests also has `conformance`, with the
        checks of each package, and that of a soak test has `soak`, with the seed and the steps.
        """
        cluster = get_cluster(request.user, id, to="change")
        body = self.read(VerifyClusterIn)
        packages, version = body.pop("packages", []), body.pop("version", "")
        choice = actions.SuiteChoice(
            body.pop("lose_node", False), body.pop("publish", False), body.pop("soak", 0), body.pop("seed", None)
        )
        suite = choice if body.pop("conformance", False) else None
        operation = actions.request_verification(cluster, request.user, packages, body, version, suite)
        return self.accepted(OperationOut(operation).data)


class Verifications(ApiView):
    """What has been verified on an organization's clusters."""

    is_paged = True

    @extend_schema(
        operation_id="verifications_list",
        parameters=[OpenApiParameter("cluster", str, description="The name of a cluster.")],
        responses=page_of(PackageVerificationOut),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of the latest results, one for each cluster and package."""
        rows = access.verifications(request.user, org, request.query_params.get("cluster", ""))
        return self.page(rows, PackageVerificationOut)


class Downloads(ApiView):
    """What has to be in a cluster's mirrors."""

    @extend_schema(
        operation_id="catalog_downloads",
        parameters=[
            OpenApiParameter("package", str, many=True, description="By default all bundled packages."),
            OpenApiParameter("cluster", UUID, description="The cluster whose image mirror is the `target`."),
        ],
        responses=DownloadsOut,
    )
    def get(self, request: ApiRequest) -> Response:
        """Return the images, Python packages and jars that the newest versions of packages fetch."""
        cluster, packages = request.query_params.get("cluster"), request.query_params.getlist("package")
        facts = {} if cluster is None else facts_of(get_cluster(request.user, cluster))
        rows = selectors.downloads(request.user, list(filter(None, packages)), facts.get("image_mirror", ""))
        return self.show(DownloadsOut, {"results": rows})
