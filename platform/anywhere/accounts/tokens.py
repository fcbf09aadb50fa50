"""Bearer tokens: only their SHA-256 digest is stored."""

from __future__ import annotations

import base64
import binascii
import hashlib
import secrets
from datetime import timedelta

from django.db.models import Q
from django.utils import timezone
from rest_framework.authentication import BaseAuthentication, get_authorization_header
from rest_framework.exceptions import AuthenticationFailed
from rest_framework.request import Request

from anywhere.accounts.models import ApiToken, User, has_limits

TOKEN_PREFIX = "aw_"
PREFIX_LENGTH = 10
USE_INTERVAL = timedelta(minutes=1)


def new_token() -> str:
    """Return a new random token."""
    return TOKEN_PREFIX + secrets.token_urlsafe(32)


def digest(token: str) -> str:
    """Return the token's SHA-256 digest, which is what the database stores."""
    return hashlib.sha256(token.encode()).hexdigest()


class TokenAuthentication(BaseAuthentication):
    """Authenticates by `Authorization: Bearer <token>`; never by a cookie or the URL."""

    def authenticate(self, request: Request) -> tuple[User, ApiToken] | None:
        """Return the token's user and the token, or None when there is no such header; a bad token is a 401."""
        header = get_authorization_header(request)
        if not header:
            return None
        parts = header.split()
        if len(parts) != 2 or parts[0].lower() != b"bearer":
            raise AuthenticationFailed("The Authorization header is not `Bearer <token>`.")
        return _signed_in(parts[1].decode("latin-1"))

    def authenticate_header(self, request: Request) -> str:
        """Return the `WWW-Authenticate` header of a 401 response."""
        return 'Bearer realm="anywhere"'


class BasicTokenAuthentication(BaseAuthentication):
    """HTTP Basic authentication with a token as password, for clients that support nothing else; ignores the name."""

    def authenticate(self, request: Request) -> tuple[User, ApiToken] | None:
        """Return the token's user and the token, or None for another kind of header; a bad token is a 401."""
        kind, _, given = get_authorization_header(request).strip().partition(b" ")
        if kind.lower() != b"basic":
            return None
        try:
            _, _, token = base64.b64decode(given, validate=True).decode().partition(":")
        except binascii.Error, UnicodeDecodeError:
            raise AuthenticationFailed("The Authorization header is not the base64 of `name:token`.") from None
        return _signed_in(token)

    def authenticate_header(self, request: Request) -> str:
        """Return the `WWW-Authenticate` header of a 401 response."""
        return 'Basic realm="anywhere"'


def _signed_in(token: str) -> tuple[User, ApiToken]:
    """Return the token's user and the token; raise AuthenticationFailed if the token is not valid."""
    now = timezone.now()
    alive = Q(expires_at__isnull=True) | Q(expires_at__gt=now)
    rows = ApiToken.objects.select_related("user").annotate(has_limits=has_limits("user"))
    found = rows.filter(alive, digest=digest(token), user__is_active=True).first()
    if found is None:
        raise AuthenticationFailed("The token is unknown or has expired.")
    if found.suspended_by:
        raise AuthenticationFailed("The token is suspended until its owner signs in with single sign-on again.")
    if found.last_used_at is None or found.last_used_at < now - USE_INTERVAL:
        ApiToken.objects.filter(pk=found.pk).update(last_used_at=now)
    found.user.token, found.user.may_have_limits = found, found.has_limits
    found.user.proofs = None if found.user.is_service_account else found.proofs
    return found.user, found
