"""Download the archive of a listed version and verify its digest and signature."""

from __future__ import annotations

import hashlib
import posixpath
from urllib.parse import urlsplit, urlunsplit

from catalog.models import ListedVersion, Repository
from catalog.repositories import errors, signatures
from catalog.repositories.registry import PROVENANCE
from catalog.repositories.sources import OCI, absolute, client_of, registry_of
from catalog.rules.archive import MAX_PACKED

MAX_SIGNATURE = 1024 * 1024
NOT_THERE = (403, 404, 410)  # S3 answers 403 for a missing file to those who may not list the bucket


def download(repository: Repository, version: ListedVersion) -> bytes:
    """Return the archive of a version; raise RepositoryFault, DigestDiffers or WrongSignature."""
    if version.url.startswith(OCI):
        data = _from_registry(repository, version)
    else:
        data = _from_index(repository, version)
    if version.digest and hashlib.sha256(data).hexdigest() != version.digest:
        raise errors.digest_differs(str(version))
    return data


def _from_index(repository: Repository, version: ListedVersion) -> bytes:
    url, client, key = absolute(repository, version.url), client_of(repository), repository.verification_key
    with client.get(url, limit=MAX_PACKED) as answer:
        if answer.status != 200:
            raise errors.repository_status(answer.url, answer.status)
        data = answer.read_all()
    if not key:
        return data
    if not signatures.is_pgp(key):
        raise errors.no_signature(str(version))  # cosign signatures exist only in OCI registries
    place = urlsplit(url)
    with client.get(urlunsplit(place._replace(path=f"{place.path}.prov")), limit=MAX_SIGNATURE) as answer:
        if answer.status not in (200, *NOT_THERE):
            raise errors.repository_status(answer.url, answer.status)
        signature = answer.read_all() if answer.status == 200 else None
    signatures.check_provenance(str(version), posixpath.basename(place.path), data, signature, key)
    return data


def _from_registry(repository: Repository, version: ListedVersion) -> bytes:
    place, key = urlsplit(version.url), repository.verification_key
    registry = registry_of(repository, place.netloc)
    path, _, digest = place.path.strip("/").partition("@")
    name, _, tag = path.partition(":")
    artifact = registry.artifact(name, digest or tag)
    if artifact is None:
        raise errors.repository_status(registry.client.home, 404)
    data = registry.blob(name, artifact.chart(), MAX_PACKED)
    if key and signatures.is_pgp(key):
        layer = artifact.layer(PROVENANCE)
        signature = registry.blob(name, layer, MAX_SIGNATURE) if layer else None
        signatures.check_provenance(str(version), f"{version.name}-{version.version}.tgz", data, signature, key)
    elif key:
        signatures.check_cosign(registry, name, artifact, key)
    return data
