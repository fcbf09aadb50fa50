"""Serializers for operations."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import Out
from anywhere.operations import turns
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.rules.steps import is_applied


class SubjectOut(Out):
    """What an operation works on."""

    type = serializers.ChoiceField(
        choices=[
            "service",
            "cluster",
            "stack",
            "environment",
            "volume",
            "repository",
            "backups",
            "copies",
            "standby",
            "import",
            "access",
            "share",
            "move",
            "runs",
            "model",
            "set",
            "sample",
            "verify",
            "storage",
            "upkeep",
            "none",
        ]
    )
    id = serializers.UUIDField(allow_null=True)
    name = serializers.CharField()


class StepOut(Out):
    """One named step."""

    name = serializers.CharField()
    title = serializers.CharField()
    state = serializers.ChoiceField(choices=["pending", "running", "done", "failed", "skipped", "cancelled"])
    started_at = serializers.DateTimeField(allow_null=True)
    finished_at = serializers.DateTimeField(allow_null=True)
    detail = serializers.CharField(allow_blank=True)
    manifest = serializers.CharField(
        default="", allow_blank=True, help_text="What an administrator of the cluster applies for the step to continue."
    )
    operation = serializers.UUIDField(allow_null=True, help_text="The operation that runs the step.")


class WorkloadRowOut(Out):
    """The progress of one workload."""

    kind = serializers.CharField()
    name = serializers.CharField()
    ready = serializers.IntegerField()
    desired = serializers.IntegerField()
    state = serializers.CharField()
    detail = serializers.CharField(allow_blank=True)


class CauseOut(Out):
    """The object at fault and the message that the cluster reported."""

    kind = serializers.CharField()
    name = serializers.CharField()
    reason = serializers.CharField()
    message = serializers.CharField()
    log_tail = serializers.ListField(child=serializers.CharField())


class WayOut(Out):
    """A suggested action.

    `revision` is the target of a rollback; `manifest` is a manifest for an administrator to apply to the cluster.
    """

    action = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()
    revision = serializers.IntegerField(required=False)
    manifest = serializers.CharField(required=False)


class OperationErrorOut(Out):
    """Why an operation ended without doing what was asked."""

    code = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()
    whose = serializers.ChoiceField(choices=["yours", "cluster", "package", "ours"])
    cause = CauseOut(allow_null=True)
    kept = serializers.CharField(allow_blank=True)
    next = WayOut(many=True)
    fields = serializers.DictField(required=False)  # type: ignore[assignment]


class FieldChangeOut(Out):
    """One field that a request changes; `to_default` means an override was removed and the plan or chart applies."""

    what = serializers.ChoiceField(choices=["version", "plan", "value"])
    path = serializers.CharField(allow_blank=True, help_text="The path of a changed value, such as auth.username.")
    before = serializers.JSONField(allow_null=True)
    after = serializers.JSONField(allow_null=True)
    to_default = serializers.BooleanField()


class OperationOut(Out):
    """An operation, in progress or finished."""

    id = serializers.UUIDField()
    kind = serializers.CharField()
    summary = serializers.CharField()
    generation = serializers.IntegerField(
        help_text="The generation of the subject that it applies; 0 if there is none."
    )
    changes = FieldChangeOut(many=True, allow_null=True)
    state = serializers.ChoiceField(choices=State.choices)
    subject = serializers.SerializerMethodField()
    organization = serializers.CharField(source="organization.slug")
    requested_by = serializers.SerializerMethodField()
    created_at = serializers.DateTimeField()
    started_at = serializers.DateTimeField(allow_null=True)
    finished_at = serializers.DateTimeField(allow_null=True)
    deadline_at = serializers.DateTimeField(allow_null=True)
    attempt = serializers.IntegerField(source="current_attempt")
    parent = serializers.UUIDField(source="parent_id", allow_null=True)  # type: ignore[assignment]
    superseded_by = serializers.UUIDField(allow_null=True, help_text="The newer request that superseded it.")
    applied = serializers.SerializerMethodField()
    steps = StepOut(many=True)
    workloads = WorkloadRowOut(many=True)
    error = OperationErrorOut(allow_null=True)
    result = serializers.JSONField(allow_null=True)
    usual_seconds = serializers.SerializerMethodField()
    can_cancel = serializers.SerializerMethodField()
    queue_position = serializers.SerializerMethodField(
        help_text="The place of a queued operation among those that wait for a worker, from 1; only in "
        "`operations_show` and `operations_list`. Organizations take turns, so it can rise. Null while another "
        "operation on its subject runs, and for kinds with their own queue, such as checks."
    )

    @extend_schema_field(SubjectOut)
    def get_subject(self, operation: Operation) -> dict[str, Any]:
        """Return the subject."""
        return {"type": operation.subject_type, "id": operation.subject_id, "name": operation.subject_name}

    @extend_schema_field(serializers.EmailField(allow_null=True))
    def get_requested_by(self, operation: Operation) -> str | None:
        """Return the requester's e-mail address."""
        return operation.requested_by.email if operation.requested_by else None

    @extend_schema_field(serializers.IntegerField(allow_null=True))
    def get_usual_seconds(self, operation: Operation) -> int | None:
        """Return how long such an operation usually takes; only in the detail view."""
        return self.context.get("usual_seconds")

    def get_queue_position(self, operation: Operation) -> int | None:
        """Return its place if the view shows places; the queue is read once for a whole page."""
        is_shown = operation.state == State.QUEUED and self.context.get("with_position")
        return self._positions.get(str(operation.pk)) if is_shown else None

    @cached_property
    def _positions(self) -> dict[str, int]:
        return turns.positions()

    def get_applied(self, operation: Operation) -> bool:
        """Return whether the requested change has been applied, whether or not the result works."""
        return is_applied(operation.steps)

    def get_can_cancel(self, operation: Operation) -> bool:
        """Return whether the operation can still be stopped."""
        return operation.state in ACTIVE and operation.cancel_requested_at is None


class ReasonOut(Out):
    """Why an operation ended without doing what was asked, in short."""

    code = serializers.CharField()
    title = serializers.CharField()


class OperationLineOut(Out):
    """An operation in a list: a subset of its fields, with the same names and meanings."""

    id = serializers.UUIDField()
    kind = serializers.CharField()
    summary = serializers.CharField()
    state = serializers.ChoiceField(choices=State.choices)
    subject = serializers.SerializerMethodField()
    requested_by = serializers.EmailField(source="requested_by.email", default=None, allow_null=True)
    created_at = serializers.DateTimeField()
    started_at = serializers.DateTimeField(allow_null=True)
    finished_at = serializers.DateTimeField(allow_null=True)
    parent = serializers.UUIDField(source="parent_id", allow_null=True)  # type: ignore[assignment]
    error = serializers.SerializerMethodField()

    @extend_schema_field(SubjectOut)
    def get_subject(self, operation: Operation) -> dict[str, Any]:
        """Return the subject."""
        return {"type": operation.subject_type, "id": operation.subject_id, "name": operation.subject_name}

    @extend_schema_field(ReasonOut(allow_null=True))
    def get_error(self, operation: Operation) -> dict[str, Any] | None:
        """Return the code and the title of its error."""
        error = operation.error
        return {name: str(error.get(name) or "") for name in ("code", "title")} if error else None


class OperationEventOut(Out):
    """One event of an operation."""

    seq = serializers.IntegerField()
    at = serializers.DateTimeField(source="created_at")
    event = serializers.CharField()
    step = serializers.CharField()
    level = serializers.CharField()
    message = serializers.CharField()
    data = serializers.JSONField()  # type: ignore[assignment]


class OperationMessageOut(Out):
    """One message of the event stream; `data` is the JSON of an OperationEvent."""

    id = serializers.CharField(required=False)
    event = serializers.CharField(required=False)
    data = serializers.CharField(required=False)  # type: ignore[assignment]


class OperationStoryOut(Out):
    """The events of an operation after a sequence number."""

    results = OperationEventOut(many=True)
