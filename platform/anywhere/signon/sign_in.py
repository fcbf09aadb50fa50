"""The steps of signing in. A password or a provider comes first, then the account's second factor, if it has one."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from typing import Any

from django.contrib.auth import login
from django.db import transaction
from django.http import HttpRequest
from rest_framework.request import Request
from rest_framework.throttling import BaseThrottle

from anywhere.accounts import actions as accounts
from anywhere.accounts import sessions
from anywhere.accounts.errors import InvalidCredentials
from anywhere.accounts.models import SECOND_FACTOR, User
from anywhere.accounts.throttles import Attempts
from anywhere.signon import errors, factors, identities, selectors, stash
from anywhere.signon.models import IdentityProvider, LinkedIdentity
from anywhere.signon.rules import ProviderAnswer

EXPIRED = "This sign-in has expired. Start again."


@dataclass(frozen=True)
class PendingIdentity:
    """A provider's answer about an account, which takes effect once the person has proven that account."""

    user: User
    provider: IdentityProvider
    answer: ProviderAnswer


def pending_identity(request: HttpRequest) -> PendingIdentity | None:
    """Return the provider's answer that waits in this browser."""
    if not (kept := stash.get(request, "identity")):
        return None
    user = User.objects.filter(pk=kept["user"]).first()
    provider = IdentityProvider.objects.filter(pk=kept["provider"], issuer=kept["issuer"], is_active=True).first()
    return PendingIdentity(user, provider, ProviderAnswer(**kept["answer"])) if user and provider else None


def pending_user(request: HttpRequest) -> User | None:
    """Return the person who has passed the first step in this browser, unless their password has changed since."""
    kept = stash.get(request, "first_step")
    user = User.objects.filter(pk=kept["user"], is_active=True).first() if kept else None
    return user if user and user.get_session_auth_hash() == kept["hash"] else None


def with_password(request: HttpRequest, email: str, password: str) -> User:
    """Start a session; raise SecondFactorNeeded if `with_factor` has to follow."""
    user = _check_password(request, email, password)
    _check_allowed_without_provider(user, pending_identity(request))
    if not _pass_first_step(request, user, None):
        raise errors.SecondFactorNeeded("Send a code or a passkey to auth/sign-in/.")
    return user


def for_token(request: HttpRequest, email: str, password: str, code: str) -> User:
    """Return the person with the proofs for a new token, under the same rules as a session."""
    user = _check_password(request, email, password)
    _check_allowed_without_provider(user, None)
    user.proofs = []
    if selectors.factors_of(user).exists():
        if not code:
            raise errors.SecondFactorNeeded(
                "Run `anywhere login` alone, or give a code: as `code`, or on line 2 with --password-stdin."
            )
        with _counted(request, user.email, SECOND_FACTOR):
            factors.verify_code(user, code)
        user.proofs = [SECOND_FACTOR]
    _audit(request, user, "account.sign_in", "password")
    return user


def with_factor(request: HttpRequest, code: str, passkey: dict[str, Any]) -> User:
    """Finish a sign-in with its second factor, or sign in with a passkey alone."""
    step = stash.get(request, "first_step")
    if user := pending_user(request):
        with _counted(request, user.email, SECOND_FACTOR):
            if passkey:
                factors.verify_passkey(request, user, passkey)
            else:
                factors.verify_code(user, code)
    elif passkey:
        user, step = factors.verify_passkey(request, None, passkey), {"method": "passkey"}
    else:
        raise errors.SignInAgain(EXPIRED) if code else errors.wrong_code()
    identity = selectors.live_identities().filter(pk=step.get("identity")).first()
    if identity is None:
        if step["method"] == "sso":
            raise errors.SignInAgain(EXPIRED)
        _check_allowed_without_provider(user, pending_identity(request))
    _start_session(request, user, step["method"], [SECOND_FACTOR, *_proofs_of(identity)])
    return user


def with_provider(request: HttpRequest, provider: IdentityProvider, answer: ProviderAnswer) -> bool:
    """Start a session; return False if the account's password or second factor has to follow."""
    if provider.organization and (required := selectors.required_provider()):
        raise errors.PasswordsOff(f"Sign in through {required.name} first, then open the organization.")
    identities.check_domain(provider, answer)
    with transaction.atomic():
        identities.lock(provider.organization_id)
        identity = provider.identities.filter(subject=answer.subject).first()
        user = identity.user if identity else User.objects.filter(email=answer.email).first()
        if user is None:
            identity = identities.create_account(provider, answer)
            user = identity.user
        if identity:
            identities.confirm(identity, answer)
    stash.drop(request, "first_step")
    if identity and selectors.opens_account(identity):
        return _pass_first_step(request, user, identity)
    kept = {"user": str(user.pk), "provider": str(provider.pk), "issuer": provider.issuer, "answer": asdict(answer)}
    stash.put(request, "identity", kept)
    return False


def check_recent(request: HttpRequest, user: User) -> None:
    """Raise SignInAgain unless this browser has just signed in: a stolen session must not add ways to sign in."""
    if user.token is not None or not stash.get(request, "recent"):
        raise errors.SignInAgain(f"This needs a sign-in in the browser within the last {stash.SECONDS // 60} minutes.")


def _check_password(request: HttpRequest, email: str, password: str) -> User:
    with _counted(request, email, "password"):
        return accounts.sign_in(request, email, password)


@contextmanager
def _counted(request: HttpRequest, email: str, method: str) -> Iterator[None]:
    """Throttle and audit failures. Second factors have their own count, which a correct password does not reset."""
    attempts = Attempts(Request(request), email, method)
    attempts.check()
    try:
        yield
    except InvalidCredentials, errors.WrongFactor:
        attempts.failed()
        if user := User.objects.filter(email=email.strip().lower()).first():
            _audit(request, user, "account.sign_in_failed", method)
        raise
    attempts.succeeded()


def _check_allowed_without_provider(user: User, pending: PendingIdentity | None) -> None:
    if not user.has_usable_password():  # a passkey must not outlive a removal at the provider
        raise errors.PasswordsOff("This account signs in through its identity provider first.")
    required = selectors.required_provider()
    if required is None or (user.is_staff and required.break_glass_id == user.pk):
        return
    if pending is None or (pending.user, pending.provider) != (user, required):
        raise errors.PasswordsOff(f"This portal allows signing in only through {required.name}, in the browser.")


def _pass_first_step(request: HttpRequest, user: User, identity: LinkedIdentity | None) -> bool:
    """Start the session and return True, or keep the step and return False if the account has a second factor."""
    method = "sso" if identity else "password"
    step = {"user": str(user.pk), "hash": user.get_session_auth_hash(), "method": method}
    if user.is_active and selectors.factors_of(user).exists():
        stash.put(request, "first_step", step | {"identity": identity and str(identity.pk)})
        return False
    _start_session(request, user, method, _proofs_of(identity))
    return True


def _proofs_of(identity: LinkedIdentity | None) -> list[str]:
    return [identity.provider.proof] if identity else []


def _start_session(request: HttpRequest, user: User, method: str, proofs: list[str]) -> None:
    pending = pending_identity(request)
    stash.drop(request, "first_step", "identity", "failure")
    if not user.is_active:
        raise errors.SignOnRefused("It is disabled. Ask an administrator of the portal.")
    if pending and pending.user == user:
        identities.link(pending.provider, user, pending.answer)
        proofs = [*proofs, pending.provider.proof]
    login(request, user)
    request.session.cycle_key()  # Django keeps the key of a person who signs in again
    request.session.set_expiry(None)
    sessions.add_proofs(request, user, proofs)
    stash.put(request, "recent", True)
    _audit(request, user, "account.sign_in", method)


def _audit(request: HttpRequest, user: User, action: str, method: str) -> None:
    address = BaseThrottle().get_ident(Request(request))
    accounts.write_account_audit(user, action, detail={"method": method, "address": address})
