"""Asks a provider whether its people still exist, and which groups they are in."""

from __future__ import annotations

import time
from datetime import timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from anywhere.signon import identities, rules, selectors
from anywhere.signon.errors import GrantRefused, SignOnFailed
from anywhere.signon.models import IdentityProvider, LinkedIdentity
from anywhere.signon.oidc import RelyingParty
from anywhere.signon.rules import ProviderAnswer

BATCH_SECONDS = 10
SUSPENSION = timedelta(days=30)


def due() -> QuerySet[LinkedIdentity]:
    """Return the identities whose last check is too long ago."""
    since = timezone.now() - timedelta(seconds=settings.SSO_CHECK_SECONDS)
    return selectors.live_identities().filter(checked_at__lte=since)


def check_due(provider: IdentityProvider) -> None:
    """Check the provider's due identities, oldest first, for a few seconds; the next sweep goes on."""
    party, deadline = RelyingParty(None, provider), time.monotonic() + BATCH_SECONDS
    for identity in due().filter(provider=provider).order_by("checked_at"):
        if time.monotonic() > deadline:
            return
        unclaimed = LinkedIdentity.objects.filter(pk=identity.pk, checked_at=identity.checked_at)
        if unclaimed.update(checked_at=timezone.now()):  # a refresh token may work only once
            _check(party, identity)


def end_suspensions() -> None:
    """End the identities whose people have not signed in again in time."""
    overdue = LinkedIdentity.objects.filter(is_suspended=True, ended_at__lte=timezone.now() - SUSPENSION)
    for pk, organization in overdue.values_list("pk", "provider__organization")[:100]:
        with transaction.atomic():
            identities.lock(organization)
            if identity := overdue.filter(pk=pk).first():
                identities.end(identity, "no sign-in")


def _check(party: RelyingParty, identity: LinkedIdentity) -> None:
    answer, is_refused = None, False
    try:
        answer = _ask(party, identity)
    except GrantRefused:
        is_refused = True
    except SignOnFailed as error:
        IdentityProvider.objects.filter(pk=identity.provider_id).update(check_problem=error.detail)
    with transaction.atomic():
        identities.lock(identity.provider.organization_id)
        current = _unchanged(identity).first()
        if current and answer and not _is_admitted(current, answer):
            identities.suspend(current, "domain")
        elif current and answer:
            identities.confirm(current, answer)
            IdentityProvider.objects.filter(pk=identity.provider_id).exclude(check_problem="").update(check_problem="")
        elif current and (is_refused or current.is_stale):
            identities.suspend(current, "refused" if is_refused else "expired")


def _is_admitted(identity: LinkedIdentity, answer: ProviderAnswer) -> bool:
    return rules.is_admitted(identities.current_domain(identity, answer), identity.provider.allowed_domains)


def _ask(party: RelyingParty, identity: LinkedIdentity) -> ProviderAnswer | None:
    """Return the provider's answer; None without a valid refresh token, since an expiry is not a removal."""
    expiry = identity.refresh_expires_at
    if not identity.refresh_token or (expiry and expiry < timezone.now() + timedelta(seconds=30)):
        return None

    def keep(rotated: str) -> None:
        identity.refresh_token = rotated
        _unchanged(identity).update(refresh_token_blob=identity.refresh_token_blob)

    answer = party.refresh(identity.refresh_token, keep)
    if answer.subject != identity.subject:
        raise SignOnFailed("The provider answered about another person.")
    return answer


def _unchanged(identity: LinkedIdentity) -> QuerySet[LinkedIdentity]:
    """Return the identity's row, unless a sign-in has brought newer facts."""
    return selectors.live_identities().filter(pk=identity.pk, confirmed_at=identity.confirmed_at)
