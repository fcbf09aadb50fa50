"""Signs S3 requests with Signature Version 4 and parses the responses. Pure."""

from __future__ import annotations

import hashlib
import hmac
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from urllib.parse import quote
from xml.etree import ElementTree

ALGORITHM = "AWS4-HMAC-SHA256"
UNSIGNED = "UNSIGNED-PAYLOAD"  # bodies are streamed, so their digest is not known in advance


@dataclass(frozen=True)
class File:
    """An object in a bucket; `changed` is an ISO 8601 time in UTC."""

    key: str
    size: int
    changed: str


@dataclass(frozen=True)
class BucketListing:
    """The buckets of a store, or one page of a folder; `more` is the continuation token for the next page."""

    buckets: list[str]
    folders: list[str]
    files: list[File]
    more: str


def address(path: str, query: Mapping[str, str]) -> str:
    """Return the path and query in the canonical form that is signed; empty parameters are left out."""
    query_string = "&".join(f"{name}={quote(value, safe='')}" for name, value in sorted(query.items()) if value)
    return quote(path) + (f"?{query_string}" if query_string else "")


def signed(method: str, host: str, target: str, binding: Mapping[str, str], now: datetime) -> dict[str, str]:
    """Return the headers that sign a request to an `address` with the key of a binding; `now` is in UTC."""
    moment = f"{now:%Y%m%dT%H%M%SZ}"
    headers = {"host": host, "x-amz-content-sha256": UNSIGNED, "x-amz-date": moment}
    names, lines = ";".join(headers), "".join(f"{name}:{value}\n" for name, value in headers.items())
    path, _, query = target.partition("?")
    digest = hashlib.sha256("\n".join((method, path, query, lines, names, UNSIGNED)).encode()).hexdigest()
    scope = f"{moment[:8]}/{binding.get('region') or 'us-east-1'}/s3/aws4_request"
    key = f"AWS4{binding.get('secret-access-key', '')}".encode()
    for part in (*scope.split("/"), f"{ALGORITHM}\n{moment}\n{scope}\n{digest}"):
        key = hmac.digest(key, part.encode(), "sha256")
    who = f"{binding.get('access-key-id', '')}/{scope}"
    return headers | {"authorization": f"{ALGORITHM} Credential={who}, SignedHeaders={names}, Signature={key.hex()}"}


def listing(answer: bytes) -> BucketListing:
    """Parse a ListBuckets or ListObjectsV2 response; raise ValueError for any other."""
    root = _document(answer)
    if not root.tag.endswith(("ListAllMyBucketsResult", "ListBucketResult")):
        raise ValueError(root.tag)
    return BucketListing(
        buckets=[one.text or "" for one in root.iterfind("{*}Buckets/{*}Bucket/{*}Name")],
        folders=[one.text or "" for one in root.iterfind("{*}CommonPrefixes/{*}Prefix")],
        files=[
            File(one.findtext("{*}Key", ""), int(one.findtext("{*}Size", "")[:20]), one.findtext("{*}LastModified", ""))
            for one in root.iterfind("{*}Contents")
        ],
        more=root.findtext("{*}NextContinuationToken", ""),
    )


def error_code(answer: bytes) -> str:
    """Return the code of an error response, such as AccessDenied; "" when it has none."""
    try:
        return _document(answer).findtext("{*}Code", "")[:60]
    except ValueError:
        return ""


def _document(answer: bytes) -> ElementTree.Element:
    text = answer.decode()
    if "<!DOCTYPE" in text or "\0" in text:  # entity expansion, also in UTF-16, can exhaust the memory
        raise ValueError("DOCTYPE")
    try:
        return ElementTree.fromstring(text)
    except ElementTree.ParseError as error:
        raise ValueError(str(error)) from error
