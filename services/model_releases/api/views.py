"""API views for the versions of a model."""

from __future__ import annotations

from uuid import UUID

from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import check_person
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core.access import get_service
from services.model_releases import actions, live, selectors
from services.model_releases.api.serializers import (
    ApproveModelIn,
    ModelDriftOut,
    ModelVersionsOut,
    PromoteModelIn,
    RejectModelIn,
)

VERSION_TEXT = (
    "By default the one with the most traffic. A version that the promotion rules have stopped is shown as it was then."
)


class ModelVersions(ApiView):
    """The versions of a service's model."""

    @extend_schema(operation_id="models_list", responses=ModelVersionsOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the versions under its promotion rules, the traffic, and recent retraining."""
        return self.show(ModelVersionsOut, selectors.overview(get_service(request.user, id)))


class ApproveModel(ApiView):
    """Sign-off."""

    @extend_schema(operation_id="models_approve", request=ApproveModelIn, responses=ModelVersionsOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Approve a version. With enough approvals it is built, and gets traffic as a canary."""
        service = get_service(request.user, id, to="change")
        check_person(request.user)
        actions.approve(service, request.user, **self.read(ApproveModelIn))
        return self.show(ModelVersionsOut, selectors.overview(service))


class RejectModel(ApiView):
    """Stopping a version."""

    @extend_schema(operation_id="models_reject", request=RejectModelIn, responses=ModelVersionsOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Reject a version that is not live yet. A canary loses its traffic."""
        service = get_service(request.user, id, to="change")
        actions.reject(service, request.user, **self.read(RejectModelIn))
        return self.show(ModelVersionsOut, selectors.overview(service))


class PromoteModel(ApiView):
    """Promotion on request."""

    @extend_schema(operation_id="models_promote", request=PromoteModelIn, responses=ModelVersionsOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """End a canary early, return to a version that has been live, or check any other against the rules again."""
        service = get_service(request.user, id, to="change")
        actions.promote(service, request.user, **self.read(PromoteModelIn))
        return self.show(ModelVersionsOut, selectors.overview(service))


class ModelDrift(ApiView):
    """The distributions of a version."""

    @extend_schema(
        operation_id="models_drift",
        parameters=[OpenApiParameter("version", str, description=VERSION_TEXT)],
        responses=ModelDriftOut,
    )
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the distributions of its inputs and predictions, beside those of its training."""
        version = request.query_params.get("version", "")
        return self.show(ModelDriftOut, live.distributions(get_service(request.user, id), version, timezone.now()))
