"""Support requests: a customer shows one service to its provider for a limited time, and sees each access."""

from __future__ import annotations

from datetime import datetime

from django.db import models
from django.db.models import Q

from anywhere.accounts.models import Organization
from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from catalog.models import Provider
from services.core.models import Service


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
