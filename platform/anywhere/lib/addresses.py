"""Which addresses the portal may connect to: pure decisions over parsed hosts and resolved IPs.

Always refused: cloud metadata services, link-local, unspecified, multicast and reserved ranges, and names that mean
something only inside a cluster. Loopback is refused unless allowed. Private ranges are allowed unless refused: most
clusters live there.
Callers resolve a name once, pass the results to `AddressPolicy.choose` and connect to an address that it returns,
so that the name cannot resolve differently between the check and the use.
"""

from __future__ import annotations

import ipaddress
import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from anywhere.lib.errors import UserFault

IPAddress = ipaddress.IPv4Address | ipaddress.IPv6Address

METADATA_ADDRESSES = frozenset(
    ipaddress.ip_address(text)
    for text in (
        "169.254.169.254",
        "169.254.170.2",
        "fd00:ec2::254",
        "fd20:ce::254",
        "100.100.100.200",
        "168.63.129.16",
        "192.0.0.192",
    )
)
METADATA_NAMES = frozenset(
    {
        "metadata",
        "metadata.goog",
        "metadata.google.internal",
        "metadata.azure.com",
        "metadata.azure.internal",
        "metadata.tencentyun.com",
        "metadata.platformequinix.com",
        "instance-data",
        "instance-data.ec2.internal",
    }
)
LOOPBACK_NAMES = frozenset({"localhost", "localhost.localdomain", "localhost6", "ip6-localhost", "ip6-loopback"})
INSIDE_NAMES = frozenset({"kubernetes", "kubernetes.default"})
INSIDE_SUFFIXES = (".svc", ".cluster.local")
LOW_PORTS = frozenset({443})
OTHER_SERVICES = frozenset(
    {1433, 1521, 2049, 2181, 2375, 2379, 2380, 3306, 3389, 5432, 5672, 5900, 5984, 6379, 9042, 9092, 9200, 9300}
    | {11211, 27017, 27018}
)
_LABEL = re.compile(r"(?!-)[a-z0-9_-]{1,63}(?<!-)\Z")
_NUMBER = re.compile(r"(0x[0-9a-f]*|[0-9]+)\Z")
_BAD = re.compile(r"[\x00-\x20\x7f-\xa0\\^`{|}<>\"]|%")
_NAT64 = ipaddress.ip_network("64:ff9b::/96")
_LOCAL_NAT64 = ipaddress.ip_network("64:ff9b:1::/48")


class AddressRefused(UserFault):
    """The portal does not connect to this address."""

    code = "address.refused"
    title = "This address is not allowed"


def host_in_url(host: str) -> str:
    """Format a host name or IP address for use in a URL."""
    return f"[{host}]" if ":" in host else host


@dataclass(frozen=True)
class ServerAddress:
    """A cluster's API server in canonical form: `host` is lowercase, without brackets, final dot or odd IP notation."""

    host: str
    port: int
    path: str = ""

    @property
    def is_address(self) -> bool:
        """Return whether the host is an IP address and not a name."""
        return literal(self.host) is not None

    @property
    def netloc(self) -> str:
        """Return host:port for use in a URL."""
        return f"{host_in_url(self.host)}:{self.port}"

    @property
    def url(self) -> str:
        """Return the URL of the server, always with its port."""
        return f"https://{self.netloc}{self.path}"


@dataclass(frozen=True)
class AddressPolicy:
    """The policy for outgoing connections. The default refuses loopback."""

    allow_loopback: bool = False
    allow_private: bool = True
    own_addresses: tuple[str, ...] = ()  # of this machine: they count as private, as no firewall stands before them
    private_endpoints: tuple[tuple[str, int], ...] = ()  # addresses with ports that are allowed although private
    port: int | None = None

    def for_port(self, port: int) -> AddressPolicy:
        """Return the policy for connections to one port; `private_endpoints` apply only then."""
        return replace(self, port=port)

    def check(self, server: ServerAddress) -> None:
        """Raise AddressRefused when the server may not be connected to, judged by its name and port."""
        self.for_port(server.port).check_host(server.host)

    def check_host(self, host: str) -> None:
        """Raise AddressRefused for a name or literal address that is refused before it is resolved."""
        name = canonical_host(host)
        address = literal(name)
        if address is not None:
            self.check_address(address)
            return
        if name in METADATA_NAMES:
            raise _refused("metadata", f"{name} is a cloud's metadata service, not a cluster.")
        if is_loopback_name(name):
            self._check_loopback(name)
        if name in INSIDE_NAMES or name.endswith(INSIDE_SUFFIXES):
            raise _refused(
                "inside_name", f"{name} resolves only inside a cluster. Use an address that the portal can reach."
            )

    def check_address(self, address: IPAddress | str) -> None:
        """Raise AddressRefused for an IP address that may not be connected to."""
        given = ipaddress.ip_address(address) if isinstance(address, str) else address
        for one in _with_embedded_ipv4(given):
            if one in METADATA_ADDRESSES:
                raise _refused("metadata", f"{given} is a cloud's metadata service, not a cluster.")
            if one.is_loopback:
                self._check_loopback(str(given))
            elif one.is_link_local:
                raise _refused("link_local", f"{given} is a link-local address.")
            elif one.is_unspecified or one.is_multicast or _is_reserved(one):
                raise _refused("reserved", f"{given} is not the address of one machine.")
            elif not self.allow_private and self._is_private(one):
                raise _refused("private", "The address is in a private network. The portal's operator can allow that.")

    def choose(self, host: str, resolved: Iterable[str]) -> list[str]:
        """Return the addresses to try, in order, after every one of them has been checked.

        The whole name is refused if any one of its addresses is refused.
        """
        self.check_host(host)
        addresses: list[str] = []
        for text in resolved:
            address = ipaddress.ip_address(text.split("%", 1)[0])
            self.check_address(address)
            if str(address) not in addresses:
                addresses.append(str(address))
        if not addresses:
            raise AddressRefused(f"The name {host} does not resolve.", code="address.unknown_host")
        return addresses

    def _is_private(self, address: IPAddress) -> bool:
        if (str(address), self.port) in self.private_endpoints:
            return False
        is_odd = isinstance(address, ipaddress.IPv6Address) and (address.is_site_local or address in _LOCAL_NAT64)
        return is_odd or not address.is_global or str(address) in self.own_addresses

    def _check_loopback(self, name: str) -> None:
        if not self.allow_loopback:
            raise _refused(
                "loopback",
                f"{name} is the portal's own machine. Use the cluster's address as seen from the portal.",
            )


def parse_server(url: str) -> ServerAddress:
    """Parse an https URL into a canonical server address; raise AddressRefused for anything else."""
    if len(url) > 500:
        raise _malformed("The server's URL is longer than 500 characters.")
    if _BAD.search(url):
        raise _malformed("The server's URL contains a space, a percent sign or a control character.")
    try:
        parts = urlsplit(url)
        port, host = parts.port, parts.hostname
    except ValueError:
        raise _malformed("The server's URL cannot be read.") from None
    if parts.scheme.lower() != "https":
        raise AddressRefused("The server's URL must start with https://.", code="address.not_https")
    if "@" in parts.netloc:
        raise AddressRefused(
            "The server's URL contains a user name or password. Use a token or a client certificate instead.",
            code="address.credentials_in_url",
        )
    if parts.query or parts.fragment or "?" in url or "#" in url:
        raise _malformed("The server's URL contains a query or a fragment.")
    if not host:
        raise _malformed("The server's URL has no host.")
    path = parts.path.rstrip("/")
    if any(segment in {".", ".."} for segment in path.split("/")) or "//" in path or not path.isascii():
        raise _malformed("The path of the server's URL cannot be read.")
    server = ServerAddress(host=canonical_host(host), port=443 if port is None else port, path=path)
    check_port(server.port)
    return server


def check_port(port: int) -> None:
    """Raise AddressRefused for a port where no Kubernetes API server listens."""
    if port in LOW_PORTS or (1024 <= port <= 65535 and port not in OTHER_SERVICES):
        return
    raise AddressRefused(
        f"Port {port} is not allowed. A Kubernetes API server listens on 443, 6443 or another port from 1024 on.",
        code="address.port",
    )


def canonical_host(host: str) -> str:
    """Return a host in canonical form: lowercase ASCII, with unusual numeric notations as plain IP addresses."""
    text = unicodedata.normalize("NFKC", host).strip("[]").rstrip(".").lower()
    if not text or _BAD.search(text):
        raise _malformed("The host of the server's URL cannot be read.")
    if ":" in text:
        try:
            return str(ipaddress.IPv6Address(text))
        except ValueError:
            raise _malformed("The host of the server's URL is not an IPv6 address.") from None
    if not text.isascii():
        try:
            text = text.encode("idna").decode("ascii")
        except UnicodeError:
            raise _malformed("The host of the server's URL is not a public host name.") from None
    labels = text.split(".")
    if _NUMBER.match(labels[-1]):
        return str(_odd_ipv4(labels))
    if len(text) > 253 or not all(_LABEL.match(label) for label in labels):
        raise _malformed("The host of the server's URL is not a valid name.")
    return text


def is_loopback_name(host: str) -> bool:
    """Return whether a canonical host name stands for the machine that uses it."""
    return host in LOOPBACK_NAMES or host.endswith(".localhost")


def literal(host: str) -> IPAddress | None:
    """Return a canonical host as an IP address, or None for a host name."""
    try:
        return ipaddress.ip_address(host)
    except ValueError:
        return None


def _odd_ipv4(labels: list[str]) -> ipaddress.IPv4Address:
    """Read an IPv4 address the way inet_aton does: 1 to 4 parts, each decimal, octal or hexadecimal."""
    try:
        if len(labels) > 4:
            raise ValueError
        numbers = [_number(label) for label in labels]
        head, tail = numbers[:-1], numbers[-1]
        if any(part > 255 for part in head) or tail >= 256 ** (5 - len(labels)):
            raise ValueError
    except ValueError:
        raise _malformed("The host of the server's URL is not an IPv4 address.") from None
    return ipaddress.IPv4Address(sum(part << (24 - 8 * index) for index, part in enumerate(head)) + tail)


def _number(label: str) -> int:
    if not _NUMBER.match(label) or len(label) > 20:
        raise ValueError(label)
    if label.startswith("0x"):
        return int(label[2:] or "0", 16)
    return int(label, 8) if label.startswith("0") and label != "0" else int(label)


def _with_embedded_ipv4(address: IPAddress) -> list[IPAddress]:
    """Return the address and every IPv4 address embedded in it (mapped, NAT64, 6to4, Teredo)."""
    found: list[IPAddress] = [address]
    if isinstance(address, ipaddress.IPv6Address):
        hidden: list[ipaddress.IPv4Address | None] = [address.ipv4_mapped, address.sixtofour]
        hidden += list(address.teredo or ())
        number = int(address)
        if address in _NAT64 or number >> 32 == 0 and number > 1:
            hidden.append(ipaddress.IPv4Address(number & 0xFFFFFFFF))
        if address.ipv4_mapped is not None:
            found = []
        found += [one for one in hidden if one is not None]
    return found


def _is_reserved(address: IPAddress) -> bool:
    if isinstance(address, ipaddress.IPv4Address):
        return address.is_reserved or int(address) >> 24 == 0
    return False


def _refused(reason: str, detail: str) -> AddressRefused:
    return AddressRefused(detail, code=f"address.{reason}")


def _malformed(detail: str) -> AddressRefused:
    return AddressRefused(detail, code="address.malformed", title="The server's address cannot be read")
