"""The address of a cluster: resolved once, validated, then used by both our client and Helm.

A cluster that is reached through its agent has an address in another network, which is not resolved or validated here.
"""

from __future__ import annotations

import socket
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from anywhere.kubernetes.errors import ClusterAddressRefused, Unreachable
from anywhere.lib import addresses
from anywhere.lib.addresses import AddressPolicy

if TYPE_CHECKING:
    from anywhere.kubernetes.access import ClusterAccess

Resolver = Callable[[str, int], Sequence[str]]


@dataclass(frozen=True)
class CheckedEndpoint:
    """Validated IP addresses to connect to, and the host name to verify the certificate against."""

    addresses: tuple[str, ...]
    port: int
    host: str
    prefix: str  # the path before /api, mostly ""
    via: str = field(default="", repr=False)  # the proxy of ClusterAccess

    def url(self, address: str) -> str:
        """Return the URL with an address in place of the name."""
        return f"https://{addresses.host_in_url(address)}:{self.port}{self.prefix}"


def resolve(host: str, port: int) -> list[str]:
    """Return the addresses of a name, as the system resolves it."""
    infos = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    return list(dict.fromkeys(str(info[4][0]) for info in infos))


def endpoint_of(access: ClusterAccess) -> CheckedEndpoint:
    """Return the endpoint for an access; raise ClusterAddressRefused or Unreachable as `choose` does."""
    if not access.via:
        return choose(access.server, access.policy)
    try:
        parsed = addresses.parse_server(access.server)
    except addresses.AddressRefused as refused:
        raise ClusterAddressRefused(refused.detail, code=refused.code) from None
    return CheckedEndpoint((parsed.host,), parsed.port, parsed.host, parsed.path, access.via)


def choose(server: str, policy: AddressPolicy, resolver: Resolver = resolve) -> CheckedEndpoint:
    """Resolve and validate a server's URL and return its endpoint.

    The name is resolved once and all its addresses must be allowed, so a name with both an allowed and a forbidden
    address is refused, and a later DNS change has no effect. Raise ClusterAddressRefused with the address and the
    reason, or Unreachable when the name does not resolve.
    """
    try:
        parsed = addresses.parse_server(server)
        policy.check(parsed)
        if parsed.is_address:
            found: Sequence[str] = [parsed.host]
        else:
            found = resolver(parsed.host, parsed.port)
        allowed = policy.for_port(parsed.port).choose(parsed.host, found)
    except addresses.AddressRefused as refused:
        if refused.code == "address.unknown_host":
            raise Unreachable(refused.detail, code="cluster.name_not_found") from None
        raise ClusterAddressRefused(refused.detail, code=refused.code) from None
    except (OSError, UnicodeError) as exc:
        raise Unreachable(f"The name {parsed.host} does not resolve.", code="cluster.name_not_found") from exc
    return CheckedEndpoint(tuple(allowed), parsed.port, parsed.host, parsed.path)
