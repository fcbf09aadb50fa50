"""Views of the clusters API."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.clusters import access, actions, errors, join_script, joins, practice, selectors
from anywhere.clusters.api import serializers as shapes
from anywhere.clusters.api.join_script import portal_of
from anywhere.clusters.models import Cluster
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut


class Clusters(ApiView):
    """The clusters of an organization."""

    is_paged = True
    ordering = ("name", "id")

    @extend_schema(
        operation_id="clusters_list", parameters=[OpenApiParameter("q", str)], responses=page_of(shapes.ClusterOut)
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of clusters, by name."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        rows = selectors.clusters(organization, request.query_params.get("q", ""))
        rows = organizations.within_limit(rows, request.user)
        return self.page(rows, shapes.ClusterOut, operations=selectors.last_operations(organization))

    @extend_schema(operation_id="clusters_register", request=shapes.RegisterIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Connect a cluster with a kubeconfig, which is used once and then deleted."""
        organization = organizations.get_organization(request.user, org, to="change")
        operation = actions.request_register(organization, request.user, **self.read(shapes.RegisterIn))
        return self.accepted(OperationOut(operation).data)


class Inspect(ApiView):
    """Inspection of a kubeconfig."""

    keep_answers = "no"

    @extend_schema(operation_id="clusters_inspect", request=shapes.InspectIn, responses=shapes.InspectOut)
    def post(self, request: ApiRequest, org: str) -> Response:
        """Preview the settings used and the objects created; nothing is stored and the cluster is not contacted."""
        organization = organizations.get_organization(request.user, org, to="change")
        return self.show(shapes.InspectOut, selectors.inspect(organization, **self.read(shapes.InspectIn)))


class Joins(ApiView):
    """Connecting clusters with a command."""

    keep_answers = "sealed"

    @extend_schema(operation_id="clusters_join", request=shapes.JoinIn, responses={201: shapes.NewJoinOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the command that connects a cluster: it works once, for 30 minutes, wherever kubectl works."""
        organization = organizations.get_organization(request.user, org, to="change")
        body = self.read(shapes.JoinIn)
        if "cluster" in body:
            body["cluster"] = access.get_cluster_by_name(organization, str(body["cluster"]))
        join, code = joins.ask(organization, request.user, **body)
        command = join_script.command(portal_of(request), code)
        return self.show(shapes.NewJoinOut, join, status=201, command=command)


class JoinDetail(ApiView):
    """One request to connect a cluster with a command."""

    @extend_schema(operation_id="clusters_join_show", responses=shapes.JoinOut)
    def get(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Return whether the command has been run, and the operation that connects the cluster."""
        organization = organizations.get_organization(request.user, org, to="change", is_used=False)
        return self.show(shapes.JoinOut, access.get_join(organization, id))

    @extend_schema(operation_id="clusters_join_cancel", responses={200: shapes.JoinOut})
    def delete(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Invalidate the command; this has no effect if it was already run."""
        organization = organizations.get_organization(request.user, org, to="change")
        return self.show(shapes.JoinOut, joins.cancel(access.get_join(organization, id), request.user))


class PracticeClusters(ApiView):
    """Practice clusters of an organization."""

    @extend_schema(operation_id="clusters_practice", request=shapes.PracticeIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Create a simulated cluster and connect it."""
        organization = organizations.get_organization(request.user, org, to="change")
        operation = actions.request_practice(organization, request.user, **self.read(shapes.PracticeIn))
        return self.accepted(OperationOut(operation).data)


class ClusterDetail(ApiView):
    """One cluster."""

    def _shown(self, cluster: Cluster) -> Response:
        row = selectors.with_counts(selectors.present()).get(pk=cluster.pk)
        operations = selectors.last_operations(cluster.organization, cluster.pk)
        return self.show(shapes.ClusterOut, row, operations=operations, shared=selectors.shared(row))

    @extend_schema(operation_id="clusters_show", responses=shapes.ClusterOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the cluster with its last inventory."""
        return self._shown(access.get_cluster(request.user, id))

    @extend_schema(operation_id="clusters_rename", request=shapes.RenameIn, responses=shapes.ClusterOut)
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Rename the cluster, or set its log store, its domains or its mirrors. Existing services do not change."""
        cluster = access.get_cluster(request.user, id, to="change")
        return self._shown(actions.change(cluster, request.user, **self.read(shapes.RenameIn)))

    @extend_schema(
        operation_id="clusters_remove",
        request=shapes.RemoveIn,
        parameters=[OpenApiParameter("forget", bool)],
        responses={202: OperationOut},
    )
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Remove the cluster and delete the portal's account in it; nothing is uninstalled."""
        cluster = access.get_cluster(request.user, id, to="change")
        body = self.read(shapes.RemoveIn)
        forget = body["forget"] or request.query_params.get("forget") == "true"
        operation = actions.request_remove(cluster, request.user, forget=forget)
        return self.accepted(OperationOut(operation).data)


class ClusterCredential(ApiView):
    """The credential of a cluster."""

    @extend_schema(
        operation_id="clusters_replace_credential", request=shapes.KubeconfigIn, responses={202: OperationOut}
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Replace the credential: create the portal's account with another kubeconfig."""
        cluster = access.get_cluster(request.user, id, to="change")
        operation = actions.request_replace_credential(cluster, request.user, **self.read(shapes.KubeconfigIn))
        return self.accepted(OperationOut(operation).data)


class ClusterRefresh(ApiView):
    """Refreshing a cluster."""

    @extend_schema(operation_id="clusters_refresh", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Read the cluster inventory."""
        cluster = access.get_cluster(request.user, id, to="change")
        self.read(EmptyIn)
        return self.accepted(OperationOut(actions.request_refresh(cluster, request.user)).data)


class ClusterOptions(ApiView):
    """The choices offered by the install form."""

    @extend_schema(operation_id="clusters_options", responses=shapes.OptionsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return namespaces, storage classes and ingress classes of the last inventory."""
        return self.show(shapes.OptionsOut, selectors.options(access.get_cluster(request.user, id)))


class PracticeSettings(ApiView):
    """The simulation settings of a practice cluster."""

    @extend_schema(operation_id="clusters_practice_settings", responses=shapes.PracticeSettingsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the settings."""
        cluster = access.get_cluster(request.user, id)
        if not cluster.is_practice or not cluster.practice_id:
            raise errors.not_practice_cluster(cluster.name)
        return self.show(shapes.PracticeSettingsOut, practice.read(cluster.practice_id))

    @extend_schema(
        operation_id="clusters_practice_configure",
        request=shapes.PracticeSettingsIn,
        responses=shapes.PracticeSettingsOut,
    )
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Start or stop a simulated failure, or set the speed of the practice cluster."""
        cluster = access.get_cluster(request.user, id, to="change")
        body = self.read(shapes.PracticeSettingsIn)
        return self.show(shapes.PracticeSettingsOut, actions.configure_practice(cluster, request.user, **body))
