"""Serializers for service accounts, CI jobs and device sign-ins."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.accounts.actions import SLUG
from anywhere.accounts.api.serializers import NewTokenOut, TokenOut
from anywhere.accounts.models import TokenScope
from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressRefused
from anywhere.lib.api.serializers import DNS_LABEL, In, Out

DAY = 24 * 60


class TrustedJobIn(In):
    """A CI job that may sign in without a stored secret."""

    issuer = serializers.URLField(max_length=200, default="https://token.actions.githubusercontent.com")
    repository_id = serializers.RegexField(
        r"^[0-9]{1,40}$", help_text="The number of the repository (GitHub) or project (GitLab), not its name."
    )
    workflow = serializers.RegexField(
        r"^[\w./-]{1,200}$", help_text="The file, such as .github/workflows/release.yml or .gitlab-ci.yml."
    )
    environment = serializers.CharField(required=False, allow_blank=True, default="", max_length=100)

    def validate_issuer(self, value: str) -> str:
        """Return the issuer; reject a host that the portal may not connect to."""
        try:
            outgoing.policy().check_host(outgoing.parse(value).host)
        except AddressRefused as refused:
            raise serializers.ValidationError(outgoing.reason(refused)) from None
        return value.rstrip("/")


class RunTokenIn(In):
    """The OIDC token of a CI run, issued with the portal's URL as its audience."""

    token = serializers.CharField(max_length=8000)


class ServiceAccountIn(In):
    """A new service account."""

    name = serializers.RegexField(
        f"^{SLUG}$", error_messages={"invalid": "Use up to 40 lowercase letters, digits and inner hyphens."}
    )


class TokenRightsIn(In):
    """What a token may do, and where."""

    scopes = serializers.ListField(child=serializers.ChoiceField(TokenScope.values), min_length=1, max_length=10)
    cluster = serializers.UUIDField(required=False, allow_null=True, help_text="Limit it to this cluster.")
    namespace = serializers.RegexField(
        f"^{DNS_LABEL}$",
        required=False,
        help_text="Limit it to this namespace.",
        error_messages={"invalid": "Use up to 63 lowercase letters, digits and inner hyphens."},
    )

    def validate_scopes(self, scopes: list[str]) -> list[str]:
        """Return each scope once, weakest first."""
        return [scope for scope in TokenScope.values if scope in scopes]


class TokenRightsOut(Out):
    """What a token may do, and where."""

    scopes = serializers.ListField(child=serializers.ChoiceField(TokenScope.values))
    cluster = serializers.UUIDField(source="cluster_id", allow_null=True)
    namespace = serializers.CharField()


class ScopedTokenIn(TokenRightsIn):
    """A new token of a service account. It expires after 90 days by default, and after a year at the latest."""

    name = serializers.CharField(max_length=80)
    expires_in_minutes = serializers.IntegerField(min_value=1, max_value=366 * DAY, default=90 * DAY)


class ScopedTokenOut(TokenOut, TokenRightsOut):
    """A token of a service account, without its secret value."""


class NewScopedTokenOut(NewTokenOut, TokenRightsOut):
    """A new token of a service account; `token` is shown only once."""


class ServiceAccountJobIn(TrustedJobIn, TokenRightsIn):
    """A CI job whose runs get tokens with these rights for 15 minutes."""

    branch = serializers.CharField(
        max_length=200, default="main", allow_blank=True, help_text="Empty for any branch, tag or pull request."
    )


class ServiceAccountJobOut(TokenRightsOut):
    """A CI job that acts as a service account."""

    id = serializers.UUIDField()
    issuer = serializers.CharField()
    repository_id = serializers.CharField()
    workflow = serializers.CharField()
    branch = serializers.CharField()
    environment = serializers.CharField()
    last_used_at = serializers.DateTimeField(allow_null=True)


class ServiceAccountOut(Out):
    """A service account with its tokens and CI jobs."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    email = serializers.CharField(source="user.email", help_text="Names it in operations and the audit trail.")
    created_at = serializers.DateTimeField()
    tokens = ScopedTokenOut(many=True, source="user.stored_tokens")
    jobs = ServiceAccountJobOut(many=True)


class JobSignInIn(RunTokenIn):
    """The OIDC token of a CI run, and the service account to act as."""

    service_account = serializers.RegexField(
        f"^{SLUG}/{SLUG}$", error_messages={"invalid": "Name the service account as ORGANIZATION/NAME."}
    )


class DeviceLoginIn(In):
    """The name of the program that wants to sign in; its token gets this name."""

    name = serializers.CharField(max_length=80)


class DeviceLoginOut(Out):
    """Show `user_code` and the URL to the person, and ask for the token with `device_code` every `interval` seconds."""

    device_code = serializers.CharField()
    user_code = serializers.CharField()
    verification_uri = serializers.CharField()
    expires_in = serializers.IntegerField()
    interval = serializers.IntegerField()


class DeviceCodeIn(In):
    """The secret of a sign-in."""

    device_code = serializers.CharField(max_length=100)


class DeviceReviewIn(In):
    """The code that the program shows. Without `approve`, the sign-in is only looked up."""

    code = serializers.CharField(max_length=40)
    approve = serializers.BooleanField(required=False)


class DeviceReviewOut(Out):
    """A program that asks to sign in. It chose `name` itself; `address` is where its request came from."""

    code = serializers.CharField()
    name = serializers.CharField()
    address = serializers.CharField()
    created_at = serializers.DateTimeField()
