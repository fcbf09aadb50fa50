"""Who may go through a provider, and for what."""

from __future__ import annotations

from django.http import HttpRequest

from anywhere.accounts import access, sessions
from anywhere.accounts.models import User
from anywhere.signon import errors, selectors, sign_in
from anywhere.signon.models import IdentityProvider


def get_provider(slug: str | None) -> IdentityProvider:
    """Return the provider of an organization or of the portal; an unknown organization looks like one without."""
    provider = selectors.provider_of(slug)
    if provider is None:
        raise errors.SignOnNotSetUp("Check the short name of the organization, or sign in with a password.")
    return provider


def manages(user: User, provider: IdentityProvider) -> bool:
    """Return whether the person may change the provider's settings, as they are signed in now."""
    return access.may(user, provider.organization, "own") if provider.organization else user.is_staff


def get_person(request: HttpRequest, provider: IdentityProvider, purpose: str) -> User:
    """Return the person of the session if they may "link" their account to the provider, or "test" it."""
    user = sessions.user_of(request)
    if user is None:
        raise errors.SignInAgain("This needs a browser that is signed in.")
    if purpose == "link":
        if not selectors.live_identities().filter(provider=provider, user=user).exists():
            sign_in.check_recent(request, user)
    elif provider.organization:
        access.get_organization(user, provider.organization.slug, to="own")
    else:
        access.check_administrator(user)
    return user
