"""Corrects the addresses that a page gives of itself: its server knows only the pod's port, scheme and names. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from urllib.parse import urlsplit

_ORIGIN = r"(?P<origin>(?:https?:)?//[^/?#\s\\'\"<>]+)"
_HEADERS = {
    "location": re.compile(rf"\A(?P<lead>){_ORIGIN}", re.I),
    "content-location": re.compile(rf"\A(?P<lead>){_ORIGIN}", re.I),
    "refresh": re.compile(rf"\A(?P<lead>[\d.]+[;,\s]+(?:url\s*=\s*)?['\"]?){_ORIGIN}", re.I),
    "link": re.compile(rf"(?P<lead><){_ORIGIN}", re.I),
}
_LOCAL = ("localhost", "127.0.0.1", "0.0.0.0", "::1", "::")


@dataclass(frozen=True)
class OwnAddresses:
    """A page's `origin` in the browser, and the host `names` and `ports` that its server has inside the cluster."""

    origin: str
    names: Collection[str]
    ports: Collection[int]

    def corrected(self, header: str, value: str) -> str:
        """Return a response header's value with each address of the page itself at the page's origin."""
        pattern = _HEADERS.get(header.lower())
        if pattern is None:
            return value
        return pattern.sub(lambda one: one["lead"] + self.origin if self._is_own(one["origin"]) else one[0], value)

    def _is_own(self, origin: str) -> bool:
        try:
            parts = urlsplit(origin)
            host, port = (parts.hostname or "").rstrip("."), parts.port
        except ValueError:
            return False
        if host == urlsplit(self.origin).hostname:
            return True
        name, in_cluster, _ = host.partition(".svc.")  # followed by the cluster's domain
        is_named = host in _LOCAL or (f"{name}.svc" if in_cluster else host) in self.names
        return is_named and (port or (443 if parts.scheme == "https" else 80)) in self.ports


def names_in_cluster(service: str, namespace: str, pod: str, address: str) -> tuple[str, ...]:
    """Return the host names of a pod behind a Kubernetes Service, without the cluster's domain."""
    qualified = [f"{service}{suffix}" for suffix in ("", f".{namespace}", f".{namespace}.svc")]
    return (*qualified, *(f"{pod}.{name}" for name in qualified), pod, address)
