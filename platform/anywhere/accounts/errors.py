"""Errors of accounts: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from anywhere.lib.api.faults import TooManyRequests
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault, UserFault


def not_found() -> NotFoundFault:
    """Return the error for a row that does not exist or belongs to others: both cases look the same."""
    return NotFoundFault("There is nothing at this address, or it is not yours.")


def role_too_low(needed: str, role: str) -> ForbiddenFault:
    """Return the error for a person whose role in the organization is too low."""
    article = "an" if role == "operator" else "a"
    return ForbiddenFault(f"Only {needed} of the organization can do this. You are {article} {role}.")


class TokenNotAllowed(ForbiddenFault):
    """A service account's token lacks the scope, is limited to another place, or the action is for people."""

    code = "token.not_allowed"
    title = "This token does not allow this"


def scope_missing(scope: str, scopes: list[str]) -> TokenNotAllowed:
    """Return the error for a token without the scope."""
    return TokenNotAllowed(f"This needs a token with the scope {scope}. This token has: {', '.join(scopes)}.")


def people_only() -> TokenNotAllowed:
    """Return the error for a service account that attempts what no scope allows."""
    return TokenNotAllowed("A service account cannot do this. Sign in as a person.")


def beyond_limit(has_cluster: bool, namespace: str) -> TokenNotAllowed:
    """Return the error for a request that reaches beyond the token's cluster or namespace."""
    parts = [f"the namespace {namespace}" if namespace else "", "one cluster" if has_cluster else ""]
    place = " of ".join(filter(None, parts))
    return TokenNotAllowed(f"This token is limited to services in {place}, and the request reaches beyond them.")


def administrators_only() -> ForbiddenFault:
    """Return the error for a person who is not an administrator of the portal."""
    return ForbiddenFault("Only an administrator of the portal can do this.")


def invalid_slug() -> UserFault:
    """Return the error for an invalid organization slug."""
    return UserFault.of_field("slug", "Use at most 40 lowercase letters, digits and dashes.")


class InvalidCredentials(UserFault):
    """The email or the password is incorrect; the response never says which."""

    code = "auth.invalid_credentials"
    http_status = 401
    title = "Incorrect email or password"


def invalid_credentials() -> InvalidCredentials:
    """Return the error for a failed sign-in; it is the same for a wrong e-mail address and a wrong password."""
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
    """Return the error for an incorrect current password."""
    return WrongPassword.of_field("current_password", "Check the current password and retry.")


class WeakPassword(UserFault):
    """The new password does not meet the password requirements."""

    code = "account.weak_password"
    title = "The new password is too weak"


class TooManyTokens(ConflictFault):
    """The person has reached the maximum number of tokens."""

    code = "token.too_many"
    title = "There are too many tokens"


def too_many_tokens(most: int) -> TooManyTokens:
    """Return the error for exceeding the token limit."""
    return TooManyTokens(f"A person has at most {most} tokens. Delete some first.")


class SlugTaken(ConflictFault):
    """Another organization already uses this slug, the short name in URLs."""

    code = "organization.slug_taken"
    title = "This name is taken"


def slug_taken() -> SlugTaken:
    """Return the error for a slug that is already taken."""
    return SlugTaken.of_field("slug", "This name is taken. Choose another.")


class LastOwner(ConflictFault):
    """The organization would be left without an owner."""

    code = "member.last_owner"
    title = "An organization needs an owner"


def last_owner() -> LastOwner:
    """Return the error for removing or demoting the only owner."""
    return LastOwner("Make another member an owner first.")


class AlreadyMember(ConflictFault):
    """The person is in the organization already."""

    code = "member.exists"
    title = "This person is a member already"


def already_member() -> AlreadyMember:
    """Return the error for inviting an existing member."""
    return AlreadyMember.of_field("email", "This person is a member already. Change the role instead.")


class AlreadyInvited(ConflictFault):
    """The person has an invitation that they have not answered yet."""

    code = "member.invited"
    title = "This person is invited already"


def already_invited() -> AlreadyInvited:
    """Return the error for a duplicate invitation."""
    return AlreadyInvited.of_field("email", "This person is invited already, and can accept under Invitations.")


class TooManyInvitations(ConflictFault):
    """The organization has reached the maximum number of pending invitations."""

    code = "member.too_many_invitations"
    title = "There are too many invitations"


def too_many_invitations(most: int) -> TooManyInvitations:
    """Return the error for exceeding the limit of pending invitations."""
    return TooManyInvitations(f"An organization has at most {most} pending invitations. Withdraw some first.")


class UnknownPerson(UserFault):
    """There is no account for this e-mail address."""

    code = "member.unknown_person"
    title = "There is no account for this address"


def unknown_person() -> UnknownPerson:
    """Return the error for an e-mail address without an account."""
    return UnknownPerson.of_field("email", "This address has no account. Give an initial password to create one.")
