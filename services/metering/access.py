"""Access to the statements between a provider and a customer, from either side."""

from __future__ import annotations

from anywhere.accounts import access
from anywhere.accounts.models import Organization, User
from catalog.access import get_provider
from catalog.models import Provider
from services.metering import statements


def as_provider(user: User | None, slug: str, customer: str) -> tuple[Provider, Organization]:
    """Return the person's provider and a customer of it; any other organization is not found."""
    provider = get_provider(user, slug)
    return provider, access.found(statements.customers_of(provider).filter(slug=customer))


def as_customer(user: User | None, org: str, provider: str) -> tuple[Provider, Organization]:
    """Return a provider and the person's organization, if that is its customer."""
    organization = access.get_organization(user, org)
    return access.found(statements.providers_of(organization).filter(slug=provider)), organization
