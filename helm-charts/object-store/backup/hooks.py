"""hooks.py export | import | count: the current objects of all buckets as a tar archive of BUCKET/KEY.

An entry's header `comment` has its key, metadata and tags, or a bucket's versioning. The import may be repeated.
"""

from __future__ import annotations

import hashlib
import hmac
import http.client
import json
import os
import sys
import tarfile
import time
from collections.abc import Iterator, Mapping
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import IO
from urllib.parse import quote, unquote_plus, urlencode
from xml.etree import ElementTree

KEPT_HEADERS = (
    "content-type", "content-encoding", "content-language", "content-disposition", "cache-control", "expires",
    "x-amz-meta-",
)  # fmt: skip
BLOCK = 2**20
IDLE_SECONDS = 3


class StoreConnection:
    """A connection of the administrator."""

    def __init__(self) -> None:
        identities = json.loads(Path("/etc/seaweedfs/identities.json").read_text())["identities"]
        self.login = next(one for one in identities if one["name"] == "admin")["credentials"][0]
        self.host, self.used_at = f"{os.environ['HOST']}:8333", 0.0
        self.connection = http.client.HTTPConnection(self.host, timeout=600, blocksize=BLOCK)

    def ask(
        self,
        method: str,
        path: str,
        query: Mapping[str, str] | None = None,
        headers: Mapping[str, str] | None = None,
        body: IO[bytes] | bytes | None = None,
        allowed: int = 200,
    ) -> http.client.HTTPResponse:
        """Return the response to a signed request; exit unless it has succeeded or has the `allowed` status."""
        if time.monotonic() - self.used_at > IDLE_SECONDS:  # the server may have closed it
            self.connection.close()
        self.used_at = time.monotonic()
        path, asked = quote(f"/{path}"), urlencode(sorted((query or {}).items()), quote_via=quote)
        signed = self._signed(method, path, asked, headers or {})
        self.connection.request(method, f"{path}?{asked}", body, signed)
        response = self.connection.getresponse()
        if response.status not in (200, allowed):
            sys.exit(f"{method} {path}: {response.status} {response.read(300).decode(errors='replace')}")
        return response

    def _signed(self, method: str, path: str, query: str, given: Mapping[str, str]) -> dict[str, str]:
        now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        headers = {**given, "host": self.host, "x-amz-date": now, "x-amz-content-sha256": "UNSIGNED-PAYLOAD"}
        names = sorted(name for name in headers if name == "host" or name.startswith("x-amz-"))
        lines = [f"{name}:{' '.join(headers[name].split())}" for name in names]
        request = "\n".join([method, path, query, *lines, "", ";".join(names), "UNSIGNED-PAYLOAD"])
        scope, key = f"{now[:8]}/us-east-1/s3/aws4_request", f"AWS4{self.login['secretKey']}".encode()
        digest = hashlib.sha256(request.encode("latin-1")).hexdigest()
        for part in (*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{digest}"):
            key = hmac.digest(key, part.encode(), "sha256")
        credential = f"Credential={self.login['accessKey']}/{scope}, SignedHeaders={';'.join(names)}"
        return {**headers, "authorization": f"AWS4-HMAC-SHA256 {credential}, Signature={key.hex()}"}

    def read(self, path: str, query: Mapping[str, str] | None = None) -> ElementTree.Element:
        """Return a document."""
        return ElementTree.fromstring(self.ask("GET", path, query).read())

    def keys(self, bucket: str) -> Iterator[str]:
        """Yield the keys of a bucket."""
        query = {"list-type": "2", "encoding-type": "url"}
        while True:
            page = self.read(bucket, query)
            yield from (unquote_plus(key.text or "") for key in page.iterfind("{*}Contents/{*}Key"))
            if page.findtext("{*}IsTruncated") != "true":
                return
            query["continuation-token"] = page.findtext("{*}NextContinuationToken", "")


def entry(name: str, facts: Mapping[str, object], size: int = 0) -> tarfile.TarInfo:
    """Return the header of an entry; tar unpacks a name that ends in a slash as a folder."""
    info = tarfile.TarInfo(name)
    info.size, info.pax_headers = size, {"comment": json.dumps(facts)}
    if name.endswith("/") and not size:
        info.type, info.mode = tarfile.DIRTYPE, 0o755
    return info


def export(store: StoreConnection) -> None:
    """Write the archive. An object that is deleted meanwhile is left out."""
    reader, count = StoreConnection(), 0
    with tarfile.open(fileobj=sys.stdout.buffer, mode="w|", format=tarfile.PAX_FORMAT) as archive:
        for bucket in [one.text or "" for one in store.read("").iterfind(".//{*}Bucket/{*}Name")]:
            versioning = store.read(bucket, {"versioning": ""}).findtext("{*}Status")
            archive.addfile(entry(f"{bucket}/", {"bucket": bucket, "versioning": versioning}))
            for path in (f"{bucket}/{key}" for key in store.keys(bucket) if not key.startswith(".anywhere-probe-")):
                response = reader.ask("GET", path, allowed=404)
                if response.status == 200:
                    info = entry(
                        path, {"path": path, "headers": headers_of(store, path, response)}, response.length or 0
                    )
                    info.mtime = int(parsedate_to_datetime(response.headers["last-modified"]).timestamp())
                    archive.addfile(info, response)
                    count += 1
                    archive.members.clear()  # type: ignore[attr-defined]  # it would keep every header in memory
                if response.read() and response.status == 200:
                    sys.exit(f"{path} is longer than the store has said.")
    print(f"Holds at least: {count} objects", file=sys.stderr)


def headers_of(store: StoreConnection, path: str, response: http.client.HTTPResponse) -> dict[str, str]:
    """Return the headers that give another object the metadata and tags of this one."""
    headers = {name.lower(): value for name, value in response.getheaders() if name.lower().startswith(KEPT_HEADERS)}
    if int(response.getheader("x-amz-tagging-count", "0")):
        tags = store.read(path, {"tagging": ""}).iterfind(".//{*}Tag")
        pairs = sorted((tag.findtext("{*}Key", ""), tag.findtext("{*}Value", "")) for tag in tags)
        headers["x-amz-tagging"] = urlencode(pairs, quote_via=quote)
    return headers


def entries() -> Iterator[tuple[dict, int, IO[bytes] | None]]:
    """Yield the facts, size and content of each entry of the archive."""
    with tarfile.open(fileobj=sys.stdin.buffer, mode="r|") as archive:
        while info := archive.next():
            yield json.loads(info.pax_headers["comment"]), info.size, archive.extractfile(info)
            archive.members.clear()  # type: ignore[attr-defined]


def load(store: StoreConnection) -> None:
    """Create the buckets that are missing, and write the objects."""
    for facts, size, content in entries():
        if "path" in facts:
            headers = {**facts["headers"], "content-length": str(size)}
            store.ask("PUT", facts["path"], headers=headers, body=content).read()
            continue
        store.ask("PUT", facts["bucket"], allowed=409).read()
        if facts["versioning"] == "Enabled":
            body = b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
            store.ask("PUT", facts["bucket"], {"versioning": ""}, body=body).read()


def main(action: str) -> None:
    """Run a hook."""
    if action == "count":
        print(sum("path" in facts for facts, _, _ in entries()))
    else:
        (export if action == "export" else load)(StoreConnection())


if __name__ == "__main__":
    main(sys.argv[1])
