"""Serializers for chart repositories."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out, PartialIn
from anywhere.lib.encryption import version_of
from catalog import references
from catalog.models import Repository, RepositoryKind
from catalog.repositories import signatures

STATES = ["new", "ok", "kept", "failing"]
MAX_URL = 4000  # with its query
PATTERN = r"^[a-z0-9]([a-z0-9-]*[a-z0-9])?$"


class _SettingsIn(In):
    mirror = serializers.CharField(
        required=False, allow_blank=True, max_length=MAX_URL, help_text="Used instead of the address."
    )
    charts = serializers.ListField(
        child=serializers.RegexField(r"^[a-z0-9][a-z0-9._/-]*$", max_length=200),
        required=False,
        max_length=500,
        help_text="Chart names, for a registry that does not list its charts.",
    )
    user = serializers.CharField(required=False, allow_blank=True, max_length=200)
    password = serializers.CharField(
        required=False, allow_blank=True, max_length=8000, help_text="A password or token; never shown again."
    )
    ca = serializers.CharField(
        required=False, allow_blank=True, max_length=100_000, help_text="Additional trusted CA certificates, in PEM."
    )
    plain_http = serializers.BooleanField(required=False, help_text="For a registry without TLS.")
    auth_host = serializers.CharField(
        required=False,
        allow_blank=True,
        max_length=255,
        help_text="The registry's authentication host, which also gets user and password.",
    )
    verification_key = serializers.CharField(
        required=False,
        allow_blank=True,
        max_length=100_000,
        help_text="A PGP or cosign public key. If set, only charts signed with this key are installed.",
    )
    everybody = serializers.BooleanField(
        source="is_public",
        required=False,
        help_text="Everybody on this portal finds its packages; administrators set this.",
    )


class RepositoryIn(_SettingsIn):
    """A repository to be added."""

    name = serializers.RegexField(PATTERN, max_length=40)
    url = serializers.CharField(
        max_length=MAX_URL,
        help_text="https://example.org/charts or oci://example.org/charts. A query is kept secret, like a password.",
    )


class RepositoryChangeIn(_SettingsIn, PartialIn):
    """Changes to a repository; omitted fields are unchanged."""

    url = serializers.CharField(required=False, max_length=MAX_URL)


class RefreshIn(In):
    """Options for refreshing a repository."""

    accept_removals = serializers.BooleanField(
        default=False, help_text="Accept the list even if more than half of the packages are gone."
    )


class FetchIn(In):
    """A version that a repository lists."""

    package = serializers.RegexField(references.PATTERN)
    version = serializers.CharField(max_length=100)


class RefusedVersionOut(Out):
    """A version that the repository lists and the portal does not offer."""

    package = serializers.CharField()
    version = serializers.CharField()
    detail = serializers.CharField()


class RepositoryReportOut(Out):
    """The result of the last successful refresh."""

    packages = serializers.IntegerField(default=0, read_only=True)
    versions = serializers.IntegerField(default=0, read_only=True)
    added = serializers.IntegerField(default=0, read_only=True, help_text="Versions that were new.")
    changed = serializers.IntegerField(default=0, read_only=True, help_text="Versions whose archive has changed.")
    gone = serializers.IntegerField(
        default=0, read_only=True, help_text="Versions that the repository does not have any more."
    )
    libraries = serializers.IntegerField(default=0, read_only=True, help_text="Library charts, which are not shown.")
    refused = serializers.IntegerField(default=0, read_only=True)
    refusals = RefusedVersionOut(many=True, default=(), read_only=True)
    kept = serializers.CharField(
        default="", read_only=True, allow_blank=True, help_text="Why the previous list was kept."
    )


class RepositoryErrorOut(Out):
    """Why the last refresh failed."""

    code = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()


class RepositoryOut(Out):
    """A repository of charts, and how its last refresh went."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    organization = serializers.CharField(source="organization.slug")
    provider = serializers.CharField(source="provider.slug")
    kind = serializers.ChoiceField(choices=RepositoryKind.choices)
    url = serializers.CharField()
    mirror = serializers.CharField(allow_blank=True)
    charts = serializers.ListField(child=serializers.CharField())
    everybody = serializers.BooleanField(source="is_public")
    signed_in = serializers.SerializerMethodField()
    own_ca = serializers.SerializerMethodField()
    secrets_version = serializers.SerializerMethodField()
    plain_http = serializers.BooleanField()
    auth_host = serializers.CharField(allow_blank=True)
    checks = serializers.SerializerMethodField()
    state = serializers.SerializerMethodField()
    checked_at = serializers.DateTimeField(allow_null=True)
    refreshed_at = serializers.DateTimeField(allow_null=True)
    next_at = serializers.DateTimeField(source="due_at")
    error = RepositoryErrorOut(allow_null=True)
    report = RepositoryReportOut()

    def get_signed_in(self, row: Repository) -> bool:
        """Return whether the repository is accessed with a password or a signed query."""
        return row.credentials_blob is not None

    def get_own_ca(self, row: Repository) -> bool:
        """Return whether the repository has a custom certificate authority."""
        return bool(row.ca)

    def get_secrets_version(self, row: Repository) -> str:
        """Return a fingerprint of the hidden fields: user, password, certificate authority and key."""
        return version_of(row.credentials_blob, row.ca, row.verification_key)

    @extend_schema_field(serializers.ChoiceField(choices=["", "provenance", "cosign"]))
    def get_checks(self, row: Repository) -> str:
        """Return the kind of signature that its charts need."""
        if not row.verification_key:
            return ""
        return "provenance" if signatures.is_pgp(row.verification_key) else "cosign"

    @extend_schema_field(serializers.ChoiceField(choices=STATES))
    def get_state(self, row: Repository) -> str:
        """Return the refresh state; `kept` means the previous list was kept because too many packages vanished."""
        if row.error:
            return "failing"
        if row.refreshed_at is None:
            return "new"
        return "kept" if row.report.get("kept") else "ok"


class SuggestionOut(Out):
    """A well-known repository."""

    name = serializers.CharField()
    title = serializers.CharField()
    url = serializers.CharField()
    summary = serializers.CharField()
    charts = serializers.ListField(child=serializers.CharField())
