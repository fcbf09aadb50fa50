"""Connections to user-supplied HTTP servers: notification receivers and chart repositories.

The name is resolved once, every address is checked by the policy, and the connection goes to a checked one.
"""

from __future__ import annotations

import socket
import ssl
from dataclasses import dataclass
from urllib.parse import urlsplit

from django.conf import settings

from anywhere.lib import addresses
from anywhere.lib.addresses import AddressPolicy, AddressRefused

CONNECT_SECONDS = 5.0
MAX_ADDRESSES = 3
PLAIN_PORT, TLS_PORT = 80, 443
REFUSED = {"address.loopback": "This address is the portal's own machine."}  # wording that mentions no cluster


@dataclass(frozen=True)
class Destination:
    """Where a request goes."""

    host: str
    port: int
    is_tls: bool
    path: str

    @property
    def origin(self) -> tuple[str, int, bool]:
        """Return the origin that credentials are bound to."""
        return self.host, self.port, self.is_tls


class UnknownHost(OSError):
    """The host name does not resolve."""


def reason(refused: AddressRefused) -> str:
    """Return why an address is refused, in wording that fits any server."""
    return REFUSED.get(refused.code, refused.detail)


def policy() -> AddressPolicy:
    """Return the address policy: the same as for clusters."""
    return AddressPolicy(allow_loopback=settings.ALLOW_LOOPBACK_CLUSTERS)


def parse(url: str) -> Destination:
    """Return the target of a URL; raise AddressRefused for any other text."""
    malformed = AddressRefused("This is not an address like https://example.com/path.", code="address.not_a_url")
    if len(url) > 2000 or not url.isprintable() or not url.isascii() or " " in url:
        raise malformed
    try:
        parts = urlsplit(url)
        port, host = parts.port, parts.hostname
    except ValueError:
        raise malformed from None
    if parts.scheme not in ("http", "https") or not host:
        raise malformed
    if "@" in parts.netloc:
        raise AddressRefused("The address holds a user name or a password.", code="address.credentials_in_url")
    is_tls = parts.scheme == "https"
    usual = TLS_PORT if is_tls else PLAIN_PORT
    port = usual if port is None else port
    if port != usual and (port < 1024 or port in addresses.OTHER_SERVICES):
        raise AddressRefused(f"Port {port} is not allowed.", code="address.port")
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return Destination(addresses.canonical_host(host), port, is_tls, path)


def connect(target: Destination, tls: ssl.SSLContext | None = None) -> socket.socket:
    """Return a connection to the first address that answers.

    Raise AddressRefused when the portal may not connect to it, UnknownHost or another OSError when none answers.
    """
    allowed = policy().choose(target.host, _resolve(target))
    failure: OSError | None = None
    for address in allowed[:MAX_ADDRESSES]:
        try:
            plain = socket.create_connection((address, target.port), timeout=CONNECT_SECONDS)
        except OSError as error:
            failure = error
            continue
        if not target.is_tls:
            return plain
        try:
            return (tls or ssl.create_default_context()).wrap_socket(plain, server_hostname=target.host)
        except BaseException:
            plain.close()
            raise
    raise failure or OSError("no address")


def _resolve(target: Destination) -> list[str]:
    policy().check_host(target.host)
    if addresses.literal(target.host) is not None:
        return [target.host]
    try:
        found = socket.getaddrinfo(target.host, target.port, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError):
        raise UnknownHost(f"The name {target.host} does not resolve.") from None
    return [str(info[4][0]) for info in found]
