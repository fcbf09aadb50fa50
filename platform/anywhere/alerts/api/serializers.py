"""Serializers for alerts, mutes and channels."""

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
    """The time range of a service's metrics around the start of an alert."""

    to = serializers.DateTimeField()

    def get_fields(self) -> dict[str, Any]:
        """Return the fields; "from" is a Python keyword, so it is added here."""
        return {"from": serializers.DateTimeField(), **super().get_fields()}


class AlertOut(Out):
    """One cause that needs attention. A cluster-wide alert has no service and lists some of the affected services."""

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
    page = serializers.CharField(
        help_text="Path of the alert's page, unless that is the page of its service or cluster."
    )
    link = serializers.CharField(help_text="For an alert from Alertmanager, the external URL of its source.")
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
        """Return the time range of the service's metrics that shows why an alert rule fired; None for other alerts."""
        found = selectors.metrics_window(alert)
        return AlertMetricsOut(found).data if found else None

    def get_muted_until(self, alert: Alert) -> datetime | None:
        """Return when the last matching mute ends."""
        return selectors.muted_until(alert, self.context["mutes"])


class NoticeChannelOut(AlertSubjectOut):
    """The channel of a notification."""

    kind = serializers.ChoiceField(choices=ChannelKind.choices)


class NoticeOut(Out):
    """One message about an alert: its channel and its delivery state."""

    channel = NoticeChannelOut()
    event = serializers.ChoiceField(choices=Event.choices)
    state = serializers.ChoiceField(choices=NoticeState.choices)
    created_at = serializers.DateTimeField()
    delivered_at = serializers.DateTimeField(allow_null=True)
    error = serializers.CharField()


class AlertDetailOut(AlertOut):
    """An alert with its notifications."""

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
    startsAt = serializers.DateTimeField()  # noqa: N815 (Alertmanager's field name)
    generatorURL = serializers.CharField(allow_blank=True, default="")  # noqa: N815


class ReceivedAlertsIn(In):
    """The payload of an Alertmanager webhook, version 4. Other fields are ignored."""

    takes_more = True
    alerts = ReceivedAlertIn(many=True)


class AcknowledgeIn(In):
    """Whether the alert is acknowledged."""

    acknowledged = serializers.BooleanField()


class MuteIn(In):
    """Which alerts to mute, and until when. An empty field matches all alerts."""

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
    """Hours when only critical messages are sent: in the time zone of `person`, else `time_zone`, else your own."""

    def get_fields(self) -> Any:
        """Return the fields."""
        person = serializers.EmailField(
            required=False, help_text="A member; the quiet hours use the time zone of their account."
        )
        return {**super().get_fields(), "time_zone": TimeZoneField(required=False), "person": person}


class ChannelFields(In):
    """The fields common to all channels."""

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
    """Changes to a channel; omitted fields and omitted settings keep their values."""

    def get_fields(self) -> Any:
        """Return the fields, none of them required."""
        fields = super().get_fields()
        for field in fields.values():
            field.required, field.default = False, serializers.empty
        return fields


class QuietHoursOut(Out):
    """Hours when only critical messages are sent; `person` is the member whose time zone they follow."""

    def get_fields(self) -> Any:
        """Return the fields; `from` is a Python keyword, so they are declared here."""
        optional = {name: serializers.CharField(required=False) for name in ("time_zone", "person")}
        return {"from": serializers.CharField(), "to": serializers.CharField(), **optional}


class ChannelOut(Out):
    """A channel. Secrets are not shown: `secrets_set` lists the names of the secrets that are set."""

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
    quiet_hours = QuietHoursOut(allow_null=True, source="current_quiet_hours")
    failing_since = serializers.DateTimeField(allow_null=True)
    last_error = serializers.CharField()
    last_delivered_at = serializers.DateTimeField(allow_null=True)

    def get_settings(self, row: Channel) -> dict[str, str | list[str]]:
        """Return the settings; a secret is "" unless this request generated it."""
        hidden = dict.fromkeys(self.get_secrets_set(row), "")
        return hidden | row.settings | getattr(row, "made_secrets", {})

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_secrets_set(self, row: Channel) -> list[str]:
        """Return the names of the secrets that are set."""
        return sorted(name for name, value in row.known_secrets().items() if value)

    def get_secrets_version(self, row: Channel) -> str:
        """Return an opaque string that changes whenever the secrets change."""
        return version_of(row.secrets_blob)


class DeliveredOut(Out):
    """The delivery result of a test message."""

    delivered = serializers.BooleanField()
    detail = serializers.CharField()


class ChannelKindOut(Out):
    """A kind of channel and, if this portal does not offer it, the reason."""

    kind = serializers.ChoiceField(choices=ChannelKind.choices)
    available = serializers.BooleanField()
    reason = serializers.CharField()
