"""Errors of signing in."""

from __future__ import annotations

from anywhere.accounts.errors import LinkNotValid
from anywhere.lib.api.faults import InvalidRequest, RateLimited
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault, UserFault


class SecondFactorNeeded(UserFault):
    """The password is correct, and the account has a second factor."""

    code = "auth.second_factor_needed"
    http_status = 401
    title = "This account needs a second factor"


class WrongFactor(UserFault):
    """The code is incorrect or used, or the passkey is not one of the account."""

    code = "auth.wrong_factor"
    title = "The code or passkey was not accepted"


def wrong_code() -> WrongFactor:
    """Return the error for an incorrect code."""
    return WrongFactor("Each code works once. Check it and the clock of your device, then retry.")


def wrong_passkey() -> WrongFactor:
    """Return the error for a passkey's response that fails verification."""
    return WrongFactor("Retry with a passkey that you added to your account.")


class SignInAgain(ForbiddenFault):
    """This needs a recent sign-in in a browser; a token cannot do it."""

    code = "auth.sign_in_again"
    title = "Sign in again"


class PasswordsOff(ForbiddenFault):
    """The portal allows signing in only through its identity provider."""

    code = "auth.only_sso"
    title = "Use single sign-on"


class FactorConflict(ConflictFault):
    """A second factor cannot be added or removed in the account's current state."""

    code = "account.factor_conflict"
    title = "The second factors cannot be changed"


class SignOnNotSetUp(ConflictFault):
    """The organization or the portal has no identity provider."""

    code = "sso.not_set_up"
    title = "Single sign-on is not set up"


class SignOnFailed(ConflictFault):
    """The identity provider cannot be reached, or its response cannot be used."""

    code = "sso.failed"
    title = "Single sign-on failed"


class GrantRefused(SignOnFailed):
    """The identity provider no longer accepts a person's sign-in."""

    code = "sso.grant_refused"


class SignOnRefused(ForbiddenFault):
    """The identity provider knows the person, but that gives them no access."""

    code = "sso.refused"
    title = "You cannot sign in with this account"


class WouldLockOut(ConflictFault):
    """The change would leave its author, or the administrators, without a way to sign in."""

    code = "sso.would_lock_out"
    title = "This would lock you out"


def own_domain_missing(provider: str, domain: str) -> WouldLockOut:
    """Return the error for allowed domains without that of their author, which may not be known yet."""
    if domain:
        return WouldLockOut(f"Your own account is in {domain}. Allow that domain too.")
    return WouldLockOut(f"The domain of your own account is not known. Sign in through {provider} again, then retry.")


PUBLIC = "Without allowed domains, the group * is everybody with a Google account. Set the provider's allowed domains."


def open_to_the_public(field: str) -> UserFault:
    """Return the error for settings that would give a role to every account of a public issuer."""
    return UserFault.of_field(field, PUBLIC)


class SignUpClosed(ForbiddenFault):
    """Sign-up is off, or the portal's settings suspend it."""

    code = "sign_up.closed"
    title = "This portal is not open for sign-up"


def sign_up_closed() -> SignUpClosed:
    """Return the error for a visitor, who is not told about the portal's settings."""
    return SignUpClosed("Ask an administrator of the portal for an invitation.")


class SignUpNotPossible(ConflictFault):
    """The portal's state does not allow sign-up."""

    code = "sign_up.not_possible"
    title = "Sign-up is not possible now"


SSO_IS_REQUIRED = "The portal requires single sign-on, so new accounts come from its identity provider."


def sign_up_not_queued() -> SignUpNotPossible:
    """Return the error for a mail that no worker will get."""
    return SignUpNotPossible("The portal cannot send mail at the moment. Retry in a few minutes.")


def domain_not_admitted() -> InvalidRequest:
    """Return the error for an address outside the allowed domains."""
    return InvalidRequest.of_field("email", "Addresses of this domain cannot sign up here. Use your work address.")


def domains_needed() -> InvalidRequest:
    """Return the error for sign-up by domains without any."""
    return InvalidRequest.of_field("domains", "Enter at least one domain, such as example.com.")


def has_account() -> InvalidRequest:
    """Return the error for an administrator who invites an existing account."""
    return InvalidRequest.of_field("email", "This address has an account, which can create an organization itself.")


def not_invited() -> NotFoundFault:
    """Return the error for withdrawing an invitation that does not exist."""
    return NotFoundFault("This address has no pending invitation.")


def too_many_sign_ups(wait: int) -> RateLimited:
    """Return the error with the seconds until the next request."""
    return RateLimited(f"Too many sign-up links were requested. Retry in {wait // 60 + 1} min.", retry_after=wait)


def sign_up_link_not_valid() -> LinkNotValid:
    """Return the error for a sign-up link."""
    return LinkNotValid("It is incomplete, was used or revoked, or has expired. Sign in, or ask for a new link.")
