"""The API endpoint that lists a service's consoles. They are opened at `services/{id}/console/`, over a WebSocket."""

from __future__ import annotations

import asyncio
from typing import Any
from uuid import UUID

from django.conf import settings
from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.lib.errors import ForbiddenFault
from services.approvals.errors import ApprovalRequired
from services.consoles import access, selectors
from services.consoles.rules import document
from services.core.access import get_service
from services.core.live.pods import LogTarget, ServicePods
from services.core.rules.observing.containers import Container

READ_SECONDS = 20.0
TEXT = """\
Return the available consoles and where they run: the programs that the package declares, and a shell in any container.

A console is a WebSocket at `services/{id}/console/?console=psql`, also with `pod`, `container`, `cols`, `rows`, and
`tty=false` for piped input. The documentation describes its messages.
"""


class ConsolePlaceOut(Out):
    """A container in which a console may run."""

    pod = serializers.CharField()
    container = serializers.CharField()
    running = serializers.BooleanField()


class ConsoleOut(Out):
    """An interactive program in a container."""

    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField(allow_blank=True)
    places = ConsolePlaceOut(many=True)


class ConsolesOut(Out):
    """The consoles of a service. `refusal` says why the requesting user may not open them."""

    results = ConsoleOut(many=True)
    one_off = serializers.BooleanField(help_text="Whether a command can run in a separate pod.")
    refusal = serializers.CharField(allow_blank=True)
    idle_minutes = serializers.IntegerField()


class ServiceConsoles(ApiView):
    """The consoles of a service."""

    has_etag = False

    @extend_schema(operation_id="services_consoles", description=TEXT, responses=ConsolesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the consoles."""
        service = get_service(request.user, id)
        refusal = ""
        try:
            access.get_service_for_console(request.user, id)
        except (ForbiddenFault, ApprovalRequired) as error:
            refusal = error.detail
        found = selectors.consoles(service)
        containers = [] if refusal else asyncio.run(_containers(LogTarget.of(service)))
        answer: dict[str, Any] = {
            "results": document(found, containers), "refusal": refusal, "idle_minutes": settings.CONSOLE_IDLE_MINUTES,
            "one_off": bool(service.version.definition.get("oneOff")),
        }  # fmt: skip
        return self.show(ConsolesOut, answer)


async def _containers(target: LogTarget) -> list[Container]:
    async with asyncio.timeout(READ_SECONDS), ClusterStream(target.access) as cluster:
        pods = ServicePods(cluster, target.service)
        await pods.read()
        return list(pods.containers.values())
