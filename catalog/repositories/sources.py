"""The two kinds of repository: an index over HTTP, and the charts of an OCI registry."""

from __future__ import annotations

import hashlib
import json
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import IO, Any
from urllib.parse import urljoin, urlsplit, urlunsplit

from catalog.models import ListedVersion, Repository, RepositoryKind, Version
from catalog.repositories import errors
from catalog.repositories.client import RepositoryClient
from catalog.repositories.importing import ImportItem
from catalog.repositories.registry import Artifact, OciRegistry
from catalog.rules import index, listed, versions
from catalog.rules.listed import Listed

MAX_INDEX = 200 * 1024 * 1024
MAX_WHOLE = 10 * 1024 * 1024  # limit for an index that must be parsed at once, using 20 times its size in memory
OCI = "oci://"


@dataclass(frozen=True)
class Unchanged:
    """The index is unchanged; `validators` are the cache validators for the next request."""

    validators: dict[str, str]


@dataclass(frozen=True)
class RepositoryContents:
    """The current contents of a repository."""

    items: Iterable[ImportItem]
    validators: dict[str, str]


def source_of(repository: Repository) -> str:
    """Return the URL to send requests to: the mirror, if there is one."""
    return str(repository.mirror or repository.url).rstrip("/")


def client_of(repository: Repository, home: str = "") -> RepositoryClient:
    """Return a client with the repository's credentials; `home` is the host that gets them."""
    known = repository.credentials or {}
    return RepositoryClient(
        home or source_of(repository), known.get("user", ""), known.get("password", ""), repository.ca
    )


@contextmanager
def read(repository: Repository) -> Iterator[RepositoryContents | Unchanged]:
    """Yield the repository's current contents; raise RepositoryFault if they cannot be read."""
    if repository.kind == RepositoryKind.OCI:
        yield RepositoryContents(_charts(repository), {})
        return
    with tempfile.TemporaryFile() as file:
        validators = _download_index(repository, file)
        if validators.get("digest") == repository.validators.get("digest"):
            yield Unchanged(validators)
        else:
            yield RepositoryContents(_entries(repository, file), validators)


def _download_index(repository: Repository, file: IO[bytes]) -> dict[str, str]:
    """Download the index to a file and return its cache validators; a 304 response writes nothing."""
    before, home = repository.validators, source_of(repository)
    conditions = {"If-None-Match": before.get("etag"), "If-Modified-Since": before.get("last_modified")}
    headers = {name: value for name, value in conditions.items() if value}
    with client_of(repository).get(f"{home}/index.yaml", headers, limit=MAX_INDEX) as answer:
        if answer.status == 304 and before:
            return dict(before)
        if answer.status != 200:
            raise errors.repository_status(answer.url, answer.status)
        digest = hashlib.sha256()
        for data in answer.chunks:
            digest.update(data)
            file.write(data)
        file.seek(0)
        return {
            "etag": answer.headers.get("ETag", "")[:500],
            "last_modified": answer.headers.get("Last-Modified", "")[:100],
            "digest": digest.hexdigest(),
            "base": answer.url,
        }


def _entries(repository: Repository, file: IO[bytes]) -> Iterator[ImportItem]:
    """Yield the entries of an index; an index with an unusual layout is accepted only if it is small."""
    try:
        for _ in index.entries(file.read):
            pass  # validate the layout before anything is written
        file.seek(0)
        yield from index.entries(file.read)
    except index.UnexpectedLayout as unusual:
        file.seek(0)
        text = file.read(MAX_WHOLE + 1)
        if len(text) > MAX_WHOLE:
            raise errors.not_an_index(
                source_of(repository), f"{unusual} An index over 10 MB must use Helm's own layout."
            ) from None
        try:
            yield from index.read_whole(text)
        except index.Unreadable as unreadable:
            raise errors.not_an_index(source_of(repository), str(unreadable)) from None


# OCI


@dataclass(frozen=True)
class UnknownChart:
    """A chart name that is configured for the repository but missing from the registry."""

    name: str

    @property
    def mark(self) -> bytes:
        """Return a hash of the name."""
        return hashlib.blake2b(self.name.encode(), digest_size=16).digest()

    def listed(self) -> Listed:
        """Return an entry that is refused as unknown."""
        return Listed(self.name[: listed.MAX_NAME], "", refusal="unknown")


@dataclass(frozen=True)
class Tag:
    """A tag that is a version. `data` is its Chart.yaml, if that was fetched from the registry."""

    name: str
    version: str
    url: str  # with the manifest's digest where it is known: oci://host/path/name:tag@sha256:…
    data: Mapping[str, Any] = field(default_factory=dict, repr=False)
    digest: str = ""

    @property
    def mark(self) -> bytes:
        """Return a hash that changes when the tag points to another manifest."""
        return hashlib.blake2b(json.dumps([self.name, self.version, self.url]).encode(), digest_size=16).digest()

    def listed(self) -> Listed:
        """Return the version described by this tag."""
        return listed.read(self.name, {**self.data, "version": self.version, "urls": [self.url], "digest": self.digest})


def registry_of(repository: Repository, host: str = "") -> OciRegistry:
    """Return a client for the repository's registry, or an anonymous client if `host` is a different registry."""
    own = urlsplit(source_of(repository)).netloc
    scheme = "http" if repository.plain_http else "https"
    if host and host != own:
        return OciRegistry(RepositoryClient(f"https://{host}", ca=repository.ca))
    return OciRegistry(client_of(repository, f"{scheme}://{own}"), repository.auth_host)


def _charts(repository: Repository) -> Iterator[ImportItem]:
    registry, place = registry_of(repository), urlsplit(source_of(repository))
    path = place.path.strip("/")
    for full_name in _names(registry, path, repository.charts):
        yield from _tags(repository, registry, f"{OCI}{place.netloc}/{full_name}", full_name)


def _names(registry: OciRegistry, path: str, charts: list[str]) -> list[str]:
    if charts:
        return [f"{path}/{chart}".strip("/") for chart in charts]
    if path and registry.tags(path):
        return [path]
    found = registry.charts_below(path)
    if not found:
        raise errors.no_charts(registry.client.home)
    return found


def _tags(repository: Repository, registry: OciRegistry, address: str, full_name: str) -> Iterator[ImportItem]:
    """Yield the versions of one chart. Manifests are checked only for the newest and for already fetched versions."""
    name = full_name.rpartition("/")[2]
    tags = {tag.replace("_", "+"): tag for tag in registry.tags(full_name)}
    if not tags:
        yield UnknownChart(name)
    known = dict(ListedVersion.objects.filter(repository=repository, name=name).values_list("version", "url"))
    checked = {versions.newest(filter(versions.is_exact, tags))}
    checked |= set(
        Version.objects.filter(package__provider=repository.provider_id, package__name=name).values_list(
            "version", flat=True
        )
    )
    for version, tag in tags.items():
        if not versions.is_exact(version):
            continue  # latest, signatures, notes for Artifact Hub
        url, seen = f"{address}:{tag}", known.get(version, "")
        if version not in checked:
            yield Tag(name, version, seen or url)
            continue
        digest = registry.digest_of(full_name, tag)
        if digest and seen == f"{url}@{digest}":
            yield Tag(name, version, seen)
        elif artifact := registry.artifact(full_name, tag):
            yield _described(registry, full_name, Tag(name, version, f"{url}@{artifact.digest}"), artifact)


def _described(registry: OciRegistry, full_name: str, tag: Tag, artifact: Artifact) -> Tag:
    data = registry.metadata(full_name, artifact)
    chart = artifact.chart()
    return Tag(tag.name, tag.version, tag.url, data, str(chart.get("digest", "")))


def absolute(repository: Repository, url: str) -> str:
    """Resolve a chart URL from an index: make it absolute, and rewrite it to the mirror if there is one."""
    if repository.mirror and url.startswith(repository.url.rstrip("/") + "/"):
        url = url[len(repository.url.rstrip("/")) + 1 :]
    base = urlsplit(repository.validators.get("base") or f"{source_of(repository)}/index.yaml")
    joined = urlsplit(urljoin(urlunsplit(base), url))
    if not urlsplit(url).netloc and not joined.query:  # a signed URL's query also covers the files below it
        joined = joined._replace(query=base.query)
    return urlunsplit(joined)
