"""Serializers of approvals."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from anywhere.operations.api.serializers import FieldChangeOut
from services.approvals.models import ApprovalState, HeldRequest


class ApprovalRuleIn(In):
    """Whether installing, changing, deleting and revealing credentials on a cluster require approval."""

    is_required = serializers.BooleanField()


class ApprovalDecisionIn(In):
    """The comment for the requester and the audit trail."""

    comment = serializers.CharField(max_length=300, required=False, allow_blank=True)


class PlannedStepOut(Out):
    """One thing that a request does."""

    cluster = serializers.CharField()
    name = serializers.CharField()
    summary = serializers.CharField()
    details = serializers.ListField(child=serializers.CharField())
    changes = FieldChangeOut(many=True)
    values = serializers.CharField(allow_blank=True, help_text="The values afterwards as YAML; secrets are masked.")


class HeldRequestOut(Out):
    """A request that requires approval. Its plan never changes."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    state = serializers.ChoiceField(ApprovalState.choices)
    plan = serializers.SerializerMethodField()
    service = serializers.UUIDField(source="service_id", allow_null=True, help_text="Set for access to credentials.")
    requested_by = serializers.CharField()
    created_at = serializers.DateTimeField()
    expires_at = serializers.DateTimeField(help_text="When the request expires, or the approved access to credentials.")
    decided_by = serializers.CharField(allow_null=True)
    comment = serializers.CharField(allow_blank=True)
    operation = serializers.UUIDField(
        source="operation_id", allow_null=True, help_text="The first operation that it started."
    )

    @extend_schema_field(PlannedStepOut(many=True))
    def get_plan(self, held: HeldRequest) -> Any:
        """Return the steps to the requester and to the people who may approve; none to others."""
        return held.plan if getattr(held, "shows_plan", True) else []
