"""The run history of jobs, which outlives the Jobs and pods in the cluster."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from services.core.models import Service
from services.runs import rules


class JobRun(Row):
    """One run with all its retries. `name` and `uid` are those of its Job; a requested run has none at first."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="+")
    number = models.PositiveIntegerField()
    name = models.CharField(max_length=63, blank=True)
    uid = models.CharField(max_length=64, blank=True)
    command = models.CharField(max_length=63, blank=True, default="", db_default="")  # an app's scheduled command
    trigger = models.CharField(max_length=10)
    reason = models.CharField(max_length=200, blank=True)
    requested_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    state = models.CharField(max_length=10, default=rules.PENDING)
    message = models.TextField(blank=True)
    started_at = models.DateTimeField()
    finished_at = models.DateTimeField(null=True, blank=True)
    log = models.JSONField(default=list)  # of rules.RunLine, with secrets masked
    is_log_cut = models.BooleanField(default=False)
    is_log_final = models.BooleanField(default=False)

    INHERITANCE = NOT_INHERITED

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "number"], name="run_number_once")]

    def __str__(self) -> str:
        return f"run {self.number}"
