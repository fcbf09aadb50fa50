"""ETags, and If-Match for resources without a generation: a change requires that the GET response is unchanged."""

from __future__ import annotations

import hashlib
from collections.abc import Callable

from django.utils.http import parse_etags

from anywhere.lib.errors import ConflictFault
from anywhere.lib.locks import lock_until_commit

HEADER = "If-Match"
METHODS = ("POST", "PUT", "PATCH", "DELETE")


class ChangedMeanwhile(ConflictFault):
    """`If-Match` does not match the resource's current ETag."""

    code = "request.changed_meanwhile"
    title = "This was changed in the meantime"
    http_status = 412


def etag_of(content: bytes, generation: int | None = None) -> str:
    """Return the ETag of a response; it is weak, since responses may be compressed."""
    digest = hashlib.sha256(content).hexdigest()[:32]
    return f'W/"{digest}"' if generation is None else f'W/"{generation}.{digest}"'


def parent_of(address: str) -> str:
    """Return the path of the resource that an action changes: `rollouts/1/` for `rollouts/1/pause/`."""
    return address.rstrip("/").rpartition("/")[0] + "/"


def require_match(address: str, if_match: str, read_etag: Callable[[], str | None]) -> None:
    """Raise ChangedMeanwhile unless the header is `*` or matches the resource's current ETag.

    Other conditional requests for the resource wait until the caller's transaction ends.
    """
    named = {tag.removeprefix("W/") for tag in parse_etags(if_match)}
    if "*" in named:
        return
    lock_until_commit(address)
    etag = read_etag()
    if etag is None:
        raise ChangedMeanwhile("Nothing was done. This resource has no ETag: send the request without If-Match.")
    if etag.removeprefix("W/") not in named:
        raise ChangedMeanwhile(f"Nothing was done. Read {address} again, and send its ETag as If-Match.")
