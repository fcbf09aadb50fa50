"""Serializers for administrators of the portal: people, organizations and the mail server."""

from __future__ import annotations

from email.utils import getaddresses
from typing import Any

from django.core.validators import validate_email
from rest_framework import serializers

from anywhere.accounts.api.serializers import OwnOrganizationOut
from anywhere.accounts.models import MailSecurity
from anywhere.lib.api.serializers import In, Out, PartialIn

ASCII: dict[str, Any] = {"regex": "^[ -~]*$", "error_messages": {"invalid": "Use only ASCII characters."}}


class AllowanceHolderOut(Out):
    """A person or an organization, to which sign-up limits may apply."""

    has_sign_up_limits = serializers.SerializerMethodField()

    def get_has_sign_up_limits(self, holder: Any) -> bool:
        """Return whether the limits for people who signed up by themselves apply."""
        return holder.allowance_id is not None


class PortalPersonOut(AllowanceHolderOut):
    """A person's account."""

    id = serializers.UUIDField()
    email = serializers.EmailField()
    name = serializers.CharField()
    is_active = serializers.BooleanField()
    is_administrator = serializers.BooleanField(source="is_staff")
    is_address_confirmed = serializers.BooleanField(help_text="False if only an organization has verified the address.")
    last_signed_in_at = serializers.DateTimeField(source="last_login", allow_null=True)
    organizations = OwnOrganizationOut(source="memberships", many=True)


class ChangePersonIn(PartialIn):
    """Changes of an account. Disabling it revokes its tokens and ends its sessions; its roles stay."""

    is_active = serializers.BooleanField(required=False)
    is_administrator = serializers.BooleanField(source="is_staff", required=False)
    is_address_confirmed = serializers.BooleanField(required=False)


class ResetLinkOut(Out):
    """A one-time link with which a person chooses a new password."""

    link = serializers.URLField()
    expires_at = serializers.DateTimeField()


class PortalOrganizationOut(AllowanceHolderOut):
    """An organization, without its contents."""

    slug = serializers.CharField()
    name = serializers.CharField()
    created_at = serializers.DateTimeField()
    member_count = serializers.IntegerField()
    owners = serializers.SerializerMethodField()

    def get_owners(self, organization: Any) -> list[str]:
        """Return the addresses of the owners who are not disabled."""
        return [membership.user.email for membership in organization.owners]


class AppointOwnerIn(In):
    """The address of an existing account."""

    email = serializers.CharField(max_length=254)


class MailServerOut(Out):
    """A mail server, without its password."""

    host = serializers.CharField()
    port = serializers.IntegerField()
    security = serializers.ChoiceField(choices=MailSecurity.choices)
    username = serializers.CharField()
    sender = serializers.CharField()


class PortalMailOut(Out):
    """How the portal sends mail."""

    server = MailServerOut(allow_null=True)
    is_from_environment = serializers.BooleanField(help_text="If true, only ANYWHERE_EMAIL_URL changes the server.")
    secrets_version = serializers.CharField(help_text="Changes when the stored password does.")


class MailServerIn(In):
    """A mail server. The password may be omitted if only the sender changes."""

    host = serializers.RegexField(
        "^([A-Za-z0-9._-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)$",
        max_length=253,
        error_messages={"invalid": "Enter only a host name, such as smtp.example.org."},
    )
    port = serializers.IntegerField(min_value=1, max_value=65535)
    security = serializers.ChoiceField(choices=MailSecurity.choices)
    username = serializers.RegexField(**ASCII, max_length=254, allow_blank=True, default="")
    password = serializers.RegexField(**ASCII, max_length=1000, allow_blank=True, required=False, trim_whitespace=False)
    sender = serializers.CharField(max_length=254, help_text="Such as `Anywhere <anywhere@example.org>`.")

    def validate_sender(self, sender: str) -> str:
        """Return the sender if it is one address, with or without a name."""
        addresses = getaddresses([sender])
        if len(addresses) != 1 or not sender.isprintable():
            raise serializers.ValidationError("Enter one address, such as Anywhere <anywhere@example.org>.")
        validate_email(addresses[0][1])
        return sender


class MailTestIn(In):
    """Who gets the test mail; by default the current user."""

    to = serializers.EmailField(max_length=254, required=False)
