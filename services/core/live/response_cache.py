"""A short-lived cache for responses from clusters, since many people may view the same page."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from typing import Any

from anywhere.lib import optional_cache


def get_or_read(key: str, seconds: int, read: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    """Return the cached result, or read and cache it; a result in the state "unreachable" is not cached."""
    name = hashlib.sha256(key.encode()).hexdigest()
    if (found := optional_cache.get(name)) is not None:
        return dict(found)
    found = read()
    if found["state"] != "unreachable":
        optional_cache.put(name, found, seconds)
    return found
