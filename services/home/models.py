"""The items that people have dismissed."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import TAKEOVERS, Inheritance
from anywhere.lib.models import Row
from services.core.models import Service

BACKUPS, ALERTS = "backups", "alerts"


class Dismissal(Row):
    """Somebody accepts that a service has no backups or no channel for its alerts, or has seen an operation fail."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="+")
    what = models.CharField(max_length=36)  # BACKUPS, ALERTS, or the id of the operation

    INHERITANCE = Inheritance(TAKEOVERS, key=("what",))

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "what"], name="dismissal_once")]

    def __str__(self) -> str:
        return self.what
