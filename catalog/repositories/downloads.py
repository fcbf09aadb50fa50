"""Download the archive of a listed version and verify its digest and signature."""

from __future__ import annotations

import hashlib
import posixpath
from urllib.parse import unquote, urlsplit, urlunsplit

from catalog.models import ListedVersion, Repository
from catalog.repositories import errors, signatures
from catalog.repositories.registry import PROVENANCE
from catalog.repositories.sources import chart_urls, client_of, registry_of
from catalog.rules.archive import MAX_PACKED
from catalog.rules.chart_source import OCI

MAX_SIGNATURE = 1024 * 1024
NOT_THERE = (403, 404, 410)  # S3 answers 403 for a missing file to those who may not list the bucket
# Helm's. Some servers say "Content-Encoding: gzip" of every .tgz, and GitHub's API sends JSON unless asked otherwise.
AS_IT_IS = {"Accept": "application/gzip,application/octet-stream", "Accept-Encoding": "identity"}


def download(repository: Repository, version: ListedVersion) -> bytes:
    """Return the archive of a version; raise RepositoryFault, DigestDiffers or WrongSignature."""
    if version.url.startswith(OCI):
        return _from_registry(repository, version)
    url, data = _from_index(repository, version)
    _check_digest(version, data)
    if repository.verification_key:
        _check_provenance(repository, version, url, data)
    return data


def _check_digest(version: ListedVersion, data: bytes) -> None:
    if version.digest and hashlib.sha256(data).hexdigest() != version.digest:
        raise errors.digest_differs(str(version))


def _from_index(repository: Repository, version: ListedVersion) -> tuple[str, bytes]:
    """Return the URL at which the archive is, and the archive."""
    client, faults = client_of(repository), []
    for url in chart_urls(repository, version.url):
        try:
            with client.get(url, AS_IT_IS, limit=MAX_PACKED) as answer:
                if answer.status in (404, 410):
                    raise errors.archive_missing(answer.url, str(version))
                return url, client.checked(answer).read_all()
        except errors.RepositoryFault as fault:
            faults.append(fault)
    raise faults[0]


def _check_provenance(repository: Repository, version: ListedVersion, url: str, data: bytes) -> None:
    client, key, place = client_of(repository), repository.verification_key, urlsplit(url)
    if not signatures.is_pgp(key):
        raise errors.no_signature(str(version))  # cosign signatures exist only in OCI registries
    with client.get(urlunsplit(place._replace(path=f"{place.path}.prov")), limit=MAX_SIGNATURE) as answer:
        signature = None if answer.status in NOT_THERE else client.checked(answer).read_all()
    signatures.check_provenance(str(version), unquote(posixpath.basename(place.path)), data, signature, key)


def _from_registry(repository: Repository, version: ListedVersion) -> bytes:
    place, key = urlsplit(version.url), repository.verification_key
    registry = registry_of(repository, place.netloc)
    path, _, digest = place.path.strip("/").partition("@")
    name, _, tag = path.partition(":")
    artifact = registry.artifact(name, digest or (tag or version.version).replace("+", "_"))
    if artifact is None:
        raise errors.archive_missing(registry.client.home, str(version))
    data = registry.blob(name, artifact.chart(), MAX_PACKED)
    if artifact.digest != f"sha256:{version.digest}":  # an index may list the manifest's digest
        _check_digest(version, data)
    if key and signatures.is_pgp(key):
        layer, chart = artifact.layer(PROVENANCE), registry.metadata(name, artifact)
        signature = registry.blob(name, layer, MAX_SIGNATURE) if layer else None
        file_name = posixpath.basename(f"{chart.get('name')}-{chart.get('version')}.tgz")
        signatures.check_provenance(str(version), file_name, data, signature, key)
    elif key:
        signatures.check_cosign(registry, name, artifact, key)
    return data
