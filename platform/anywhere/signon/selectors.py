"""Queries on providers, identities and second factors."""

from __future__ import annotations

from collections.abc import Collection

from allauth.mfa.models import Authenticator
from django.db.models import QuerySet

from anywhere.accounts.models import Organization, User
from anywhere.signon import rules
from anywhere.signon.models import IdentityProvider, LinkedIdentity


def provider_of(slug: str | None) -> IdentityProvider | None:
    """Return the provider of an organization, or without a slug that of the portal."""
    providers = IdentityProvider.objects.filter(is_active=True).select_related("organization")
    return (providers.filter(organization__slug=slug) if slug else providers.filter(organization=None)).first()


def required_provider() -> IdentityProvider | None:
    """Return the portal's provider if people may sign in only through it."""
    provider = provider_of(None)
    return provider if provider and provider.is_required else None


def live_identities() -> QuerySet[LinkedIdentity]:
    """Return the identities that give access."""
    return LinkedIdentity.objects.filter(ended_at=None, provider__is_active=True).select_related("provider", "user")


def roles_for(provider: IdentityProvider, groups: Collection[str]) -> dict[Organization, int]:
    """Return the roles that the provider's mappings give these groups."""
    mappings = provider.mappings.select_related("organization")
    return rules.roles_of(groups, ((row.group, row.organization, row.role) for row in mappings))


def admits_the_public(provider: IdentityProvider) -> bool:
    """Return whether the provider's settings give a role to anybody who opens an account at its issuer."""
    groups = provider.mappings.values_list("group", flat=True)
    return provider.is_active and rules.admits_the_public(provider.issuer, provider.allowed_domains, groups)


def opens_account(identity: LinkedIdentity) -> bool:
    """Return whether the identity alone signs its person in.

    Any owner can run a provider that claims to be anybody. So an organization's provider opens only the accounts that
    it created, and only while they have no other way to sign in.
    """
    if identity.provider.organization_id is None:
        return True
    user = identity.user
    if not identity.has_created_account or user.is_staff or user.has_usable_password():
        return False
    return not user.identities.filter(provider__organization=None).exists()


def factors_of(user: User) -> QuerySet[Authenticator]:
    """Return the person's authenticator app and passkeys."""
    return Authenticator.objects.filter(user=user).exclude(type=Authenticator.Type.RECOVERY_CODES).order_by("pk")
