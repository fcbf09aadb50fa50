"""The one address a cluster is reached at: resolved once, checked, then used by our client and by Helm alike.

A cluster that is reached through its agent has an address in another network: it is neither resolved nor judged here.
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
    """Where to connect: addresses that were checked, and the name to hold the certificate against."""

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
    """Return where to connect for an access; raise ClusterAddressRefused or Unreachable as `choose` does."""
    if not access.via:
        return choose(access.server, access.policy)
    try:
        parsed = addresses.parse_server(access.server)
    except addresses.AddressRefused as refused:
        raise ClusterAddressRefused(refused.detail, code=refused.code) from None
    return CheckedEndpoint((parsed.host,), parsed.port, parsed.host, parsed.path, access.via)


def choose(server: str, policy: AddressPolicy, resolver: Resolver = resolve) -> CheckedEndpoint:
    """Return the checked endpoint of a server's URL.

    The name is resolved once and every address it has must be allowed, so a name with a good and a bad address is
    refused and one that changes afterwards changes nothing. ClusterAddressRefused says which address and why,
    Unreachable that the name has none.
    """
    try:
        parsed = addresses.parse_server(server)
        policy.check(parsed)
        if parsed.is_address:
            found: Sequence[str] = [parsed.host]
        else:
            found = resolver(parsed.host, parsed.port)
        allowed = policy.choose(parsed.host, found)
    except addresses.AddressRefused as refused:
        if refused.code == "address.unknown_host":
            raise Unreachable(refused.detail, code="cluster.name_not_found") from None
        raise ClusterAddressRefused(refused.detail, code=refused.code) from None
    except (OSError, UnicodeError) as exc:
        raise Unreachable(f"The name {parsed.host} does not resolve.", code="cluster.name_not_found") from exc
    return CheckedEndpoint(tuple(allowed), parsed.port, parsed.host, parsed.path)
