"""API endpoints for installed stacks."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.clusters import access as clusters
from anywhere.lib.api.faults import CONTENT_TYPE
from anywhere.lib.api.parsers import MergePatchParser, StrictJSONParser
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView, GenerationView
from anywhere.operations.api.serializers import OperationOut
from catalog import access as catalog
from services.core import access
from services.core.actions import stack_requests
from services.core.actions.preconditions import require_stack_unchanged
from services.core.api import stack_serializers as shapes
from services.core.api.serializers.changes import ChangedMeanwhileOut, RemovalOut
from services.core.live import uninstall_preview
from services.core.models import ServiceState, StackState
from services.core.selectors import name_suggestions, stack_details

IF_MATCH = OpenApiParameter(
    "If-Match",
    str,
    OpenApiParameter.HEADER,
    description="The ETag of the stack as you saw it, or its generation in quotes. When one of its services was "
    "changed since, the response is 412 and lists the changes. Without the header the request is unconditional.",
)
ACCEPTED = {202: OperationOut, (412, CONTENT_TYPE): ChangedMeanwhileOut}
PARAMETERS = [
    OpenApiParameter("cluster", str, description="An id or a name."),
    OpenApiParameter("q", str, description="Words in the name or the package."),
    OpenApiParameter("state", str, enum=["all", *StackState.values], description="`present` when left out."),
]


class Stacks(ApiView):
    """The stacks of an organization."""

    is_paged = True

    @extend_schema(
        operation_id="stacks_list",
        parameters=PARAMETERS,
        responses=page_of(shapes.StackOut),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of stacks."""
        organization = organizations.get_organization(request.user, org, applies_limit=True)
        filters = {one.name: request.query_params.get(one.name, "") for one in PARAMETERS}
        clusters.check_filter(organization, filters["cluster"])
        rows = organizations.within_limit(stack_details.stacks(organization, **filters), request.user)
        return self.page(rows, shapes.StackOut)

    @extend_schema(operation_id="stacks_install", request=shapes.StackIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Return the one operation that installs all services of the stack."""
        organization = organizations.get_organization(request.user, org, to="change", applies_limit=True)
        body = self.read(shapes.StackIn)
        cluster = clusters.get_cluster_by_name(organization, body["cluster"])
        version = catalog.get_stack(request.user, organization, body["stack"], body.get("version", ""))
        namespace = body.get("namespace") or access.only_namespace(request.user, organization)
        namespace = namespace or name_suggestions.namespace_for(cluster, body["name"])
        wanted = stack_requests.stack_choice(version, body, namespace=namespace)
        _, operation = stack_requests.request_install(
            organization, request.user, cluster=cluster, wanted=wanted, is_managed=body.get("managed", False)
        )
        return self.accepted(OperationOut(operation).data)


class StackDetail(GenerationView):
    """One stack."""

    keyed_methods = ("PATCH",)
    parser_classes = (StrictJSONParser, MergePatchParser)

    @extend_schema(operation_id="stacks_show", responses=shapes.StackOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the stack."""
        stack = access.get_stack(request.user, id)
        response = self.show(shapes.StackOut, stack)
        self.generation = response.data["generation"]
        return response

    @extend_schema(operation_id="stacks_patch", request=shapes.StackPatchIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Return the single operation that applies the changes in the body to the stack's services."""
        stack = access.get_stack(request.user, id, to="change")
        body = self.read(shapes.StackPatchIn)
        with require_stack_unchanged(stack, request.headers.get("If-Match")):
            operation = stack_requests.request_change(stack, request.user, body)
        return self.accepted(OperationOut(operation).data)


class StackPlan(ApiView):
    """What a change of a stack would do."""

    is_read_only = True

    @extend_schema(operation_id="stacks_plan", request=shapes.StackPatchIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the plan operation; its result has the changes and refusals of all services."""
        stack = access.get_stack(request.user, id)
        body = self.read(shapes.StackPatchIn)
        access.check_preview(request.user, stack.organization, body.get("values"))
        return self.accepted(OperationOut(stack_requests.request_plan(stack, request.user, body)).data)


class StackRetry(GenerationView):
    """A retry of a stack."""

    @extend_schema(operation_id="stacks_retry", request=EmptyIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that installs the remaining services."""
        stack = access.get_stack(request.user, id, to="change")
        self.read(EmptyIn)
        with require_stack_unchanged(stack, request.headers.get("If-Match")):
            operation = stack_requests.request_retry(stack, request.user)
        return self.accepted(OperationOut(operation).data)


class StackUninstall(GenerationView):
    """Uninstalling a stack."""

    @extend_schema(operation_id="stacks_removal", responses=RemovalOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return what an uninstall of all its services would delete and keep, read live from the cluster."""
        stack = access.get_stack(request.user, id)
        members = [service for service in stack_details.members(stack) if service.state == ServiceState.PRESENT]
        return self.show(RemovalOut, uninstall_preview.preview_uninstall(members))

    @extend_schema(
        operation_id="stacks_uninstall", request=shapes.StackUninstallIn, parameters=[IF_MATCH], responses=ACCEPTED
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that uninstalls all services of the stack."""
        stack = access.get_stack(request.user, id, to="change")
        body = self.read(shapes.StackUninstallIn)
        with require_stack_unchanged(stack, request.headers.get("If-Match")):
            operation = stack_requests.request_uninstall(stack, request.user, **body)
        return self.accepted(OperationOut(operation).data)
