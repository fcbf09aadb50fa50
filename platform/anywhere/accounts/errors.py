"""Errors of accounts: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from anywhere.lib.api.faults import InvalidRequest, TooManyRequests
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault, UserFault


def not_found() -> NotFoundFault:
    """Return the error for a row that does not exist or belongs to others: both cases look the same."""
    return NotFoundFault("This resource does not exist, or you do not have access to it.")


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
    return TokenNotAllowed(f"This token is limited to services in {place}, and the request is outside that scope.")


class BeyondEnvironment(ForbiddenFault):
    """A member who is limited to one environment asked for something outside it."""

    code = "member.limited"
    title = "You are limited to one environment"


def beyond_environment(namespace: str) -> BeyondEnvironment:
    """Return the error for a request that reaches beyond the member's environment."""
    return BeyondEnvironment(
        f"You can work on the services in the namespace {namespace} of one cluster, and this request is outside that"
        " scope. Ask an owner of the organization."
    )


class LimitedOwner(ConflictFault):
    """A person would be both an owner and limited to one environment."""

    code = "member.limited_owner"
    title = "An owner cannot be limited"


def limited_owner() -> LimitedOwner:
    """Return the error for limiting an owner, or for making an owner of a limited member."""
    return LimitedOwner("An owner has access to the whole organization. Choose a lower role, or no environment.")


def unknown_environment(name: str) -> InvalidRequest:
    """Return the error for a limit to an environment that the organization does not have."""
    return InvalidRequest.of_field("environment", f"There is no environment {name}. Name it as PROJECT/ENVIRONMENT.")


def administrators_only() -> ForbiddenFault:
    """Return the error for a person who is not an administrator of the portal."""
    return ForbiddenFault("Only an administrator of the portal can do this.")


def reserved_address() -> UserFault:
    """Return the error for an address that no person can have."""
    return UserFault.of_field("email", "Addresses that end in .invalid are reserved.")


def mail_password_needed() -> UserFault:
    """Return the error for a changed mail server without its password."""
    return UserFault.of_field("password", "Enter the password. A stored one is not used for another server or user.")


def mail_username_needed() -> UserFault:
    """Return the error for a mail server's password without a user name."""
    return UserFault.of_field("username", "Enter the user name that belongs to the password.")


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


class SecondFactorRequired(ForbiddenFault):
    """The organization admits only sessions and personal tokens that were opened with a second factor."""

    code = "auth.second_factor_required"
    title = "This organization requires a second factor"


def second_factor_required() -> SecondFactorRequired:
    """Return the error for a session or token without a second factor."""
    return SecondFactorRequired("Add one in the browser under Account, Security. Then get a new token: anywhere login")


class SignOnRequired(ForbiddenFault):
    """The organization admits only sessions and personal tokens that went through its identity provider."""

    code = "auth.sso_required"
    title = "This organization requires single sign-on"


def sso_required() -> SignOnRequired:
    """Return the error for a session or token that did not go through the provider."""
    return SignOnRequired("Open the organization in the browser. Then get a new token: anywhere login")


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


class OrganizationHasOwner(ConflictFault):
    """Administrators appoint an owner only where there is none."""

    code = "organization.has_owner"
    title = "The organization has an owner"


def has_owner() -> OrganizationHasOwner:
    """Return the error for appointing a further owner."""
    return OrganizationHasOwner("Ask one of its owners to invite the person.")


class OrganizationNotEmpty(ConflictFault):
    """Only an empty organization can be deleted."""

    code = "organization.not_empty"
    title = "The organization is not empty"


def organization_not_empty(left: list[str]) -> OrganizationNotEmpty:
    """Return the error for an organization that still has these contents."""
    return OrganizationNotEmpty(f"Nothing was deleted. It still has {', '.join(left)}.")


class LinkNotValid(NotFoundFault):
    """The one-time link is incomplete, was used or replaced, or has expired."""

    code = "link.not_valid"
    title = "This link does not work"


def invitation_link_not_valid() -> LinkNotValid:
    """Return the error for an invitation's link."""
    return LinkNotValid("It is incomplete, used or expired. Ask an owner of the organization for a new one.")


def reset_link_not_valid() -> LinkNotValid:
    """Return the error for a reset link."""
    return LinkNotValid("It is incomplete, used or expired, or you have signed in since. Ask for a new one.")


class InvitationNeedsSignIn(ConflictFault):
    """An invitation's link never opens an existing account."""

    code = "member.sign_in_needed"
    title = "An account with this address already exists"


def invitation_needs_sign_in(email: str) -> InvitationNeedsSignIn:
    """Return the error for a link that is used without the invited account."""
    return InvitationNeedsSignIn(f"Sign in as {email}, then accept the invitation.")


class OwnAccount(ConflictFault):
    """Administrators cannot disable or demote themselves."""

    code = "account.own"
    title = "This is your own account"


def own_account() -> OwnAccount:
    """Return the error for an administrator who would lock themselves out."""
    return OwnAccount("Ask another administrator to do this.")


class PersonDisabled(ConflictFault):
    """An administrator has disabled the account."""

    code = "account.disabled"
    title = "The account is disabled"


def person_disabled() -> PersonDisabled:
    """Return the error for an action that needs an active account."""
    return PersonDisabled("Enable it first.")


class AddressUnconfirmed(ConflictFault):
    """Only an organization has verified the account's address."""

    code = "account.address_unconfirmed"
    title = "The address is not confirmed"


def address_unconfirmed(email: str) -> AddressUnconfirmed:
    """Return the error for giving rights to an account that may be somebody else's."""
    return AddressUnconfirmed(f"Check that the owner of {email} uses this account, then confirm the address.")


class TeamNameTaken(ConflictFault):
    """Another team of the organization has this name."""

    code = "team.name_taken"
    title = "A team with this name already exists"


def team_name_taken() -> TeamNameTaken:
    """Return the error for a duplicate name."""
    return TeamNameTaken.of_field("name", "A team with this name already exists. Choose another.")


class TooManyTeams(ConflictFault):
    """The organization has reached the maximum number of teams."""

    code = "team.too_many"
    title = "There are too many teams"


def too_many_teams(limit: int) -> TooManyTeams:
    """Return the error for exceeding the limit of teams."""
    return TooManyTeams(f"An organization has at most {limit} teams. Delete some first.")


class NotMembers(ConflictFault):
    """A team consists of members of its organization."""

    code = "team.not_members"
    title = "Only members can be in a team"


def not_members(addresses: list[str]) -> NotMembers:
    """Return the error for people who have not joined the organization."""
    return NotMembers.of_field("members", f"These have to join the organization first: {', '.join(addresses[:10])}.")


class MailFromEnvironment(ConflictFault):
    """ANYWHERE_EMAIL_URL takes precedence over a stored mail server."""

    code = "mail.from_environment"
    title = "The portal's environment sets the mail server"


def mail_from_environment() -> MailFromEnvironment:
    """Return the error for changing such a server."""
    return MailFromEnvironment("Change or remove ANYWHERE_EMAIL_URL, and restart the portal.")


class MailNotSent(UserFault):
    """There is no mail server, it cannot be reached, or it refused the mail."""

    code = "mail.not_sent"
    title = "The mail was not sent"
    http_status = 422

    def __init__(self, detail: str, *, retryable: bool = False) -> None:
        super().__init__(detail)
        self.retryable = retryable


class AlreadyMember(ConflictFault):
    """The person is in the organization already."""

    code = "member.exists"
    title = "This person is already a member"


def already_member() -> AlreadyMember:
    """Return the error for inviting an existing member."""
    return AlreadyMember.of_field("email", "This person is already a member. Change the role instead.")


class AlreadyInvited(ConflictFault):
    """The person has an invitation that they have not answered yet."""

    code = "member.invited"
    title = "This person is already invited"


def already_invited() -> AlreadyInvited:
    """Return the error for a duplicate invitation."""
    return AlreadyInvited.of_field("email", "This person is already invited. Renew the link to send it again.")


class TooManyInvitations(ConflictFault):
    """The organization has reached the maximum number of pending invitations."""

    code = "member.too_many_invitations"
    title = "There are too many invitations"


def too_many_invitations(most: int) -> TooManyInvitations:
    """Return the error for exceeding the limit of pending invitations."""
    return TooManyInvitations(f"An organization has at most {most} pending invitations. Revoke some first.")


class UnknownPerson(UserFault):
    """There is no account for this e-mail address."""

    code = "member.unknown_person"
    title = "There is no account for this address"


def unknown_person() -> UnknownPerson:
    """Return the error for an e-mail address without an account."""
    return UnknownPerson.of_field("email", "No active account has this address.")


class SignUpLimitReached(ConflictFault):
    """The organization of somebody who signed up has reached one of its limits."""

    code = "sign_up.limit_reached"
    title = "A limit for new organizations is reached"


def sign_up_limit_reached(most: int, what: str) -> SignUpLimitReached:
    """Return the error that names the limit."""
    return SignUpLimitReached(
        f"The limit on {what} is {most}. Ask an administrator of the portal to remove your limits."
    )
