"""An authenticator app, by another implementation of RFC 6238 than the portal's."""

from __future__ import annotations

import base64
import time

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP


def code_of(secret: str, steps_ahead: int = 0) -> str:
    """Return the current code of a key, or a later one."""
    return TOTP(base64.b32decode(secret), 6, SHA1(), 30).generate(time.time() + 30 * steps_ahead).decode()
