"""API views for moves."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.clusters.access import get_cluster_by_name
from anywhere.lib.api.views import ApiRequest, ApiView, GenerationView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service_across_clusters
from services.core.actions.preconditions import require_unchanged
from services.core.api.views import ACCEPTED, IF_MATCH
from services.moves import actions, selectors
from services.moves.api.serializers import MoveIn, MovePlanOut, PlanMoveIn


class PlanMove(ApiView):
    """The plan of a move."""

    keep_answers = "no"

    @extend_schema(operation_id="services_plan_move", request=PlanMoveIn, responses=MovePlanOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return which services would move, how, and the expected downtime. Nothing is changed."""
        service = get_service_across_clusters(request.user, id, to="change")
        cluster = get_cluster_by_name(service.organization, self.read(PlanMoveIn)["cluster"])
        return self.show(MovePlanOut, selectors.plan(service, cluster))


class Move(GenerationView):
    """A move to another cluster."""

    @extend_schema(operation_id="services_move", request=MoveIn, parameters=[IF_MATCH], responses=ACCEPTED)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that moves the service; `services` in its result has the new id for each former one."""
        service = get_service_across_clusters(request.user, id, to="change")
        body = self.read(MoveIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            cluster = get_cluster_by_name(service.organization, body["cluster"])
            operation = actions.request_move(service, request.user, cluster, body.get("services", ()))
        return self.accepted(OperationOut(operation).data)
