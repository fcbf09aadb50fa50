"""Approvals and who has signed them. A feature keeps its request in its own row, which points to an approval."""

from __future__ import annotations

from django.db import models

from anywhere.accounts.models import Organization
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
