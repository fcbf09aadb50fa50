"""API views for what plans, services and stacks cost in a month."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from services.core import access
from services.core.models import ServiceState
from services.metering import estimates
from services.metering.api.views import MoneyOut


class EstimateOut(Out):
    """The cost of a month of 730 hours. The results of a preflight and of a plan have one as `price`."""

    monthly = MoneyOut(many=True)
    summary = serializers.CharField()
    details = serializers.ListField(child=serializers.CharField(), help_text="The current and the announced rates.")


class PlanEstimateOut(EstimateOut):
    """The cost of a new service or stack with a plan's own sizes."""

    plan = serializers.CharField()


class PlanEstimatesOut(Out):
    """The plans that have a price."""

    plans = PlanEstimateOut(many=True)


class RunningEstimateOut(Out):
    """The cost of a service or stack at its present size."""

    has_prices = serializers.BooleanField(help_text="Whether this or any other plan has a price.")
    price = EstimateOut(allow_null=True)


class PlanEstimates(ApiView):
    """What the plans of a package cost."""

    @extend_schema(
        operation_id="packages_estimate",
        parameters=[
            OpenApiParameter("version", str, description="Default: the newest."),
            OpenApiParameter("without", str, description="Members of a stack to leave out, separated by commas."),
        ],
        responses=PlanEstimatesOut,
    )
    def get(self, request: ApiRequest, provider: str, name: str) -> Response:
        """Return the monthly cost of each plan; that of a stack is the sum of its members."""
        package, query = catalog.get_package(request.user, f"{provider}/{name}"), request.query_params
        version = (
            catalog.get_version(request.user, package, query["version"]) if query.get("version") else package.latest
        )
        plans = estimates.of_plans(version, query.get("without", "").split(",")) if version else []
        return self.show(PlanEstimatesOut, {"plans": plans})


class ServiceEstimate(ApiView):
    """What a service costs."""

    @extend_schema(operation_id="services_estimate", responses=RunningEstimateOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return its monthly cost at the rates that it pays, and the rates that are announced."""
        return self.show(RunningEstimateOut, estimates.of_services([access.get_service(request.user, id)]))


class StackEstimate(ApiView):
    """What a stack costs."""

    @extend_schema(operation_id="stacks_estimate", responses=RunningEstimateOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the monthly cost of its services together."""
        members = access.get_stack(request.user, id).services.filter(state=ServiceState.PRESENT).order_by("name")
        return self.show(RunningEstimateOut, estimates.of_services(list(members)))
