"""Serializers for organizations and their members, invitations and audit trail."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.accounts.actions import SLUG
from anywhere.accounts.api.serializers import LimitField, RoleField
from anywhere.accounts.models import DIRECT, ConsoleUsers, Invitation, MailState, Membership, Organization, Role
from anywhere.lib.api.serializers import In, Out, PartialIn


class OrganizationOut(Out):
    """An organization, with the current user's role."""

    id = serializers.UUIDField()
    slug = serializers.CharField()
    name = serializers.CharField()
    role = serializers.SerializerMethodField()
    consoles = serializers.ChoiceField(choices=ConsoleUsers.choices)
    needs_second_person = serializers.BooleanField(help_text="Whether an approval must come from another member.")
    created_at = serializers.DateTimeField()

    def get_role(self, organization: Organization) -> str:
        """Return the current user's role."""
        return Role(organization.role).label  # type: ignore[attr-defined]


class OrganizationIn(In):
    """A new organization."""

    name = serializers.CharField(max_length=80)
    slug = serializers.RegexField(
        f"^{SLUG}$", max_length=40, required=False,
        error_messages={"invalid": "Use at most 40 lowercase letters, digits and dashes."},
    )  # fmt: skip


class ChangeOrganizationIn(PartialIn):
    """A new name, who may open consoles of services, or whether an approval takes two people."""

    name = serializers.CharField(max_length=80, required=False)
    consoles = serializers.ChoiceField(choices=ConsoleUsers.choices, required=False)
    needs_second_person = serializers.BooleanField(required=False)


class RoleSourceOut(Out):
    """A reason for a role."""

    via = serializers.CharField(help_text="`direct`, `team` or `sso`.")
    team = serializers.CharField(default="", help_text="The name of the team.")
    role = RoleField()


class MemberOut(Out):
    """A member of an organization, or an invited person who has not answered yet."""

    id = serializers.UUIDField()
    email = serializers.SerializerMethodField()
    name = serializers.SerializerMethodField()
    role = RoleField()
    limit = LimitField()
    state = serializers.SerializerMethodField()
    joined_at = serializers.SerializerMethodField()
    link = serializers.SerializerMethodField()
    mail_state = serializers.ChoiceField(choices=MailState.choices, default=MailState.NONE.value)
    is_disabled = serializers.SerializerMethodField()
    is_suspended = serializers.BooleanField(
        default=False, help_text="Whether the member has no access until they sign in with single sign-on again."
    )
    sources = serializers.SerializerMethodField()

    def get_is_disabled(self, row: Membership | Invitation) -> bool:
        """Return whether an administrator has disabled the member's account."""
        return isinstance(row, Membership) and not row.user.is_active

    @extend_schema_field(RoleSourceOut(many=True))
    def get_sources(self, row: Membership | Invitation) -> Any:
        """Return the roles that the person was given; `role` is the highest."""
        if isinstance(row, Invitation):
            return RoleSourceOut([{"via": DIRECT, "role": row.role}], many=True).data
        given = [{"via": source.partition(":")[0], "role": role} for source, role in sorted(row.granted.items())]
        given += [{"via": "team", "team": team.name, "role": team.role} for team in sorted(row.teams.all(), key=str)]
        return RoleSourceOut(given, many=True).data

    @extend_schema_field(serializers.EmailField())
    def get_email(self, row: Membership | Invitation) -> str:
        """Return the person's address."""
        return row.email if isinstance(row, Invitation) else row.user.email

    def get_name(self, row: Membership | Invitation) -> str:
        """Return the member's name; empty until an invited person accepts."""
        return "" if isinstance(row, Invitation) else row.user.name

    @extend_schema_field(serializers.ChoiceField(choices=["member", "invited"]))
    def get_state(self, row: Membership | Invitation) -> str:
        """Return whether the person is a member or only invited."""
        return "invited" if isinstance(row, Invitation) else "member"

    @extend_schema_field(serializers.DateTimeField(allow_null=True))
    def get_joined_at(self, row: Membership | Invitation) -> Any:
        """Return when the person joined; null while they are only invited."""
        return None if isinstance(row, Invitation) else serializers.DateTimeField().to_representation(row.created_at)

    @extend_schema_field(serializers.URLField(allow_null=True))
    def get_link(self, row: Membership | Invitation) -> str | None:
        """Return the one-time link when it is created, later the page of invitations; null for a member.

        With sign-up limits the one-time link is only mailed, and this is empty.
        """
        return self.context.get("link", invitations_page()) if isinstance(row, Invitation) else None


def invitations_page() -> str:
    """Return the URL of the page where a signed-in person answers their invitations."""
    return f"{settings.PUBLIC_URL.rstrip('/')}/invitations"


class OrganizationNameOut(Out):
    """An organization as others may see it."""

    slug = serializers.CharField()
    name = serializers.CharField()


class InvitationOut(Out):
    """A pending invitation. Only the account with this e-mail address can answer it."""

    id = serializers.UUIDField()
    organization = OrganizationNameOut()
    email = serializers.EmailField()
    role = RoleField()
    limit = LimitField()
    invited_by = serializers.SerializerMethodField()
    invited_at = serializers.DateTimeField(source="created_at")
    link_expires_at = serializers.SerializerMethodField()
    mail_state = serializers.ChoiceField(choices=MailState.choices)
    mail_error = serializers.CharField(help_text="Why the mail failed.")
    link = serializers.SerializerMethodField()

    @extend_schema_field(serializers.DateTimeField(allow_null=True))
    def get_link_expires_at(self, row: Invitation) -> Any:
        """Return when the invitation stops working; null if it has no link, or its inviter is no longer an owner."""
        expiry = row.link_expires_at if getattr(row, "has_inviter", True) else None
        return expiry and serializers.DateTimeField().to_representation(expiry)

    @extend_schema_field(serializers.EmailField(allow_null=True))
    def get_invited_by(self, row: Invitation) -> str | None:
        """Return the inviter's e-mail address; null if their account was deleted."""
        return row.invited_by.email if row.invited_by else None

    @extend_schema_field(serializers.URLField())
    def get_link(self, row: Invitation) -> str:
        """Return the page where an account with a confirmed address answers; this is not the one-time link."""
        return invitations_page()


ENVIRONMENT_HELP = "Limit the person to this environment, as `project/environment`; null for the whole organization."


class MemberIn(In):
    """A person to invite. Administrators of the portal can pass `password` to create an account for a new person."""

    email = serializers.EmailField(max_length=254)
    role = RoleField()
    environment = serializers.CharField(max_length=61, required=False, allow_null=True, help_text=ENVIRONMENT_HELP)
    name = serializers.CharField(max_length=120, required=False, allow_blank=True)
    password = serializers.CharField(max_length=500, required=False, trim_whitespace=False)


class RoleIn(PartialIn):
    """A new role, a new limit, or both."""

    role = RoleField(required=False)
    environment = serializers.CharField(max_length=61, required=False, allow_null=True, help_text=ENVIRONMENT_HELP)


class AuditActorOut(Out):
    """The person who performed the action."""

    email = serializers.EmailField()


class AuditSubjectOut(Out):
    """The object of the action."""

    type = serializers.CharField(source="subject_type")
    id = serializers.UUIDField(source="subject_id", allow_null=True)
    name = serializers.CharField(source="subject_name")


class AuditOut(Out):
    """An entry of the audit trail: who did what to which object, and when."""

    id = serializers.UUIDField()
    at = serializers.DateTimeField(source="created_at")
    actor = AuditActorOut(allow_null=True)
    action = serializers.CharField()
    subject = AuditSubjectOut(source="*")
    detail = serializers.DictField()
