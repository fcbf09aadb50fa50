"""Third-party chart repositories and the versions that they list."""

from __future__ import annotations

import hashlib

from django.db import models
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.models import Row
from catalog.models.packages import Provider, VersionState
from catalog.models.publishing import ReleaseChannel


class RepositoryKind(models.TextChoices):
    """How a repository is read: an index.yaml over HTTP, or the tags of an OCI registry."""

    HTTP = "http"
    OCI = "oci"


class Repository(Row):
    """A repository of charts. Its packages are those of its own provider."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="repositories")
    provider = models.OneToOneField(Provider, on_delete=models.CASCADE, related_name="repository")
    name = models.SlugField(max_length=40)
    kind = models.CharField(max_length=4, choices=RepositoryKind.choices)
    url = models.CharField(max_length=500)
    mirror = models.CharField(max_length=500, blank=True)  # used instead of `url`
    is_public = models.BooleanField(default=False)  # its packages are visible to all users of the portal
    charts = models.JSONField(default=list, blank=True)  # chart names, for a registry that does not list them
    plain_http = models.BooleanField(default=False)  # for a registry without TLS
    ca = models.TextField(blank=True)  # PEM certificates, trusted in addition to the system's
    auth_host = models.CharField(max_length=255, blank=True)  # a separate token server that may receive the credentials
    credentials_blob = SealedField()  # {user, password, query}, each optional
    verification_key = models.TextField(blank=True)  # PGP or cosign; if set, charts need a valid signature
    # how the last refresh went
    due_at = models.DateTimeField(default=timezone.now)
    checked_at = models.DateTimeField(null=True, blank=True)
    refreshed_at = models.DateTimeField(null=True, blank=True)  # the last successful refresh
    failures = models.PositiveIntegerField(default=0)  # since then
    error = models.JSONField(null=True, blank=True)  # {code, title, detail}
    report = models.JSONField(default=dict, blank=True)
    validators = models.JSONField(default=dict, blank=True)  # {etag, last_modified, digest} of the index

    credentials = Sealed("credentials_blob")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["organization", "name"], name="repository_name_once")]
        indexes = [models.Index(fields=["due_at"], name="repository_due")]

    def __str__(self) -> str:
        return self.name

    @property
    def source(self) -> str:
        """Return the URL to send requests to: the mirror, if there is one."""
        return str(self.mirror or self.url).rstrip("/")

    @property
    def query(self) -> str:
        """Return the query that was given with `source`, such as the signature of an Azure SAS URL."""
        return str((self.credentials or {}).get("query", ""))

    @property
    def key_digest(self) -> str:
        """Return the digest of the verification key, "" without one."""
        key = self.verification_key.strip()
        return hashlib.sha256(key.encode()).hexdigest() if key else ""


class ListedVersion(models.Model):
    """A version as its repository lists it. A `Version` with the chart is made when somebody opens or installs it.

    A version that disappears from the repository is marked `gone`, never deleted.
    """

    id = models.BigAutoField(primary_key=True)
    repository = models.ForeignKey(Repository, on_delete=models.CASCADE, related_name="versions")
    name = models.CharField(max_length=100)
    version = models.CharField(max_length=100)
    mark = models.BinaryField(max_length=16)  # hash of its index entry, to detect changes
    refusal = models.CharField(max_length=20, blank=True)  # why it is not offered
    app_version = models.CharField(max_length=100, blank=True)
    digest = models.CharField(max_length=64, blank=True)  # of the archive; empty when the repository does not say
    url = models.CharField(max_length=2000, blank=True)
    created_at = models.DateTimeField()  # as the repository says, else when it was first seen
    deprecated = models.BooleanField(default=False)
    position = models.CharField(max_length=200, blank=True, db_collation="C")  # sorts the versions of a package
    gone = models.BooleanField(default=False)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["repository", "name", "version"], name="version_listed_once")]

    # Attributes shared with `Version`, so that one list can show both.
    state_reason = ""
    successor = ""
    security_notice = ""
    affected_since = ""

    def __str__(self) -> str:
        return f"{self.name} {self.version}"

    @property
    def state(self) -> VersionState:
        """Return the state: deprecated or listed."""
        return VersionState.DEPRECATED if self.deprecated else VersionState.LISTED

    @property
    def release_channels(self) -> models.QuerySet[ReleaseChannel]:
        """Return no channels: channels point only to fetched versions."""
        return ReleaseChannel.objects.none()
