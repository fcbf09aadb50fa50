"""The portal's own archives as Helm repositories, one for each provider."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.db.models import QuerySet, Value
from django.db.models.functions import Concat

from anywhere.accounts.models import User
from anywhere.lib.times import format_time
from catalog import access
from catalog.models import ListedVersion, PackageKind, Provider, Repository, Version, VersionState
from catalog.rules import chart_source, served_index
from catalog.rules.chart_source import ChartSource


def address(provider: Provider) -> str:
    """Return the URL of the provider's Helm repository on this portal."""
    return f"{str(settings.PUBLIC_URL).rstrip('/')}/api/v1/providers/{provider.slug}/charts"


def source_of(version: Version) -> ChartSource:
    """Return where Helm clients can get the chart: its original repository if it is listed there, else this portal."""
    package = version.package
    provider = package.provider
    repository = Repository.objects.filter(provider=provider).first() if provider.is_repository else None
    rows = ListedVersion.objects.filter(repository=repository, name=package.name, version=version.version, gone=False)
    listed = rows.first() if repository else None
    if repository is None or listed is None:
        return ChartSource(provider.slug, address(provider), package.name, needs_login=True, is_portal=True)
    is_oci = listed.url.startswith(chart_source.OCI)
    url, chart = chart_source.split_reference(listed.url) if is_oci else (repository.source, package.name)
    is_home = urlsplit(url).netloc == urlsplit(repository.source).netloc  # an index may point to another's registry
    return ChartSource(
        provider.slug,
        url,
        chart,
        needs_login=is_home and "password" in (repository.credentials or {}),
        kept_digest=version.digest if listed.digest not in ("", version.digest) else "",
        plain_http=is_oci and repository.plain_http,
        has_own_ca=bool(repository.ca),
        has_query=not is_oci and bool(repository.query),
    )


def index(user: User | None, provider: Provider) -> dict[str, Any]:
    """Return the index of the versions that the person may install.

    Helm picks the newest version, so withdrawn versions and those still in a staged rollout are omitted.
    """
    rows = _versions(user, provider).exclude(state=VersionState.WITHDRAWN).exclude(is_staged=True)
    rows = rows.order_by("package__name", "-position")
    fields = ("package__name", "version", "app_version", "digest", "created_at", "state", "metadata")
    return served_index.index(
        served_index.ServedVersion(
            name,
            number,
            app_version,
            digest,
            format_time(created, numeric_offset=True),
            state == VersionState.DEPRECATED,
            chart,
        )
        for name, number, app_version, digest, created, state, chart in rows.values_list(*fields)
    )


def find(user: User | None, provider: Provider, file_name: str) -> Version | None:
    """Return the version with this archive file name, even if the index omits it."""
    name = Concat("package__name", Value("-"), "version", Value(".tgz"))
    return _versions(user, provider).annotate(file_name=name).filter(file_name=file_name).first()


def _versions(user: User | None, provider: Provider) -> QuerySet[Version]:
    packages = access.visible_packages(user).filter(provider=provider, kind=PackageKind.PACKAGE)
    return access.filter_visible_versions(user, provider, Version.objects.filter(package__in=packages))
