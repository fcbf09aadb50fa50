"""Identity providers, people's identities at them, and the secrets of second factors."""

from __future__ import annotations

from datetime import timedelta

from django.db import models
from django.utils import timezone

from anywhere.accounts.models import Organization, Role, User
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.models import Row

NEEDS_PASSWORD = "needs_password"  # in a passkey's data: it cannot sign in alone until it has been the second step


class IdentityProvider(Row):
    """The OpenID Connect provider of an organization or, without one, of the portal.

    A removed provider keeps its row, so that adding its issuer again gives people their accounts back.
    """

    organization = models.ForeignKey(Organization, null=True, on_delete=models.CASCADE, related_name="+")
    is_active = models.BooleanField(default=True)
    name = models.CharField(max_length=60)
    issuer = models.CharField(max_length=300)
    client_id = models.CharField(max_length=300)
    client_secret_blob = SealedField()
    scopes = models.CharField(max_length=300, blank=True)
    groups_claim = models.CharField(max_length=200, default="groups")
    allowed_domains = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))  # empty: all
    max_age_days = models.PositiveSmallIntegerField(default=7)
    # These two are the portal's; an organization has `required_proofs`.
    is_required = models.BooleanField(default=False)
    break_glass = models.ForeignKey(User, null=True, on_delete=models.SET_NULL, related_name="+")
    last_test = models.JSONField(null=True)
    check_problem = models.TextField(blank=True)

    client_secret = Sealed("client_secret_blob")

    def __str__(self) -> str:
        return self.name

    @property
    def proof(self) -> str:
        """Return the proof of a sign-in here, which also names the provider as a source of roles."""
        return f"sso:{self.pk}"


class GroupMapping(Row):
    """The role that a provider's group has in an organization."""

    provider = models.ForeignKey(IdentityProvider, on_delete=models.CASCADE, related_name="mappings")
    group = models.CharField(max_length=300)
    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="+")
    role = models.PositiveSmallIntegerField(choices=Role.choices)

    class Meta:
        ordering = ["group", "organization__slug", "role"]

    def __str__(self) -> str:
        return self.group


class LinkedIdentity(Row):
    """A person at a provider, identified by the subject and never by an email address."""

    provider = models.ForeignKey(IdentityProvider, on_delete=models.CASCADE, related_name="identities")
    subject = models.CharField(max_length=255)
    user = models.ForeignKey(User, on_delete=models.CASCADE, related_name="identities")
    has_created_account = models.BooleanField(default=False)
    groups = models.JSONField(default=list)
    domain = models.CharField(max_length=254, blank=True, default="", db_default="")  # see rules.domain_of
    refresh_token_blob = SealedField()
    refresh_expires_at = models.DateTimeField(null=True)
    confirmed_at = models.DateTimeField(default=timezone.now)
    checked_at = models.DateTimeField(default=timezone.now)
    ended_at = models.DateTimeField(null=True)  # since when it gives no access
    is_suspended = models.BooleanField(default=False, db_default=False)  # a sign-in brings tokens and teams back

    refresh_token = Sealed("refresh_token_blob")

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["provider", "subject"], name="identity_subject_once"),
            models.UniqueConstraint(fields=["provider", "user"], name="identity_user_once"),
        ]

    def __str__(self) -> str:
        return self.subject

    @property
    def is_stale(self) -> bool:
        """Return whether the provider has not confirmed the person for longer than it may."""
        return self.confirmed_at < timezone.now() - timedelta(days=self.provider.max_age_days)


class FactorSecret(Row):
    """A TOTP key or the seed of recovery codes. allauth stores only this row's id, so key rotation covers it."""

    authenticator = models.OneToOneField("mfa.Authenticator", null=True, on_delete=models.CASCADE, related_name="+")
    value_blob = SealedField()

    value = Sealed("value_blob")

    def __str__(self) -> str:
        return str(self.pk)


class SignUpMode(models.TextChoices):
    """Who may sign up."""

    OFF = "off"
    OPEN = "open"
    DOMAINS = "domains"


class SignUpSettings(Row):
    """What an administrator allows people without an account. There is at most one row."""

    admits = models.CharField(max_length=10, choices=SignUpMode.choices, default=SignUpMode.OFF)
    domains = models.JSONField(default=list)
    is_catalog_public = models.BooleanField(default=False)

    def __str__(self) -> str:
        return self.admits


class SignUpLink(Row):
    """A request to sign up, or an administrator's invitation to do so. Its links are stored as digests."""

    email = models.EmailField(db_index=True)
    mailbox = models.EmailField()  # the address without its aliases, for the rate limit
    network = models.CharField(max_length=64, blank=True)  # that the request came from
    next = models.CharField(max_length=1000, default="/")
    invited_by = models.ForeignKey(User, null=True, on_delete=models.CASCADE, related_name="+")
    shown_digest = models.CharField(max_length=64, blank=True, db_index=True)
    mailed_digest = models.CharField(max_length=64, blank=True, db_index=True)
    expires_at = models.DateTimeField()

    def __str__(self) -> str:
        return self.email
