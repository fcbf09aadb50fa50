"""API server responses: decode their JSON, or map them to errors with the server's own message."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NoReturn

import orjson

from anywhere.kubernetes.errors import (
    BadResponse,
    Conflict,
    Forbidden,
    GatewayError,
    Invalid,
    NotFound,
    QuotaExceeded,
    Throttled,
    TimedOut,
    TooLarge,
    Unauthorized,
    Unreachable,
)
from anywhere.lib import redact

MAX_MESSAGE = 1000
SAFE_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})
_UNKNOWN_FIELD = "failed to create typed patch object"  # the answer to an apply, with status 500 though it is permanent


@dataclass(frozen=True)
class Answer:
    """A fully read HTTP response. Header names are lowercase."""

    status: int
    headers: Mapping[str, str]
    body: bytes


def _refuse_constant(name: str) -> NoReturn:
    raise ValueError(name)


def decode(body: bytes) -> Any:
    """Return the JSON data of a body; BadResponse for anything that is not strict JSON."""
    try:
        return json.loads(body, parse_constant=_refuse_constant)
    except (ValueError, RecursionError) as exc:
        raise BadResponse(f"The server's answer is not JSON: {_excerpt(body)}") from exc


def decode_numbers(body: bytes) -> Any:
    """Decode like `decode`, but faster for a body with thousands of numbers, none of them over 64 bits."""
    try:
        return orjson.loads(body)
    except ValueError:
        return decode(body)


def _reason_and_message(answer: Answer) -> tuple[str, str]:
    """Return what the server's Status says, or the HTTP status and the start of the body where there is none."""
    try:
        status = json.loads(answer.body)
    except ValueError, RecursionError:
        status = None
    if isinstance(status, Mapping) and status.get("kind") == "Status":
        return str(status.get("reason") or ""), redact.text(str(status.get("message") or ""), limit=MAX_MESSAGE)
    return "", f"HTTP {answer.status}. {_excerpt(answer.body)}".strip()


def _excerpt(body: bytes) -> str:
    text = redact.text(body[:200].decode("utf-8", "replace"), limit=200).strip()
    return "an HTML page" if text.lower().startswith(("<!doctype", "<html")) else text


def error_of(answer: Answer, method: str) -> GatewayError:
    """Return the error for a response with status 300 or higher."""
    reason, message = _reason_and_message(answer)
    status = answer.status
    writes = method not in SAFE_METHODS
    if 300 <= status < 400:
        return BadResponse(
            "The server redirects the request, and the portal does not follow redirects.", code="cluster.redirected"
        )
    if status in (400, 422) or _UNKNOWN_FIELD in message:
        return _invalid(message)
    if status == 403:
        return _forbidden(message)
    if status == 409:
        exists = reason == "AlreadyExists"
        return Conflict(message, code="cluster.already_exists" if exists else None, retryable=not exists)
    if status == 410:
        return GatewayError(message, code="cluster.gone", retryable=True)
    by_status: dict[int, type[GatewayError]] = {401: Unauthorized, 404: NotFound, 413: TooLarge, 429: Throttled}
    if status in by_status:
        return by_status[status](message)
    if status == 504 or reason == "Timeout":
        return TimedOut(message, outcome_unknown=writes)
    if status in (502, 503):
        return Unreachable(message, outcome_unknown=writes and status == 502)
    if status >= 500:
        return GatewayError(message, code="cluster.internal_error", retryable=True, outcome_unknown=writes)
    return BadResponse(message)


def _invalid(message: str) -> GatewayError:
    if "admission webhook" in message or "denied the request" in message:
        return Invalid(message, code="cluster.admission_refused")
    return Invalid(message)


def _forbidden(message: str) -> GatewayError:
    if "exceeded quota" in message:
        return QuotaExceeded(message)
    if "violates PodSecurity" in message:
        return Invalid(message, code="cluster.pod_security")
    if "is being terminated" in message:
        return Conflict(message, code="cluster.namespace_terminating")
    if "denied the request" in message or "maximum" in message and "limit" in message:
        return Invalid(message, code="cluster.admission_refused")
    return Forbidden(message)


def check_status(data: Any, method: str) -> Any:
    """Return the data of a 2xx response, or raise the error for a failure Status in its body."""
    if isinstance(data, Mapping) and data.get("kind") == "Status" and data.get("status") == "Failure":
        code = data.get("code")
        raise error_of(
            Answer(code if isinstance(code, int) and code >= 400 else 500, {}, json.dumps(data).encode()), method
        )
    return data
