"""API endpoints that check a running service: its probe, and its chart's tests."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.lib.api.serializers import EmptyIn
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core import access
from services.core.actions import probe_requests


class ServiceProbe(ApiView):
    """The probe."""

    @extend_schema(operation_id="services_probe", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that asks the service as a client would; its health follows the result."""
        service = access.get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        return self.accepted(OperationOut(probe_requests.request_probe_or_test(service, request.user, "probe")).data)


class ServiceTest(ApiView):
    """The chart's tests."""

    @extend_schema(operation_id="services_test", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that runs `helm test` on the service's release."""
        service = access.get_service(request.user, id, to="operate")
        self.read(EmptyIn)
        return self.accepted(OperationOut(probe_requests.request_probe_or_test(service, request.user, "test")).data)
