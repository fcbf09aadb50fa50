"""Serializers for accounts, sessions and tokens."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.accounts import places
from anywhere.accounts.access import unmet_requirements
from anywhere.accounts.models import ApiToken, Invitation, Membership, Role, User
from anywhere.accounts.selectors import invitations_for, last_used
from anywhere.lib.api.clock_fields import TimeZoneField
from anywhere.lib.api.serializers import In, Out

ROLES = [role.label for role in Role]


class RoleField(serializers.ChoiceField):
    """A role, represented by its name."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(choices=ROLES, **kwargs)

    def to_representation(self, value: Any) -> str:
        """Return the role's name."""
        return value if isinstance(value, str) else Role(value).label

    def to_internal_value(self, data: Any) -> Any:
        """Return the role."""
        word = super().to_internal_value(data)
        return next(role for role in Role if role.label == word)


class MemberLimitOut(Out):
    """The place to which a person is limited."""

    environment = serializers.SerializerMethodField()
    cluster_id = serializers.UUIDField()
    namespace = serializers.CharField()

    def get_environment(self, row: Membership | Invitation) -> str | None:
        """Return `project/environment`; null if no environment has this place any more. The limit still holds."""
        return places.name_of(row.organization_id, row.place) if row.place else None


@extend_schema_field(MemberLimitOut(allow_null=True))
class LimitField(serializers.Field):
    """The limit of a membership or an invitation."""

    def __init__(self) -> None:
        super().__init__(source="*", required=False, allow_null=True, help_text="Null for the whole organization.")

    def to_representation(self, value: Membership | Invitation) -> Any:
        """Return the limit, or None."""
        return MemberLimitOut(value).data if value.place else None


class OwnOrganizationOut(Out):
    """An organization of the person, with their role."""

    slug = serializers.CharField(source="organization.slug")
    name = serializers.CharField(source="organization.name")
    role = RoleField()
    limit = LimitField()
    needs = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="What the organization requires and this session or token lacks, if anything: second_factor, sso.",
    )


class MeOut(Out):
    """The current user."""

    id = serializers.UUIDField()
    email = serializers.EmailField()
    name = serializers.CharField()
    time_zone = serializers.CharField(help_text="Empty until it is set.")
    is_staff = serializers.BooleanField()
    organizations = serializers.SerializerMethodField()
    organization = serializers.SerializerMethodField()
    invitations = serializers.SerializerMethodField()

    @extend_schema_field(OwnOrganizationOut(many=True))
    def get_organizations(self, user: User) -> Any:
        """Return the person's organizations, by name."""
        rows = user.memberships.select_related("organization").order_by("organization__name", "id")
        for row in rows:
            if unmet := unmet_requirements(user, row.organization):
                row.needs = unmet  # type: ignore[attr-defined]
        return OwnOrganizationOut(rows, many=True).data

    @extend_schema_field(serializers.CharField(allow_null=True))
    def get_organization(self, user: User) -> str | None:
        """Return the slug of the organization the person used last; null if they belong to none."""
        return last_used(user)

    def get_invitations(self, user: User) -> int:
        """Return the number of pending invitations."""
        return invitations_for(user).count()


class FeaturesOut(Out):
    """What this portal allows."""

    loopback_clusters = serializers.BooleanField()
    insecure_tls = serializers.BooleanField()
    practice = serializers.BooleanField()


class SessionOut(Out):
    """The signed-in user, the CSRF token, and the features that the portal allows."""

    user = MeOut(allow_null=True)
    csrf_token = serializers.CharField()
    features = FeaturesOut()


class SignInIn(In):
    """Email and password."""

    email = serializers.CharField(max_length=254)
    password = serializers.CharField(max_length=500, trim_whitespace=False)


class TokenIn(In):
    """A new token. It expires after 90 days by default; with `expires_in_days` null it lasts until it is deleted."""

    name = serializers.CharField(max_length=80, default="API token")
    expires_in_days = serializers.IntegerField(min_value=1, max_value=3650, default=90, allow_null=True)


class SignInTokenIn(SignInIn, TokenIn):
    """Email and password, for a new token."""

    code = serializers.CharField(
        max_length=40, required=False, allow_blank=True, help_text="Of an authenticator app, or a recovery code."
    )


class TokenOut(Out):
    """A token's metadata, without its secret value."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    prefix = serializers.CharField()
    created_at = serializers.DateTimeField()
    expires_at = serializers.DateTimeField(allow_null=True)
    last_used_at = serializers.DateTimeField(allow_null=True)


class NewTokenOut(TokenOut):
    """A new token; `token` is shown only once."""

    token = serializers.SerializerMethodField()

    def get_token(self, row: ApiToken) -> str:
        """Return the token itself."""
        return str(self.context["token"])


class AccountIn(In):
    """The account fields that a person can change."""

    name = serializers.CharField(max_length=120, allow_blank=True, required=False)
    time_zone = TimeZoneField(required=False, help_text="Such as Europe/Berlin. The person's quiet hours follow it.")


class PasswordIn(In):
    """A change of password."""

    current_password = serializers.CharField(max_length=500, trim_whitespace=False)
    new_password = serializers.CharField(max_length=500, trim_whitespace=False)
