"""The public keys with which an issuer signs CI run tokens, fetched under the portal's outbound policy."""

from __future__ import annotations

import json
import time
from typing import Any

from django.core.cache import cache

from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressRefused
from anywhere.lib.http_client import HttpClient, RequestError
from anywhere.machines import errors

KEPT_SECONDS = 3600
PAUSE_SECONDS = 60  # minimum time between refetches for an unknown key ID
DEADLINE_SECONDS = 10.0
FETCH_SECONDS = 2 * DEADLINE_SECONDS + 1  # two requests
POLL_SECONDS = 0.05
FETCHING, FETCHED = "fetching", "fetched"
MAX_BYTES = 256 * 1024
DISCOVERY = "/.well-known/openid-configuration"


def find(issuer: str, key_id: str) -> dict[str, Any]:
    """Return the key (a JWK) of this id; raise IssuerNotReachable, or RunNotTrusted when the issuer has no such key."""
    name = f"issuer-keys:{issuer}"
    known = cache.get(name) or {}
    if key_id not in known:
        known = _refresh(issuer, name, PAUSE_SECONDS if known else 1)
    if key := known.get(key_id):
        return dict(key)
    raise errors.unknown_key(issuer)


def _refresh(issuer: str, name: str, pause_seconds: int) -> dict[str, Any]:
    """Return the issuer's current keys. One caller fetches them; the others wait for it and share its result.

    That result, also a failure, answers all callers for `pause_seconds`.
    """
    state, deadline = f"{name}:fetch", time.monotonic() + FETCH_SECONDS
    while not cache.add(state, FETCHING, FETCH_SECONDS):
        outcome = cache.get(state)
        if outcome == FETCHED:
            return dict(cache.get(name) or {})
        if outcome not in (FETCHING, None):
            raise errors.IssuerNotReachable(outcome)
        if time.monotonic() > deadline:
            raise errors.issuer_not_reachable(issuer, "It did not answer in time.")
        time.sleep(POLL_SECONDS)
    try:
        keys = _ask(issuer)
    except errors.IssuerNotReachable as error:
        cache.set(state, error.detail, pause_seconds)
        raise
    cache.set(name, keys, KEPT_SECONDS)
    cache.set(state, FETCHED, pause_seconds)
    return keys


def _ask(issuer: str) -> dict[str, Any]:
    """Fetch the issuer's keys and return them by key ID."""
    try:
        address = _get_json(issuer.rstrip("/") + DISCOVERY).get("jwks_uri")
        if not isinstance(address, str) or outgoing.parse(address).origin != outgoing.parse(issuer).origin:
            raise errors.issuer_not_reachable(issuer, "Its jwks_uri is missing or points to another server.")
        keys = _get_json(address).get("keys")
    except AddressRefused as refused:
        raise errors.issuer_not_reachable(issuer, outgoing.reason(refused)) from None
    except RequestError as error:
        raise errors.issuer_not_reachable(issuer, f"It {error.reason}") from None
    except ValueError as error:
        raise errors.issuer_not_reachable(issuer, f"It did not answer as expected ({type(error).__name__}).") from None
    return {str(key["kid"]): key for key in keys or [] if isinstance(key, dict) and key.get("kid")}


def _get_json(url: str) -> dict[str, Any]:
    """Fetch the JSON object at a URL without following redirects."""
    with HttpClient(DEADLINE_SECONDS).request("GET", url, {"Accept": "application/json"}, limit=MAX_BYTES) as response:
        if response.status != 200:
            raise ValueError(f"status {response.status}")
        data = json.loads(response.read_all())
    if not isinstance(data, dict):
        raise ValueError("no object")
    return data
