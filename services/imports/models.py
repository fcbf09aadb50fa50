"""The latest import into a service."""

from __future__ import annotations

from django.db import models

from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from anywhere.operations.models import ACTIVE, Operation
from services.core.models import Service


class ImportStage(models.TextChoices):
    """How far an import has come. Its operation tells whether it is getting further."""

    NEW = "new"
    CHECKED = "checked"
    COPYING = "copying"
    COPIED = "copied"
    FINISHED = "finished"
    CANCELLED = "cancelled"


BEGUN = (ImportStage.COPYING, ImportStage.COPIED)  # the service's data is the import's, and the source may have a slot
ENDED = (ImportStage.FINISHED, ImportStage.CANCELLED)


class ServiceImport(Row):
    """An import from a running source, or from a file of `file_bytes`."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    source = models.CharField(max_length=600, blank=True)  # its address without the password
    login_blob = SealedField()  # rules.source_of; deleted at the end
    excluded_schemas = models.JSONField(default=list, blank=True)
    file_bytes = models.BigIntegerField(default=0)
    received_bytes = models.BigIntegerField(null=True, blank=True)  # set while its job waits for the file
    stage = models.CharField(max_length=10, choices=ImportStage.choices, default=ImportStage.NEW)
    findings = models.JSONField(default=list, blank=True)
    follows = models.BooleanField(default=False)
    pause_seconds = models.FloatField(null=True, blank=True)  # estimated; measured once it is finished
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    lag_bytes = models.BigIntegerField(null=True, blank=True)
    measured_at = models.DateTimeField(null=True, blank=True)
    problem = models.CharField(max_length=600, blank=True)  # why it does not follow
    failing_since = models.DateTimeField(null=True, blank=True)

    login = Sealed("login_blob")

    INHERITANCE = NOT_INHERITED

    def __str__(self) -> str:
        return str(self.service_id)

    @property
    def is_busy(self) -> bool:
        """Return whether one of its operations is under way."""
        return self.operation is not None and self.operation.state in ACTIVE
