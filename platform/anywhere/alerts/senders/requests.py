"""HTTP requests to receivers of messages. No redirect is followed, and of a response only the status is read."""

from __future__ import annotations

import json
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from django.conf import settings

from anywhere.alerts.errors import NotDelivered
from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressRefused
from anywhere.lib.http_client import HttpClient, NotAllowed, RequestError

DEADLINE_SECONDS = 15.0
TRY_AGAIN = frozenset({408, 425, 429})
PHRASES = {status.value: f" {status.phrase}" for status in HTTPStatus}


def read_url(value: Any) -> str:
    """Return the URL; raise ValueError if the portal may not send to it."""
    if not isinstance(value, str):
        raise ValueError("Enter an address that begins with https:// or http://.")
    try:
        outgoing.policy(allow_private=settings.ALLOW_PRIVATE_RECEIVERS).check_host(outgoing.parse(value.strip()).host)
    except AddressRefused as refused:
        raise ValueError(outgoing.reason(refused)) from None
    return value.strip()


def post(url: str, body: Any, headers: Mapping[str, str] | None = None, *, is_from_settings: bool = False) -> None:
    """Send JSON data (or raw bytes). A URL from the portal's settings may always be a private address.

    Raise NotDelivered for a non-2xx response or no response. The error never contains the URL, which may be a secret.
    """
    data = body if isinstance(body, bytes) else json.dumps(body).encode()
    _request("POST", url, data, {"Content-Type": "application/json", **(headers or {})}, is_from_settings)


def get(url: str, *, is_from_settings: bool = False) -> None:
    """Send a GET request; raise the same errors as `post`."""
    _request("GET", url, b"", {}, is_from_settings)


def _request(method: str, url: str, data: bytes, headers: Mapping[str, str], is_from_settings: bool) -> None:
    client = HttpClient(
        DEADLINE_SECONDS, allow_private=settings.ALLOW_PRIVATE_RECEIVERS, is_for_operator=is_from_settings
    )
    try:
        with client.request(method, url, headers, data, limit=0) as response:
            status = response.status
    except NotAllowed as error:
        raise NotDelivered(outgoing.reason(error.refused)) from None
    except RequestError as error:
        raise NotDelivered(f"The receiver {error.reason}", retryable=True) from None
    if not 200 <= status < 300:
        is_passing = status >= 500 or status in TRY_AGAIN
        raise NotDelivered(f"The receiver answered {status}{PHRASES.get(status, '')}.", retryable=is_passing)
