"""Models of open consoles."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from services.core.models import Service


class OpenConsole(Row):
    """An open console session. The row is deleted when it closes; the audit trail keeps the record."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="open_consoles")
    user = models.ForeignKey("accounts.User", on_delete=models.CASCADE, related_name="open_consoles")
    name = models.CharField(max_length=40)
    pod = models.CharField(max_length=253)
    container = models.CharField(max_length=63)
    seen_at = models.DateTimeField()  # the last heartbeat of the process that serves it

    INHERITANCE = NOT_INHERITED

    class Meta:
        app_label = "services"  # the migrations of services.core create the table

    def __str__(self) -> str:
        return f"{self.name} in {self.pod}"
