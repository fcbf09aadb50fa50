"""HTTP requests to receivers of messages, only to addresses that the portal may connect to.

The name is resolved once, every address is checked, and the connection goes to a checked one. No redirect is followed,
and the whole request has one deadline.
"""

from __future__ import annotations

import http.client
import json
import socket
import ssl
import threading
from collections.abc import Mapping
from typing import Any

from anywhere.alerts.errors import NotDelivered
from anywhere.lib import outgoing, redact
from anywhere.lib.addresses import AddressRefused

DEADLINE_SECONDS = 15.0
MAX_REASON = 300
MAX_READ = 2048
TRY_AGAIN = frozenset({408, 425, 429})


def read_url(value: Any) -> str:
    """Return the URL; raise ValueError if the portal may not send to it."""
    if not isinstance(value, str):
        raise ValueError("Enter an address that begins with https:// or http://.")
    try:
        outgoing.policy().check_host(outgoing.parse(value.strip()).host)
    except AddressRefused as refused:
        raise ValueError(outgoing.reason(refused)) from None
    return value.strip()


def post(url: str, body: Any, headers: Mapping[str, str] | None = None) -> bytes:
    """Send JSON data (or raw bytes) and return the start of the response body.

    Raise NotDelivered for a non-2xx response or no response. The error never contains the URL, which may be a secret.
    """
    data = body if isinstance(body, bytes) else json.dumps(body).encode()
    return _request("POST", url, data, {"Content-Type": "application/json", **(headers or {})})


def get(url: str) -> bytes:
    """Send a GET request and return the start of the response body; raise the same errors as `post`."""
    return _request("GET", url, None, {})


def _request(method: str, url: str, data: bytes | None, headers: Mapping[str, str]) -> bytes:
    try:
        target = outgoing.parse(url)
        sock = outgoing.connect(target)
    except AddressRefused as refused:
        raise NotDelivered(outgoing.reason(refused)) from None
    except outgoing.UnknownHost:
        raise NotDelivered("The receiver's host name does not resolve.", retryable=True) from None
    except ssl.SSLCertVerificationError:
        raise NotDelivered("The certificate of the receiver is not trusted.", retryable=True) from None
    except OSError as error:
        raise _no_response(error) from None
    connection = http.client.HTTPConnection(target.host, target.port)
    connection.sock = sock
    deadline = threading.Timer(DEADLINE_SECONDS, sock.shutdown, [socket.SHUT_RDWR])  # socket timeouts are per read
    deadline.start()
    try:
        connection.request(method, target.path, data, {"User-Agent": "Anywhere", **headers})
        answer = connection.getresponse()
        received = answer.read(MAX_READ)
    except (OSError, http.client.HTTPException) as error:
        raise _no_response(error) from None
    finally:
        deadline.cancel()
        connection.close()
    if 200 <= answer.status < 300:
        return received
    excerpt = redact.text(received.decode(errors="replace"), limit=MAX_REASON).strip()
    is_passing = answer.status >= 500 or answer.status in TRY_AGAIN
    raise NotDelivered(f"The receiver answered {answer.status}: {excerpt or 'no reason'}", retryable=is_passing)


def _no_response(error: Exception) -> NotDelivered:
    reason = (
        "did not answer in time" if isinstance(error, TimeoutError) else f"does not answer ({type(error).__name__})"
    )
    return NotDelivered(f"The receiver {reason}.", retryable=True)
