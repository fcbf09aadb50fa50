"""A minimal OCI registry client for charts: names, tags, manifests and blobs."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode, urljoin, urlsplit

from anywhere.lib.http_client import Response
from catalog.repositories import errors
from catalog.repositories.client import RepositoryClient
from catalog.rules import http_headers, registry_names

INDEX = "application/vnd.oci.image.index.v1+json"
MANIFESTS = (
    f"application/vnd.oci.image.manifest.v1+json, {INDEX}, application/vnd.docker.distribution.manifest.v2+json, "
    "application/vnd.docker.distribution.manifest.list.v2+json"
)
CONFIG = "application/vnd.cncf.helm.config.v1+json"
CHART = ("application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip")
PROVENANCE = "application/vnd.cncf.helm.chart.provenance.v1.prov"
DOCKER_HUB = "registry-1.docker.io"
HOSTS = {"docker.io": DOCKER_HUB, "index.docker.io": DOCKER_HUB}  # names under which no registry answers
SIGN_IN_HOSTS = {DOCKER_HUB: "auth.docker.io", "registry.gitlab.com": "gitlab.com"}  # separate authentication hosts
SMALL = 4 * 1024 * 1024
MAX_PAGES = 500
MAX_LIST = 16 * 1024 * 1024  # bytes of all its pages together, which are held in memory
MAX_ATTACHED = 20
MAX_CHILDREN = 3  # manifests of an index that are searched for a chart
NO_LIST = (400, 404, 405, 501)
CATALOG = "registry:catalog:*"
_DIGEST = re.compile(r"sha256:[0-9a-f]{64}")


@dataclass(frozen=True)
class Artifact:
    """A manifest, with the digest that names it or the index that holds it."""

    digest: str
    manifest: dict[str, Any]

    @property
    def is_chart(self) -> bool:
        """Return whether it has the config and the archive of a Helm chart."""
        return self.manifest["config"].get("mediaType") == CONFIG and self.layer(*CHART) is not None

    def layer(self, *types: str) -> dict[str, Any] | None:
        """Return the first layer of one of the media types."""
        return next((layer for layer in self.manifest["layers"] if layer.get("mediaType") in types), None)

    def chart(self) -> dict[str, Any]:
        """Return the layer with the chart's archive; it need not be the first."""
        found = self.layer(*CHART)
        if found is None:
            raise errors.not_a_chart("The artifact", "it is a container image or another artifact, not a chart.")
        return found


@dataclass
class OciRegistry:
    """The registry at `host`, read through a client that has its credentials."""

    client: RepositoryClient
    auth_host: str = ""
    _tokens: dict[str, str] = field(default_factory=dict, repr=False)

    @property
    def host(self) -> str:
        """Return the registry's host, with its port if it has one."""
        return urlsplit(self.client.home).netloc

    def catalog(self) -> list[str] | None:
        """Return all paths; None if the registry does not list them, as most public ones do not."""
        paths = self._list("/v2/_catalog", CATALOG, "repositories")
        return None if paths is None else [path for path in paths if registry_names.is_path(path)]

    def tags(self, name: str) -> list[str]:
        """Return all tags of a name; none when the registry does not know it."""
        return self._list(f"/v2/{name}/tags/list", _pull(name), "tags") or []

    def digest_of(self, name: str, tag: str) -> str:
        """Return the digest of a tag's manifest without reading the manifest, "" when the registry does not say."""
        with self._get(
            f"/v2/{name}/manifests/{tag}", _pull(name), {"Accept": MANIFESTS}, method="HEAD", is_optional=True
        ) as answer:
            return answer.headers.get("Docker-Content-Digest", "") if answer.status == 200 else ""

    def artifact(self, name: str, reference: str) -> Artifact | None:
        """Return the manifest of a tag or digest, None when there is none. Of an index, return its chart."""
        top = self._manifest(name, reference)
        if top is None:
            return None
        children = sorted(_maps(top.manifest.get("manifests")), key=lambda child: "platform" in child)
        for child in children[:MAX_CHILDREN]:
            if (found := self._manifest(name, _digest(name, child))) and found.is_chart:
                return Artifact(top.digest, found.manifest)
        return top

    def _manifest(self, name: str, reference: str) -> Artifact | None:
        with self._get(f"/v2/{name}/manifests/{reference}", _pull(name), {"Accept": MANIFESTS}) as answer:
            if answer.status == 404:
                return None
            text = self.client.checked(answer).read_all()
        digest = f"sha256:{hashlib.sha256(text).hexdigest()}"
        if reference.startswith("sha256:") and reference != digest:
            raise errors.digest_differs(name)
        manifest = _json(text, name)
        config = manifest["config"] if isinstance(manifest.get("config"), dict) else {}
        return Artifact(digest, manifest | {"config": config, "layers": _maps(manifest.get("layers"))})

    def attached(self, name: str, digest: str) -> list[str]:
        """Return the digests of what is attached to a manifest, such as signatures.

        A registry without the referrers API keeps that list under a tag, as the OCI specification says.
        """
        places = (f"referrers/{digest}", f"manifests/{digest.replace(':', '-')}")
        for place in places:
            with self._get(f"/v2/{name}/{place}", _pull(name), {"Accept": INDEX}, is_optional=True) as answer:
                if answer.status != 200:
                    continue
                rows = _maps(_json(answer.read_all(), name).get("manifests"))
            if rows:
                return [str(row.get("digest", "")) for row in rows[:MAX_ATTACHED]]
        return []

    def blob(self, name: str, layer: Mapping[str, Any], limit: int = SMALL) -> bytes:
        """Download a layer or config blob and verify its digest."""
        digest = _digest(name, layer)
        with self._get(f"/v2/{name}/blobs/{digest}", _pull(name), limit=limit) as answer:
            data = self.client.checked(answer).read_all()
        if f"sha256:{hashlib.sha256(data).hexdigest()}" != digest:
            raise errors.digest_differs(name)
        return data

    def metadata(self, name: str, artifact: Artifact) -> dict[str, Any]:
        """Return a chart's Chart.yaml data from its config blob."""
        return _json(self.blob(name, artifact.manifest["config"]), name)

    def _list(self, path: str, scope: str, key: str) -> list[str] | None:
        """Return the items of all pages of a list; None when the registry does not have it.

        Like Helm, it asks for no page size: registries refuse sizes above their own limit.
        """
        items: list[str] = []
        size = 0
        for _ in range(MAX_PAGES):
            with self._get(path, scope, limit=MAX_LIST) as answer:
                if answer.status in NO_LIST and not (items or errors.may_need_tls(answer.url, answer.status)):
                    return None
                text = self.client.checked(answer).read_all()
                link = http_headers.next_link(answer.headers.get("Link", ""))
            if (size := size + len(text)) > MAX_LIST:
                break
            page = _json(text, self.host).get(key)
            items += [item for item in page if isinstance(item, str)] if isinstance(page, list) else []
            if not link:
                return items
            following = urlsplit(urljoin(path, link))  # its host may be one behind a reverse proxy
            path = f"{following.path}?{following.query}"
        raise errors.not_a_chart(self.host, f"its list has more than {MAX_PAGES} pages or {MAX_LIST // 1024**2} MB.")

    @contextmanager
    def _get(
        self,
        path: str,
        scope: str,
        headers: Mapping[str, str] | None = None,
        *,
        limit: int = SMALL,
        method: str = "GET",
        is_optional: bool = False,
    ) -> Iterator[Response]:
        """Yield a response; raise RepositoryFault if access to the path is denied, unless it `is_optional`.

        A request that is challenged, for want of a token or for an expired one, is sent again.
        """
        for is_repeated in (False, True):
            login = {"Authorization": self._tokens[scope]} if scope in self._tokens else {}
            given = {**(headers or {}), **login}
            with self.client.get(self.client.home + path, given, limit=limit, method=method) as answer:
                if answer.status in errors.DENIED and self.client.is_home(answer):
                    schemes = http_headers.challenges(answer.headers.get("WWW-Authenticate", ""))
                    if answer.status == 401 and not is_repeated and self._sign_in(schemes, scope):
                        continue
                    is_wrong_password = answer.status == 401 and self._tokens.get(scope, "").startswith("Basic")
                    if not (is_optional or is_wrong_password):
                        raise self._denied(scope)
                yield answer
                return

    def _denied(self, scope: str) -> errors.RepositoryFault:
        return errors.path_denied(self.client.home, scope.split(":")[1], is_signed_in=bool(self.client.password))

    def _sign_in(self, schemes: Mapping[str, Mapping[str, str]], scope: str) -> bool:
        """Keep the Authorization header that a challenge asks for, and return whether there is one."""
        if schemes.get("bearer", {}).get("realm"):
            self._tokens[scope] = f"Bearer {self._token(schemes['bearer'], scope)}"
        elif "basic" in schemes and self.client.password:
            self._tokens[scope] = self.client.basic()
        return scope in self._tokens

    def _token(self, challenge: Mapping[str, str], scope: str) -> str:
        """Return a token from the registry's token service; raise RepositoryFault if that gives none."""
        realm, headers = challenge["realm"], {}
        query = [("service", challenge["service"])] if challenge.get("service") else []
        query += [("scope", one) for one in dict.fromkeys(f"{scope} {challenge.get('scope', '')}".split())]
        if self.client.password:
            self._check_realm(realm)
            headers["Authorization"] = self.client.basic()
        with self.client.get(
            f"{realm}{'&' if '?' in realm else '?'}{urlencode(query)}", headers, limit=SMALL
        ) as answer:
            if answer.status == 401 and self.client.password:
                raise errors.repository_status(answer.url, answer.status)
            if answer.status in (400, *errors.DENIED, 404):  # GHCR and others refuse the scope here
                raise self._denied(scope)
            found = _json(self.client.checked(answer).read_all(), "The registry's token")
        token = found.get("access_token") or found.get("token")
        if not isinstance(token, str) or not token.isprintable():
            raise self._denied(scope)
        return token

    def _check_realm(self, realm: str) -> None:
        """Raise RepositoryFault when the credentials would go to a host that is not the registry's."""
        own, other = urlsplit(self.client.home), urlsplit(realm)
        hosts = {own.hostname, SIGN_IN_HOSTS.get(own.hostname or ""), self.auth_host.lower() or None}
        if not hosts & {other.hostname, other.netloc} - {None} or (own.scheme == "https" and other.scheme != "https"):
            raise errors.realm_refused(own.netloc, other.hostname or "")


def _pull(name: str) -> str:
    return f"repository:{name}:pull"


def _maps(value: Any) -> list[dict[str, Any]]:
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def _digest(name: str, descriptor: Mapping[str, Any]) -> str:
    digest = str(descriptor.get("digest", ""))
    if not _DIGEST.fullmatch(digest):
        raise errors.not_a_chart(name, "one of its digests cannot be read.")
    return digest


def _json(text: bytes, what: str) -> dict[str, Any]:
    try:
        data = json.loads(text)
    except ValueError, RecursionError:
        data = None
    if not isinstance(data, dict):
        raise errors.not_a_chart(what, "its metadata cannot be read.")
    return data
