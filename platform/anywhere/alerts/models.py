"""Alerts, mutes, the channels that messages go to, and the outbox of notices."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.db import models
from django.db.models import Case, Q, Value, When

from anywhere.accounts.models import Membership, Organization
from anywhere.lib.encryption import CannotDecrypt, Sealed, SealedField
from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance
from anywhere.lib.models import Row


class Severity(models.TextChoices):
    """The severity of an alert, worst first."""

    CRITICAL = "critical"
    WARNING = "warning"
    INFO = "info"

    @classmethod
    def rank(cls, severity: str) -> int:
        """Return the rank of a severity, 0 for the worst."""
        return cls.values.index(severity)


class AlertState(models.TextChoices):
    """The state of an alert; a pending alert is hidden until its cause has lasted long enough."""

    PENDING = "pending"
    OPEN = "open"
    RESOLVED = "resolved"


class Event(models.TextChoices):
    """The event that a notice reports for an alert."""

    OPENED = "opened"
    WORSE = "worse"
    REMINDER = "reminder"
    UNSTEADY = "unsteady"
    RESOLVED = "resolved"


REROUTED = "rerouted"  # a pseudo-event: the alert has new routes and is sent as opened to the channels they add


class Alert(Row):
    """One cause that needs attention. `key` identifies the cause in its organization.

    Cluster and service are stored by id and name, so that an alert outlives them and this app does not depend on their
    tables.
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="alerts")
    key = models.CharField(max_length=300)
    state = models.CharField(max_length=10, choices=AlertState.choices, default=AlertState.PENDING)
    severity = models.CharField(max_length=10, choices=Severity.choices)
    source = models.CharField(max_length=20)
    code = models.CharField(max_length=60)
    title = models.CharField(max_length=200)
    detail = models.CharField(max_length=1000, blank=True)
    next = models.CharField(max_length=500, blank=True)
    cluster_id = models.UUIDField(null=True, blank=True)
    cluster_name = models.CharField(max_length=63, blank=True)
    service_id = models.UUIDField(null=True, blank=True)
    service_name = models.CharField(max_length=63, blank=True)
    package = models.CharField(max_length=100, blank=True)
    labels = models.JSONField(default=dict, blank=True)
    page = models.CharField(max_length=100, blank=True, default="", db_default="")  # if not the service or cluster page
    link = models.CharField(max_length=2000, blank=True, default="", db_default="")  # external URL of its origin
    affected = models.JSONField(default=list, blank=True)  # the first services it covers: [{id, name}]
    affected_count = models.PositiveIntegerField(default=0)
    # while it covers other causes: the distinct [{severity, package, labels}] of this alert and of those causes
    routes = models.JSONField(default=list, db_default=Value([], models.JSONField()), blank=True)
    # the services that its message named and that it has covered since: {id: severity}; see rules/covering.py
    named = models.JSONField(default=dict, db_default=Value({}, models.JSONField()), blank=True)
    started_at = models.DateTimeField()
    resolved_at = models.DateTimeField(null=True, blank=True)
    changed_at = models.DateTimeField()
    acknowledged_at = models.DateTimeField(null=True, blank=True)
    acknowledged_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    # lifecycle history, see rules/lifecycle.py
    is_failing = models.BooleanField(default=True)
    is_failing_since = models.DateTimeField()
    turns = models.JSONField(default=list, blank=True)  # recent times it began or stopped failing, in epoch seconds
    is_unsteady = models.BooleanField(default=False)
    # notification state: the unsent event, the severity last sent, and the next reminder
    untold = models.CharField(max_length=10, choices=[*Event.choices, (REROUTED, "Rerouted")], blank=True)
    told_severity = models.CharField(max_length=10, choices=Severity.choices, blank=True)
    remind_at = models.DateTimeField(null=True, blank=True)
    occurrence = models.PositiveIntegerField(default=1)  # incremented each time the alert reopens
    is_open = models.GeneratedField(  # open ones come first in lists
        expression=Case(When(state="open", then=Value(1)), default=Value(0)),
        output_field=models.PositiveSmallIntegerField(),
        db_persist=True,
    )

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["organization", "key"], condition=~Q(state="resolved"), name="alert_cause_once"
            )
        ]
        indexes = [
            models.Index(fields=["organization", "is_open", "started_at", "id"], name="alert_list"),
            models.Index(fields=["resolved_at"], name="alert_resolved_at"),
        ]

    def __str__(self) -> str:
        return self.title


class ReceivedAlert(Row):
    """An alert that an Alertmanager reports as firing. The row is deleted when the alert is resolved."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="received_alerts")
    fingerprint = models.CharField(max_length=64)
    labels = models.JSONField(default=dict)
    title = models.CharField(max_length=200)
    detail = models.CharField(max_length=1000, blank=True)
    link = models.CharField(max_length=2000, blank=True)
    started_at = models.DateTimeField()
    heard_at = models.DateTimeField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["organization", "fingerprint"], name="received_alert_once")]

    def __str__(self) -> str:
        return self.title


class Mute(Row):
    """Keeps matching alerts from sending notices until it ends. An empty field matches everything."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="mutes")
    until = models.DateTimeField()
    reason = models.CharField(max_length=200, blank=True)
    severity = models.JSONField(default=list, blank=True)
    cluster = models.UUIDField(null=True, blank=True)
    service = models.UUIDField(null=True, blank=True)
    package = models.CharField(max_length=100, blank=True)
    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")

    INHERITANCE = Inheritance(TAKEOVERS, key=("until", "severity", "package", "reason"), without=("cluster",))

    def __str__(self) -> str:
        return self.reason or f"until {self.until:%Y-%m-%d %H:%M}"


class ChannelKind(models.TextChoices):
    """The kinds of channel."""

    EMAIL = "email"
    WEBHOOK = "webhook"
    SLACK = "slack"
    TEAMS = "teams"
    DISCORD = "discord"
    TELEGRAM = "telegram"
    PAGERDUTY = "pagerduty"
    ALERTMANAGER = "alertmanager"


class Channel(Row):
    """A destination for messages, with filters that select its alerts. Empty filters match everything."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="channels")
    name = models.CharField(max_length=80)
    kind = models.CharField(max_length=20, choices=ChannelKind.choices)
    enabled = models.BooleanField(default=True)
    settings = models.JSONField(default=dict, blank=True)  # the settings that are not secret
    secrets_blob = SealedField()
    severities = models.JSONField(default=list, blank=True)
    clusters = models.JSONField(default=list, blank=True)
    packages = models.JSONField(default=list, blank=True)
    labels = models.JSONField(default=dict, blank=True)
    quiet_hours = models.JSONField(null=True, blank=True)  # {from, to, time_zone}
    # the member whose time zone the quiet hours follow; after they leave, the stored time zone applies
    quiet_for = models.ForeignKey(Membership, null=True, blank=True, on_delete=models.SET_NULL, related_name="+")
    failing_since = models.DateTimeField(null=True, blank=True)
    retry_at = models.DateTimeField(null=True, blank=True)  # nothing is sent before this time
    last_error = models.CharField(max_length=500, blank=True)
    last_delivered_at = models.DateTimeField(null=True, blank=True)

    secrets = Sealed("secrets_blob")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["organization", "name"], name="channel_name_once")]

    def __str__(self) -> str:
        return self.name

    @property
    def current_quiet_hours(self) -> dict[str, str] | None:
        """Return the quiet hours, in the current time zone of the member they follow."""
        hours, person = self.quiet_hours, self.quiet_for and self.quiet_for.user
        return {**hours, "time_zone": person.time_zone, "person": person.email} if hours and person else hours

    def known_secrets(self) -> dict[str, Any]:
        """Return the secrets, or an empty dict if their encryption key is lost, so that they can be entered again."""
        try:
            return dict(self.secrets or {})
        except CannotDecrypt:
            return {}


class NoticeState(models.TextChoices):
    """The delivery state of a notice."""

    WAITING = "waiting"
    DELIVERED = "delivered"
    FAILED = "failed"


class Notice(Row):
    """One message to one channel: a row of the outbox. Its id is the same on every attempt.

    Alerts may be added until the first attempt, which stores the message.
    """

    channel = models.ForeignKey(Channel, on_delete=models.CASCADE, related_name="notices")
    state = models.CharField(max_length=10, choices=NoticeState.choices, default=NoticeState.WAITING)
    message = models.JSONField(null=True, blank=True)
    attempts = models.PositiveIntegerField(default=0)
    due_at = models.DateTimeField()
    claimed_until = models.DateTimeField(null=True, blank=True)
    delivered_at = models.DateTimeField(null=True, blank=True)
    error = models.CharField(max_length=500, blank=True)

    class Meta:
        indexes = [
            models.Index(fields=["channel", "due_at"], condition=Q(state="waiting"), name="notice_waiting"),
            models.Index(fields=["channel", "delivered_at"], name="notice_delivered"),
        ]

    def __str__(self) -> str:
        return str(self.pk)


class NoticeEntry(Row):
    """The event that a notice reports for one alert."""

    notice = models.ForeignKey(Notice, on_delete=models.CASCADE, related_name="entries")
    alert = models.ForeignKey(Alert, on_delete=models.CASCADE, related_name="entries")
    event = models.CharField(max_length=10, choices=Event.choices)
    occurrence = models.PositiveIntegerField(default=1)  # the alert's occurrence when this entry was written

    class Meta:
        indexes = [models.Index(fields=["alert", "occurrence"], name="notice_entry_alert")]

    def __str__(self) -> str:
        return self.event


class Evaluation(models.Model):
    """A singleton row: when alerts were last evaluated, and since when evaluation has run without a pause."""

    evaluated_at = models.DateTimeField()
    resumed_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"{self.evaluated_at:%H:%M:%S}"
