"""Errors of accounts: the code and title of each, and below it the functions that word its details."""

from __future__ import annotations

from anywhere.lib.api.faults import TooManyRequests
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault, UserFault


def not_found() -> NotFoundFault:
    """Return the error of a row that does not exist or belongs to others: both look the same."""
    return NotFoundFault("There is nothing at this address, or it is not yours.")


def role_too_low(needed: str, role: str) -> ForbiddenFault:
    """Return the error of a person whose role in the organization is lower than the needed ones."""
    return ForbiddenFault(f"Only {needed} of the organization can do this. You are a {role}.")


def administrators_only() -> ForbiddenFault:
    """Return the error of a person who does not administer the portal."""
    return ForbiddenFault("Only an administrator of the portal can do this.")


def invalid_slug() -> UserFault:
    """Return the error of an organization's short name with other characters."""
    return UserFault.of_field("slug", "Use at most 40 lowercase letters, digits and dashes.")


class InvalidCredentials(UserFault):
    """The email or the password is incorrect; the answer never says which."""

    code = "auth.invalid_credentials"
    http_status = 401
    title = "Incorrect email or password"


def invalid_credentials() -> InvalidCredentials:
    """Return the error of a sign-in, the same for a wrong address and a wrong password."""
    return InvalidCredentials("Check both and retry.")


class TooManyAttempts(TooManyRequests):
    """Too many failed attempts to sign in."""

    code = "auth.too_many_attempts"
    title = "Too many attempts to sign in"


def too_many_attempts(wait: int) -> TooManyAttempts:
    """Return the error with the seconds until the next attempt."""
    return TooManyAttempts(f"Wait {wait} s, then retry.", retry_after=wait)


class WrongPassword(UserFault):
    """The current password is incorrect."""

    code = "account.wrong_password"
    title = "The current password is incorrect"


def wrong_password() -> WrongPassword:
    """Return the error of a change that needs the current password."""
    return WrongPassword.of_field("current_password", "Check the current password and retry.")


class WeakPassword(UserFault):
    """The new password does not follow the rules."""

    code = "account.weak_password"
    title = "The new password is too weak"


class TooManyTokens(ConflictFault):
    """The person has as many tokens as one may have."""

    code = "token.too_many"
    title = "There are too many tokens"


def too_many_tokens(most: int) -> TooManyTokens:
    """Return the error of one token more than a person may have."""
    return TooManyTokens(f"A person has at most {most} tokens. Delete some first.")


class SlugTaken(ConflictFault):
    """Another organization has this name in the address."""

    code = "organization.slug_taken"
    title = "This name is taken"


def slug_taken() -> SlugTaken:
    """Return the error of an organization's short name that is not free."""
    return SlugTaken.of_field("slug", "This name is taken. Choose another.")


class LastOwner(ConflictFault):
    """The organization would be left without an owner."""

    code = "member.last_owner"
    title = "An organization needs an owner"


def last_owner() -> LastOwner:
    """Return the error of the only owner leaving, or taking a lower role."""
    return LastOwner("Make another member an owner first.")


class AlreadyMember(ConflictFault):
    """The person is in the organization already."""

    code = "member.exists"
    title = "This person is a member already"


def already_member() -> AlreadyMember:
    """Return the error of an invitation for a member."""
    return AlreadyMember.of_field("email", "This person is a member already. Change the role instead.")


class AlreadyInvited(ConflictFault):
    """The person has an invitation that they have not answered yet."""

    code = "member.invited"
    title = "This person is invited already"


def already_invited() -> AlreadyInvited:
    """Return the error of a second invitation."""
    return AlreadyInvited.of_field("email", "This person is invited already, and can accept under Invitations.")


class UnknownPerson(UserFault):
    """There is no account for the address."""

    code = "member.unknown_person"
    title = "There is no account for this address"


def unknown_person() -> UnknownPerson:
    """Return the error of an address without an account."""
    return UnknownPerson.of_field(
        "email", "This address has no account. An administrator of the portal can create one: People, Invite a person."
    )
