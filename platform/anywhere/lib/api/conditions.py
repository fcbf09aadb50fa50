"""ETags, and If-Match for what has no generation: it is changed only while a GET would give the same answer."""

from __future__ import annotations

import hashlib
from collections.abc import Callable

from django.utils.http import parse_etags

from anywhere.lib.errors import ConflictFault
from anywhere.lib.locks import lock_until_commit

HEADER = "If-Match"
METHODS = ("POST", "PUT", "PATCH", "DELETE")


class ChangedMeanwhile(ConflictFault):
    """`If-Match` does not name the ETag that the address has now."""

    code = "request.changed_meanwhile"
    title = "This was changed in the meantime"
    http_status = 412


def etag_of(content: bytes, generation: int | None = None) -> str:
    """Return the ETag of an answer; a weak one, since answers may be compressed."""
    digest = hashlib.sha256(content).hexdigest()[:32]
    return f'W/"{digest}"' if generation is None else f'W/"{generation}.{digest}"'


def parent_of(address: str) -> str:
    """Return the address of what an action changes: `rollouts/1/` for `rollouts/1/pause/`."""
    return address.rstrip("/").rpartition("/")[0] + "/"


def require_match(address: str, if_match: str, read_etag: Callable[[], str | None]) -> None:
    """Raise ChangedMeanwhile unless the header is `*` or names the ETag that the address has now.

    Other conditional requests for the address wait until the caller's transaction ends.
    """
    named = {tag.removeprefix("W/") for tag in parse_etags(if_match)}
    if "*" in named:
        return
    lock_until_commit(address)
    etag = read_etag()
    if etag is None:
        raise ChangedMeanwhile("Nothing was done. This address has no ETag: send the request without If-Match.")
    if etag.removeprefix("W/") not in named:
        raise ChangedMeanwhile(f"Nothing was done. Read {address} again, and send its ETag as If-Match.")
