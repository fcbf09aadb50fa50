"""Repositories of charts on the loopback address: an HTTP one made from archives, and a small OCI registry."""

from __future__ import annotations

import base64
import gzip
import hashlib
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from typing import Any

import yaml

from catalog.rules import archive
from tests.support.http_server import listening

CHART_LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
CONFIG = "application/vnd.cncf.helm.config.v1+json"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def sha(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def metadata_of(data: bytes) -> dict[str, Any]:
    return yaml.load(archive.scan(data).files["Chart.yaml"], Loader=yaml.BaseLoader)


@dataclass
class Request:
    method: str
    path: str
    headers: dict[str, str]


@dataclass
class Server:
    """Base of both servers; `password` enables authentication, `redirects` maps request paths to redirect targets."""

    url: str = ""
    requests: list[Request] = field(default_factory=list)
    user: str = "me"
    password: str = ""
    status: int = 0
    redirects: dict[str, str] = field(default_factory=dict)

    @property
    def basic(self) -> str:
        return "Basic " + base64.b64encode(f"{self.user}:{self.password}".encode()).decode()

    def answer(self, request: Request) -> tuple[int, dict[str, str], bytes]:
        raise NotImplementedError


@dataclass
class HttpRepository(Server):
    """Files below its URL; `publish` writes an archive and its entry into index.yaml."""

    files: dict[str, bytes] = field(default_factory=dict)
    entries: dict[str, list[dict[str, Any]]] = field(default_factory=dict)

    def publish(self, data: bytes, url: str = "", **changes: Any) -> None:
        about = metadata_of(data)
        name = f"{about['name']}-{about['version']}.tgz"
        self.files[f"/{name}"] = data
        entry = {**about, "urls": [url or name], "digest": sha(data), "created": "2026-01-02T03:04:05.678Z", **changes}
        self.entries.setdefault(about["name"], []).insert(0, entry)
        self.index()

    def index(self) -> None:
        whole = {"apiVersion": "v1", "entries": self.entries, "generated": "2026-01-02T03:04:05Z"}
        self.files["/index.yaml"] = yaml.dump(whole).encode()

    def answer(self, request: Request) -> tuple[int, dict[str, str], bytes]:
        if self.password and request.headers.get("authorization") != self.basic:
            return 401, {"WWW-Authenticate": 'Basic realm="charts"'}, b""
        data = self.files.get(request.path.partition("?")[0])
        if data is None:
            return 404, {}, b"no"
        tag = f'"{sha(data)[:12]}"'
        if request.headers.get("if-none-match") == tag:
            return 304, {"ETag": tag}, b""
        if "gzip" in request.headers.get("accept-encoding", "") and request.path.endswith(".yaml"):
            return 200, {"ETag": tag, "Content-Encoding": "gzip"}, gzip.compress(data)
        return 200, {"ETag": tag}, data


@dataclass
class OciRegistry(Server):
    """A registry that issues its own tokens; `lists` enables /v2/_catalog, `realm` overrides the token endpoint."""

    blobs: dict[str, bytes] = field(default_factory=dict)
    tags: dict[str, dict[str, str]] = field(default_factory=dict)
    lists: bool = True
    realm: str = ""
    page: int = 2

    def push(self, name: str, data: bytes, *, tag: str = "", layers: list[dict[str, Any]] | None = None) -> str:
        """Store a chart under a name, as `helm push` does, and return the digest of its manifest."""
        about = metadata_of(data)
        config = self.blob(json.dumps(about).encode(), CONFIG)
        return self.put(name, tag or about["version"].replace("+", "_"), config, [*(layers or []), self.blob(data)])

    def blob(self, data: bytes, media_type: str = CHART_LAYER, **more: Any) -> dict[str, Any]:
        self.blobs[f"sha256:{sha(data)}"] = data
        return {"mediaType": media_type, "digest": f"sha256:{sha(data)}", "size": len(data), **more}

    def put(self, name: str, tag: str, config: dict[str, Any], layers: list[dict[str, Any]]) -> str:
        body = json.dumps({"schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": layers}).encode()
        digest = f"sha256:{sha(body)}"
        self.blobs[digest] = body
        self.tags.setdefault(name, {})[tag] = digest
        return digest

    def answer(self, request: Request) -> tuple[int, dict[str, str], bytes]:
        path, _, query = request.path.partition("?")
        if path == "/token":
            return (
                (200, {}, b'{"token": "good"}')
                if request.headers.get("authorization") == self.basic
                else (401, {}, b"")
            )
        if self.password and request.headers.get("authorization") != "Bearer good":
            realm = self.realm or f"{self.url}/token"
            return 401, {"WWW-Authenticate": f'Bearer realm="{realm}",service="test",scope="x"'}, b""
        if path == "/v2/_catalog":
            return (200, {}, json.dumps({"repositories": list(self.tags)}).encode()) if self.lists else (401, {}, b"")
        name, _, rest = re.sub(r"^/v2/", "", path).partition("/tags/") if "/tags/" in path else ("", "", "")
        if rest == "list":
            return self._tags(name, query)
        found = re.fullmatch(r"/v2/(.+)/(manifests|blobs)/([^/]+)", path)
        digest = self.tags.get(found[1], {}).get(found[3], found[3]) if found else ""
        if digest not in self.blobs:
            return 404, {}, b""
        return 200, {"Docker-Content-Digest": digest}, self.blobs[digest]

    def _tags(self, name: str, query: str) -> tuple[int, dict[str, str], bytes]:
        if name not in self.tags:
            return 404, {}, b""
        tags, last = sorted(self.tags[name]), re.search(r"last=([^&]+)", query)
        start = tags.index(last[1]) + 1 if last else 0
        shown = tags[start : start + self.page]
        more = start + self.page < len(tags)
        link = {"Link": f'</v2/{name}/tags/list?last={shown[-1]}&n=2>; rel="next"'} if more else {}
        return 200, link, json.dumps({"name": name, "tags": shown}).encode()


@contextmanager
def served(kept: Server) -> Iterator[Server]:
    """Serve the repository or registry on a free port."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:  # noqa: N802
            headers = {name.lower(): value for name, value in self.headers.items()}
            request = Request(self.command, self.path, headers)
            kept.requests.append(request)
            if place := kept.redirects.get(self.path):
                status, more, body = 302, {"Location": place}, b""
            else:
                status, more, body = (kept.status, {}, b"") if kept.status else kept.answer(request)
            self.send_response(status)
            for name, value in more.items():
                self.send_header(name, value)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            if self.command != "HEAD":
                self.wfile.write(body)

        do_HEAD = do_GET  # noqa: N815

        def log_message(self, *args: Any) -> None:
            pass

    with listening(Handler) as kept.url:
        yield kept
