"""Serializers for the sign-in settings of organizations and of the portal."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.accounts.api.serializers import RoleField
from anywhere.lib.api.serializers import In, Out, PartialIn
from anywhere.lib.encryption import version_of
from anywhere.signon.adapters import url_problem
from anywhere.signon.models import IdentityProvider

MAX_MAPPINGS, MAX_DOMAINS = 500, 50
DOMAIN = r"^[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$"


class IdentityProviderIn(In):
    """An OpenID Connect provider; omitted fields keep their values."""

    name = serializers.CharField(max_length=60)
    issuer = serializers.CharField(max_length=300, help_text="It cannot change once people are linked to it.")
    client_id = serializers.CharField(max_length=300)
    client_secret = serializers.CharField(max_length=2000, required=False, allow_blank=True)
    scopes = serializers.CharField(
        max_length=300, required=False, allow_blank=True, help_text="Empty: profile, email and offline_access."
    )
    groups_claim = serializers.CharField(max_length=200, required=False)
    allowed_domains = serializers.ListField(
        child=serializers.RegexField(DOMAIN, max_length=253, error_messages={"invalid": "Write it as example.com."}),
        required=False,
        max_length=MAX_DOMAINS,
        help_text="Only people of these domains can sign in; for Google, of these Workspace domains. Empty: all.",
    )
    max_age_days = serializers.IntegerField(
        min_value=1,
        max_value=365,
        required=False,
        help_text="How long access lasts without the provider's confirmation.",
    )

    def validate_allowed_domains(self, domains: list[str]) -> list[str]:
        """Return the domains in lowercase, each once."""
        return sorted({domain.lower() for domain in domains})

    def validate_issuer(self, url: str) -> str:
        """Return the issuer, also for the URL of its discovery document."""
        if problem := url_problem(url):
            raise serializers.ValidationError(problem)
        if "?" in url or "#" in url:
            raise serializers.ValidationError("An issuer URL has no query or fragment.")
        return url.partition("/.well-known/")[0].rstrip("/")


class GroupMappingIn(In):
    """The role of a group in an organization; the group `*` is everybody at the provider."""

    group = serializers.CharField(max_length=300)
    organization = serializers.CharField(max_length=40)
    role = RoleField()


class SignOnChangeIn(PartialIn):
    """What organizations and the portal can both change."""

    provider = IdentityProviderIn(required=False, allow_null=True, help_text="Null removes it.")
    mappings = serializers.ListField(child=GroupMappingIn(), required=False, max_length=MAX_MAPPINGS)
    requires_sso = serializers.BooleanField(required=False)


class OrganizationSignOnIn(SignOnChangeIn):
    """A change of an organization's sign-in settings."""

    requires_second_factor = serializers.BooleanField(required=False)


class PortalSignOnIn(SignOnChangeIn):
    """A change of the portal's sign-in settings."""

    break_glass = serializers.CharField(
        max_length=254, required=False, help_text="The address of the administrator whose password keeps working."
    )


class SignInRecoveryIn(PartialIn):
    """Who is locked out."""

    email = serializers.CharField(max_length=254, required=False)
    organization = serializers.CharField(max_length=40, required=False)


class IdentityProviderOut(Out):
    """An OpenID Connect provider, without its secret."""

    name = serializers.CharField()
    issuer = serializers.CharField()
    client_id = serializers.CharField()
    scopes = serializers.CharField()
    groups_claim = serializers.CharField()
    allowed_domains = serializers.ListField(child=serializers.CharField())
    max_age_days = serializers.IntegerField()
    secrets_version = serializers.SerializerMethodField()
    check_problem = serializers.CharField(help_text="Why the last check for removed people failed, if it did.")

    def get_secrets_version(self, provider: IdentityProvider) -> str:
        """Return a digest that changes with the client secret."""
        return version_of(provider.client_secret_blob)


class MappedRoleOut(Out):
    """A role in an organization."""

    organization = serializers.CharField()
    role = RoleField()


class GroupMappingOut(MappedRoleOut):
    """The role of a group in an organization."""

    group = serializers.CharField()


class SignOnTestOut(Out):
    """The claims of a test sign-in, and the roles that the current mappings give them."""

    at = serializers.DateTimeField()
    email = serializers.CharField()
    claims = serializers.DictField()
    groups = serializers.ListField(child=serializers.CharField())
    roles = MappedRoleOut(many=True)
    warnings = serializers.ListField(child=serializers.CharField())


class SignOnSettingsOut(Out):
    """How people sign in to an organization or to the portal."""

    redirect_uri = serializers.CharField(help_text="To enter at the provider.")
    provider = IdentityProviderOut(allow_null=True)
    mappings = GroupMappingOut(many=True)
    requires_sso = serializers.BooleanField()
    requires_second_factor = serializers.BooleanField()
    break_glass = serializers.CharField(allow_null=True)
    has_signed_on = serializers.BooleanField(help_text="Whether this session or token went through the provider.")
    people_not_linked = serializers.IntegerField()
    people_without_factor = serializers.IntegerField()
    last_test = SignOnTestOut(allow_null=True)
