"""Web pages of a service: those that its package declares, else one for each HTTP port. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from catalog.rules.pages import ENTRY, WEB
from catalog.rules.values import fill_in, holds

HTTP_PORTS = (80, 3000, 5000, 8000, 8080, 8888)
_HTTP_NAMES = re.compile(r"(^|[^a-z])(https?|web|ui|dashboard|console)($|[^a-z])")
_NO_PAGE_NAMES = re.compile(r"metrics|health|https|grpc|tls")


@dataclass(frozen=True)
class SignIn:
    """A header or cookie that authenticates requests to the service; `value` refers to keys of the binding Secret."""

    value: str
    header: str = ""
    cookie: str = ""

    def filled(self, credentials: Mapping[str, str]) -> str:
        """Return the value with the credentials in it, "" when one of them is missing."""
        names = ENTRY.findall(self.value)
        return ENTRY.sub(lambda found: credentials[found[1]], self.value) if set(names) <= set(credentials) else ""


@dataclass(frozen=True)
class Page:
    """A web page and the Kubernetes Service port that serves it. `is_found`: discovered, not declared by a package."""

    name: str
    title: str
    service: str
    port: int
    path: str = "/"
    sign_in: SignIn | None = None
    is_found: bool = False
    kind: str = WEB


def pages(definition: Mapping[str, Any], values: Mapping[str, Any], points: Sequence[Mapping[str, Any]]) -> list[Page]:
    """Return the pages of a service with these endpoints."""
    inside = [point for point in points if point.get("scope") == "inside" and point.get("service")]
    if "pages" not in definition:
        return _found(inside)
    known = {point["name"]: point for point in inside}
    shown = [
        one for one in definition["pages"] if one["endpoint"] in known and holds({"when": one.get("showIf")}, values)
    ]
    return [_named(entry, known[entry["endpoint"]], values) for entry in shown]


def _named(entry: Mapping[str, Any], point: Mapping[str, Any], values: Mapping[str, Any]) -> Page:
    sign_in = SignIn(**entry["signIn"]) if entry.get("signIn") else None
    path = re.sub("/+", "/", "/" + fill_in(entry.get("path", "/"), values))
    kind = entry.get("kind", WEB)
    return Page(entry["name"], entry["title"], point["service"], int(point["port"]), path, sign_in, kind=kind)


def _found(points: Sequence[Mapping[str, Any]]) -> list[Page]:
    http = [point for point in points if _speaks_http(point)]
    return [
        Page(
            f"{point['service']}-{point['port']}",
            _title(point, http),
            point["service"],
            int(point["port"]),
            is_found=True,
        )
        for point in http
    ]


def _title(point: Mapping[str, Any], others: Sequence[Mapping[str, Any]]) -> str:
    """Return a distinguishing title: the page's port, and its Kubernetes Service if there are several."""
    several = len({other["service"] for other in others}) > 1
    return f"{point['service']}, port {point['port']}" if several else f"Port {point['port']}"


def _speaks_http(point: Mapping[str, Any]) -> bool:
    name, protocol = str(point["name"]).lower(), str(point.get("protocol", "tcp"))
    if protocol == "http" or protocol.startswith("kubernetes.io/ws"):
        return True
    if protocol != "tcp" or _NO_PAGE_NAMES.search(name):
        return False
    return int(point["port"]) in HTTP_PORTS or _HTTP_NAMES.search(name) is not None
