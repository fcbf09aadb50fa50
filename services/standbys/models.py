"""Which service follows which, and how far behind it was last seen."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from anywhere.operations.models import ACTIVE, Operation
from services.core.models import Service


class Stage(models.TextChoices):
    """From `promoting` on the standby may take writes, so its source stays stopped until a person has released it."""

    FOLLOWING = "following"
    PROMOTING = "promoting"
    PROMOTED = "promoted"
    RELEASED = "released"


TAKEN_OVER = (Stage.PROMOTING, Stage.PROMOTED)


class Standby(Row):
    """A service that follows another, or did so until its promotion."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    source = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="+")
    stage = models.CharField(max_length=10, choices=Stage.choices, default=Stage.FOLLOWING)
    is_source_fenced = models.BooleanField(default=False)  # set before a fence is put up, cleared after it is lifted
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    measured_at = models.DateTimeField(null=True, blank=True)
    complete_until = models.DateTimeField(null=True, blank=True)  # it has all that was committed up to this time
    problem = models.CharField(max_length=600, blank=True)  # why the last measurement gave no lag
    behind_since = models.DateTimeField(null=True, blank=True)

    INHERITANCE = NOT_INHERITED

    def __str__(self) -> str:
        return str(self.service_id)

    @property
    def is_busy(self) -> bool:
        """Return whether it is being promoted, or its source reopened."""
        return self.operation is not None and self.operation.state in ACTIVE

    @property
    def lag_seconds(self) -> int | None:
        """Return how far it was behind at the last measurement; None when that is not known."""
        if self.stage != Stage.FOLLOWING or self.problem or not (self.measured_at and self.complete_until):
            return None
        return max(0, round((self.measured_at - self.complete_until).total_seconds()))
