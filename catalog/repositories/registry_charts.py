"""The charts of an OCI registry as entries to import. A path or a tag that is no chart does not affect the others."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any
from urllib.parse import urlsplit

from catalog.models import ListedVersion, Provider, Repository, Version
from catalog.repositories import errors
from catalog.repositories.errors import DigestDiffers, RepositoryFault
from catalog.repositories.registry import DOCKER_HUB, OciRegistry
from catalog.rules import listed, registry_names
from catalog.rules.chart_source import OCI
from catalog.rules.listed import NO_CHART, Listed

MAX_SEARCHED = 50  # tags that are read to find a path's newest chart
MAX_SAMPLED = 10  # new tags in a row that must be charts for the older ones to be taken for charts unread


@dataclass(frozen=True)
class Tag:
    """A tag that is a version, or a whole path that is refused. `data` is its Chart.yaml, if that was fetched."""

    name: str
    version: str
    url: str  # with the manifest's digest where it is known: oci://host/path/name:tag@sha256:…
    refusal: str = ""
    data: Mapping[str, Any] = field(default_factory=dict, repr=False)
    digest: str = ""

    @property
    def mark(self) -> bytes:
        """Return a hash that changes when the tag points to another manifest."""
        facts = [self.name, self.version, self.url, *([self.refusal] if self.refusal else [])]
        return hashlib.blake2b(json.dumps(facts).encode(), digest_size=16).digest()

    def listed(self) -> Listed:
        """Return the version described by this tag."""
        if self.refusal:
            return Listed(self.name[-listed.MAX_NAME :], self.version, self.refusal, url=self.url)
        return listed.read(self.name, {**self.data, "version": self.version, "urls": [self.url], "digest": self.digest})


def read(repository: Repository, registry: OciRegistry) -> list[Tag]:
    """Return the tags of the charts at or below the repository's address; raise RepositoryFault if none can be read."""
    place = urlsplit(repository.source)
    root, provider = place.path.strip("/"), Provider.objects.filter(pk=repository.provider_id)
    assigned: dict[str, str] = provider.get().chart_paths
    names = {path: name for name, path in assigned.items()}
    found: dict[str, list[Tag]] = {}
    faults = []
    for path in _paths(registry, root, repository.charts, lambda: _has_chart(found[root])):
        reader = _PathReader(repository, registry, f"{OCI}{place.netloc}/{path}", path, names.get(path, ""))
        try:
            found[path] = reader.tags()
        except RepositoryFault as fault:
            if not _is_of_one_path(fault):
                raise
            faults.append(fault)
            why = "unknown" if fault.code == "repository.sign_in" else "not_read"
            found[path] = [*reader.known.values(), reader.refused(why)]
    if len(faults) == len(found):
        raise faults[0]
    with_charts = [path for path, tags in found.items() if _has_chart(tags)]
    assigned = registry_names.assign(with_charts, root, assigned)
    provider.update(chart_paths=assigned)
    names = {path: name for name, path in assigned.items()}
    return [replace(tag, name=names[path]) if tag.version else tag for path, tags in found.items() for tag in tags]


def _has_chart(tags: list[Tag]) -> bool:
    return any(not tag.refusal for tag in tags)


def _paths(registry: OciRegistry, root: str, charts: list[str], is_root_a_chart: Callable[[], bool]) -> Iterator[str]:
    """Yield the paths to read: those that the owner named, else `root`, and those below it unless it is a chart."""
    if charts:
        yield from dict.fromkeys(f"{root}/{chart}".strip("/") for chart in charts)
        return
    refusal, has_tags = errors.no_charts(registry.client.home), False
    try:
        has_tags = bool(root and registry.tags(root))
    except RepositoryFault as fault:
        if not _is_of_one_path(fault):
            raise
        refusal = fault
    if has_tags:
        yield root
        if is_root_a_chart():
            return
    try:
        paths = registry.catalog()
    except RepositoryFault as fault:
        is_denied = fault.code in ("repository.sign_in", "repository.no_chart")
        if not is_denied or (fault.is_wrong_password and not root):
            raise
        paths = None
    below = [path for path in paths or [] if not root or path.startswith(f"{root}/")]
    if not (below or has_tags):
        raise errors.nothing_at(registry.client.home, root) if paths else refusal
    yield from below


def _is_of_one_path(fault: RepositoryFault) -> bool:
    """Return whether other paths may be readable in spite of the fault."""
    codes = ("repository.sign_in", "repository.not_found", "repository.status", "repository.no_chart")
    return fault.code in codes and not fault.is_wrong_password and not fault.retry_after


class _PathReader:
    """Reads one path; `name` is that of its package, "" while it has none."""

    def __init__(self, repository: Repository, registry: OciRegistry, address: str, path: str, name: str) -> None:
        self.registry, self.address, self.path, self.name = registry, address, path, name
        self.rows = ListedVersion.objects.filter(repository=repository, gone=False)
        self.known: dict[str, Tag] = {}
        for version, url, refusal, mark in self.rows.filter(name=name).values_list("version", "url", "refusal", "mark"):
            tag = Tag(name, version, url, refusal if refusal == NO_CHART else "")
            if url.startswith(f"{address}:") and tag.mark == bytes(mark):
                self.known[version] = tag
        fetched = Version.objects.filter(package__provider=repository.provider_id, package__name=name)
        self.fetched = set(fetched.values_list("version", flat=True))

    def refused(self, why: str, url: str = "") -> Tag:
        """Return the entry that names the whole path as not offered."""
        return Tag(self.path, "", url, why)

    def tags(self) -> list[Tag]:
        """Return the path's versions, or one entry that says why it has none."""
        every = self.registry.tags(self.path)
        tags = registry_names.versions_of(every)
        if not tags:
            return [self.refused("no_version" if every else "unknown")]
        images = self.refused(NO_CHART, hashlib.sha256(" ".join(tags).encode()).hexdigest())
        if self.rows.filter(name=images.listed().name, mark=images.mark).exists():  # not read again until a tag is new
            return [images]
        found = list(self._versions(tags))
        if _has_chart(found):
            return found
        return [images if all(tag.refusal == NO_CHART for tag in found) else self.refused("not_read")]

    def _versions(self, tags: Mapping[str, str]) -> Iterator[Tag]:
        """Yield the versions. Manifests are read for the newest chart, for fetched versions, and for some new tags."""
        sample = 0 if self.registry.host == DOCKER_HUB else MAX_SAMPLED  # which counts each manifest as a pull
        has_chart, left = False, sample
        for count, (version, tag) in enumerate(tags.items()):
            if not has_chart and count >= MAX_SEARCHED and not self.name:
                return
            known = self.known.get(version)
            if known and known.refusal and has_chart:
                found = known
            elif not has_chart or version in self.fetched:
                found = self._read(version, tag, known, is_described=True)
            elif known is None and left:
                found = self._read(version, tag, known, is_described=False)
                left = sample if found.refusal else left - 1
            else:
                found = known or Tag(self.name, version, f"{self.address}:{tag}")
            has_chart = has_chart or not found.refusal
            yield found

    def _read(self, version: str, tag: str, known: Tag | None, *, is_described: bool) -> Tag:
        """Return a tag as its manifest has it; one that is described is pinned to it and has its Chart.yaml."""
        found = Tag(self.name, version, f"{self.address}:{tag}")
        try:
            if known and "@" in known.url and known.url == f"{found.url}@{self.registry.digest_of(self.path, tag)}":
                return known
            artifact = self.registry.artifact(self.path, tag)
            if artifact is None:
                return replace(found, refusal="not_read")
            pinned = replace(found, url=f"{found.url}@{artifact.digest}")
            if not artifact.is_chart:
                return replace(pinned, refusal=NO_CHART)
            if not is_described:
                return found
            data = self.registry.metadata(self.path, artifact)
            return replace(pinned, data=data, digest=str(artifact.chart().get("digest", "")))
        except (RepositoryFault, DigestDiffers) as fault:
            if isinstance(fault, RepositoryFault) and (
                fault.code == "repository.sign_in" or not _is_of_one_path(fault)
            ):
                raise
            return known or replace(found, refusal="not_read")
