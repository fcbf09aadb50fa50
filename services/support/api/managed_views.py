"""API views with which a provider sees and operates the services that it manages, and their incidents."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts.access import require
from anywhere.lib.api.keyset import KeysetPages
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog.access import get_provider
from services.approvals.plans import replace_earlier
from services.core.actions.grants import end_management
from services.core.api.span import SPAN, read_span
from services.healing import live as healing
from services.logs.api.views import LogsOut
from services.metrics.api.views import MetricsOut, NumbersRenderer
from services.support import access, errors, live
from services.support.actions.incidents import write_update
from services.support.actions.managed import ACTIONS, act, record_view
from services.support.api import management_serializers as shapes
from services.support.api.views import PREVIOUS, read_logs
from services.support.selectors import incidents, managed

WORST_FIRST = ("severity", "id")
SERVICE_PAGE = page_of(shapes.ManagedServiceOut)


class ManagedServices(ApiView):
    """The services that a provider manages."""

    is_paged = True

    @extend_schema(
        operation_id="managed_list",
        parameters=[
            OpenApiParameter("organization", str, description="Only those of this customer."),
            OpenApiParameter("name", str, description="Only those of this name."),
        ],
        responses=SERVICE_PAGE,
    )
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of services, worst health first."""
        filters = {name: request.query_params.get(name, "") for name in ("organization", "name")}
        rows = managed.managed_services(get_provider(request.user, slug), **filters)
        return self.page(rows, shapes.ManagedServiceOut, pages=KeysetPages(WORST_FIRST))


class ManagedService(ApiView):
    """One service that a provider manages."""

    @extend_schema(operation_id="managed_show", responses=shapes.ManagedServiceDetailOut)
    def get(self, request: ApiRequest, slug: str, grant: UUID) -> Response:
        """Return its health, events and limits, and the last actions. The customer sees that you have looked."""
        row = access.get_grant(request.user, slug, grant)
        record_view(row, request.user, "status")
        return self.show(shapes.ManagedServiceDetailOut, row)


class ManagedLogs(ApiView):
    """The logs of a managed service."""

    has_etag = False

    @extend_schema(operation_id="managed_logs", parameters=[PREVIOUS], responses=LogsOut)
    def get(self, request: ApiRequest, slug: str, grant: UUID) -> Response:
        """Return the last 1000 lines, with secrets masked. The customer sees that you have looked."""
        row = access.get_grant(request.user, slug, grant)
        record_view(row, request.user, "logs")
        return read_logs(request, row.service)


class ManagedMetrics(ApiView):
    """The metrics of a managed service."""

    has_etag = False
    renderer_classes = (NumbersRenderer,)

    @extend_schema(operation_id="managed_metrics", parameters=SPAN, responses=MetricsOut)
    def get(self, request: ApiRequest, slug: str, grant: UUID) -> Response:
        """Return the plots for a time range, and current usage. The customer sees that you have looked."""
        row = access.get_grant(request.user, slug, grant)
        start, end = read_span(request.query_params)
        record_view(row, request.user, "metrics")
        return Response(live.metrics_for_provider(row.service, start, end))


class ManagedActions(ApiView):
    """What a provider does with a service. Approvals find the customer by the route's `grant`."""

    @extend_schema(
        operation_id="managed_act", request=shapes.ProviderActionIn, responses={201: shapes.ProviderActionOut}
    )
    def post(self, request: ApiRequest, slug: str, grant: UUID) -> Response:
        """Request an operation. Rollbacks, updates, volumes and plans need the role member; the rest, operator."""
        row, given = access.get_grant(request.user, slug, grant), self.read(shapes.ProviderActionIn)
        action, reason = given.pop("action"), given.pop("reason")
        require(request.user, row.provider.organization_id, ACTIONS[action].needs)
        replace_earlier(f"{row.pk} {action}")
        with errors.without_details():
            if action == "rebuild":
                given["signs"] = healing.read(row.service).signs
            recorded = act(row, request.user, action, reason, given)
        return self.show(shapes.ProviderActionOut, recorded, status=201)


class ManagedEnd(ApiView):
    """A provider's way to stop managing a service."""

    @extend_schema(operation_id="managed_end", request=shapes.ManagementReasonIn, responses={204: None})
    def post(self, request: ApiRequest, slug: str, grant: UUID) -> Response:
        """Stop managing the service. It keeps running, and its customer gets an alert with the reason."""
        row = access.get_grant(request.user, slug, grant, to="own")
        end_management(row.service, request.user, self.read(shapes.ManagementReasonIn)["reason"])
        return Response(status=204)


class Incidents(ApiView):
    """The incidents of a provider."""

    is_paged = True

    @extend_schema(
        operation_id="incidents_list",
        parameters=[
            OpenApiParameter("open", bool, description="`true`: only those that need the provider's attention.")
        ],
        responses=page_of(shapes.IncidentOut),
    )
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of incidents, newest first."""
        only_open = request.query_params.get("open") == "true"
        return self.page(
            incidents.of_provider(get_provider(request.user, slug), only_open=only_open), shapes.IncidentOut
        )


class OneIncident(ApiView):
    """An incident, for its provider."""

    @extend_schema(operation_id="incidents_show", responses=shapes.IncidentOut)
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return the incident with its newest updates."""
        return self.show(shapes.IncidentOut, access.get_incident(request.user, slug, id))


class IncidentServices(ApiView):
    """The services of an incident."""

    is_paged = True

    @extend_schema(operation_id="incidents_services", responses=SERVICE_PAGE)
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return a page of those that you still manage, worst health first."""
        incident = access.get_incident(request.user, slug, id)
        rows = managed.managed_services(incident.provider).filter(pk__in=incident.alerts.values("grant"))
        return self.page(rows, shapes.ManagedServiceOut, pages=KeysetPages(WORST_FIRST))


class IncidentUpdates(ApiView):
    """What a provider says about an incident."""

    @extend_schema(operation_id="incidents_update", request=shapes.IncidentUpdateIn, responses=shapes.IncidentOut)
    def post(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Acknowledge, update or resolve the incident. Each of its customers sees that on the service's page."""
        incident = access.get_incident(request.user, slug, id, to="operate")
        write_update(incident, request.user, **self.read(shapes.IncidentUpdateIn))
        return self.show(shapes.IncidentOut, access.get_incident(request.user, slug, id))
