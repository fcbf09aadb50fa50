"""API views for the public address of a service."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service
from services.exposure import actions, selectors
from services.exposure.api import serializers


class PublicAccess(ApiView):
    """The public address of a service."""

    @extend_schema(operation_id="public_show", responses=serializers.PublicAccessOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return whether it is public, for whom, and at which address."""
        return self.show(serializers.PublicAccessOut, selectors.describe(get_service(request.user, id)))

    @extend_schema(operation_id="public_open", request=serializers.MakePublicIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that requires TLS, and opens a load balancer to the allowed addresses."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.MakePublicIn)
        return self.accepted(OperationOut(actions.request_public(service, request.user, **body)).data)

    @extend_schema(operation_id="public_close", request=None, responses={202: OperationOut})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Return the change that makes it private."""
        service = get_service(request.user, id, to="change")
        return self.accepted(OperationOut(actions.request_private(service, request.user)).data)
