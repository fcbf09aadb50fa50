"""Operations: the record of long-running work. Celery messages carry only their ids."""

from __future__ import annotations

from django.conf import settings
from django.db import models
from django.db.models import Q

from anywhere.accounts.models import Organization
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.models import Row


class State(models.TextChoices):
    """The states of an operation and the transitions between them.

        queued ──take──▶ running ──succeed──▶ succeeded
          │  ▲             │  │ ──fail─────▶ failed
          │  └──requeue────┤  └──lost──▶ verifying ──confirm──▶ running
          │                └──ask──▶ cancelling ──stop──▶ cancelled | superseded
          └──ask──▶ cancelled | superseded

    A lost worker leaves the outcome unknown: the next worker starts in `verifying` and reads the actual state.
    """

    QUEUED = "queued"
    RUNNING = "running"
    VERIFYING = "verifying"
    CANCELLING = "cancelling"
    SUCCEEDED = "succeeded"
    FAILED = "failed"
    CANCELLED = "cancelled"
    SUPERSEDED = "superseded"


LEASED = (State.RUNNING, State.VERIFYING, State.CANCELLING)  # a worker holds it
ACTIVE = (State.QUEUED, *LEASED)
FINAL = (State.SUCCEEDED, State.FAILED, State.CANCELLED, State.SUPERSEDED)
READ_ONLY_KINDS = ("preflight", "plan", "fetch", "upgrade_check")


class Operation(Row):
    """Long-running work on one subject (a service, a cluster, or none for the kinds in READ_ONLY_KINDS).

    `epoch` is the fencing token: it is incremented each time a worker acquires the lease, and every later write is
    conditional on it. A subject has at most one running and one queued operation; a newer request supersedes older
    ones.
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="operations")
    kind = models.CharField(max_length=30)
    # The request in words; never a secret. During a portal upgrade, the previous version leaves it empty.
    summary = models.CharField(max_length=200, blank=True, default="", db_default="")
    # How the request changes the subject's desired state: [{what, path, before, after, to_default}]; never a secret.
    changes = models.JSONField(null=True, blank=True)
    state = models.CharField(max_length=12, choices=State.choices, default=State.QUEUED)
    subject_type = models.CharField(max_length=12, default="none")
    subject_id = models.UUIDField(null=True, blank=True)
    subject_name = models.CharField(max_length=120, blank=True)
    requested_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    policy = models.UUIDField(null=True, blank=True)  # the policy that requested it; any person's request supersedes it
    generation = models.PositiveIntegerField(default=0)
    steps = models.JSONField(default=list)
    workloads = models.JSONField(default=list)
    error = models.JSONField(null=True, blank=True)
    result = models.JSONField(null=True, blank=True)
    memory = models.JSONField(default=dict)
    input_blob = SealedField()
    attempt = models.PositiveIntegerField(default=0)
    epoch = models.PositiveBigIntegerField(default=0)
    lease_owner = models.CharField(max_length=120, blank=True)
    lease_expires_at = models.DateTimeField(null=True, blank=True)
    next_attempt_at = models.DateTimeField(null=True, blank=True)
    superseded_by = models.UUIDField(null=True, blank=True)
    parent = models.ForeignKey("self", null=True, blank=True, on_delete=models.SET_NULL, related_name="children")
    cancel_requested_at = models.DateTimeField(null=True, blank=True)
    started_at = models.DateTimeField(null=True, blank=True)
    finished_at = models.DateTimeField(null=True, blank=True)
    deadline_at = models.DateTimeField(null=True, blank=True)

    input = Sealed("input_blob")

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["subject_type", "subject_id"],
                condition=Q(state__in=[s.value for s in LEASED]) & ~Q(subject_type="none"),
                name="operation_one_running_a_subject",
            ),
            models.UniqueConstraint(
                fields=["subject_type", "subject_id"],
                condition=Q(state="queued") & ~Q(subject_type="none"),
                name="operation_one_queued_a_subject",
            ),
        ]
        indexes = [
            models.Index(fields=["organization", "-created_at"]),
            models.Index(fields=["subject_type", "subject_id", "-created_at"]),
            models.Index(fields=["state", "lease_expires_at"]),
        ]

    def __str__(self) -> str:
        return f"{self.kind} {self.subject_name}".strip()

    @property
    def current_attempt(self) -> int:
        """Return the number of its attempt; `attempt` is one less during a suspension."""
        return self.attempt + (self.state == State.RUNNING and self.epoch > 0 and not self.lease_owner)


class OperationEvent(Row):
    """One event of an operation, in order of `seq`; redacted before it is written."""

    operation = models.ForeignKey(Operation, on_delete=models.CASCADE, related_name="events")
    seq = models.PositiveIntegerField()
    event = models.CharField(max_length=20, default="log")
    step = models.CharField(max_length=40, blank=True)
    level = models.CharField(max_length=10, default="info")
    message = models.TextField(blank=True)
    data = models.JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["operation", "seq"], name="operation_event_seq_once")]
        ordering = ["seq"]

    def __str__(self) -> str:
        return f"{self.seq} {self.event}"


class RowChange(models.Model):
    """A change of a row that lists show: written by database triggers or `changes.announce`, kept a few minutes.

    `transaction` gives the order. Rows are only added, so that no two transactions ever wait for each other here.
    """

    organization = models.UUIDField()
    kind = models.CharField(max_length=12)  # one of changes.KINDS, or the subject type of an operation
    subject = models.UUIDField()
    transaction = models.BigIntegerField()
    at = models.DateTimeField()

    class Meta:
        indexes = [models.Index(fields=["transaction"]), models.Index(fields=["at"])]

    def __str__(self) -> str:
        return f"{self.kind} {self.subject}"


class DueTask(models.Model):
    """Periodic work on one subject that waits for a thread; see backlog.py."""

    id = models.BigAutoField(primary_key=True)
    task = models.CharField(max_length=80)
    subject = models.UUIDField()
    organization = models.UUIDField()
    cluster = models.UUIDField()  # what the task may wait for; the subject, if that is no cluster
    due_at = models.DateTimeField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["task", "subject"], name="due_task_once")]

    def __str__(self) -> str:
        return f"{self.task} {self.subject}"


class ProcessHeartbeat(models.Model):
    """The last heartbeat of a portal process, by the database's clock.

    During a portal upgrade, the previous version writes only the first three fields.
    """

    name = models.CharField(max_length=120, primary_key=True)
    kind = models.CharField(max_length=20)
    seen_at = models.DateTimeField()
    version = models.CharField(max_length=40, blank=True, default="", db_default="")
    streams = models.PositiveIntegerField(default=0, db_default=0)  # event streams that are open

    class Meta:
        db_table = "operations_beacon"  # the launcher and the previous version use this name

    def __str__(self) -> str:
        return self.name
