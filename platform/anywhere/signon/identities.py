"""Links people to a provider, and keeps their roles and credentials in line with what it says."""

from __future__ import annotations

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from anywhere.accounts import memberships, revocations, sessions
from anywhere.accounts.actions import write_account_audit
from anywhere.accounts.invitations import accept
from anywhere.accounts.models import ApiToken, Organization, Role, User
from anywhere.accounts.selectors import valid_invitations
from anywhere.lib.locks import lock_until_commit
from anywhere.signon import rules, selectors
from anywhere.signon.errors import SignOnRefused
from anywhere.signon.models import IdentityProvider, LinkedIdentity
from anywhere.signon.rules import ProviderAnswer

MAX_EMAIL = 254


def lock(organization_id: object) -> None:
    """Serialize the changes of an organization's provider, or the portal's, and of its identities."""
    lock_until_commit(f"sign-on:{organization_id}")


def check_domain(provider: IdentityProvider, answer: ProviderAnswer) -> None:
    """Raise SignOnRefused unless the person belongs to one of the provider's allowed domains."""
    if not rules.is_admitted(rules.domain_of(provider.issuer, answer), provider.allowed_domains):
        raise SignOnRefused(f"It is not in a domain that is allowed here. Use your work account at {provider.name}.")


def create_account(provider: IdentityProvider, answer: ProviderAnswer) -> LinkedIdentity:
    """Create an account without a password for a person who has a mapped group or an invitation."""
    no_address = SignOnRefused("The provider sent no valid email address, which a new account needs.")
    try:
        validate_email(answer.email)
    except ValidationError:
        raise no_address from None
    if len(answer.email) > MAX_EMAIL or answer.email.endswith(".invalid"):  # the domain of service accounts
        raise no_address
    invitations = valid_invitations().filter(email=answer.email)
    if provider.organization:
        invitations = invitations.filter(organization=provider.organization)
    if not selectors.roles_for(provider, answer.groups or ()) and not invitations.exists():
        cause = "The provider left out your groups" if answer.groups is None else "None of your groups has a role here"
        raise SignOnRefused(f"{cause}. Ask an owner to map a group or to invite you.")
    is_confirmed = provider.organization is None and answer.is_email_verified
    name = str(answer.claims.get("name") or "")[:120]
    user = User.objects.create_user(answer.email, None, name=name, is_address_confirmed=is_confirmed)
    if provider.organization and answer.is_email_verified and (invitation := invitations.first()):
        accept(invitation, user)
    return provider.identities.create(user=user, subject=answer.subject, has_created_account=True)


@transaction.atomic
def link(provider: IdentityProvider, user: User, answer: ProviderAnswer, *, is_manager: bool = False) -> None:
    """Record that a person who has proven their account is this subject at the provider.

    Anybody may have some account at an issuer, so only a manager of the provider links one that nothing speaks for.
    """
    lock(provider.organization_id)
    check_domain(provider, answer)
    if provider.identities.filter(subject=answer.subject).exclude(user=user).exists():
        raise SignOnRefused(f"This account at {provider.name} is linked to another person here.")
    others = provider.identities.filter(user=user).exclude(subject=answer.subject)
    if others.filter(ended_at=None).exists():
        raise SignOnRefused(f"You are linked to another account at {provider.name}. Sign out there, then use that one.")
    for other in others.filter(is_suspended=True):
        end(other, "another account")
    others.delete()
    identity, is_new = provider.identities.get_or_create(user=user, subject=answer.subject)
    has_address = answer.email == user.email and answer.claims.get("email_verified") not in (False, "false")
    if is_new and not (is_manager or has_address or provider.mappings.filter(group__in=answer.groups or ()).exists()):
        raise SignOnRefused(f"It needs the verified address {user.email}, or a group that has a role here.")
    confirm(identity, answer)
    if is_new:
        write_account_audit(user, "account.link_identity", detail={"provider": provider.name})


def confirm(identity: LinkedIdentity, answer: ProviderAnswer) -> None:
    """Store what the provider has just said about a person, and give them the roles of their groups."""
    now = timezone.now()
    if identity.is_suspended:
        _resume_tokens(identity)
    identity.is_suspended, identity.domain = False, current_domain(identity, answer)
    identity.confirmed_at, identity.checked_at, identity.ended_at = now, now, None
    identity.refresh_token = answer.refresh_token or None
    identity.refresh_expires_at = now + timedelta(seconds=answer.refresh_seconds) if answer.refresh_seconds else None
    if answer.groups is not None:
        identity.groups = answer.groups
    identity.save()
    apply_roles(identity)


def current_domain(identity: LinkedIdentity, answer: ProviderAnswer) -> str:
    """Return the person's domain; the answer to a refresh may come without an address."""
    return rules.domain_of(identity.provider.issuer, answer) or ("" if answer.email else identity.domain)


def apply_roles(identity: LinkedIdentity) -> None:
    """Make the roles that the person has from the provider match its mappings."""
    provider, user = identity.provider, identity.user
    has_access = provider.is_active and not identity.ended_at and not identity.is_stale
    roles = selectors.roles_for(provider, identity.groups) if has_access else {}
    for organization in sorted({*roles, *_organizations(identity)}, key=lambda row: row.pk):
        role = roles.get(organization)
        memberships.grant(organization, user, provider.proof, Role(role) if role else None)


def suspend(identity: LinkedIdentity, reason: str) -> None:
    """End an identity's sessions, and stop its roles and tokens until the person signs in through it again.

    A provider refuses a refresh token in the same way whether the person has left or only has to sign in again.
    Entra ID adds error numbers, but documents that programs must not depend on them.
    """
    user, provider, proofs = identity.user, identity.provider, _proofs_at_stake(identity)
    tokens = list(ApiToken.objects.filter(user=user, proofs__contains=proofs))
    for token in tokens:
        token.suspended_by = sorted({*token.suspended_by, provider.proof})
    ApiToken.objects.bulk_update(tokens, ["suspended_by"])
    write_account_audit(user, "account.suspend_identity", detail={"provider": provider.name, "reason": reason})
    sessions.end([user.pk], proofs)
    revocations.announce(user.pk)
    identity.ended_at, identity.is_suspended, identity.refresh_token = timezone.now(), True, None
    identity.save()
    for organization in _organizations(identity):
        memberships.suspend(organization, user, provider.proof)


def end(identity: LinkedIdentity, reason: str) -> None:
    """Take away the roles, tokens and sessions that rest on an identity; the account stays.

    After a suspension that is what was suspended: the person may have signed in with a password since.
    """
    user, provider, proofs = identity.user, identity.provider, _proofs_at_stake(identity)
    tokens = ApiToken.objects.filter(user=user, proofs__contains=proofs)
    if identity.is_suspended:
        tokens, proofs = _suspended_tokens(identity), [provider.proof]
    detail = {"provider": provider.name, "reason": reason, "tokens_ended": tokens.count()}
    write_account_audit(user, "account.end_identity", detail=detail)
    tokens.delete()
    sessions.end([user.pk], proofs)
    identity.ended_at, identity.refresh_token, identity.groups = timezone.now(), None, []
    identity.is_suspended = False
    identity.save()
    apply_roles(identity)


def _proofs_at_stake(identity: LinkedIdentity) -> list[str]:
    """Return the proofs of the tokens and sessions that rest on an identity: all do, if it opens the account."""
    return [] if selectors.opens_account(identity) else [identity.provider.proof]


def _organizations(identity: LinkedIdentity) -> QuerySet[Organization]:
    """Return the organizations in which the provider has given the person a role."""
    given = {"memberships__user": identity.user, "memberships__sources__has_key": identity.provider.proof}
    return Organization.objects.filter(**given).order_by("pk")


def _suspended_tokens(identity: LinkedIdentity) -> QuerySet[ApiToken]:
    return ApiToken.objects.filter(user=identity.user, suspended_by__contains=[identity.provider.proof])


def _resume_tokens(identity: LinkedIdentity) -> None:
    tokens = list(_suspended_tokens(identity))
    for token in tokens:
        token.suspended_by.remove(identity.provider.proof)
    ApiToken.objects.bulk_update(tokens, ["suspended_by"])
