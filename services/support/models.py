"""Support requests, which show one service to its provider for a limited time, and incidents of managed services."""

from __future__ import annotations

from datetime import datetime

from django.db import models
from django.db.models import Q

from anywhere.accounts.models import Organization
from anywhere.alerts.models import Severity
from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from catalog.models import Provider
from services.core.models import ManagementGrant, Service


class SupportRequest(Row):
    """Shows a service to the provider of its package until the request expires or the organization ends it."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="support_requests")
    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="support_requests")
    provider = models.ForeignKey(Provider, on_delete=models.CASCADE, related_name="support_requests")
    created_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    shows_logs = models.BooleanField()
    expires_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True, blank=True)

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["service"], condition=Q(ended_at=None), name="support_request_open_once")
        ]
        indexes = [models.Index(fields=["provider", "-created_at"], name="support_request_provider")]

    def __str__(self) -> str:
        return str(self.service_id)

    def is_open(self, now: datetime) -> bool:
        """Return whether the provider may look at the service."""
        return self.ended_at is None and self.expires_at > now


class SupportMessage(Row):
    """A message from one side of a support request to the other."""

    request = models.ForeignKey(SupportRequest, on_delete=models.CASCADE, related_name="messages")
    author = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    is_from_provider = models.BooleanField()
    text = models.TextField()

    def __str__(self) -> str:
        return self.text[:40]


class SupportView(Row):
    """A record of the provider viewing the service."""

    request = models.ForeignKey(SupportRequest, on_delete=models.CASCADE, related_name="views")
    viewer = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    what = models.CharField(max_length=10)  # status | logs

    def __str__(self) -> str:
        return self.what


class IncidentState(models.TextChoices):
    """`recovered` is what the portal has observed; `acknowledged` and `resolved` are what the provider has said."""

    OPEN = "open"
    ACKNOWLEDGED = "acknowledged"
    RECOVERED = "recovered"
    RESOLVED = "resolved"


class Incident(Row):
    """The alerts of managed services that have the same version and cause, and began at about the same time."""

    PREFIX = "incident:"

    provider = models.ForeignKey(Provider, on_delete=models.CASCADE, related_name="incidents")
    package = models.CharField(max_length=100)
    package_title = models.CharField(max_length=100)
    version = models.CharField(max_length=60)
    code = models.CharField(max_length=60)
    severity = models.CharField(max_length=10, choices=Severity.choices)  # the worst so far
    started_at = models.DateTimeField()  # of the first failure
    opened_at = models.DateTimeField()
    acknowledged_at = models.DateTimeField(null=True, blank=True)
    recovered_at = models.DateTimeField(null=True, blank=True)
    resolved_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        indexes = [
            models.Index(fields=["provider", "-created_at"], name="incident_provider"),
            models.Index(fields=["opened_at"], condition=Q(recovered_at=None), name="incident_failing"),
        ]

    def __str__(self) -> str:
        return f"{self.package} {self.version}"

    @property
    def alert_key(self) -> str:
        """Return the key of its alert in the provider's organization."""
        return f"{self.PREFIX}{self.pk}"

    def state_with(self, recovered_at: datetime | None) -> IncidentState:
        """Return its state, given the recovery of all its services or of one."""
        if self.resolved_at:
            return IncidentState.RESOLVED
        if recovered_at:
            return IncidentState.RECOVERED
        return IncidentState.ACKNOWLEDGED if self.acknowledged_at else IncidentState.OPEN


class IncidentAlert(Row):
    """A customer's alert as part of an incident. It ends with that alert, or with the grant."""

    incident = models.ForeignKey(Incident, on_delete=models.CASCADE, related_name="alerts")
    grant = models.ForeignKey(ManagementGrant, on_delete=models.CASCADE, related_name="incident_alerts")
    alert = models.UUIDField()  # no foreign key: alerts are deleted sooner
    severity = models.CharField(max_length=10, choices=Severity.choices)
    started_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["alert", "grant"], condition=Q(ended_at=None), name="incident_alert_once")
        ]

    def __str__(self) -> str:
        return str(self.alert)


class IncidentUpdateKind(models.TextChoices):
    """What a provider says about an incident."""

    ACKNOWLEDGED = "acknowledged"
    UPDATE = "update"
    RESOLVED = "resolved"


class IncidentUpdate(Row):
    """A provider's message to all customers of an incident."""

    incident = models.ForeignKey(Incident, on_delete=models.CASCADE, related_name="updates")
    author = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    kind = models.CharField(max_length=12, choices=IncidentUpdateKind.choices)
    text = models.TextField(blank=True)

    def __str__(self) -> str:
        return self.kind
