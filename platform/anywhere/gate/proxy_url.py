"""The URL of the authenticated HTTP proxy through which the portal's processes reach a cluster's agent."""

from __future__ import annotations

import hashlib
import hmac
from urllib.parse import urlsplit

from django.conf import settings


def secret_of(name: str) -> str:
    """Return the proxy password for one cluster. It is derived from the portal's secret key and never stored."""
    return hmac.new(settings.SECRET_KEY.encode(), f"tunnel {name}".encode(), hashlib.sha256).hexdigest()


def proxy_url(name: str, proxy: str = "") -> str:
    """Return the proxy URL for one cluster; `proxy` overrides the address in the settings."""
    parts = urlsplit(proxy or settings.TUNNEL_PROXY)
    return f"http://{name}:{secret_of(name)}@{parts.netloc}"
