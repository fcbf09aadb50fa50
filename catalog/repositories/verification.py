"""Verification of fetched versions with their repository's current key; only verified versions can be installed."""

from __future__ import annotations

from contextlib import suppress

from django.db.models import Exists, OuterRef, QuerySet

from anywhere.lib.errors import AppError
from catalog.errors import WrongSignature
from catalog.models import ListedVersion, Package, Repository, Version
from catalog.repositories import downloads, errors
from catalog.rules.packing import digest


def verify(repository: Repository, version: Version) -> None:
    """Verify a fetched version with the repository's key, unless it has already passed; raise WrongSignature.

    Raise RepositoryFault or DigestDiffers when it cannot be checked now; nothing is recorded then.
    """
    if not repository.key_digest or (version.key_digest, version.signature_refusal) == (repository.key_digest, ""):
        return
    name = f"{version.package.name} {version.version}"
    rows = ListedVersion.objects.filter(repository=repository, gone=False, refusal="")
    listed = rows.filter(name=version.package.name, version=version.version).first()
    try:
        if listed is None or digest(downloads.download(repository, listed)) != version.digest:
            raise errors.signature_unavailable(name)
    except WrongSignature as refusal:
        record(repository, version, refusal.detail)
        raise
    record(repository, version)


def record(repository: Repository, version: Version, refusal: str = "") -> None:
    """Save the result of a check with the key that `repository` has in memory, which is the one that was used."""
    version.key_digest, version.signature_refusal = repository.key_digest, refusal
    version.save(update_fields=["key_digest", "signature_refusal"])
    update_badges(repository)


def update_badges(repository: Repository) -> None:
    """Mark as signed exactly those packages whose newest version the repository's present key has verified."""
    current = Repository.objects.filter(pk=repository.pk).only("verification_key").first()
    packages = Package.objects.filter(provider=repository.provider_id)
    if current is None or not current.key_digest:
        packages.filter(signed=True).update(signed=False)
        return
    newest = Version.objects.filter(package=OuterRef("pk"), version=OuterRef("newest"))
    is_verified = Exists(newest.filter(key_digest=current.key_digest, signature_refusal=""))
    packages.filter(~is_verified, signed=True).update(signed=False)
    packages.filter(is_verified, signed=False).update(signed=True)


def verify_fetched(repository: Repository) -> None:
    """Check the fetched versions that the present key has not checked yet."""
    if not repository.key_digest:
        return
    rows = _fetched(repository).exclude(key_digest=repository.key_digest).select_related("package")
    for version in rows.only("version", "digest", "key_digest", "signature_refusal", "package__name"):
        with suppress(AppError):  # a rejection is recorded; the next refresh retries checks that could not run
            verify(repository, version)


def forget_refusals(repository: Repository) -> None:
    """Mark refused versions for another check: their publisher may have signed them since."""
    _fetched(repository).exclude(signature_refusal="").update(key_digest="", signature_refusal="")


def _fetched(repository: Repository) -> QuerySet[Version]:
    return Version.objects.filter(package__provider=repository.provider_id)
