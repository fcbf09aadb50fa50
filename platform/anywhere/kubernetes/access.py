"""How to reach a cluster: address, trust and credential."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass, field

from anywhere.lib.addresses import AddressPolicy

__all__ = ["AddressPolicy", "ClusterAccess", "never_cancelled"]


@dataclass(frozen=True)
class ClusterAccess:
    """All that is needed to reach a cluster; never shown, never logged."""

    server: str
    ca_data: bytes | None = None
    token: str | None = field(default=None, repr=False)
    client_certificate: bytes | None = field(default=None, repr=False)
    client_key: bytes | None = field(default=None, repr=False)
    tls_server_name: str | None = None
    insecure_skip_tls_verify: bool = False
    policy: AddressPolicy = field(default_factory=AddressPolicy)
    via: str = field(default="", repr=False)  # the URL of an HTTP proxy with user and password; "" to connect directly

    @property
    def server_digest(self) -> str:
        """Return a digest of the server and its TLS settings, independent of the credential."""
        return _digest(self.server, self.ca_data, self.tls_server_name, str(self.insecure_skip_tls_verify), self.via)

    @property
    def trust_digest(self) -> str:
        """Return a digest of the trust settings and the client certificate, independent of server and token."""
        trusted = (self.ca_data, str(self.insecure_skip_tls_verify))
        return _digest(*trusted, self.client_certificate, self.client_key)

    @property
    def digest(self) -> str:
        """Return a digest of everything that tells connections apart; it does not reveal the credential."""
        credential = (self.token, self.client_certificate, self.client_key)
        return _digest(self.server_digest, repr(self.policy), *credential)


def _digest(*parts: str | bytes | None) -> str:
    hasher = hashlib.sha256()
    for part in parts:
        data = part.encode() if isinstance(part, str) else bytes(part or b"")
        hasher.update(len(data).to_bytes(4, "big") + data)
    return hasher.hexdigest()[:32]


def never_cancelled() -> bool:
    """Return False, for calls that nothing cancels."""
    return False
