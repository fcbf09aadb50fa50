"""Serializers for signing up, and for its settings."""

from __future__ import annotations

import re

from rest_framework import serializers

from anywhere.accounts.api.link_views import LinkSecretIn
from anywhere.lib.api.serializers import In, Out, PartialIn
from anywhere.signon.api.serializers import NextPathIn
from anywhere.signon.api.settings_serializers import DOMAIN, MAX_DOMAINS
from anywhere.signon.models import SignUpMode

# No quotes, `%`, `!` or encoded words, by which a mail server may deliver to another domain than the one written.
PLAIN_ADDRESS = re.compile(r"[\w.+'-]+@([\w-]+\.)+[\w-]+", re.ASCII)


class NewAddressIn(In):
    """The address of a new account."""

    email = serializers.EmailField(max_length=254)

    def validate_email(self, email: str) -> str:
        """Return the address in lowercase. The domain of service accounts is refused."""
        if not PLAIN_ADDRESS.fullmatch(email) or email.lower().endswith(".invalid"):
            raise serializers.ValidationError("Enter a plain address, such as ada@example.com.")
        return email.lower()


class SignUpIn(NewAddressIn, NextPathIn):
    """The address that gets a sign-up link."""


class CompleteSignUpIn(LinkSecretIn):
    """A sign-up link, with the new account and the name of its organization."""

    name = serializers.CharField(max_length=120, default="", allow_blank=True)
    organization = serializers.CharField(max_length=80)
    password = serializers.CharField(max_length=500, trim_whitespace=False)


class VisitorOptionsOut(Out):
    """What somebody without an account can do."""

    is_open = serializers.BooleanField(help_text="Whether people can sign up now.")
    is_catalog_public = serializers.BooleanField()


class SignUpLinkOut(Out):
    """Whom a sign-up link is for."""

    email = serializers.EmailField()
    next = serializers.CharField(help_text="The path to open afterwards.")
    expires_at = serializers.DateTimeField()


class SignUpInvitationOut(Out):
    """A new invitation. Its link cannot be retrieved again."""

    link = serializers.URLField()
    expires_at = serializers.DateTimeField()


class SignUpLimitOut(Out):
    """A limit for people who signed up by themselves."""

    what = serializers.CharField()
    most = serializers.IntegerField()


class SignUpSettingsOut(Out):
    """Who may sign up, and what prevents it."""

    admits = serializers.ChoiceField(SignUpMode.choices, source="chosen.admits")
    domains = serializers.ListField(child=serializers.CharField(), source="chosen.domains")
    is_catalog_public = serializers.BooleanField(source="chosen.is_catalog_public")
    obstacles = serializers.ListField(child=serializers.CharField(), help_text="What prevents sign-up, if anything.")
    limits = SignUpLimitOut(many=True)
    invitations = SignUpLinkOut(many=True)


class SignUpSettingsIn(PartialIn):
    """Changes of the sign-up settings."""

    admits = serializers.ChoiceField(SignUpMode.choices, required=False)
    domains = serializers.ListField(
        child=serializers.RegexField(DOMAIN, max_length=253, error_messages={"invalid": "Write it as example.com."}),
        required=False,
        max_length=MAX_DOMAINS,
        help_text="The mail domains that `domains` allows, without their subdomains.",
    )
    is_catalog_public = serializers.BooleanField(required=False)

    def validate_domains(self, domains: list[str]) -> list[str]:
        """Return the domains in lowercase, each once."""
        return sorted({domain.lower() for domain in domains})
