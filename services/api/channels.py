"""The address by which a service follows a channel of its package."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import In
from anywhere.lib.api.views import ApiRequest, GenerationView
from catalog import access as catalog
from services import access
from services.actions.followed_channel import follow_channel
from services.actions.preconditions import require_unchanged
from services.api.serializers import ServiceOut
from services.api.views import IF_MATCH


class FollowChannelIn(In):
    """The channel to follow; empty for none."""

    channel = serializers.CharField(max_length=40, allow_blank=True)


class ServiceChannel(GenerationView):
    """The channel that a service follows."""

    @extend_schema(
        operation_id="services_follow_channel", request=FollowChannelIn, parameters=[IF_MATCH], responses=ServiceOut
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Follow a channel of the package: its versions are offered as upgrades, and nothing is applied by itself."""
        service = access.get_service(request.user, id, to="change")
        name = self.read(FollowChannelIn)["channel"]
        channel = catalog.get_channel(service.package, name) if name else None
        with require_unchanged(service, request.headers.get("If-Match")):
            changed = follow_channel(service, request.user, channel)
        return self.show(ServiceOut, changed)
