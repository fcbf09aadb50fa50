"""API view for the sample project."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import get_organization
from anywhere.lib.api.serializers import EmptyIn, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.samples import actions, selectors


class SampleGrantOut(Out):
    """The grant by which the sample's provider manages one of its services."""

    id = serializers.UUIDField()
    provider = serializers.CharField(source="provider.slug")
    service_id = serializers.UUIDField()


class SampleOut(Out):
    """What exists of an organization's sample. Without one, all fields are null."""

    project = serializers.CharField(allow_null=True, help_text="The name of its project.")
    cluster_id = serializers.UUIDField(allow_null=True)
    operation = OperationOut(allow_null=True, help_text="The one that is under way, or the last if it did not succeed.")
    waiting_model_id = serializers.UUIDField(allow_null=True, help_text="The service whose model awaits approval.")
    grant = SampleGrantOut(allow_null=True, help_text="Only a sample that an owner has created has one.")


class Sample(ApiView):
    """The sample project of an organization, on a practice cluster of its own."""

    @extend_schema(operation_id="sample_get", responses=SampleOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return what exists of the sample."""
        return self.show(SampleOut, selectors.overview(get_organization(request.user, org)))

    @extend_schema(operation_id="sample_furnish", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the operation that creates the sample, or its missing parts. There is never a second one."""
        organization = get_organization(request.user, org, to="change")
        self.read(EmptyIn)
        return self.accepted(OperationOut(actions.request_furnish(organization, request.user)).data)

    @extend_schema(operation_id="sample_remove", responses={202: OperationOut})
    def delete(self, request: ApiRequest, org: str) -> Response:
        """Return the operation that removes the project and its practice cluster, with all that runs there."""
        organization = get_organization(request.user, org, to="change")
        return self.accepted(OperationOut(actions.request_removal(organization, request.user)).data)
