"""Where requests to servers that users name may go, and by which route; `http_client` sends them.

The name is resolved once, every address is checked by the policy, and the connection goes to a checked one. A proxy
is given the name instead, because its rules are about names, and often only it can resolve them.
"""

from __future__ import annotations

import functools
import ipaddress
import re
import socket
from contextlib import suppress
from dataclasses import dataclass, field
from urllib.parse import urlsplit
from urllib.request import proxy_bypass_environment  # type: ignore[attr-defined]  # typeshed lacks it

import psutil
from django.conf import settings

from anywhere.lib import addresses
from anywhere.lib.addresses import AddressPolicy, AddressRefused

Origin = tuple[str, int, bool]

PLAIN_PORT, TLS_PORT = 80, 443
MAX_URL = 16_000  # a signed URL of S3 with a session token has several thousand characters
REFUSED = {"address.loopback": "This address is the portal's own machine."}  # wording that mentions no cluster
_AUTHORITY = re.compile(r"^(?:[^/?#]*//)?([^/?#]*)")


@dataclass(frozen=True)
class Destination:
    """Where a request goes."""

    host: str
    port: int
    is_tls: bool
    path: str

    @property
    def origin(self) -> Origin:
        """Return the origin that credentials are bound to."""
        return self.host, self.port, self.is_tls

    @property
    def scheme(self) -> str:
        """Return http or https."""
        return "https" if self.is_tls else "http"

    @property
    def netloc(self) -> str:
        """Return the Host header, which leaves out the scheme's usual port."""
        is_usual = self.port == (TLS_PORT if self.is_tls else PLAIN_PORT)
        return addresses.host_in_url(self.host) + ("" if is_usual else f":{self.port}")


@dataclass(frozen=True)
class NextHop:
    """The checked addresses to try, in order; or the host to ask a proxy for."""

    hosts: list[str]
    proxy: str = field(default="", repr=False)


def host_of(url: str) -> str:
    """Return the part of a URL that is safe to show: the path and query of a signed URL are secret."""
    return _AUTHORITY.findall(url)[0].rpartition("@")[2][:100]


def reason(refused: AddressRefused) -> str:
    """Return why an address is refused, in wording that fits any server."""
    return REFUSED.get(refused.code, refused.detail)


def policy(*, allow_private: bool = True) -> AddressPolicy:
    """Return the policy for an address that a user gave; private ones need `allow_private` and the setting."""
    if settings.ALLOW_PRIVATE_ADDRESSES:
        return AddressPolicy(settings.ALLOW_LOOPBACK_CLUSTERS, allow_private)
    return AddressPolicy(settings.ALLOW_LOOPBACK_CLUSTERS, allow_private=False, own_addresses=_own_addresses())


def operator_policy() -> AddressPolicy:
    """Return the policy for an address that only those who run the portal can set. It may be private."""
    return AddressPolicy(settings.ALLOW_LOOPBACK_CLUSTERS)


def exposures() -> list[str]:
    """Return how the settings let users reach the portal's own machine or network, each with its remedy."""
    checks = {
        "Users can make the portal call its own machine. Set ANYWHERE_ALLOW_LOOPBACK_CLUSTERS=false.": (
            settings.ALLOW_LOOPBACK_CLUSTERS
        ),
        "Users can make the portal call private addresses. Set ANYWHERE_ALLOW_PRIVATE_ADDRESSES=false.": (
            settings.ALLOW_PRIVATE_ADDRESSES
        ),
        "The HTTP proxy may reach private addresses. Once it refuses them, set ANYWHERE_PROXY_REFUSES_PRIVATE=true.": (
            (settings.HTTPS_PROXY or settings.HTTP_PROXY) and not settings.PROXY_REFUSES_PRIVATE
        ),
    }
    return [message for message, applies in checks.items() if applies]


@functools.cache
def _own_addresses() -> tuple[str, ...]:
    entries = [entry for interface in psutil.net_if_addrs().values() for entry in interface]
    return tuple(entry.address for entry in entries if entry.family in (socket.AF_INET, socket.AF_INET6))


def parse(url: str) -> Destination:
    """Return the target of a URL; raise AddressRefused for any other text."""
    malformed = AddressRefused("This is not an address like https://example.com/path.", code="address.not_a_url")
    if len(url) > MAX_URL or not url.isprintable() or not url.isascii() or " " in url:
        raise malformed
    try:
        parts = urlsplit(url)
        port, host = parts.port, parts.hostname
    except ValueError:
        raise malformed from None
    if parts.scheme not in ("http", "https") or not host:
        raise malformed
    if "@" in parts.netloc:
        raise AddressRefused("The address contains a user name or a password.", code="address.credentials_in_url")
    is_tls = parts.scheme == "https"
    usual = TLS_PORT if is_tls else PLAIN_PORT
    port = usual if port is None else port
    if port != usual and (port < 1024 or port in addresses.OTHER_SERVICES):
        raise AddressRefused(f"Port {port} is not allowed.", code="address.port")
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return Destination(addresses.canonical_host(host), port, is_tls, path)


def route(target: Destination, allowed: AddressPolicy) -> NextHop:
    """Return the way to a target; raise AddressRefused, or socket.gaierror for a name that nobody can resolve."""
    allowed.check_host(target.host)
    if not (proxy := proxy_for(target)):
        return NextHop(allowed.choose(target.host, _resolve(target)))
    with suppress(socket.gaierror):
        allowed.choose(target.host, _resolve(target))
    return NextHop([target.host], proxy)


def proxy_for(target: Destination) -> str:
    """Return the URL of the proxy for a target, or "" for loopback and for what NO_PROXY lists."""
    proxy = settings.HTTPS_PROXY if target.is_tls else settings.HTTP_PROXY
    address = addresses.literal(target.host)
    if not proxy or (address.is_loopback if address else addresses.is_loopback_name(target.host)):
        return ""
    for entry in settings.NO_PROXY.replace(",", " ").split():
        with suppress(ValueError):
            if address and address in ipaddress.ip_network(entry, strict=False):
                return ""
        if proxy_bypass_environment(f"{target.host}:{target.port}", {"no": entry.removeprefix("*.")}):
            return ""
    return proxy if "://" in proxy else f"http://{proxy}"


def _resolve(target: Destination) -> list[str]:
    if addresses.literal(target.host) is not None:
        return [target.host]
    return [str(info[4][0]) for info in socket.getaddrinfo(target.host, target.port, type=socket.SOCK_STREAM)]
