"""Idempotency-Key: the same POST sent twice does its work once.

A key is tied to the user, the path and the body for 24 hours. The work and the record of its response commit in
one transaction, guarded by an advisory lock, so a process killed half way leaves neither. A refused request leaves no
record. Responses that hold a secret are stored encrypted.
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Literal

from django.apps import apps
from django.conf import settings
from django.db.models import Model
from django.utils import timezone
from rest_framework.renderers import JSONRenderer
from rest_framework.request import Request
from rest_framework.response import Response

from anywhere.lib.encryption import seal, unseal
from anywhere.lib.errors import UserFault
from anywhere.lib.locks import try_lock_until_commit

HEADER = "Idempotency-Key"
KEPT = timedelta(hours=24)
KEPT_HEADERS = ("Location",)
Keep = Literal["clear", "sealed", "no"]


class KeyReused(UserFault):
    """The key was used before with another body."""

    code = "idempotency.key_reused"
    http_status = 422
    title = "This key belongs to another request"


class InFlight(UserFault):
    """The first request with this key is still in progress."""

    code = "idempotency.in_flight"
    http_status = 409
    title = "The same request is in progress"
    retryable = True


class BadKey(UserFault):
    """The header has no usable key."""

    code = "idempotency.bad_key"
    title = "The Idempotency-Key header cannot be used"


class Replay(Exception):
    """Carries the stored response of the first request."""

    def __init__(self, response: Response) -> None:
        super().__init__()
        self.response = response


@dataclass(frozen=True)
class Reservation:
    """The lock on an idempotency key, held until the transaction ends."""

    user: Any
    route: str
    key: str
    body_digest: str
    keep: Keep


def key_of(request: Request | Any) -> str:
    """Return the request's key, or "" when it has none; raise BadKey when it cannot be used."""
    key: str = request.headers.get(HEADER, "")
    if HEADER in request.headers and not (0 < len(key) <= 200 and key.isascii() and key.isprintable()):
        raise BadKey("Use 1 to 200 printable ASCII characters, for example a UUID.")
    return key


def _digest(request: Request) -> str:
    """Return an HMAC of the body: bodies hold passwords, which could be guessed from a plain hash."""
    hasher = hmac.new(settings.SECRET_KEY.encode(), b"idempotency", hashlib.sha256)
    files: dict[str, Any] = dict(request.FILES.items())
    for name, file in sorted(files.items()):
        hasher.update(name.encode())
        for chunk in file.chunks():
            hasher.update(chunk)
        file.seek(0)
    fields = request.data
    if isinstance(fields, Mapping):
        fields = {key: value for key, value in fields.items() if key not in request.FILES}
    hasher.update(json.dumps(fields, sort_keys=True, default=str).encode())
    return hasher.hexdigest()


def _record() -> type[Model]:
    return apps.get_model("accounts", "IdempotencyRecord")


def begin(request: Request, user: Any, keep: Keep) -> Reservation | None:
    """Reserve the request's key inside a transaction; return None when the request has no key.

    Raise Replay with the first response, KeyReused for a different body, InFlight while the first request runs.
    """
    key = key_of(request)
    if not key or keep == "no" or user is None:
        return None
    held = Reservation(user, request.path[:300], key, _digest(request), keep)
    if not try_lock_until_commit(f"{user.pk}\n{held.route}\n{key}"):
        raise InFlight("Wait for its response, or retry in a moment.")
    rows = _record()._default_manager.filter(user=user, route=held.route, key=key)
    found: Any = rows.first()
    if found is None:
        return held
    if found.created_at < timezone.now() - KEPT:
        rows.delete()
        return held
    if found.body_digest != held.body_digest:
        raise KeyReused("Send a new key with a new body.")
    answer = found.answer
    if isinstance(answer, dict) and set(answer) == {"$sealed"}:
        answer = unseal(base64.b64decode(answer["$sealed"]), f"idempotency:{found.pk}")
    raise Replay(Response(answer, status=found.status, headers=found.headers | {"Idempotent-Replay": "true"}))


def finish(held: Reservation, response: Response) -> None:
    """Store the response of a successful request."""
    if not 200 <= response.status_code < 300:
        return
    row: Any = _record()(user=held.user, route=held.route, key=held.key, body_digest=held.body_digest)
    answer = json.loads(JSONRenderer().render(response.data) or b"null")
    if held.keep == "sealed":
        answer = {"$sealed": base64.b64encode(seal(answer, f"idempotency:{row.pk}")).decode()}
    row.status, row.answer = response.status_code, answer
    row.headers = {name: response[name] for name in KEPT_HEADERS if name in response}
    row.save(force_insert=True)
