"""Errors of signing in."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, ForbiddenFault, UserFault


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
