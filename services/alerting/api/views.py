"""The API endpoint for a service's alert rules."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.alerts.models import Severity
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.alerting.selectors.rule_states import rule_states
from services.core import access


class AlertRuleOut(Out):
    """An alert rule. `detail` says what triggered it, or why it is not evaluated."""

    name = serializers.CharField()
    summary = serializers.CharField()
    severity = serializers.ChoiceField(choices=Severity.choices)
    seconds = serializers.IntegerField(help_text="How long the expression must be true before the alert opens.")
    state = serializers.ChoiceField(choices=["inactive", "pending", "firing", "off", "refused"])
    detail = serializers.CharField(allow_blank=True)
    setting = serializers.CharField(allow_blank=True, help_text="The value that must be true for it to be evaluated.")


class AlertRulesOut(Out):
    """The alert rules of a service. If they are not evaluated, `detail` says why."""

    state = serializers.ChoiceField(choices=["ready", "none", "waiting", "unreachable", "not_installed", "simulated"])
    detail = serializers.CharField(allow_blank=True)
    evaluated_at = serializers.DateTimeField(allow_null=True)
    rules = AlertRuleOut(many=True)


class ServiceAlertRules(ApiView):
    """The alert rules of a service."""

    @extend_schema(operation_id="services_alert_rules", responses=AlertRulesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the alert rules of the service's package, and the state of each."""
        return self.show(AlertRulesOut, rule_states(access.get_service(request.user, id)))
