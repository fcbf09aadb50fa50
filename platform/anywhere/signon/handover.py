"""A password reset may give an account with an unconfirmed address to somebody else: the owner of that address."""

from __future__ import annotations

from typing import Any

from django.dispatch import receiver

from anywhere.accounts import memberships
from anywhere.accounts.models import User
from anywhere.accounts.password_reset import account_claimed, unconfirmed_account_reset
from anywhere.signon import factors, identities, selectors
from anywhere.signon.models import NEEDS_PASSWORD


@receiver(unconfirmed_account_reset)
def close_other_ways_in(user: User, **_: Any) -> None:
    """Leave nothing that opens the account without its new password."""
    for identity in user.identities.all():
        if selectors.opens_account(identity):
            identities.end(identity, "password reset")
            identity.delete()
    for factor in selectors.factors_of(user):
        factor.data[NEEDS_PASSWORD] = True
        factor.save(update_fields=["data"])


@receiver(account_claimed)
def remove_factors_and_identities(user: User, **_: Any) -> None:
    """Remove what the account's creator has added, with the roles that it guarded: a mailbox is only one factor."""
    has_factors, linked = selectors.factors_of(user).exists(), list(user.identities.all())
    for identity in linked:
        identities.end(identity, "password reset")
        identity.delete()
    if has_factors:
        factors.reset(user, None)
    if has_factors or linked:
        memberships.remove_everywhere(user)
