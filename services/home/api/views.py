"""The API endpoints of Home."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts.access import get_organization
from anywhere.alerts import selectors as alerts
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations import selectors as operations
from services.core.api.serializers.overviews import AttentionOut, OverviewOut
from services.core.selectors import attention
from services.home import actions, selectors


class FirstStepsOut(Out):
    """What a new organization has set up. Previews and the sample project do not count."""

    has_cluster = serializers.BooleanField()
    has_database = serializers.BooleanField()
    has_backups = serializers.BooleanField()
    has_app = serializers.BooleanField()
    has_channel = serializers.BooleanField()


class AttentionListOut(Out):
    """Failures, approvals and gaps in protection, most urgent first."""

    results = AttentionOut(many=True)
    has_dismissed = serializers.BooleanField()
    first_steps = FirstStepsOut(allow_null=True, required=False, help_text="Null once all are done, or after 30 days.")


class DismissalIn(In):
    """An item to take off the list."""

    key = serializers.CharField(max_length=100)


class Overview(ApiView):
    """The overview on an organization's home page."""

    is_compressed = True

    @extend_schema(operation_id="organizations_overview", responses=OverviewOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the failures that need attention, service and alert counts, and recent operations."""
        organization = get_organization(request.user, org)
        overview = {
            "needs_attention": selectors.failures(organization),
            "counts": attention.counts(organization),
            "open_alerts": alerts.open_counts(organization),
            "waiting": selectors.waiting(organization),
            "recent": operations.list_operations(organization).filter(parent=None).order_by("-created_at")[:10],
        }
        return self.show(OverviewOut, overview)


class AttentionList(ApiView):
    """What needs a person."""

    is_compressed = True

    @extend_schema(operation_id="attention_list", responses=AttentionListOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return what needs attention across all services. An item disappears when its cause is resolved."""
        organization = get_organization(request.user, org)
        found = {
            "results": selectors.everything(organization),
            "has_dismissed": selectors.dismissals(organization).exists(),
            "first_steps": selectors.first_steps(organization),
        }
        return self.show(AttentionListOut, found)


class AttentionDismissals(ApiView):
    """The items that people have taken off the list."""

    @extend_schema(operation_id="attention_dismiss", request=DismissalIn, responses={204: None})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Take a gap in protection or a failed operation off the list, for everybody."""
        organization = get_organization(request.user, org, to="change")
        actions.dismiss(organization, request.user, self.read(DismissalIn)["key"])
        return Response(status=204)

    @extend_schema(operation_id="attention_show_dismissed", responses={204: None})
    def delete(self, request: ApiRequest, org: str) -> Response:
        """Put all dismissed items back."""
        actions.show_dismissed(get_organization(request.user, org, to="change"), request.user)
        return Response(status=204)
