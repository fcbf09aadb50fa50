"""Verifies the OpenID Connect token that a CI system gives to a run."""

from __future__ import annotations

from typing import Any

import jwt
from django.conf import settings

from anywhere.machines import errors, issuer_keys
from anywhere.machines.run_claims import CiRun, of_claims

TOKEN_MINUTES = 15  # of the token that a run gets in exchange
ALGORITHMS = ["RS256", "RS384", "RS512", "ES256", "ES384", "EdDSA"]
NEEDED = ["exp", "iat", "iss", "aud"]
LEEWAY_SECONDS = 30


def audience() -> str:
    """Return the audience that a run's token must have: this portal's URL."""
    return str(settings.PUBLIC_URL).rstrip("/")


def unverified(given: str) -> tuple[str, CiRun]:
    """Return the issuer and the run that a token claims, to decide whether that issuer may be contacted at all."""
    try:
        claims = jwt.decode(given, options={"verify_signature": False})
        jwt.get_unverified_header(given)
    except jwt.InvalidTokenError, RecursionError:
        raise errors.not_a_run_token() from None
    issuer, run = str(claims.get("iss", "")), of_claims(claims)
    if not f"{issuer}{run}{run.ref}{run.commit}".isprintable():
        raise errors.not_a_run_token()
    return issuer, run


def verified(given: str, issuer: str) -> CiRun:
    """Verify a token's signature, issuer, audience and expiry, and return its run."""
    key = issuer_keys.find(issuer, str(jwt.get_unverified_header(given).get("kid", "")))
    try:
        claims: dict[str, Any] = jwt.decode(
            given, jwt.PyJWK(key).key, algorithms=ALGORITHMS, audience=audience(), issuer=issuer,
            leeway=LEEWAY_SECONDS, options={"require": NEEDED},
        )  # fmt: skip
    except jwt.InvalidAudienceError:
        raise errors.wrong_audience(audience()) from None
    except (jwt.PyJWTError, ValueError, TypeError) as error:
        raise errors.token_refused(type(error).__name__) from None
    return of_claims(claims)
