"""What a provider sees of the services that others installed from its packages.

It sees the organization, the package and version, health with a predefined text for its cause, and the kind of cluster.
It does not see names of services, namespaces, clusters and people, nor values, secrets, logs or any text of an error.
"""

from __future__ import annotations

from collections.abc import Iterator

from django.db.models import F, QuerySet
from django.db.models.fields.json import KeyTextTransform

from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.lib import csv_text
from anywhere.lib.times import format_time
from catalog.models import Provider, VersionState
from services.core.models import Service
from services.core.rules.providers.causes import title_of

MAX_EXPORTED = 50_000
HEADER = (
    "organization", "package", "version", "version_state", "newest", "health", "cause", "since", "cloud",
    "installed_at", "simulated",
)  # fmt: skip


def installs(provider: Provider, package: str = "", version: str = "", is_affected: bool = False) -> QuerySet[Service]:
    """Return the installs of the provider's packages, visible columns only; `is_affected`: withdrawn versions only."""
    rows = Service.objects.filter(is_trial=False, package__provider=provider, state="present")
    rows = rows.filter(package__name=package) if package else rows
    rows = rows.filter(version__version=version) if version else rows
    rows = rows.filter(version__state=VersionState.WITHDRAWN) if is_affected else rows
    return (
        rows.select_related("organization", "package__latest", "version")
        .annotate(cloud=KeyTextTransform("platform", "cluster__inventory"), is_simulated=F("cluster__is_practice"))
        .only(
            "created_at",
            "verdict",
            "health_code",
            "health_since",
            "organization__slug",
            "organization__name",
            "package__name",
            "package__latest__version",
            "version__version",
            "version__state",
        )  # fmt: skip
    )


def cause(service: Service) -> str:
    """Return why a service is not healthy, as a predefined text; the cluster's messages stay with its organization."""
    return title_of(service.health_code) if service.verdict in UNHEALTHY and service.health_code else ""


def export(provider: Provider) -> str:
    """Return all installs as CSV."""
    return csv_text.table(HEADER, _rows(installs(provider).order_by("-created_at")[:MAX_EXPORTED]))


def _rows(found: QuerySet[Service]) -> Iterator[tuple[object, ...]]:
    for row in found.iterator(chunk_size=1000):
        newest = row.package.latest.version if row.package.latest else ""
        since = format_time(row.health_since, numeric_offset=True) if row.health_since else ""
        created = format_time(row.created_at, numeric_offset=True)
        yield (
            row.organization.slug, row.package.name, row.version.version, row.version.state, newest, row.verdict,
            cause(row), since, row.cloud or "", created, "yes" if row.is_simulated else "no",  # type: ignore[attr-defined]
        )  # fmt: skip
