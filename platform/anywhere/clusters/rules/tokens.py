"""Token renewal times, and the service account that a token belongs to."""

from __future__ import annotations

import base64
import binascii
import json
from datetime import datetime, timedelta

LIFE_SECONDS = 30 * 24 * 3600
SHORTEST, LONGEST = timedelta(minutes=1), timedelta(days=1)
SHARE = 12  # a token is renewed after 1/SHARE of its lifetime


def renewal_time(now: datetime, expires_at: datetime | None) -> datetime | None:
    """Return when to request the next token; None for a token that does not expire.

    Renew early and often: the token's remaining lifetime is how long the portal can be down without losing access to
    the cluster. Some clusters cap tokens at one day, whatever was requested; those are renewed every two hours.
    """
    if expires_at is None:
        return None
    return now + min(LONGEST, max(SHORTEST, (expires_at - now) / SHARE))


def account_of(token: str) -> tuple[str, str] | None:
    """Return the (namespace, name) of the service account a token belongs to, or None for other tokens.

    Nothing is verified here: the cluster does that. A wrong claim only leads to a refused request.
    """
    parts = token.split(".")
    if len(parts) != 3:
        return None
    try:
        claims = json.loads(base64.urlsafe_b64decode(parts[1] + "=" * (-len(parts[1]) % 4)))
        subject = str(claims["sub"]).split(":")
    except binascii.Error, ValueError, KeyError, TypeError, RecursionError:
        return None
    return (subject[2], subject[3]) if len(subject) == 4 and subject[:2] == ["system", "serviceaccount"] else None
