"""Recognizes volumes that are only a folder on a node's disk: their file system's figures are the disk's. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.lib.quantities import number

SHARES = "shares the node's disk"
ADVICE = "The figure includes everything else on that disk. Free space on the node: expanding the volume does not help."
LARGER = 1.1  # a file system of its own is never larger than its volume, apart from rounding
_FOLDERS = re.compile(r"local-path|hostpath|openebs\.io/local$")  # provisioners


def shared(
    claims: Sequence[Mapping[str, Any]], sizes: Mapping[str, float], inventory: Mapping[str, Any] | None
) -> set[str]:
    """Return the names of the claims that share a disk; `sizes` are those of their file systems, where known."""
    classes = (inventory or {}).get("storage_classes") or []
    folders = {one["name"] for one in classes if _FOLDERS.search(one.get("provisioner") or "")}
    return {
        claim["name"]
        for claim in claims
        if claim.get("storage_class") in folders
        or 0 < number(claim.get("size") or None) * LARGER < sizes.get(claim["name"], 0)
    }
