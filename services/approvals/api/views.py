"""API endpoints for requests that need a second person."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.clusters.access import get_cluster
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from services.approvals import access, actions
from services.approvals.api.serializers import ApprovalDecisionIn, ApprovalRuleIn, HeldRequestOut
from services.approvals.models import ApprovalState

STATE = OpenApiParameter("state", str, enum=ApprovalState.values)


class ClusterApprovalRule(ApiView):
    """The rule that a cluster needs a second person."""

    @extend_schema(operation_id="approvals_set_rule", request=ApprovalRuleIn, responses={204: None})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Set the cluster's `needs_approval`. Turning it off needs approval too."""
        actions.set_rule(get_cluster(request.user, id, to="own"), request.user, **self.read(ApprovalRuleIn))
        return Response(status=204)


class HeldRequests(ApiView):
    """The requests of an organization."""

    is_paged = True

    @extend_schema(operation_id="approvals_list", parameters=[STATE], responses=page_of(HeldRequestOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of requests, newest first."""
        rows, state = access.visible_requests(request.user, org), request.query_params.get("state")
        return self.page(rows.filter(state=state) if state else rows, HeldRequestOut)


class HeldRequestDetail(ApiView):
    """One request."""

    @extend_schema(operation_id="approvals_show", responses=HeldRequestOut)
    def get(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Return the request with its plan."""
        return self.show(HeldRequestOut, access.get_request(request.user, org, id))


class ApproveHeldRequest(ApiView):
    """Approving."""

    @extend_schema(operation_id="approvals_approve", request=ApprovalDecisionIn, responses=HeldRequestOut)
    def post(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Approve and run somebody else's request in their name, if it still does what its plan says."""
        held = access.get_request(request.user, org, id, to_decide=True)
        return self.show(HeldRequestOut, actions.approve(held, request.user, **self.read(ApprovalDecisionIn)))


class RejectHeldRequest(ApiView):
    """Rejecting."""

    @extend_schema(operation_id="approvals_reject", request=ApprovalDecisionIn, responses=HeldRequestOut)
    def post(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Reject a request, or withdraw your own."""
        held = access.get_request(request.user, org, id, to_decide=True)
        return self.show(HeldRequestOut, actions.reject(held, request.user, **self.read(ApprovalDecisionIn)))
