"""Second factors: an authenticator app (TOTP), passkeys and recovery codes.

allauth offers their verification only behind its own views, so this module, and no other, imports its `internal`
packages. Read their changes when upgrading allauth.
"""

from __future__ import annotations

import base64
import struct
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal import auth as totp
from allauth.mfa.webauthn.internal import auth as webauthn
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest

from anywhere.accounts import sessions
from anywhere.accounts.actions import write_account_audit
from anywhere.accounts.models import SECOND_FACTOR, ApiToken, Organization, User
from anywhere.lib.locks import lock_until_commit
from anywhere.signon import errors, stash
from anywhere.signon.adapters import FactorAdapter
from anywhere.signon.models import NEEDS_PASSWORD, FactorSecret
from anywhere.signon.selectors import factors_of

MAX_FACTORS = 20
KINDS = {"totp": "totp", "webauthn": "passkey", "recovery_codes": "recovery_codes"}


def begin_totp(request: HttpRequest, user: User) -> dict[str, str]:
    """Keep a new TOTP key in the session, and return it as text and as a QR code."""
    secret, adapter = totp.generate_totp_secret(), FactorAdapter()
    stash.put(request, "totp", secret)
    image = adapter.build_totp_svg(adapter.build_totp_url(user, secret))
    return {"secret": secret, "qr_code": f"data:image/svg+xml;base64,{base64.b64encode(image.encode()).decode()}"}


def begin_passkey(user: User) -> dict[str, Any]:
    """Keep a challenge in the session, and return the options for creating a passkey."""
    return {"options": webauthn.begin_registration(user, passwordless=True)["publicKey"]}


def challenge(user: User | None) -> dict[str, Any]:
    """Keep a challenge in the session, and return the options for using a passkey of this or of any person."""
    return {"options": webauthn.begin_authentication(user)["publicKey"]}


@transaction.atomic
def add(request: HttpRequest, user: User, kind: str, code: str, passkey: dict[str, Any], name: str) -> list[str]:
    """Add a factor; return new recovery codes if it is the first one, or if `kind` asks for them."""
    lock_until_commit(f"factors:{user.pk}")
    count = factors_of(user).count()
    if kind == "recovery_codes":
        if not count:
            raise errors.FactorConflict("Add an authenticator app or a passkey first.")
    elif count >= MAX_FACTORS:
        raise errors.FactorConflict(f"An account has at most {MAX_FACTORS} second factors. Remove one first.")
    elif kind == "totp":
        _add_totp(request, user, code)
    else:
        _add_passkey(request, user, passkey, name)
    write_account_audit(user, "account.add_factor", detail={"kind": kind})
    sessions.add_proofs(request, user, [SECOND_FACTOR])
    if not count:
        sessions.end([user.pk], but=request)
    elif kind != "recovery_codes":
        return []
    Authenticator.objects.filter(user=user, type=Authenticator.Type.RECOVERY_CODES).delete()
    codes = RecoveryCodes.activate(user)
    FactorSecret.objects.filter(pk=codes.instance.data["seed"]).update(authenticator=codes.instance)
    return codes.get_unused_codes()


def _add_totp(request: HttpRequest, user: User, code: str) -> None:
    if factors_of(user).filter(type=Authenticator.Type.TOTP).exists():
        raise errors.FactorConflict("The account already has an authenticator app. Remove it first.")
    if not (secret := stash.get(request, "totp")):
        raise errors.FactorConflict("This setup has expired. Start it again.")
    app = totp.TOTP.activate(user, secret)
    if not code.isascii() or not app.validate_code(code):
        raise errors.wrong_code()
    FactorSecret.objects.filter(pk=app.instance.data["secret"]).update(authenticator=app.instance)
    stash.drop(request, "totp")


def _add_passkey(request: HttpRequest, user: User, passkey: dict[str, Any], name: str) -> None:
    with _verifying():
        _check_origin(request, webauthn.parse_registration_response(passkey))
        webauthn.complete_registration(passkey)
    webauthn.WebAuthn.add(user, name, passkey)


def verify_code(user: User, code: str) -> None:
    """Use up a code of the authenticator app or a recovery code; raise WrongFactor."""
    for factor in Authenticator.objects.filter(user=user).exclude(type=Authenticator.Type.WEBAUTHN):
        if code.isascii() and factor.wrap().validate_code(code):
            factor.record_usage()
            if factor.type == Authenticator.Type.RECOVERY_CODES:
                write_account_audit(user, "account.use_recovery_code")
            return
    raise errors.wrong_code()


def verify_passkey(request: HttpRequest, user: User | None, passkey: dict[str, Any]) -> User:
    """Return the person whose passkey answered the session's challenge; raise WrongFactor."""
    with _verifying():
        response = webauthn.parse_authentication_response(passkey)
        _check_origin(request, response)
        if user is None and not response.response.authenticator_data.is_user_verified():
            raise errors.wrong_passkey()  # without a PIN or a fingerprint it is only one factor
        factor = webauthn.complete_authentication(user or webauthn.extract_user_from_response(passkey), passkey)
    if factor.data.pop(NEEDS_PASSWORD, False):
        if user is None:
            raise errors.WrongFactor("The password was reset. Enter it once, then use the passkey.")
        factor.save(update_fields=["data"])
    factor.record_usage()
    return factor.user


def _check_origin(request: HttpRequest, credential: Any) -> None:
    """Refuse subdomains, which WebAuthn accepts: the pages of services may be served there."""
    if credential.response.client_data.origin != f"{request.scheme}://{request.get_host()}":
        raise errors.wrong_passkey()


@contextmanager
def _verifying() -> Iterator[None]:
    try:
        yield
    except ValidationError, ValueError, TypeError, LookupError, AttributeError, struct.error:
        raise errors.wrong_passkey() from None


def codes_left(user: User) -> int:
    """Return the number of unused recovery codes."""
    codes = Authenticator.objects.filter(user=user, type=Authenticator.Type.RECOVERY_CODES).first()
    return len(codes.wrap().get_unused_codes()) if codes else 0


@transaction.atomic
def remove(request: HttpRequest, user: User, factor: Authenticator) -> None:
    """Remove a factor; the last one stays while an organization of the person requires one."""
    lock_until_commit(f"factors:{user.pk}")
    write_account_audit(user, "account.remove_factor", detail={"kind": KINDS[factor.type]})
    factor.delete()
    if factors_of(user).exists():
        return
    strict = Organization.objects.filter(memberships__user=user, required_proofs__contains=[SECOND_FACTOR]).first()
    if strict:
        raise errors.FactorConflict(f"{strict.name} requires a second factor. Add another one first.")
    Authenticator.objects.filter(user=user).delete()
    for token in ApiToken.objects.filter(user=user, proofs__contains=[SECOND_FACTOR]):
        token.proofs.remove(SECOND_FACTOR)
        token.save(update_fields=["proofs"])
    sessions.end([user.pk], but=request)
    request.session[sessions.PROOFS] = [proof for proof in user.proofs or () if proof != SECOND_FACTOR]


@transaction.atomic
def reset(user: User, actor: User | None) -> None:
    """Remove all factors of a person who has lost them, with the sessions and tokens that they opened."""
    Authenticator.objects.filter(user=user).delete()
    ApiToken.objects.filter(user=user, proofs__contains=[SECOND_FACTOR]).delete()
    sessions.end([user.pk], [SECOND_FACTOR])
    write_account_audit(user, "account.reset_factors", actor=actor)
