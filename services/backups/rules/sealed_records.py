"""Recovery records as they lie in the bucket: JSON, compressed, encrypted with AES-GCM, and in Base64 on one line."""

from __future__ import annotations

import json
import secrets
import zlib
from base64 import b64decode, b64encode
from collections.abc import Mapping
from typing import Any

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from services.backups.rules import jobs

NONCE_BYTES, MOST_BYTES = 12, 16 * 2**20


def folder(recovery_key: str) -> str:
    """Return the folder of the records that a key opens; organizations may share a bucket."""
    return f"anywhere/Recovery-{jobs.password(recovery_key, 'folder')[:16]}/"


def _cipher(recovery_key: str) -> AESGCM:
    return AESGCM(bytes.fromhex(jobs.password(recovery_key, "records")))


def sealed(record: Mapping[str, Any], recovery_key: str) -> str:
    """Return the content of a record's object."""
    nonce, plain = secrets.token_bytes(NONCE_BYTES), zlib.compress(json.dumps(record).encode())
    return b64encode(nonce + _cipher(recovery_key).encrypt(nonce, plain, None)).decode()


def opened(content: bytes, recovery_key: str) -> dict[str, Any] | None:
    """Return the record; None if it is damaged."""
    try:
        data = b64decode(content)
        plain = _cipher(recovery_key).decrypt(data[:NONCE_BYTES], data[NONCE_BYTES:], None)
        return dict(json.loads(zlib.decompressobj().decompress(plain, MOST_BYTES)))
    except InvalidTag, ValueError, TypeError, zlib.error:
        return None
