"""Serializers for signing in and for second factors."""

from __future__ import annotations

from typing import Any

from django.utils.http import url_has_allowed_host_and_scheme
from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out, ProblemOut
from anywhere.signon.factors import KINDS


class PendingLinkOut(Out):
    """An existing account that the person has to prove before a provider's sign-in counts for it."""

    email = serializers.CharField(source="user.email")
    provider = serializers.CharField()


class SignInStepsOut(Out):
    """What the sign-in page offers."""

    provider = serializers.CharField(allow_null=True, help_text="The name of the portal's identity provider.")
    requires_sso = serializers.BooleanField()
    factors = serializers.ListField(
        child=serializers.CharField(), help_text="If not empty, the sign-in needs one of them next."
    )
    linking = PendingLinkOut(allow_null=True)
    failure = ProblemOut(allow_null=True, help_text="Why the last single sign-on failed.")


class FactorProofIn(In):
    """A code of an authenticator app, a recovery code, or a passkey's `PublicKeyCredential` as JSON."""

    code = serializers.CharField(max_length=40, default="", allow_blank=True)
    passkey = serializers.DictField(default=dict)


class NextPathIn(In):
    """A request after which the browser returns to a page of the portal."""

    next = serializers.CharField(max_length=1000, default="/", help_text="The path to open afterwards.")

    def validate_next(self, path: str) -> str:
        """Return the path if it stays on the portal, else the start page."""
        return path if path.startswith("/") and url_has_allowed_host_and_scheme(path, None) else "/"


class SignOnStartIn(NextPathIn):
    """A visit to the provider of an organization, or of the portal."""

    organization = serializers.CharField(max_length=40, default="", allow_blank=True)
    purpose = serializers.ChoiceField(["sign_in", "link", "test"])


class SignOnStartOut(Out):
    """The provider's sign-in page."""

    url = serializers.CharField()


class FactorSetupIn(In):
    """The kind of factor to add."""

    kind = serializers.ChoiceField(["totp", "passkey"])


class FactorSetupOut(Out):
    """The key for an authenticator app, or WebAuthn options."""

    secret = serializers.CharField(required=False)
    qr_code = serializers.CharField(required=False, help_text="A data URL.")
    options = serializers.DictField(required=False)


class NewFactorIn(FactorProofIn):
    """A new factor, with the answer to its setup."""

    kind = serializers.ChoiceField(list(KINDS.values()))
    name = serializers.CharField(max_length=60, default="Passkey")


class NewFactorOut(Out):
    """Recovery codes, shown only once; empty if the earlier ones stay valid."""

    recovery_codes = serializers.ListField(child=serializers.CharField())


class SecondFactorOut(Out):
    """An authenticator app or a passkey."""

    number = serializers.IntegerField(source="pk")
    kind = serializers.SerializerMethodField()
    name = serializers.CharField(source="data.name", default="Authenticator app")
    created_at = serializers.DateTimeField()
    last_used_at = serializers.DateTimeField(allow_null=True)

    def get_kind(self, factor: Any) -> str:
        """Return totp or passkey."""
        return KINDS[factor.type]


class OwnProviderOut(Out):
    """An identity provider to which the person can link their account."""

    name = serializers.CharField()
    organization = serializers.CharField(allow_null=True)
    is_linked = serializers.BooleanField()


class AccountSecurityOut(Out):
    """The ways in which a person signs in."""

    has_password = serializers.BooleanField()
    factors = SecondFactorOut(many=True)
    recovery_codes_left = serializers.IntegerField()
    providers = OwnProviderOut(many=True)
