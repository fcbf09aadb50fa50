"""The shapes of alerts, mutes and channels."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.alerts import selectors
from anywhere.alerts.models import Alert, Channel, ChannelKind, Event, NoticeState, Severity
from anywhere.alerts.senders import SENDERS
from anywhere.lib.api.clock_fields import HoursIn, TimeZoneField
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.encryption import version_of

STATES = ("open", "resolved")
MAX_FILTERS = 100


class AlertSubjectOut(Out):
    """A cluster or a service that an alert is about."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class AlertServiceOut(AlertSubjectOut):
    """The service that an alert is about."""

    package = serializers.CharField()


class AlertMetricsOut(Out):
    """The part of a service's metrics around the begin of an alert."""

    to = serializers.DateTimeField()

    def get_fields(self) -> dict[str, Any]:
        """Return the fields; "from" is a word of Python, so it is added here."""
        return {"from": serializers.DateTimeField(), **super().get_fields()}


class AlertOut(Out):
    """One cause that needs somebody. An alert of a whole cluster has no service, and lists some it covers."""

    id = serializers.UUIDField()
    state = serializers.ChoiceField(choices=STATES)
    severity = serializers.ChoiceField(choices=Severity.choices)
    source = serializers.CharField()  # type: ignore[assignment]
    code = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()
    next = serializers.CharField()
    cluster = serializers.SerializerMethodField()
    service = serializers.SerializerMethodField()
    page = serializers.CharField(help_text="Path of the page about it, if not that of its service or cluster.")
    link = serializers.CharField(help_text="Address outside of the portal where an Alertmanager's alert comes from.")
    affected = AlertSubjectOut(many=True)
    affected_count = serializers.IntegerField()
    started_at = serializers.DateTimeField()
    resolved_at = serializers.DateTimeField(allow_null=True)
    changed_at = serializers.DateTimeField()
    acknowledged_at = serializers.DateTimeField(allow_null=True)
    acknowledged_by = serializers.EmailField(source="acknowledged_by.email", default=None, allow_null=True)
    muted_until = serializers.SerializerMethodField()
    unsteady = serializers.BooleanField(source="is_unsteady")
    metrics = serializers.SerializerMethodField()

    @extend_schema_field(AlertSubjectOut(allow_null=True))
    def get_cluster(self, alert: Alert) -> dict[str, Any] | None:
        """Return the cluster."""
        return {"id": alert.cluster_id, "name": alert.cluster_name} if alert.cluster_id else None

    @extend_schema_field(AlertServiceOut(allow_null=True))
    def get_service(self, alert: Alert) -> dict[str, Any] | None:
        """Return the service."""
        if alert.service_id is None:
            return None
        return {"id": alert.service_id, "name": alert.service_name, "package": alert.package}

    @extend_schema_field(AlertMetricsOut(allow_null=True))
    def get_metrics(self, alert: Alert) -> Any:
        """Return which part of the service's metrics shows the cause of an alert rule; None for other alerts."""
        found = selectors.metrics_window(alert)
        return AlertMetricsOut(found).data if found else None

    def get_muted_until(self, alert: Alert) -> datetime | None:
        """Return when the last mute that matches ends."""
        return selectors.muted_until(alert, self.context["mutes"])


class NoticeChannelOut(AlertSubjectOut):
    """The channel of a notice."""

    kind = serializers.ChoiceField(choices=ChannelKind.choices)


class NoticeOut(Out):
    """One message about an alert: over which channel, and what became of it."""

    channel = NoticeChannelOut()
    event = serializers.ChoiceField(choices=Event.choices)
    state = serializers.ChoiceField(choices=NoticeState.choices)
    created_at = serializers.DateTimeField()
    delivered_at = serializers.DateTimeField(allow_null=True)
    error = serializers.CharField()


class AlertDetailOut(AlertOut):
    """An alert with who was notified."""

    notices = serializers.SerializerMethodField()

    @extend_schema_field(NoticeOut(many=True))
    def get_notices(self, alert: Alert) -> Any:
        """Return the notices, oldest first."""
        return NoticeOut(selectors.notices(alert), many=True).data


class ReceivedAlertIn(In):
    """One alert in the message of an Alertmanager."""

    takes_more = True
    status = serializers.ChoiceField(choices=("firing", "resolved"))
    fingerprint = serializers.CharField(max_length=64)
    labels = serializers.DictField(child=serializers.CharField(allow_blank=True), default=dict)
    annotations = serializers.DictField(child=serializers.CharField(allow_blank=True), default=dict)
    startsAt = serializers.DateTimeField()  # noqa: N815 (Alertmanager's word)
    generatorURL = serializers.CharField(allow_blank=True, default="")  # noqa: N815


class ReceivedAlertsIn(In):
    """The message that an Alertmanager sends to a webhook, version 4. Other fields of it are not read."""

    takes_more = True
    alerts = ReceivedAlertIn(many=True)


class AcknowledgeIn(In):
    """Whether somebody takes care of it."""

    acknowledged = serializers.BooleanField()


class MuteIn(In):
    """Which alerts send nothing until when. An empty field matches all."""

    until = serializers.DateTimeField()
    reason = serializers.CharField(max_length=200, default="", allow_blank=True)
    severity = serializers.ListField(child=serializers.ChoiceField(choices=Severity.choices), default=list)
    cluster = serializers.UUIDField(default=None, allow_null=True)
    service = serializers.UUIDField(default=None, allow_null=True)
    package = serializers.CharField(max_length=100, default="", allow_blank=True)


class MuteOut(Out):
    """A mute."""

    id = serializers.UUIDField()
    until = serializers.DateTimeField()
    reason = serializers.CharField()
    severity = serializers.ListField(child=serializers.ChoiceField(choices=Severity.choices))
    cluster = serializers.UUIDField(allow_null=True)
    service = serializers.UUIDField(allow_null=True)
    package = serializers.CharField()
    created_by = serializers.EmailField(source="created_by.email", default=None, allow_null=True)
    created_at = serializers.DateTimeField()


class QuietHoursIn(HoursIn):
    """When only critical messages arrive: in the time zone of `person`, else in `time_zone`, else in your own."""

    def get_fields(self) -> Any:
        """Return the fields."""
        person = serializers.EmailField(required=False, help_text="A member; the hours follow their account.")
        return {**super().get_fields(), "time_zone": TimeZoneField(required=False), "person": person}


class ChannelFields(In):
    """What every channel has."""

    name = serializers.CharField(max_length=80)
    enabled = serializers.BooleanField(default=True)
    settings = serializers.DictField(default=dict)
    severities = serializers.ListField(child=serializers.ChoiceField(choices=Severity.choices), default=list)
    clusters = serializers.ListField(child=serializers.UUIDField(), default=list, max_length=MAX_FILTERS)
    packages = serializers.ListField(child=serializers.CharField(max_length=100), default=list, max_length=MAX_FILTERS)
    labels = serializers.DictField(child=serializers.CharField(max_length=200), default=dict)
    quiet_hours = QuietHoursIn(default=None, allow_null=True)

    def validate_clusters(self, value: Any) -> list[str]:
        """Return the ids as text."""
        return [str(id_) for id_ in value]


class ChannelIn(ChannelFields):
    """A new channel. Which settings it takes depends on the kind."""

    kind = serializers.ChoiceField(choices=sorted(SENDERS))


class ChannelChangeIn(ChannelFields):
    """What changes of a channel; what is left out stays, also among the settings."""

    def get_fields(self) -> Any:
        """Return the fields, none of them required."""
        fields = super().get_fields()
        for field in fields.values():
            field.required, field.default = False, serializers.empty
        return fields


class ChannelOut(Out):
    """A channel. Secrets are not shown: `secrets_set` names those that are there."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    kind = serializers.ChoiceField(choices=ChannelKind.choices)
    enabled = serializers.BooleanField()
    settings = serializers.SerializerMethodField()
    secrets_set = serializers.SerializerMethodField()
    secrets_version = serializers.SerializerMethodField()
    severities = serializers.ListField(child=serializers.ChoiceField(choices=Severity.choices))
    clusters = serializers.ListField(child=serializers.UUIDField())
    packages = serializers.ListField(child=serializers.CharField())
    labels = serializers.DictField(child=serializers.CharField())
    quiet_hours = serializers.DictField(child=serializers.CharField(), allow_null=True, source="current_quiet_hours")
    failing_since = serializers.DateTimeField(allow_null=True)
    last_error = serializers.CharField()
    last_delivered_at = serializers.DateTimeField(allow_null=True)

    def get_settings(self, row: Channel) -> dict[str, Any]:
        """Return the settings: a secret is "", unless it was made for the channel right now."""
        hidden = dict.fromkeys(self.get_secrets_set(row), "")
        return hidden | row.settings | getattr(row, "made_secrets", {})

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_secrets_set(self, row: Channel) -> list[str]:
        """Return the names of the secrets that are set."""
        return sorted(name for name, value in row.known_secrets().items() if value)

    def get_secrets_version(self, row: Channel) -> str:
        """Return a text that changes with the secrets."""
        return version_of(row.secrets_blob)


class DeliveredOut(Out):
    """What became of a test message."""

    delivered = serializers.BooleanField()
    detail = serializers.CharField()


class ChannelKindOut(Out):
    """A way of sending, and why this portal does not offer it."""

    kind = serializers.ChoiceField(choices=ChannelKind.choices)
    available = serializers.BooleanField()
    reason = serializers.CharField()
