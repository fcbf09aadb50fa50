"""The bodies and responses of the policies API."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.utils import timezone
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.policies import errors, registry, selectors
from services.policies.models import Action, Pause, Policy

SPEC_HELP = "The fields of its kind, as docs/how-to/automate-a-service.md lists them."


class ChangePolicyIn(In):
    """The whole new spec of a policy."""

    spec = serializers.DictField(help_text=SPEC_HELP)


class AddPolicyIn(ChangePolicyIn):
    """A new policy."""

    kind = serializers.CharField(max_length=20)


class PauseIn(In):
    """The switch that pauses all policies."""

    paused = serializers.BooleanField()


def read_spec(kind: str, spec: dict[str, Any]) -> dict[str, Any]:
    """Return the spec in the shape of its kind."""
    if kind not in registry.kinds():
        raise errors.unknown_kind(registry.kinds())
    body = type("Body", (In,), {"spec": registry.kinds()[kind].spec()})(data={"spec": spec})
    body.is_valid(raise_exception=True)
    return dict(body.validated_data["spec"])


class PolicyActionOut(Out):
    """What a policy did, and why."""

    at = serializers.DateTimeField()
    kind = serializers.CharField()
    reason = serializers.CharField()
    summary = serializers.CharField(source="operation.summary", default="", allow_blank=True)
    operation = serializers.UUIDField(source="operation_id", allow_null=True)
    outcome = serializers.SerializerMethodField()

    def get_outcome(self, action: Action) -> str:
        """Return the state of its operation; without one: refused, skipped or suggested."""
        return action.operation.state if action.operation else action.outcome


class PolicyPreviewOut(Out):
    """What a policy would do."""

    spec = serializers.DictField(help_text=SPEC_HELP)
    summary = serializers.SerializerMethodField()
    next_runs = serializers.SerializerMethodField()

    def get_summary(self, policy: Policy) -> str:
        """Return what it does, in one line."""
        return registry.kinds()[policy.kind].describe(policy.service, policy.spec)

    @extend_schema_field(serializers.ListField(child=serializers.DateTimeField()))
    def get_next_runs(self, policy: Policy) -> list[datetime]:
        """Return the next times at which it acts; none when it acts on what it observes."""
        return registry.kinds()[policy.kind].next_runs(policy.service, policy.spec, timezone.now())


class PolicyOut(PolicyPreviewOut):
    """A policy of a service."""

    id = serializers.UUIDField()
    service = serializers.UUIDField(source="service_id")
    kind = serializers.CharField()
    note = serializers.CharField(allow_blank=True, help_text="What it last observed, waits for, or failed on.")
    failures = serializers.IntegerField(help_text="Failures in a row; the third one stops it.")
    stopped_at = serializers.DateTimeField(allow_null=True)
    is_leaving = serializers.BooleanField(help_text="It was removed, and is being taken out of the cluster.")
    is_yielding = serializers.SerializerMethodField()
    last_action = serializers.SerializerMethodField()
    completed_at = serializers.SerializerMethodField()

    def get_completed_at(self, policy: Policy) -> datetime | None:
        """Return, for scheduled maintenance, when its procedure last succeeded, including manual runs."""
        return registry.kinds()[policy.kind].completed_at(policy)

    def get_is_yielding(self, policy: Policy) -> bool:
        """Return whether it leaves a person's choice alone for now; continuing it ends that."""
        return policy.note == registry.YIELDING

    @extend_schema_field(PolicyActionOut(allow_null=True))
    def get_last_action(self, policy: Policy) -> Any:
        """Return its newest action."""
        action = selectors.actions().filter(policy=policy).first()
        return PolicyActionOut(action).data if action else None


class PauseOut(Out):
    """A pause of all policies."""

    scope = serializers.SerializerMethodField()
    since = serializers.DateTimeField(source="created_at")
    by = serializers.EmailField(source="paused_by.email", default=None, allow_null=True)

    def get_scope(self, pause: Pause) -> str:
        """Return `cluster` or `organization`."""
        return "cluster" if pause.cluster_id else "organization"


class AutomationSwitchOut(Out):
    """The switch of an organization or a cluster. A cluster's policies also rest while its organization is paused."""

    paused = serializers.BooleanField()
    pause = PauseOut(allow_null=True, help_text="The pause that is in effect, if any.")


class OverrideOut(Out):
    """A value that a policy has put over the person's. Changing the value ends it."""

    path = serializers.CharField()
    kind = serializers.CharField()
    value = serializers.JSONField()
    own = serializers.JSONField(allow_null=True, help_text="The value before any policy changed it.")


class AutomationOut(Out):
    """The automation of a service."""

    pause = PauseOut(allow_null=True)
    policies = PolicyOut(many=True)
    overrides = OverrideOut(many=True)
    actions = PolicyActionOut(many=True, help_text="The newest ones.")
    options = serializers.DictField(help_text="The kinds of policy that apply to the service, each with its choices.")
