"""The two kinds of repository: an index over HTTP, and the charts of an OCI registry."""

from __future__ import annotations

import hashlib
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import IO
from urllib.parse import urlsplit, urlunsplit

from anywhere.lib.http_client import resolve
from catalog.models import Repository, RepositoryKind
from catalog.repositories import errors, registry_charts
from catalog.repositories.client import RepositoryClient
from catalog.repositories.importing import ImportItem
from catalog.repositories.registry import HOSTS, OciRegistry
from catalog.rules import index

MAX_INDEX = 200 * 1024 * 1024
MAX_WHOLE = 10 * 1024 * 1024  # limit for an index that must be parsed at once, using 20 times its size in memory


@dataclass(frozen=True)
class Unchanged:
    """The index is unchanged; `validators` are the cache validators for the next request."""

    validators: dict[str, str]


@dataclass(frozen=True)
class RepositoryContents:
    """The current contents of a repository."""

    items: Iterable[ImportItem]
    validators: dict[str, str]


def client_of(repository: Repository) -> RepositoryClient:
    """Return a client with the repository's credentials."""
    known = repository.credentials or {}
    return RepositoryClient(repository.source, known.get("user", ""), known.get("password", ""), repository.ca)


def registry_of(repository: Repository, host: str) -> OciRegistry:
    """Return a client for a registry; it has the repository's credentials only if that is at the same host."""
    home = f"{'http' if repository.plain_http else 'https'}://{HOSTS.get(host, host)}"
    client = client_of(repository)
    if host != urlsplit(repository.source).netloc:
        client = RepositoryClient(home, ca=repository.ca)
    return OciRegistry(replace(client, home=home, is_registry=True), repository.auth_host)


def chart_urls(repository: Repository, url: str) -> list[str]:
    """Return where to look for a file that the index names, in order; raise ValueError if that is no URL.

    As in Helm, a relative URL is below the repository's address and gets its query. The second place is beside the
    index, if that was redirected.
    """
    if repository.mirror and url.startswith(repository.url.rstrip("/") + "/"):
        url = url[len(repository.url.rstrip("/")) + 1 :]
    bases = (f"{repository.source}/?{repository.query}", repository.validators.get("base"))
    return list(dict.fromkeys(_below(base, url) for base in bases if base))


def _below(base: str, url: str) -> str:
    joined, home = urlsplit(resolve(base, url)), urlsplit(base)
    is_relative = joined[:2] == home[:2] and not urlsplit(url).netloc
    return urlunsplit(joined._replace(query=home.query) if home.query and is_relative else joined)


@contextmanager
def read(repository: Repository) -> Iterator[RepositoryContents | Unchanged]:
    """Yield the repository's current contents; raise RepositoryFault if they cannot be read."""
    if repository.kind == RepositoryKind.OCI:
        registry = registry_of(repository, urlsplit(repository.source).netloc)
        yield RepositoryContents(registry_charts.read(repository, registry), {})
        return
    with tempfile.TemporaryFile() as file:
        validators = _download_index(repository, file)
        if validators.get("digest") == repository.validators.get("digest"):
            yield Unchanged(validators)
        else:
            yield RepositoryContents(_entries(repository, file), validators)


def _download_index(repository: Repository, file: IO[bytes]) -> dict[str, str]:
    """Download the index to a file and return its cache validators; a 304 response writes nothing."""
    before, client = repository.validators, client_of(repository)
    url = chart_urls(repository, "index.yaml")[0]
    conditions = {"If-None-Match": before.get("etag"), "If-Modified-Since": before.get("last_modified")}
    headers = {name: value for name, value in conditions.items() if value}
    with client.get(url, headers, limit=MAX_INDEX) as answer:
        if answer.status == 304 and before:
            return dict(before)
        digest = hashlib.sha256()
        for data in client.checked(answer).chunks:
            digest.update(data)
            file.write(data)
        file.seek(0)
        return {
            "etag": answer.headers.get("ETag", "")[:500],
            "last_modified": answer.headers.get("Last-Modified", "")[:100],
            "digest": digest.hexdigest(),
            "base": "" if repository.query else answer.url,  # the query is secret
        }


def _entries(repository: Repository, file: IO[bytes]) -> Iterator[ImportItem]:
    """Yield the entries of an index; an index with an unusual layout is accepted only if it is small."""
    try:
        if len(text := file.read(MAX_WHOLE + 1)) <= MAX_WHOLE:
            index.check_no_aliases(text)
        del text
        file.seek(0)
        for _ in index.entries(file.read):
            pass  # validate the layout before anything is written
        file.seek(0)
        yield from index.entries(file.read)
    except index.UnexpectedLayout as unusual:
        file.seek(0)
        text = file.read(MAX_WHOLE + 1)
        if len(text) > MAX_WHOLE:
            raise errors.not_an_index(
                repository.source, f"{unusual} An index over 10 MB must use Helm's own layout."
            ) from None
        try:
            yield from index.read_whole(text)
        except index.Unreadable as unreadable:
            raise errors.not_an_index(repository.source, str(unreadable)) from None
