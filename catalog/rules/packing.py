"""Pack a chart into an archive and compute its digest, which is its name in the cache."""

from __future__ import annotations

import hashlib

from anywhere.lib.chart_archive import pack

__all__ = ["digest", "pack"]


def digest(data: bytes) -> str:
    """Return the sha256 of an archive, its name in the cache."""
    return hashlib.sha256(data).hexdigest()
