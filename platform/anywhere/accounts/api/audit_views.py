"""API views for the audit trails of an organization and of the portal."""

from __future__ import annotations

import json

from django.db.models import QuerySet
from django.http import StreamingHttpResponse
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter, OpenApiResponse, extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts import access, audit_log
from anywhere.accounts.api.organization_serializers import AuditOut
from anywhere.accounts.models import AuditEntry, Organization
from anywhere.lib.api.downloads import DownloadView
from anywhere.lib.api.serializers import In, page_of
from anywhere.lib.api.views import ApiRequest, ApiView

JSON_LINES = "application/x-ndjson"
AuditPage = page_of(AuditOut)
LINES = {(200, JSON_LINES): OpenApiResponse(OpenApiTypes.STR, "One entry per line, as in the list.")}
FILTERS = [
    *(
        OpenApiParameter(name, str, many=True, description=f"{help_text} May be repeated.")
        for name, help_text in audit_log.FILTERS.items()
    ),
    OpenApiParameter("since", str, description="Only entries from this time on, such as `2030-01-31T08:00:00Z`."),
]


class AuditSinceIn(In):
    """The time of the first entry."""

    since = serializers.DateTimeField()


def _entries(request: ApiRequest, organization: Organization | None) -> QuerySet[AuditEntry]:
    given = {name: [text for text in request.query_params.getlist(name) if text] for name in audit_log.FILTERS}
    rows = audit_log.entries(organization, **given)
    if since := request.query_params.get("since"):
        query = AuditSinceIn(data={"since": since})
        query.is_valid(raise_exception=True)
        rows = rows.filter(created_at__gte=query.validated_data["since"])
    return rows


class Audit(ApiView):
    """The audit trail of an organization."""

    is_paged = True

    @extend_schema(operation_id="audit_list", parameters=FILTERS, responses=AuditPage)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of entries, newest first."""
        return self.page(_entries(request, access.get_organization(request.user, org)), AuditOut)


class PortalAudit(ApiView):
    """The portal's audit trail: the events of all accounts, and what administrators did."""

    is_paged = True

    @extend_schema(operation_id="admin_audit_list", parameters=FILTERS, responses=AuditPage)
    def get(self, request: ApiRequest) -> Response:
        """Return a page of entries, newest first."""
        access.check_administrator(request.user)
        return self.page(_entries(request, None), AuditOut)


class AuditDownload(DownloadView):
    """An audit trail as a file of JSON Lines."""

    def download(self, rows: QuerySet[AuditEntry], name: str) -> StreamingHttpResponse:
        """Return a response that streams the entries."""
        parts = (
            "".join(f"{json.dumps(entry)}\n" for entry in AuditOut(batch, many=True).data).encode()
            for batch in audit_log.oldest_first(rows)
        )
        return self.file(parts, f"{name}.jsonl", JSON_LINES)


class AuditExport(AuditDownload):
    """The export of an organization's audit trail."""

    @extend_schema(operation_id="audit_export", parameters=FILTERS, responses=LINES)
    def get(self, request: ApiRequest, org: str) -> StreamingHttpResponse:
        """Return all matching entries as JSON Lines, oldest first."""
        return self.download(_entries(request, access.get_organization(request.user, org)), f"audit-{org}")


class PortalAuditExport(AuditDownload):
    """The export of the portal's audit trail."""

    @extend_schema(operation_id="admin_audit_export", parameters=FILTERS, responses=LINES)
    def get(self, request: ApiRequest) -> StreamingHttpResponse:
        """Return all matching entries as JSON Lines, oldest first."""
        access.check_administrator(request.user)
        return self.download(_entries(request, None), "audit")
