"""API views for support requests: for the service's organization, and for the provider."""

from __future__ import annotations

import asyncio
from typing import Any
from uuid import UUID

from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema, extend_schema_field
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import EmptyIn, In, Out, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from services.core import access as services
from services.core.api.serializers.observing import ObjectsOut, ServiceEventOut
from services.core.live.pods import LogTarget
from services.core.models import Service, Verdict
from services.core.rules.providers.causes import without_quotes
from services.core.selectors import service_details
from services.logs.api.views import LogsOut, read_page
from services.logs.live.reader import LogRequest
from services.support import access, errors
from services.support.actions import requests
from services.support.models import SupportRequest

MAX_HOURS = 14 * 24
LOG_LINES = 1000
PREVIOUS = OpenApiParameter("previous", bool, description="Logs of each container's run before its last restart.")


class SupportMessageOut(Out):
    """A message from either side. Authors are identified, whether they belong to the provider or the organization."""

    at = serializers.DateTimeField(source="created_at")
    by = serializers.CharField(source="author.email", default="")
    is_from_provider = serializers.BooleanField()
    text = serializers.CharField()


class SupportViewOut(Out):
    """A record of the provider viewing the service."""

    at = serializers.DateTimeField(source="created_at")
    by = serializers.CharField(source="viewer.email", default="")
    what = serializers.ChoiceField(choices=["status", "logs"])


class SupportRequestOut(Out):
    """A support request with its newest messages and the provider's newest views of the service, up to 200 of each."""

    id = serializers.UUIDField()
    organization = serializers.CharField(source="organization.slug")
    organization_name = serializers.CharField(source="organization.name")
    provider = serializers.CharField(source="provider.slug")
    provider_name = serializers.CharField(source="provider.name")
    package = serializers.CharField(source="service.package.name")
    package_title = serializers.CharField(source="service.package.title")
    version = serializers.CharField(source="service.version.version")
    created_at = serializers.DateTimeField()
    expires_at = serializers.DateTimeField()
    ended_at = serializers.DateTimeField(allow_null=True)
    is_open = serializers.SerializerMethodField()
    shows_logs = serializers.BooleanField()
    messages = serializers.SerializerMethodField()
    views = serializers.SerializerMethodField()

    def get_is_open(self, row: SupportRequest) -> bool:
        """Return whether the provider may look at the service."""
        return row.is_open(timezone.now())

    @extend_schema_field(SupportMessageOut(many=True))
    def get_messages(self, row: SupportRequest) -> Any:
        """Return the messages, oldest first."""
        return SupportMessageOut(row.newest_messages[::-1], many=True).data  # type: ignore[attr-defined]

    @extend_schema_field(SupportViewOut(many=True))
    def get_views(self, row: SupportRequest) -> Any:
        """Return the provider's views of the service, newest first."""
        return SupportViewOut(row.newest_views, many=True).data  # type: ignore[attr-defined]


class AskSupportIn(In):
    """What is wrong, and what the provider may see for how long."""

    text = serializers.CharField(max_length=4000)
    hours = serializers.IntegerField(min_value=1, max_value=MAX_HOURS, required=False, default=24)
    shows_logs = serializers.BooleanField(required=False, default=False)


class SupportMessageIn(In):
    """A message to the other side."""

    text = serializers.CharField(max_length=4000)


class ShownServiceOut(Out):
    """What a provider sees of a service that it was asked about: no values, no names of people, no secrets."""

    name = serializers.CharField()
    package = serializers.CharField(source="package.name")
    version = serializers.CharField(source="version.version")
    plan = serializers.CharField()
    verdict = serializers.ChoiceField(choices=Verdict.choices)
    reason = serializers.SerializerMethodField()
    since = serializers.DateTimeField(source="health_since", allow_null=True)
    kubernetes = serializers.SerializerMethodField()
    objects = serializers.SerializerMethodField()
    events = serializers.SerializerMethodField()

    def get_reason(self, service: Any) -> str:
        """Return the reason for its health status."""
        return without_quotes(service.reason)

    def get_kubernetes(self, service: Any) -> str:
        """Return the Kubernetes version of the service's cluster."""
        return str((service.cluster.inventory or {}).get("version") or "")

    @extend_schema_field(ObjectsOut)
    def get_objects(self, service: Any) -> Any:
        """Return the service's workloads, pods and volumes."""
        return {**service_details.objects(service), "observed_at": service.observed_at}

    @extend_schema_field(ServiceEventOut(many=True))
    def get_events(self, service: Any) -> Any:
        """Return the service's events, newest first."""
        return ServiceEventOut(service_details.events(service, for_provider=True), many=True).data


class ServiceSupport(ApiView):
    """The support requests of a service."""

    is_paged = True

    @extend_schema(operation_id="support_list", responses=page_of(SupportRequestOut))
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return a page of requests with their messages, and who looked at what."""
        return self.page(access.requests().filter(service=services.get_service(request.user, id)), SupportRequestOut)

    @extend_schema(operation_id="support_ask", request=AskSupportIn, responses={201: SupportRequestOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Ask the provider of the package for support: it sees status and events, and the logs if you allow it."""
        service = services.get_service(request.user, id, to="change")
        found = requests.ask(service, request.user, **self.read(AskSupportIn))
        return self.show(SupportRequestOut, access.get_own(request.user, found.pk), status=201)


class OneSupport(ApiView):
    """A support request, for the organization of its service."""

    @extend_schema(operation_id="support_show", responses=SupportRequestOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the request with its messages, and who looked at what."""
        return self.show(SupportRequestOut, access.get_own(request.user, id, to="view"))

    @extend_schema(operation_id="support_end", request=EmptyIn, responses={200: SupportRequestOut})
    def delete(self, request: ApiRequest, id: UUID) -> Response:
        """End the request: the provider sees nothing from now on. Messages and views stay."""
        return self.show(SupportRequestOut, requests.end(access.get_own(request.user, id), request.user))


class SupportMessages(ApiView):
    """Messages to the provider."""

    @extend_schema(operation_id="support_write", request=SupportMessageIn, responses={201: SupportMessageOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Write to the provider."""
        found, text = access.get_own(request.user, id), self.read(SupportMessageIn)["text"]
        return self.show(
            SupportMessageOut, requests.write(found, request.user, text, is_from_provider=False), status=201
        )


class ProviderSupport(ApiView):
    """The support requests to a provider."""

    is_paged = True

    @extend_schema(operation_id="providers_support", responses=page_of(SupportRequestOut))
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of requests, newest first."""
        provider = catalog.get_provider(request.user, slug, to="change")
        return self.page(access.requests().filter(provider=provider), SupportRequestOut)


class ProviderSupportStatus(ApiView):
    """The service that a provider was asked about."""

    has_etag = False

    @extend_schema(operation_id="providers_support_status", responses=ShownServiceOut)
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return the service's status and events. Each call is recorded and visible to the service's organization."""
        found = access.get_for_provider(catalog.get_provider(request.user, slug, to="change"), id)
        requests.record_view(found, request.user, "status")
        return self.show(ShownServiceOut, access.shown_service(found))


class ProviderSupportLogs(ApiView):
    """The logs of a service that a provider was asked about."""

    has_etag = False

    @extend_schema(operation_id="providers_support_logs", parameters=[PREVIOUS], responses=LogsOut)
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return the last 1000 lines, with secrets masked. Each call is recorded and visible to the organization."""
        found = access.get_for_provider(catalog.get_provider(request.user, slug, to="change"), id)
        requests.record_view(found, request.user, "logs")
        return read_logs(request, access.shown_service(found))


def read_logs(request: ApiRequest, service: Service) -> Response:
    """Return the last lines of a service for its provider."""
    wanted = LogRequest(previous=request.query_params.get("previous") == "true", limit=LOG_LINES)
    with errors.without_details():
        return Response(asyncio.run(read_page(LogTarget.of(service), wanted, None)))


class ProviderSupportMessages(ApiView):
    """The messages of a request, for the provider."""

    is_paged = True

    @extend_schema(operation_id="providers_support_messages", responses=page_of(SupportMessageOut))
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return a page of messages from both sides, newest first."""
        found = access.get_for_provider(catalog.get_provider(request.user, slug, to="change"), id)
        return self.page(found.messages.select_related("author"), SupportMessageOut)

    @extend_schema(operation_id="providers_support_write", request=SupportMessageIn, responses={201: SupportMessageOut})
    def post(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Write to the organization that asked for support."""
        found = access.get_for_provider(catalog.get_provider(request.user, slug, to="change"), id)
        text = self.read(SupportMessageIn)["text"]
        return self.show(
            SupportMessageOut, requests.write(found, request.user, text, is_from_provider=True), status=201
        )
