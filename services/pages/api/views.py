"""The web pages of a service: their URLs, and whether a page can be opened now."""

from __future__ import annotations

import asyncio
from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import EmptyIn, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.lib.errors import AppError
from services.approvals import credentials
from services.core import access
from services.core.models import ServiceState
from services.pages import actions, errors, selectors
from services.pages.live.client import PageTarget, check_answers
from services.pages.live.visits import target_of

CHECK_SECONDS = 20.0


class PageOut(Out):
    """A web UI of a service."""

    name = serializers.CharField()
    title = serializers.CharField()
    found = serializers.BooleanField(help_text="Not declared by the package: detected from the port's name or number.")
    url = serializers.CharField(help_text="URL of the web UI. Visitors without a session are redirected to the portal.")
    open_path = serializers.CharField(help_text="Portal path that signs the user in to the web UI and redirects to it.")


class PagesOut(Out):
    """The web UIs of a service. `refusal` says why they cannot be opened."""

    results = PageOut(many=True)
    refusal = serializers.CharField(allow_blank=True)


class ServicePages(ApiView):
    """The web UIs of a service."""

    @extend_schema(operation_id="services_pages", responses=PagesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the web UIs that the package declares, else one for each port that speaks HTTP."""
        service = access.get_service(request.user, id)
        found = selectors.pages(service) if service.state == ServiceState.PRESENT else []
        try:
            selectors.check_available()
            access.get_service(request.user, id, to="reveal")
            refusal = ""
        except AppError as error:
            refusal = f"{error.title}. {error.detail}"
        labels = actions.pages_of(service, [page.name for page in found])
        return self.show(PagesOut, {"results": selectors.document(found, labels), "refusal": refusal})


class ServicePageOpen(ApiView):
    """Opening a web page."""

    keep_answers = "no"

    @extend_schema(operation_id="services_open_page", request=EmptyIn, responses=PageOut)
    def post(self, request: ApiRequest, id: UUID, name: str) -> Response:
        """Check that the web UI responds and return it; open its `url` in a browser."""
        service = access.get_service(request.user, id, to="reveal")
        self.read(EmptyIn)
        credentials.require(service, request.user)
        selectors.check_available()
        if service.state != ServiceState.PRESENT:
            raise errors.page_of_uninstalled(service.name)
        if service.suspension:
            raise errors.page_of_suspended(service.name)
        target = target_of(service, name)
        asyncio.run(_check(target))
        [found] = selectors.document([target.page], actions.pages_of(service, [name]))
        return self.show(PageOut, found)


async def _check(target: PageTarget) -> None:
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            await check_answers(target)
    except TimeoutError:
        raise errors.page_timeout(target.service.name, CHECK_SECONDS) from None
