"""API views for the import into a service."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.parsers import MultiPartParser
from rest_framework.response import Response

from anywhere.accounts.access import get_organization
from anywhere.lib.api import parsers
from anywhere.lib.api.serializers import EmptyIn
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations.api.serializers import OperationOut
from services.core.access import get_service
from services.imports import actions, live, selectors
from services.imports.api import serializers


class ImportingPackages(ApiView):
    """The packages that import databases."""

    @extend_schema(operation_id="imports_packages", responses=serializers.ImportingPackagesOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return them, with what each one reads."""
        organization = get_organization(request.user, org, applies_limit=True)
        return self.show(serializers.ImportingPackagesOut, {"results": selectors.importing_packages(organization)})


class ImportOfService(ApiView):
    """The import into a service."""

    @extend_schema(operation_id="imports_show", responses=serializers.ServiceImportOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return its latest import, with the findings of the check and the lag."""
        service = get_service(request.user, id)
        found = {
            "refusal": selectors.why_no_import(service),
            "latest": selectors.rows().filter(service=service).first(),
        }
        return self.show(serializers.ServiceImportOut, found | selectors.sources_of(selectors.declared(service)))

    @extend_schema(operation_id="imports_start", request=serializers.StartImportIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that checks a source and copies it into this empty service, once that is installed."""
        service = get_service(request.user, id, to="change")
        operation = actions.request_import(service, request.user, **self.read(serializers.StartImportIn))
        return self.accepted(OperationOut(operation).data)


class ImportFile(ApiView):
    """The dump file of an import."""

    parser_classes = [MultiPartParser, parsers.StrictJSONParser]
    has_etag = False

    @extend_schema(
        operation_id="imports_send",
        request={"multipart/form-data": serializers.ImportPartIn},
        responses=serializers.ImportOut,
    )
    def put(self, request: ApiRequest, id: UUID) -> Response:
        """Send the part that begins at `received_bytes`, or an earlier one again. The portal keeps none of it."""
        service, body = get_service(request.user, id, to="change"), self.read(serializers.ImportPartIn)
        return self.show(serializers.ImportOut, live.receive(service, body["offset"], body["part"].read()))


class FinishImport(ApiView):
    """The end of an import."""

    @extend_schema(operation_id="imports_finish", request=EmptyIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that stops the source's writes, copies the rest and compares."""
        service = get_service(request.user, id, to="change")
        self.read(EmptyIn)
        return self.accepted(OperationOut(actions.request_finish(service, request.user)).data)


class CancelImport(ApiView):
    """Giving an import up."""

    @extend_schema(operation_id="imports_cancel", request=serializers.CancelImportIn, responses={202: OperationOut})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return the operation that removes what the import has put at the source. A copy that is complete stays."""
        service = get_service(request.user, id, to="change")
        operation = actions.request_cancel(service, request.user, **self.read(serializers.CancelImportIn))
        return self.accepted(OperationOut(operation).data)
