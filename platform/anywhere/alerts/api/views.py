"""API views for alerts and mutes."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.alerts import access, actions, errors, received, selectors
from anywhere.alerts.api import serializers as shapes
from anywhere.alerts.models import Alert, Severity
from anywhere.lib.api.keyset import KeysetPages
from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.lib.ids import uuid_of

OPEN_FIRST = ("-is_open", "-started_at", "-id")


class Alerts(ApiView):
    """The alerts of an organization."""

    is_paged = True

    @extend_schema(
        operation_id="alerts_list",
        parameters=[
            OpenApiParameter("state", str, enum=shapes.STATES),
            OpenApiParameter("severity", str, many=True, enum=Severity.values, description="May be repeated."),
            OpenApiParameter("cluster", str, many=True, description="An id. May be repeated."),
            OpenApiParameter("service", str, many=True, description="An id. May be repeated."),
        ],
        responses=page_of(shapes.AlertOut),
    )
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of alerts: the open ones first, then newest first."""
        organization = organizations.get_organization(request.user, org)
        query = request.query_params
        ids = {name: [_id(name, text) for text in query.getlist(name) if text] for name in ("cluster", "service")}
        severity = [one for one in query.getlist("severity") if one]
        rows = selectors.alerts(organization, query.get("state", ""), severity, **ids)
        mutes = list(selectors.mutes(organization))
        return self.page(rows, shapes.AlertOut, pages=KeysetPages(OPEN_FIRST), mutes=mutes)


class ReceivedAlerts(ApiView):
    """The webhook endpoint that receives alerts from an Alertmanager."""

    keep_answers = "no"  # repeating a message changes nothing

    @extend_schema(operation_id="alerts_receive", request=shapes.ReceivedAlertsIn, responses={204: None})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Receive firing and resolved alerts.

        Alertmanager resends a message after its `group_interval` on a 4xx response, and at once on a 5xx response.
        """
        organization = organizations.get_organization(request.user, org, to="operate")
        received.receive(organization, self.read(shapes.ReceivedAlertsIn)["alerts"])
        return Response(status=204)


def _id(name: str, text: str) -> str:
    id_ = uuid_of(text)
    if id_ is None:
        raise errors.not_an_id(name)
    return str(id_)


class _OneAlert(ApiView):
    """Base class of the views that return one alert."""

    def show_alert(self, alert: Alert) -> Response:
        """Return the alert with its notifications."""
        return self.show(shapes.AlertDetailOut, alert, mutes=list(selectors.mutes(alert.organization)))


class AlertDetail(_OneAlert):
    """One alert."""

    @extend_schema(operation_id="alerts_show", responses=shapes.AlertDetailOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the alert with its notifications."""
        return self.show_alert(access.get_alert(request.user, id))


class Acknowledge(_OneAlert):
    """Acknowledging an alert."""

    @extend_schema(operation_id="alerts_acknowledge", request=shapes.AcknowledgeIn, responses=shapes.AlertDetailOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Acknowledge or unacknowledge the alert. Acknowledging stops reminders; "resolved" is still sent."""
        alert = access.get_alert(request.user, id, to="operate")
        return self.show_alert(actions.acknowledge(alert, request.user, **self.read(shapes.AcknowledgeIn)))


class Mutes(ApiView):
    """The mutes of an organization that have not ended."""

    is_paged = True

    @extend_schema(operation_id="mutes_list", responses=page_of(shapes.MuteOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of mutes, newest first."""
        return self.page(selectors.mutes(organizations.get_organization(request.user, org)), shapes.MuteOut)

    @extend_schema(operation_id="mutes_create", request=shapes.MuteIn, responses={201: shapes.MuteOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Create a mute: matching alerts send no notifications until it ends."""
        organization = organizations.get_organization(request.user, org, to="operate")
        return self.show(shapes.MuteOut, actions.mute(organization, request.user, **self.read(shapes.MuteIn)), 201)


class MuteDetail(ApiView):
    """One mute."""

    @extend_schema(operation_id="mutes_show", responses=shapes.MuteOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the mute."""
        return self.show(shapes.MuteOut, access.get_mute(request.user, id))

    @extend_schema(operation_id="mutes_delete", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """End the mute."""
        actions.delete_mute(access.get_mute(request.user, id, to="operate"), request.user)
        return Response(status=204)
