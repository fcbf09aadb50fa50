"""Serializers for managed services. Each lists its fields: nothing reaches the other side unless it is named here."""

from __future__ import annotations

from typing import Any

from django.utils import timezone
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.alerts.models import Severity
from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.lib.api.serializers import In, Out
from anywhere.operations.models import State
from services.approvals.plans import topic_of
from services.approvals.selectors import waiting
from services.backups import selectors as backups
from services.core.api.serializers.details import AvailabilityOut
from services.core.api.serializers.observing import ProcedureOut
from services.core.models import ManagementGrant, ProviderAction, Verdict
from services.core.rules.providers import causes
from services.core.selectors.attention import NOT_INSTALLED
from services.core.selectors.availability import availability
from services.rollouts.api.serializers import UpdateWindowIn, UpdateWindowOut
from services.support.actions.managed import ACTIONS, NAMES
from services.support.api.views import ShownServiceOut
from services.support.models import Incident, IncidentAlert, IncidentState, IncidentUpdateKind
from services.support.selectors import incidents, managed

MAX_REPLICAS, MAX_GIB = 1000, 1_000_000
TARGETS_HELP = "The availability in percent that the provider aims at, by plan; `*` stands for all other plans."
ACCEPTED_HELP = "In percent, for its present plan, as the customer has accepted it; null without a target."


class OfferManagementIn(In):
    """An offer to manage the services of a package."""

    availability_targets = serializers.DictField(
        child=serializers.FloatField(min_value=50, max_value=100), required=False, help_text=TARGETS_HELP
    )


class ManagementOfferOut(Out):
    """Whether a provider manages services of a package, and what a customer grants with that."""

    provider = serializers.CharField()
    provider_name = serializers.CharField()
    is_offered = serializers.BooleanField()
    packages = serializers.ListField(child=serializers.CharField(), help_text="Of a stack, the members that it covers.")
    availability_targets = serializers.DictField(child=serializers.FloatField(), help_text=TARGETS_HELP)
    consent = serializers.ListField(child=serializers.CharField())


class GrantManagementIn(In):
    """The provider's limits. Those that are left out stay; at first the provider may resize nothing."""

    min_replicas = serializers.IntegerField(required=False, allow_null=True, min_value=1, max_value=MAX_REPLICAS)
    max_replicas = serializers.IntegerField(required=False, allow_null=True, min_value=1, max_value=MAX_REPLICAS)
    max_volume_gib = serializers.IntegerField(required=False, allow_null=True, min_value=1, max_value=MAX_GIB)
    plans = serializers.ListField(child=serializers.CharField(max_length=40), required=False, max_length=20)
    window = UpdateWindowIn(required=False, allow_null=True)


class ManagementLimitsOut(Out):
    """How far, and when, the provider may change the service."""

    min_replicas = serializers.IntegerField(allow_null=True, help_text="Of each component; null: no scaling in.")
    max_replicas = serializers.IntegerField(allow_null=True, help_text="Of each component; null: no scaling out.")
    max_volume_gib = serializers.IntegerField(allow_null=True, help_text="Of each volume; null: no expansion.")
    plans = serializers.ListField(child=serializers.CharField(), help_text="The plans to which it may change.")
    window = UpdateWindowOut(allow_null=True, help_text="Null: that of the automatic updates, or else any time.")


class ManagementReasonIn(In):
    """Why the provider does something; the customer reads it."""

    reason = serializers.CharField(max_length=500)

    def validate_reason(self, reason: str) -> str:
        """Return the reason on one line."""
        return " ".join(reason.split())


class ProviderActionIn(ManagementReasonIn):
    """An action of the provider, with the fields that belong to it."""

    action = serializers.ChoiceField(choices=NAMES)
    version = serializers.CharField(required=False, max_length=60, help_text="For `update`; by default the newest.")
    procedure = serializers.CharField(required=False, max_length=60, help_text="For `procedure`.")
    pod = serializers.CharField(required=False, max_length=253, help_text="For `rebuild`; by default all lost members.")
    replicas = serializers.IntegerField(required=False, min_value=1, max_value=MAX_REPLICAS, help_text="For `scale`.")
    component = serializers.CharField(required=False, max_length=60, help_text="For `scale`; by default the first.")
    gib = serializers.IntegerField(required=False, min_value=1, max_value=MAX_GIB, help_text="For `expand_volume`.")
    volume = serializers.CharField(
        required=False, max_length=60, help_text="For `expand_volume`; by default the first."
    )
    plan = serializers.CharField(required=False, max_length=40, help_text="For `change_plan`.")

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Return the fields, if they are those of the action."""
        action, given = attrs["action"], attrs.keys() - {"action", "reason"}
        kind = ACTIONS[action]
        problems = {name: [f"The action {action} needs this field."] for name in set(kind.required) - given}
        for name in given - {*kind.required, *kind.optional}:
            problems[name] = [f"The action {action} does not take this field."]
        if problems:
            raise serializers.ValidationError(problems)
        return attrs


class ProviderActionOut(Out):
    """What a provider has requested, and how it went. Only the customer can open `operation`."""

    id = serializers.UUIDField()
    at = serializers.DateTimeField(source="created_at")
    by = serializers.CharField(source="actor.email", default="")
    action = serializers.ChoiceField(choices=NAMES)
    summary = serializers.CharField()
    reason = serializers.CharField()
    operation = serializers.UUIDField(source="operation_id")
    state = serializers.ChoiceField(choices=State.choices, source="operation.state")
    cause = serializers.SerializerMethodField()

    def get_cause(self, action: ProviderAction) -> str:
        """Return why it failed, as a predefined text."""
        is_failed = action.operation.state == State.FAILED
        return causes.title_of((action.operation.error or {}).get("code", "")) if is_failed else ""


class IncidentUpdateIn(In):
    """A message to every customer of the incident. Only `update` needs a text."""

    kind = serializers.ChoiceField(choices=IncidentUpdateKind.choices)
    text = serializers.CharField(max_length=4000, allow_blank=True, default="")

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Return the fields, unless an update has no text."""
        if attrs["kind"] == IncidentUpdateKind.UPDATE and not attrs["text"]:
            raise serializers.ValidationError({"text": ["Write what your customers should know."]})
        return attrs


class IncidentUpdateOut(Out):
    """A provider's message about an incident."""

    at = serializers.DateTimeField(source="created_at")
    by = serializers.CharField(source="author.email", default="")
    kind = serializers.ChoiceField(choices=IncidentUpdateKind.choices)
    text = serializers.CharField(allow_blank=True)


class IncidentOut(Out):
    """An incident for its provider, with the newest updates first."""

    id = serializers.UUIDField()
    package = serializers.CharField()
    package_title = serializers.CharField()
    version = serializers.CharField()
    cause = serializers.SerializerMethodField()
    severity = serializers.ChoiceField(choices=Severity.choices)
    state = serializers.SerializerMethodField()
    started_at = serializers.DateTimeField()
    recovered_at = serializers.DateTimeField(allow_null=True)
    services = serializers.IntegerField()
    failing_services = serializers.IntegerField()
    customers = serializers.IntegerField()
    updates = IncidentUpdateOut(many=True, source="newest_updates")

    def get_cause(self, incident: Incident) -> str:
        """Return its cause, as a predefined text."""
        return causes.title_of(incident.code)

    @extend_schema_field(serializers.ChoiceField(choices=IncidentState.choices))
    def get_state(self, incident: Incident) -> str:
        """Return its state."""
        return incident.state_with(incident.recovered_at)


class ServiceIncidentOut(Out):
    """An incident for one customer: with the times of its own service, and nothing about others."""

    id = serializers.UUIDField()
    cause = serializers.SerializerMethodField()
    severity = serializers.ChoiceField(choices=Severity.choices)
    state = serializers.SerializerMethodField()
    started_at = serializers.DateTimeField()
    recovered_at = serializers.DateTimeField(source="ended_at", allow_null=True)
    updates = IncidentUpdateOut(many=True, source="incident.newest_updates")

    def get_cause(self, alert: IncidentAlert) -> str:
        """Return its cause, as a predefined text."""
        return causes.title_of(alert.incident.code)

    @extend_schema_field(serializers.ChoiceField(choices=IncidentState.choices))
    def get_state(self, alert: IncidentAlert) -> str:
        """Return its state for this service."""
        return alert.incident.state_with(alert.ended_at)


def _cause(grant: ManagementGrant) -> str:
    service = grant.service
    if service.cluster.reachable is False:
        return "cluster.unreachable"
    if service.health_code == NOT_INSTALLED and service.operation and service.operation.error:
        return str(service.operation.error.get("code", NOT_INSTALLED))
    return service.health_code if service.verdict in UNHEALTHY else ""


class ManagementGrantOut(Out):
    """A grant, for its customer."""

    since = serializers.DateTimeField(source="created_at")
    granted_by = serializers.CharField(source="granted_by.email", default="")
    limits = ManagementLimitsOut(source="*")
    availability_target = serializers.FloatField(allow_null=True, help_text=ACCEPTED_HELP)
    note = serializers.SerializerMethodField()
    incidents = serializers.SerializerMethodField()
    actions = serializers.SerializerMethodField()

    def get_note(self, grant: ManagementGrant) -> str:
        """Return why the provider is not alerted at present; "" if it is."""
        if grant.service.cluster.is_practice and grant.organization_id != grant.provider.organization_id:
            return f"{grant.provider.name} gets no alerts from a practice cluster."
        return causes.customer_side_note(grant.provider.name) if causes.is_on_customer_side(_cause(grant)) else ""

    @extend_schema_field(ServiceIncidentOut(many=True))
    def get_incidents(self, grant: ManagementGrant) -> Any:
        """Return the incidents of the last 30 days, newest first."""
        return ServiceIncidentOut(incidents.of_grant(grant), many=True).data

    @extend_schema_field(ProviderActionOut(many=True))
    def get_actions(self, grant: ManagementGrant) -> Any:
        """Return the provider's last actions, newest first."""
        return ProviderActionOut(managed.recent_actions(grant), many=True).data


class ServiceManagementOut(Out):
    """Whether a service can be managed by its provider; `grant` is null unless it is."""

    offer = ManagementOfferOut()
    grant = ManagementGrantOut(allow_null=True)


class ManagedServiceOut(Out):
    """A managed service in its provider's list; `id` is that of the grant."""

    id = serializers.UUIDField()
    organization = serializers.CharField(source="organization.slug")
    organization_name = serializers.CharField(source="organization.name")
    name = serializers.CharField(source="service.name")
    package = serializers.CharField(source="service.package.name")
    package_title = serializers.CharField(source="service.package.title")
    version = serializers.CharField(source="service.version.version")
    plan = serializers.CharField(source="service.plan")
    verdict = serializers.ChoiceField(choices=Verdict.choices, source="service.verdict")
    since = serializers.DateTimeField(source="service.health_since", allow_null=True)
    cause = serializers.SerializerMethodField()
    is_on_customer_side = serializers.SerializerMethodField()
    is_simulated = serializers.BooleanField(source="service.cluster.is_practice")
    managed_since = serializers.DateTimeField(source="created_at")

    def get_cause(self, grant: ManagementGrant) -> str:
        """Return why it is not healthy, as a predefined text."""
        return causes.title_of(code) if (code := _cause(grant)) else ""

    def get_is_on_customer_side(self, grant: ManagementGrant) -> bool:
        """Return whether only the customer can remove that cause."""
        return causes.is_on_customer_side(_cause(grant))


class ManagedComponentOut(Out):
    """A component that can be scaled."""

    component = serializers.CharField()
    title = serializers.CharField()
    replicas = serializers.IntegerField()


class ManagedVolumeOut(Out):
    """A volume that can be expanded."""

    name = serializers.CharField()
    size = serializers.CharField()


class ActionChoicesOut(Out):
    """What the provider's actions can be given now."""

    versions = serializers.ListField(child=serializers.CharField())
    rollback_version = serializers.CharField(allow_null=True, help_text="Null: there is nothing to roll back.")
    procedures = ProcedureOut(many=True)
    components = ManagedComponentOut(many=True)
    volumes = ManagedVolumeOut(many=True)
    window = UpdateWindowOut(allow_null=True, help_text="The maintenance window that applies.")


class ManagedBackupsOut(Out):
    """Whether the service is backed up."""

    state = serializers.CharField()
    last_at = serializers.DateTimeField(allow_null=True)


class ManagedServiceDetailOut(ManagedServiceOut):
    """A managed service for its provider."""

    status = ShownServiceOut(source="service")
    limits = ManagementLimitsOut(source="*")
    availability_target = serializers.FloatField(allow_null=True, help_text=ACCEPTED_HELP)
    availability = serializers.SerializerMethodField()
    backups = serializers.SerializerMethodField()
    choices = serializers.SerializerMethodField()
    actions = serializers.SerializerMethodField()
    awaiting_approval = serializers.SerializerMethodField()

    @extend_schema_field(AvailabilityOut)
    def get_availability(self, grant: ManagementGrant) -> Any:
        """Return the availability that the customer sees on the service's page."""
        return AvailabilityOut(availability(grant.service, timezone.now())).data

    @extend_schema_field(ManagedBackupsOut)
    def get_backups(self, grant: ManagementGrant) -> Any:
        """Return the state of its backups."""
        return ManagedBackupsOut(backups.status(grant.service, timezone.now())).data

    @extend_schema_field(ActionChoicesOut)
    def get_choices(self, grant: ManagementGrant) -> Any:
        """Return what actions can be given."""
        return ActionChoicesOut(managed.choices(grant)).data

    @extend_schema_field(ProviderActionOut(many=True))
    def get_actions(self, grant: ManagementGrant) -> Any:
        """Return the provider's last actions, newest first."""
        return ProviderActionOut(managed.recent_actions(grant), many=True).data

    def get_awaiting_approval(self, grant: ManagementGrant) -> list[str]:
        """Return the provider's requests that the customer has yet to approve."""
        held = waiting().filter(
            organization=grant.organization_id, topic__in=[topic_of(f"{grant.pk} {name}") for name in NAMES]
        )
        return list(held.order_by("created_at").values_list("name", flat=True))
