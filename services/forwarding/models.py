"""Models of forwarded ports."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from services.core.models import Service


class PortForward(Row):
    """Traffic counters of one port-forwarding command, written to the audit trail when it ends."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="port_forwards")
    user = models.ForeignKey("accounts.User", on_delete=models.CASCADE, related_name="port_forwards")
    session = models.UUIDField()  # chosen by the command
    connections = models.PositiveIntegerField(default=0)
    sent = models.BigIntegerField(default=0)  # bytes to the service
    received = models.BigIntegerField(default=0)
    seen_at = models.DateTimeField()  # when a connection was last open

    INHERITANCE = NOT_INHERITED

    class Meta:
        app_label = "services"  # the migrations of services.core create the table
        constraints = [models.UniqueConstraint(fields=["service", "user", "session"], name="port_forward_once")]

    def __str__(self) -> str:
        return str(self.session)
