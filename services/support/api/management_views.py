"""API views with which a provider offers management, and a customer grants and ends it."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from services.core.access import get_service
from services.core.actions import grants
from services.core.models import Service
from services.core.selectors.grants import grant_of
from services.support.actions import offers
from services.support.api import management_serializers as shapes
from services.support.selectors import managed


class PackageManagement(ApiView):
    """A provider's offer to manage the services of a package."""

    @extend_schema(operation_id="management_offer_show", responses=shapes.ManagementOfferOut)
    def get(self, request: ApiRequest, provider: str, name: str) -> Response:
        """Return whether the provider offers it, and what a customer grants."""
        return self.show(
            shapes.ManagementOfferOut, managed.offer(catalog.get_package(request.user, f"{provider}/{name}"))
        )

    @extend_schema(
        operation_id="management_offer", request=shapes.OfferManagementIn, responses=shapes.ManagementOfferOut
    )
    def post(self, request: ApiRequest, provider: str, name: str) -> Response:
        """Offer to manage the package's services, or change the targets. Each customer decides for each service."""
        package = catalog.get_own_package(request.user, f"{provider}/{name}", to="own")
        offers.offer(package, request.user, **self.read(shapes.OfferManagementIn))
        return self.show(shapes.ManagementOfferOut, managed.offer(package))

    @extend_schema(operation_id="management_offer_withdraw", responses={204: None})
    def delete(self, request: ApiRequest, provider: str, name: str) -> Response:
        """Take no further services. Those that you manage stay so."""
        offers.withdraw(catalog.get_own_package(request.user, f"{provider}/{name}", to="own"), request.user)
        return Response(status=204)


class ServiceManagement(ApiView):
    """Whether a service is managed by its provider."""

    @extend_schema(operation_id="management_show", responses=shapes.ServiceManagementOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the offer, and the grant with its incidents and the provider's actions."""
        return self._show(get_service(request.user, id))

    @extend_schema(
        operation_id="management_grant", request=shapes.GrantManagementIn, responses=shapes.ServiceManagementOut
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Let the provider manage the service, as the offer's `consent` says, or change its limits."""
        service = get_service(request.user, id, to="change")
        grants.grant_management(service, request.user, **self.read(shapes.GrantManagementIn))
        return self._show(service)

    @extend_schema(operation_id="management_end", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """End the provider's access at once, and stop its operations. This needs no approval."""
        grants.end_management(get_service(request.user, id, to="change"), request.user)
        return Response(status=204)

    def _show(self, service: Service) -> Response:
        if grant := grant_of(service):
            grant.service = service
        return self.show(shapes.ServiceManagementOut, {"offer": managed.offer(service.package), "grant": grant})
