"""Sign-in of a program through a browser on any machine, modelled on the device flow of RFC 8628."""

from __future__ import annotations

import re
import secrets
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from anywhere.accounts.actions import create_token
from anywhere.accounts.models import ApiToken, User
from anywhere.accounts.tokens import digest
from anywhere.machines import errors
from anywhere.machines.models import DeviceLogin

LETTERS = "BCDFGHJKLMNPQRSTVWXZ"  # no vowels, so no words
LIFETIME_SECONDS = 600
POLL_SECONDS = 2
MAX_WAITING = 50  # per address
TOKEN_DAYS = 90


def begin(name: str, address: str) -> tuple[DeviceLogin, str]:
    """Start a sign-in, and return it with the secret that collects its token."""
    now, secret = timezone.now(), secrets.token_urlsafe(32)
    DeviceLogin.objects.filter(expires_at__lte=now).delete()
    if DeviceLogin.objects.filter(address=address).count() >= MAX_WAITING:
        raise errors.too_many_logins(LIFETIME_SECONDS)
    code = _normalized("".join(secrets.choice(LETTERS) for _ in range(8)))
    until = now + timedelta(seconds=LIFETIME_SECONDS)
    login = DeviceLogin.objects.create(digest=digest(secret), code=code, name=name, address=address, expires_at=until)
    return login, secret


@transaction.atomic
def review(user: User, code: str, approve: bool | None) -> DeviceLogin:
    """Return the waiting sign-in of a code; approve or deny it unless `approve` is None."""
    login = _locked().filter(code=_normalized(code), token=None).first()
    if login is None:
        raise errors.unknown_code()
    if approve:
        login.token, _ = create_token(user, login.name, TOKEN_DAYS)
        login.save(update_fields=["token"])
    elif approve is not None:
        login.delete()
    return login


@transaction.atomic
def collect(secret: str) -> tuple[ApiToken, str] | None:
    """Return the token of an approved sign-in, once; None while it waits.

    The token gets its value only now, so that the value is never stored. Until then it can be revoked like any other.
    """
    login = _locked().filter(digest=digest(secret)).first()
    if login is None:
        raise errors.login_ended()
    if (row := login.token) is None:
        return None
    token = row.prefix + secrets.token_urlsafe(27)
    row.digest = digest(token)
    row.save(update_fields=["digest"])
    login.delete()
    return row, token


def _locked() -> QuerySet[DeviceLogin]:
    return DeviceLogin.objects.select_for_update().filter(expires_at__gt=timezone.now())


def _normalized(code: str) -> str:
    letters = re.sub("[^A-Z]", "", code.upper())
    return f"{letters[:4]}-{letters[4:]}"
