"""API views for channels."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts import access as organizations
from anywhere.alerts import access, actions
from anywhere.alerts.api import serializers as shapes
from anywhere.alerts.errors import NotDelivered
from anywhere.alerts.models import Channel
from anywhere.alerts.operations import outbox
from anywhere.alerts.senders import SENDERS
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView


class ChannelKinds(ApiView):
    """The kinds of channel."""

    @extend_schema(operation_id="channels_kinds", responses=shapes.ChannelKindOut(many=True))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return each kind of channel and, if this portal does not offer it, the reason."""
        organizations.get_organization(request.user, org, to="own")
        reasons = {kind: sender.unavailable() for kind, sender in SENDERS.items()}
        rows = [{"kind": kind, "available": not reason, "reason": reason} for kind, reason in reasons.items()]
        return Response(shapes.ChannelKindOut(rows, many=True).data)


class Channels(ApiView):
    """The channels of an organization."""

    is_paged = True
    keep_answers = "sealed"
    ordering = ("name", "id")

    @extend_schema(operation_id="channels_list", responses=page_of(shapes.ChannelOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of channels, by name."""
        organization = organizations.get_organization(request.user, org, to="own")
        rows = Channel.objects.filter(organization=organization).select_related("quiet_for__user")
        return self.page(rows, shapes.ChannelOut)

    @extend_schema(operation_id="channels_create", request=shapes.ChannelIn, responses={201: shapes.ChannelOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Create a channel. A secret that was generated for it is shown only once."""
        organization = organizations.get_organization(request.user, org, to="own")
        body = self.read(shapes.ChannelIn)
        given = body.pop("settings")
        row = actions.create_channel(organization, request.user, given=given, **body)
        return self.show(shapes.ChannelOut, row, status=201)


class ChannelDetail(ApiView):
    """One channel."""

    @extend_schema(operation_id="channels_show", responses=shapes.ChannelOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the channel."""
        return self.show(shapes.ChannelOut, access.get_channel(request.user, id, to="own"))

    @extend_schema(operation_id="channels_change", request=shapes.ChannelChangeIn, responses=shapes.ChannelOut)
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Update the channel; omitted fields keep their values."""
        row = access.get_channel(request.user, id, to="own")
        body = self.read(shapes.ChannelChangeIn)
        given = body.pop("settings", None)
        return self.show(shapes.ChannelOut, actions.change_channel(row, request.user, given, **body))

    @extend_schema(operation_id="channels_delete", responses={204: None})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """Delete the channel and its pending notifications."""
        actions.delete_channel(access.get_channel(request.user, id, to="own"), request.user)
        return Response(status=204)


class ChannelTest(ApiView):
    """A test message."""

    keep_answers = "no"

    @extend_schema(operation_id="channels_test", request=EmptyIn, responses=shapes.DeliveredOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Send a test message now and return whether it was delivered."""
        row = access.get_channel(request.user, id, to="own")
        self.read(EmptyIn)
        try:
            outbox.send_test(row)
        except NotDelivered as error:
            return self.show(shapes.DeliveredOut, {"delivered": False, "detail": error.detail})
        return self.show(shapes.DeliveredOut, {"delivered": True, "detail": "The receiver accepted the message."})
