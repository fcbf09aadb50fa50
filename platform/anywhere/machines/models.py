"""Service accounts, the CI jobs that may act as them, and sign-ins of the command line."""

from __future__ import annotations

from typing import Any

from django.db import models
from django.db.models.signals import post_delete
from django.dispatch import receiver

from anywhere.accounts.models import ApiToken, Organization, TokenRights, User
from anywhere.lib.models import Row


class ServiceAccount(Row):
    """A program's identity in one organization. Its user is a member; the scopes of each token narrow that."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="service_accounts")
    user = models.OneToOneField(User, on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=40)

    def __str__(self) -> str:
        return self.name


@receiver(post_delete, sender=ServiceAccount)
def _retire_user(instance: ServiceAccount, **_: Any) -> None:
    """End the access of a deleted account. Its user stays, so that the audit trail still says who acted."""
    user = instance.user
    user.api_tokens.all().delete()
    user.memberships.all().delete()
    User.objects.filter(pk=user.pk).update(is_active=False, email=user.email.replace("@", f"+{user.pk.hex[:8]}@"))


class ServiceAccountJob(TokenRights):
    """A CI job whose runs get short-lived tokens with these rights. An empty branch or environment matches any."""

    account = models.ForeignKey(ServiceAccount, on_delete=models.CASCADE, related_name="jobs")
    issuer = models.CharField(max_length=200)
    repository_id = models.CharField(max_length=40)
    workflow = models.CharField(max_length=200)
    branch = models.CharField(max_length=200, blank=True)
    environment = models.CharField(max_length=100, blank=True)
    tokens = models.ManyToManyField(ApiToken, related_name="jobs")
    last_used_at = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return self.workflow


class DeviceLogin(Row):
    """A run of `anywhere login` that waits for a person to approve it, which creates its token."""

    digest = models.CharField(max_length=64, unique=True)  # of the secret that only the waiting program has
    code = models.CharField(max_length=9, unique=True)  # that the person compares or types
    name = models.CharField(max_length=80)
    address = models.CharField(max_length=60, db_index=True)
    token = models.OneToOneField(ApiToken, null=True, on_delete=models.CASCADE, related_name="+")
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return self.name
