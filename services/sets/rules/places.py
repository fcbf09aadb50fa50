"""Where the files of a set are applied. Folders with one name for different clusters or namespaces are separate sets.

A place is "CLUSTER-ID/NAMESPACE". Services that each get their own namespace also share the place "CLUSTER-ID/".
Every apply records its places on what it describes. Files own what was last applied with one of their places.
"""

from __future__ import annotations

from collections.abc import Iterable
from fnmatch import fnmatchcase

ANY = "*"  # for what a Set leaves open when there is no other document


def place(cluster_id: object, namespace: str) -> str:
    """Return the place of a namespace."""
    return f"{cluster_id}/{namespace}"


def overlap(wanted: Iterable[str], recorded: Iterable[str]) -> bool:
    """Return whether files with the wanted places own what was applied with the recorded ones."""
    own, known = set(wanted), set(recorded)
    return bool(own & known) or any(fnmatchcase(one, pattern) for pattern in own if ANY in pattern for one in known)
