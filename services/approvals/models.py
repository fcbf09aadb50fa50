"""Approvals and who has signed them. A feature keeps its request in its own row, which points to an approval."""

from __future__ import annotations

from django.db import models

from anywhere.accounts.models import Organization
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row


class Approval(Row):
    """The consent that a request needs. `digest` identifies its content; other content needs another approval."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="+")
    digest = models.CharField(max_length=64)

    def __str__(self) -> str:
        return self.digest


class SignOff(Row):
    """One person's consent."""

    approval = models.ForeignKey(Approval, on_delete=models.CASCADE, related_name="sign_offs")
    user = models.ForeignKey("accounts.User", on_delete=models.CASCADE, related_name="+")
    comment = models.CharField(max_length=300, blank=True)

    class Meta:
        ordering = ["created_at"]
        constraints = [models.UniqueConstraint(fields=["approval", "user"], name="sign_off_once")]

    def __str__(self) -> str:
        return str(self.user_id)


class ApprovalState(models.TextChoices):
    """What became of a request. It is `outdated` when it would no longer do what its plan says."""

    WAITING = "waiting"
    APPROVED = "approved"
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"
    OUTDATED = "outdated"
    EXPIRED = "expired"


class HeldRequest(Row):
    """A request that needs a second person: an API call, or access to the credentials of `service`."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="+")
    approval = models.OneToOneField(Approval, on_delete=models.CASCADE, related_name="+")
    requested_by = models.ForeignKey("accounts.User", on_delete=models.CASCADE, related_name="+")
    token = models.JSONField(default=dict)  # the scopes and limit of a service account's token, which may have expired
    token_id = models.UUIDField(null=True)  # revoking it withdraws the request
    service = models.ForeignKey("services.Service", null=True, on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=120)
    topic = models.CharField(max_length=64, blank=True, default="", db_default="")  # see plans.replace_earlier
    plan_blob = SealedField()  # of plans.PlannedStep; a command in it may have a password
    call_blob = SealedField()  # {method, path, query, body}, until it is decided
    state = models.CharField(max_length=10, choices=ApprovalState.choices, default=ApprovalState.WAITING)
    expires_at = models.DateTimeField()  # of the wait, then of the access
    decided_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    comment = models.CharField(max_length=300, blank=True)
    operation = models.ForeignKey("operations.Operation", null=True, on_delete=models.SET_NULL, related_name="+")

    plan = Sealed("plan_blob")
    call = Sealed("call_blob")

    INHERITANCE = NOT_INHERITED

    class Meta:
        indexes = [models.Index(fields=["state", "expires_at"])]

    def __str__(self) -> str:
        return self.name

    @property
    def page(self) -> str:
        """Return the path of its page in the browser."""
        return f"/o/{self.organization.slug}/inbox/approvals?request={self.pk}"
