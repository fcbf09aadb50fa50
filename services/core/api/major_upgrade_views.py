"""API endpoints of the guided upgrade to another major version of a server."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import EmptyIn, Out
from anywhere.lib.api.views import ApiRequest, ApiView, GenerationView
from anywhere.operations.api.serializers import OperationOut
from services.core import access
from services.core.actions import major_upgrade_requests
from services.core.actions.preconditions import require_unchanged
from services.core.api.undo_views import DeleteDataIn
from services.core.api.views import ACCEPTED, IF_MATCH
from services.core.rules.apply import carry
from services.core.selectors import major_upgrades


class ConversionOut(Out):
    """A change of the server's major version."""

    current = serializers.CharField(source="source")
    target = serializers.CharField()
    summary = serializers.CharField(source="guide.summary", help_text="What the upgrade does.")
    loses = serializers.CharField(source="guide.loses", help_text="What a rollback loses.")


class MajorUpgradeOut(Out):
    """The upgrade that is offered, or the rollback of the last one."""

    upgrade = ConversionOut(allow_null=True)
    rollback = ConversionOut(allow_null=True)
    needs_package = serializers.CharField(help_text="The package version to change to before the upgrade, if any.")
    warnings = serializers.ListField(child=serializers.CharField())


class ServiceMajorUpgrade(GenerationView):
    """The guided upgrade."""

    @extend_schema(operation_id="services_major_upgrade", responses=MajorUpgradeOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the upgrade that is offered, or the rollback of the last one."""
        service = access.get_service(request.user, id)
        self.generation = service.generation
        offer = major_upgrades.of_service(service)
        warnings = major_upgrades.warnings(service) if offer.upgrade or offer.rollback else []
        warnings += carry.notes(service.version.definition, "upgrade") if offer.upgrade else []
        return self.show(MajorUpgradeOut, {**vars(offer), "warnings": warnings})

    @extend_schema(
        operation_id="services_major_upgrade_start", request=EmptyIn, parameters=[IF_MATCH], responses=ACCEPTED
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that checks, backs up and converts; if that fails, the present version serves again."""
        service = access.get_service(request.user, id, to="change")
        self.read(EmptyIn)
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = major_upgrade_requests.request_upgrade(service, request.user)
        return self.accepted(OperationOut(operation).data)


class MajorUpgradeCheck(ApiView):
    """The check by itself."""

    @extend_schema(operation_id="services_major_upgrade_check", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return an operation that changes nothing; `blockers` in its result has a sentence for each obstacle."""
        service = access.get_service(request.user, id, to="change")  # the result names tables
        self.read(EmptyIn)
        return self.accepted(OperationOut(major_upgrade_requests.request_check(service, request.user)).data)


class MajorUpgradeRollback(GenerationView):
    """The way back."""

    @extend_schema(
        operation_id="services_major_upgrade_rollback", request=DeleteDataIn, parameters=[IF_MATCH], responses=ACCEPTED
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that goes back to the former version and its data. Later writes are lost."""
        service = access.get_service(request.user, id, to="change")
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = major_upgrade_requests.request_rollback(service, request.user, **self.read(DeleteDataIn))
        return self.accepted(OperationOut(operation).data)


class MajorUpgradeFinish(GenerationView):
    """Giving up the way back."""

    @extend_schema(
        operation_id="services_major_upgrade_finish", request=DeleteDataIn, parameters=[IF_MATCH], responses=ACCEPTED
    )
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that deletes the data of the former version."""
        service = access.get_service(request.user, id, to="change")
        with require_unchanged(service, request.headers.get("If-Match")):
            operation = major_upgrade_requests.request_finish(service, request.user, **self.read(DeleteDataIn))
        return self.accepted(OperationOut(operation).data)
