"""A minimal OCI registry client for charts: names, tags, manifests and blobs."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode, urljoin, urlsplit

from anywhere.lib.http_client import Response
from catalog.repositories import errors
from catalog.repositories.client import RepositoryClient

MANIFESTS = "application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json"
INDEX = "application/vnd.oci.image.index.v1+json"
CONFIG = "application/vnd.cncf.helm.config.v1+json"
CHART = ("application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip")
PROVENANCE = "application/vnd.cncf.helm.chart.provenance.v1.prov"
DOCKER_HUB = "registry-1.docker.io"
SIGN_IN_HOSTS = {DOCKER_HUB: "auth.docker.io", "registry.gitlab.com": "gitlab.com"}  # separate authentication hosts
SMALL = 4 * 1024 * 1024
MAX_PAGES = 200
PAGE = 1000
MAX_ATTACHED = 20
_CHALLENGE = re.compile(r'([a-z_]+)="([^"]*)"')
_LINK = re.compile(r'<([^>]+)>\s*;\s*rel="?next"?')


@dataclass(frozen=True)
class Artifact:
    """A manifest with the digest that names it."""

    digest: str
    manifest: dict[str, Any]

    def layer(self, *types: str) -> dict[str, Any] | None:
        """Return the first layer of one of the media types."""
        return next((layer for layer in self.manifest["layers"] if layer.get("mediaType") in types), None)

    def chart(self) -> dict[str, Any]:
        """Return the layer with the chart's archive; it need not be the first."""
        found = self.layer(*CHART)
        if found is None:
            raise errors.not_a_chart("The artifact", "it has no chart archive.")
        return found


@dataclass
class OciRegistry:
    """The registry at `host`, read through a client that has its credentials."""

    client: RepositoryClient
    auth_host: str = ""
    _tokens: dict[str, str] = field(default_factory=dict, repr=False)

    def charts_below(self, path: str) -> list[str]:
        """Return the names below a path when the registry lists them; most public ones do not."""
        names: list[str] = []
        for page in self._pages("/v2/_catalog", "registry:catalog:*"):
            names += [str(name) for name in page.get("repositories") or []]
        start = f"{path}/" if path else ""
        return [name for name in names if name.startswith(start)]

    def tags(self, name: str) -> list[str]:
        """Return all tags of a name; none when the registry does not know it."""
        found: list[str] = []
        for page in self._pages(f"/v2/{name}/tags/list", _pull(name)):
            found += [str(tag) for tag in page.get("tags") or []]
        return found

    def digest_of(self, name: str, tag: str) -> str:
        """Return the digest of a tag's manifest without reading the manifest, "" when the registry does not say."""
        with self._get(f"/v2/{name}/manifests/{tag}", _pull(name), {"Accept": MANIFESTS}, method="HEAD") as answer:
            return answer.headers.get("Docker-Content-Digest", "") if answer.status == 200 else ""

    def artifact(self, name: str, reference: str) -> Artifact | None:
        """Return the manifest of a tag or digest, None when there is none."""
        with self._get(f"/v2/{name}/manifests/{reference}", _pull(name), {"Accept": MANIFESTS}) as answer:
            if answer.status == 404:
                return None
            text = _checked(answer).read_all()
        digest = f"sha256:{hashlib.sha256(text).hexdigest()}"
        if reference.startswith("sha256:") and reference != digest:
            raise errors.digest_differs(name)
        manifest = _json(text, name)
        if not isinstance(manifest.get("layers"), list) or not isinstance(manifest.get("config"), dict):
            raise errors.not_a_chart(name, "it has no layers.")
        manifest["layers"] = [layer for layer in manifest["layers"] if isinstance(layer, dict)]
        return Artifact(digest, manifest)

    def attached(self, name: str, digest: str) -> list[str]:
        """Return the digests of what is attached to a manifest, such as signatures.

        A registry without the referrers API keeps that list under a tag, as the OCI specification says.
        """
        places = (f"referrers/{digest}", f"manifests/{digest.replace(':', '-')}")
        for place in places:
            with self._get(f"/v2/{name}/{place}", _pull(name), {"Accept": INDEX}) as answer:
                if answer.status != 200:
                    continue
                found = _json(answer.read_all(), name).get("manifests")
            rows = [row for row in found if isinstance(row, dict)] if isinstance(found, list) else []
            if rows:
                return [str(row.get("digest", "")) for row in rows[:MAX_ATTACHED]]
        return []

    def blob(self, name: str, layer: Mapping[str, Any], limit: int = SMALL) -> bytes:
        """Download a layer or config blob and verify its digest."""
        digest = str(layer.get("digest", ""))
        if not re.fullmatch(r"sha256:[0-9a-f]{64}", digest):
            raise errors.not_a_chart(name, "one of its digests cannot be read.")
        with self._get(f"/v2/{name}/blobs/{digest}", _pull(name), limit=limit) as answer:
            data = _checked(answer).read_all()
        if f"sha256:{hashlib.sha256(data).hexdigest()}" != digest:
            raise errors.digest_differs(name)
        return data

    def metadata(self, name: str, artifact: Artifact) -> dict[str, Any]:
        """Return a chart's Chart.yaml data from its config blob; raise RepositoryFault for other artifact types."""
        if artifact.manifest["config"].get("mediaType") != CONFIG:
            raise errors.not_a_chart(name, "its config does not have the media type of a Helm chart.")
        return _json(self.blob(name, artifact.manifest["config"]), name)

    def _pages(self, path: str, scope: str) -> Iterator[dict[str, Any]]:
        """Return the pages of a list; none when the registry does not have it."""
        following = f"{path}?n={PAGE}"
        for _ in range(MAX_PAGES):
            with self._get(following, scope, limit=64 * 1024 * 1024) as answer:
                if answer.status in (401, 403, 404, 405) and (scope.startswith("registry") or answer.status == 404):
                    return
                page = _json(_checked(answer).read_all(), path)
                link = _LINK.search(answer.headers.get("Link", ""))
                address = urlsplit(urljoin(answer.url, link[1])) if link else None
            yield page
            if address is None:
                return
            following = f"{address.path}?{address.query}"

    def _get(
        self,
        path: str,
        scope: str,
        headers: Mapping[str, str] | None = None,
        *,
        limit: int = SMALL,
        method: str = "GET",
    ) -> Any:
        """Open a response, authenticating as the registry requires."""
        url, given = self.client.home + path, dict(headers or {})
        if scope not in self._tokens:
            with self.client.get(url, given, limit=limit, sign_in=False, method="HEAD") as probe:
                self._tokens[scope] = self._authorization(probe, scope) if probe.status == 401 else ""
        if token := self._tokens[scope]:
            given["Authorization"] = token
        return self.client.get(url, given, limit=limit, sign_in=False, method=method)

    def _authorization(self, refused: Response, scope: str) -> str:
        """Return the Authorization header that the challenge asks for: a bearer token for the scope, or basic auth."""
        challenge = refused.headers.get("WWW-Authenticate", "")
        if challenge.lower().startswith("basic"):
            return self.client.basic() if self.client.password else ""
        parameters = dict(_CHALLENGE.findall(challenge))
        if not challenge.lower().startswith("bearer") or "realm" not in parameters:
            return ""
        query = {"service": parameters.get("service", ""), "scope": parameters.get("scope") or scope}
        realm = f"{parameters['realm']}{'&' if '?' in parameters['realm'] else '?'}{urlencode(query)}"
        headers = {}
        if self.client.password:
            self._check_realm(parameters["realm"])
            headers["Authorization"] = self.client.basic()
        with self.client.get(realm, headers, limit=SMALL, sign_in=False) as answer:
            found = _json(_checked(answer).read_all(), "token")
        token = found.get("token") or found.get("access_token")
        return f"Bearer {token}" if isinstance(token, str) and token.isprintable() else ""

    def _check_realm(self, realm: str) -> None:
        """Raise RepositoryFault when the credentials would go to a host that is not the registry's."""
        own, other = urlsplit(self.client.home), urlsplit(realm)
        hosts = {own.hostname, SIGN_IN_HOSTS.get(own.hostname or ""), self.auth_host or None}
        if other.hostname not in hosts or (own.scheme == "https" and other.scheme != "https"):
            raise errors.realm_refused(own.netloc, other.hostname or "")


def _pull(name: str) -> str:
    return f"repository:{name}:pull"


def _checked(answer: Response) -> Response:
    if answer.status != 200:
        raise errors.repository_status(answer.url, answer.status)
    return answer


def _json(text: bytes, what: str) -> dict[str, Any]:
    try:
        data = json.loads(text)
    except (ValueError, RecursionError):
        data = None
    if not isinstance(data, dict):
        raise errors.not_a_chart(what, "its metadata cannot be read.")
    return data
