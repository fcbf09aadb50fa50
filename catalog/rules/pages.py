"""The web pages that a package.yaml names, checked against the rest of it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

ENTRY = re.compile(r"\{([a-z0-9][a-z0-9.-]*)\}")  # an entry of the binding Secret
WEB, S3 = "web", "s3"  # the service serves the page, or the portal renders a page of its buckets
S3_KEY = ("access-key-id", "secret-access-key")
RESERVED_HEADERS = (
    "host",
    "connection",
    "upgrade",
    "content-length",
    "transfer-encoding",
    "content-type",
    "cookie",
    "origin",
)


def problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield the problems with the pages: missing endpoints or credentials, and duplicate names."""
    endpoints = {entry["name"]: entry for entry in definition.get("endpoints") or []}
    seen: set[str] = set()
    for page in definition.get("pages") or []:
        name, endpoint = page["name"], endpoints.get(page["endpoint"], {})
        if name in seen and "showIf" not in page:
            yield f"pages has {name} twice."
        seen.add(name)
        if endpoint.get("scope") != "inside" or endpoint.get("protocol") != "http":
            yield f"The page {name} names the endpoint {page['endpoint']}, which is not an in-cluster HTTP endpoint."
        yield from _sign_in_problems(name, page.get("signIn") or {}, definition)
        if page.get("kind") == S3:
            yield from _s3_problems(page, definition)


def _s3_problems(page: Mapping[str, Any], definition: Mapping[str, Any]) -> Iterator[str]:
    if "path" in page or "signIn" in page:
        yield f"The page {page['name']} is of the kind s3, which takes neither path nor signIn."
    if "binding" not in definition or not set(S3_KEY) <= set(definition.get("credentials") or []):
        yield f"The page {page['name']} needs a binding with {' and '.join(S3_KEY)} among the credentials."


def _sign_in_problems(name: str, sign_in: Mapping[str, str], definition: Mapping[str, Any]) -> Iterator[str]:
    if sign_in.get("header", "").lower() in RESERVED_HEADERS:
        yield f"The page {name} signs in with the header {sign_in['header']}, which is reserved."
    if sign_in and "binding" not in definition:
        yield f"The page {name} signs in with credentials, but there is no binding."
    for entry in ENTRY.findall(sign_in.get("value", "")):
        if entry not in (definition.get("credentials") or []):
            yield f"The page {name} signs in with {entry}, which is not listed in credentials."
