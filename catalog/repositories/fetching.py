"""Make a listed version installable: download, verify, parse and render its archive."""

from __future__ import annotations

from anywhere.lib.errors import AppError
from catalog import errors, installs
from catalog.charts import reading
from catalog.models import ListedVersion, Listing, Package, Repository, Version
from catalog.publishing import actions
from catalog.repositories import downloads, verification
from catalog.repositories.errors import another_chart
from catalog.rules import versions
from catalog.rules.chart_source import OCI


def fetch(package: Package, version: str) -> Version:
    """Return a version of a repository's package, downloading and publishing its chart if needed.

    An already fetched version is verified with the repository's key, unless it has passed that check before.
    Raise RepositoryFault, DigestDiffers, WrongSignature, InvalidPackage.
    """
    repository = Repository.objects.filter(provider=package.provider_id).first()
    if known := package.versions.filter(version=version).first():
        if repository:
            verification.verify(repository, known)
        return known
    rows = ListedVersion.objects.filter(repository=repository, name=package.name, version=version, refusal="")
    listed = rows.first() if repository else None
    if repository is None or listed is None:
        raise errors.version_not_found(package.name, version, [package.newest])
    data = downloads.download(repository, listed)
    _check_identity(package, listed, reading.read(data))
    listing = Listing.PUBLIC if repository.is_public else Listing.ORGANIZATION
    fetched = actions.publish_archive(package.provider, data, listing=listing, listed_as=(package.name, version))
    if repository.key_digest:
        verification.record(repository, fetched)
    return fetched


def _check_identity(package: Package, listed: ListedVersion, chart: reading.Chart) -> None:
    """Raise RepositoryFault if the archive is not the chart that was meant.

    As in Helm, Chart.yaml may differ from the path and the tag. But without a digest nothing else shows that a file
    was replaced, and a package must not turn into another chart.
    """
    is_same = chart.name == listed.name and versions.parse(chart.version) == versions.parse(listed.version)
    is_pinned = bool(listed.digest) or listed.url.startswith(OCI)
    is_other = chart.name != listed.name and package.versions.exclude(metadata__name=chart.name).exists()
    if is_other or not (is_same or is_pinned):
        raise another_chart(str(listed), f"{chart.name} {chart.version}")


def fetch_upgrades(repository: Repository) -> list[dict[str, str]]:
    """Fetch the newest version of each package that is installed somewhere, so that it is offered as an upgrade.

    Return the versions that cannot be offered, with the reason: [{package, version, detail}].
    """
    packages = Package.objects.filter(provider=repository.provider_id, pk__in=list(installs.counts())).exclude(
        newest=""
    )
    refused = []
    for package in packages.select_related("provider__organization"):
        try:
            fetch(package, package.newest)
        except AppError as fault:
            refused.append({"package": package.name, "version": package.newest, "detail": fault.detail})
    return refused
