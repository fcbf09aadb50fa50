"""Repositories of charts on the loopback address: an HTTP one made from archives, and a small OCI registry."""

from __future__ import annotations

import base64
import gzip
import hashlib
import json
import re
import secrets
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import parse_qs, unquote, urlencode

import yaml

from catalog.rules import archive
from tests.support.http_server import listening

CHART_LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
CONFIG = "application/vnd.cncf.helm.config.v1+json"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"
INDEX = "application/vnd.oci.image.index.v1+json"
Answer = tuple[int, dict[str, str], bytes]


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
    """Base of both servers; `password` enables authentication, `redirects` maps request paths to redirect targets.

    `next_answers` are sent to the next requests, one each, whatever those ask for.
    """

    url: str = ""
    requests: list[Request] = field(default_factory=list)
    user: str = "me"
    password: str = ""
    status: int = 0
    redirects: dict[str, str] = field(default_factory=dict)
    next_answers: list[Answer] = field(default_factory=list)

    @property
    def basic(self) -> str:
        return "Basic " + base64.b64encode(f"{self.user}:{self.password}".encode()).decode()

    def answer(self, request: Request) -> Answer:
        raise NotImplementedError


@dataclass
class HttpRepository(Server):
    """Files below its URL; `publish` writes an archive and its entry into index.yaml.

    With `query`, a request must have exactly that. `headers` are sent with each archive.
    """

    query: str = ""
    headers: dict[str, str] = field(default_factory=dict)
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

    def answer(self, request: Request) -> Answer:
        if self.password and request.headers.get("authorization") != self.basic:
            return 401, {"WWW-Authenticate": 'Basic realm="charts"'}, b""
        path, _, query = request.path.partition("?")
        if self.query and query != self.query:
            return 403, {}, b""
        data = self.files.get(unquote(path))
        if data is None:
            return 404, {}, b"no"
        tag = f'"{sha(data)[:12]}"'
        if request.headers.get("if-none-match") == tag:
            return 304, {"ETag": tag}, b""
        if "gzip" in request.headers.get("accept-encoding", "") and path.endswith(".yaml"):
            return 200, {"ETag": tag, "Content-Encoding": "gzip"}, gzip.compress(data)
        return 200, {"ETag": tag, **(self.headers if path.endswith(".tgz") else {})}, data


@dataclass
class OciRegistry(Server):
    """A registry that does no more than the OCI distribution specification demands.

    It asks even anonymous clients for a token, which is good for one scope and `token_uses` requests. It answers HEAD
    only for manifests and blobs, sends a manifest only in an accepted type, and refuses large pages. `lists` enables
    /v2/_catalog, `realm` overrides the token endpoint, and nobody may read the names in `denied`.
    """

    blobs: dict[str, bytes] = field(default_factory=dict)
    tags: dict[str, dict[str, str]] = field(default_factory=dict)
    lists: bool = True
    realm: str = ""
    page: int = 2
    token_uses: int = 3
    token_key: str = "token"
    challenge: str = 'Bearer realm="{realm}",service="test",scope="{scope}"'
    denied: set[str] = field(default_factory=set)
    _tokens: dict[str, list[list[str]]] = field(default_factory=dict)  # the scopes, once for each use that is left

    def push(self, name: str, data: bytes, *, tag: str = "", layers: list[dict[str, Any]] | None = None) -> str:
        """Store a chart under a name, as `helm push` does, and return the digest of its manifest."""
        about = metadata_of(data)
        config = self.blob(json.dumps(about).encode(), CONFIG)
        return self.put(name, tag or about["version"].replace("+", "_"), config, [*(layers or []), self.blob(data)])

    def blob(self, data: bytes, media_type: str = CHART_LAYER, **more: Any) -> dict[str, Any]:
        self.blobs[f"sha256:{sha(data)}"] = data
        return {"mediaType": media_type, "digest": f"sha256:{sha(data)}", "size": len(data), **more}

    def push_image(self, name: str, tag: str) -> str:
        config = self.blob(b"{}", "application/vnd.oci.image.config.v1+json")
        return self.put(name, tag, config, [self.blob(tag.encode(), "application/vnd.oci.image.layer.v1.tar+gzip")])

    def put(self, name: str, tag: str, config: dict[str, Any], layers: list[dict[str, Any]]) -> str:
        return self._put(name, tag, {"mediaType": MANIFEST, "config": config, "layers": layers})

    def put_index(self, name: str, tag: str, *digests: str) -> str:
        children = [self.blob(self.blobs[digest], MANIFEST) for digest in digests]
        return self._put(name, tag, {"mediaType": INDEX, "manifests": children})

    def _put(self, name: str, tag: str, manifest: dict[str, Any]) -> str:
        digest = self.blob(json.dumps({"schemaVersion": 2, **manifest}).encode())["digest"]
        self.tags.setdefault(name, {})[tag] = digest
        return digest

    def answer(self, request: Request) -> Answer:
        path, _, text = request.path.partition("?")
        query, found = parse_qs(text), re.fullmatch(r"/v2/(.+)/(manifests|blobs|tags|referrers)/([^/]+)", path)
        name, kind, reference = found.groups() if found else ("", "", "")
        if request.method == "HEAD" and kind not in ("manifests", "blobs"):
            return 405, {}, b""
        if path == "/token":
            return self._token(request, query.get("scope", []))
        scope = f"repository:{name}:pull" if name else "registry:catalog:*"
        uses = self._tokens.get(request.headers.get("authorization", ""))
        if not uses or scope not in uses.pop():
            challenge = self.challenge.format(realm=self.realm or f"{self.url}/token", scope=scope)
            return 401, {"WWW-Authenticate": challenge}, b""
        if path == "/v2/_catalog":
            return self._page(path, "repositories", self.tags, query)
        if kind == "tags" and name in self.tags:
            return self._page(path, "tags", self.tags[name], query)
        return self._content(request, kind, self.tags[name].get(reference, reference) if name in self.tags else "")

    def _token(self, request: Request, scopes: list[str]) -> Answer:
        login = request.headers.get("authorization")
        if login not in (None, self.basic):
            return 401, {}, b""
        hidden = {f"repository:{name}:pull" for name in self.denied} | (set() if self.lists else {"registry:catalog:*"})
        granted = [scope for scope in scopes if scope not in hidden and (login or not self.password)]
        token = secrets.token_hex()
        self._tokens[f"Bearer {token}"] = [granted] * self.token_uses
        return 200, {}, json.dumps({self.token_key: token}).encode()

    def _content(self, request: Request, kind: str, digest: str) -> Answer:
        if digest not in self.blobs or kind not in ("manifests", "blobs"):
            return 404, {}, b""
        data, media_type = self.blobs[digest], "application/octet-stream"
        if kind == "manifests":
            media_type = json.loads(data).get("mediaType", INDEX)
            if media_type not in request.headers.get("accept", ""):
                return 404, {}, b""
        return 200, {"Docker-Content-Digest": digest, "Content-Type": media_type}, data

    def _page(self, path: str, key: str, items: Iterable[str], query: dict[str, list[str]]) -> Answer:
        if int(query.get("n", ["0"])[0]) > self.page:
            return 400, {}, b""
        left = sorted(item for item in items if item > query.get("last", [""])[0])
        shown = left[: self.page]
        link = {"Link": f'<{path}?{urlencode({"last": shown[-1]})}>; rel="next"'} if left != shown else {}
        return 200, link, json.dumps({key: shown}).encode()


@contextmanager
def served(kept: Server) -> Iterator[Server]:
    """Serve the repository or registry on a free port."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:  # noqa: N802
            headers = {name.lower(): value for name, value in self.headers.items()}
            request = Request(self.command, self.path, headers)
            kept.requests.append(request)
            if kept.next_answers:
                status, more, body = kept.next_answers.pop(0)
            elif place := kept.redirects.get(self.path):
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
