"""ETags, and If-Match for what has no generation: it is changed only while a GET would give the same answer."""

from __future__ import annotations

import hashlib
from collections.abc import Callable

from django.db import connection
from django.utils.http import parse_etags

from anywhere.lib.errors import ConflictFault

HEADER = "If-Match"
METHODS = ("PUT", "PATCH", "DELETE")


class ChangedMeanwhile(ConflictFault):
    """`If-Match` does not name the ETag that the address has now."""

    code = "request.changed_meanwhile"
    title = "This was changed in the meantime"
    http_status = 412


def etag_of(content: bytes, generation: int | None = None) -> str:
    """Return the ETag of an answer; a weak one, since answers may be compressed."""
    digest = hashlib.sha256(content).hexdigest()[:32]
    return f'W/"{digest}"' if generation is None else f'W/"{generation}.{digest}"'


def require_match(path: str, if_match: str, read: Callable[[], bytes]) -> None:
    """Raise ChangedMeanwhile unless the header names the ETag of what `read` returns.

    Other conditional requests for the path wait until the caller's transaction ends.
    """
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(hashtextextended(%s, 0))", [path])
    named = {tag.removeprefix("W/") for tag in parse_etags(if_match)}
    if not named & {"*", etag_of(read()).removeprefix("W/")}:
        raise ChangedMeanwhile("Nothing was done. Read it again, and send the new ETag as If-Match.")
