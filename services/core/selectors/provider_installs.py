"""What a provider sees of the services that others installed from its packages.

It sees the organization, the package and version, health with a predefined text for its cause, and the kind of cluster.
It does not see names of services, namespaces, clusters and people, nor values, secrets, logs or any text of an error.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Case, F, Max, Q, QuerySet, When, Window
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import RowNumber
from django.utils import timezone

from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.lib import csv_text
from anywhere.lib.times import format_time
from anywhere.operations.models import Operation
from catalog.models import Package, Provider, Version, VersionState
from services.core.models import Revision, Service
from services.core.rules.providers.causes import title_of
from services.core.rules.providers.version_history import versions_at
from services.core.selectors.provider_counts import is_counted

WEEKS = 12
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


def adoption(provider: Provider) -> list[dict[str, Any]]:
    """Return [{package, newest, on_newest, installs, weeks}]: who has the newest version, and the versions by week."""
    now = timezone.now()
    moments = [now - timedelta(weeks=back) for back in range(WEEKS - 1, -1, -1)]
    packages = provider.packages.select_related("latest").only("provider", "name", "latest__version").order_by("name")
    staged = Version.objects.filter(package__provider=provider, is_staged=True, state=VersionState.LISTED)
    rolled_out = dict(staged.order_by("position").values_list("package", "version"))
    ended = dict(_uninstalled(provider, at__gt=moments[0]))
    changes: dict[Any, list[tuple[Any, str, datetime]]] = {}
    for package, service, version, when in applied(provider, moments):
        changes.setdefault(package, []).append((service, version, when))
    return [
        _adoption_of(package, rolled_out.get(package.pk, ""), moments, changes.get(package.pk, []), ended)
        for package in packages
    ]


def applied(provider: Provider, moments: Sequence[datetime]) -> QuerySet[Revision, tuple[Any, Any, str, datetime]]:
    """Return (package, service, version, when) of each service's last change before each moment, oldest first.

    Services uninstalled before the first moment are left out.
    """
    gone = _uninstalled(provider, at__lte=moments[0]).values("subject_id")
    week = Case(*(When(created_at__lte=moment, then=number) for number, moment in enumerate(moments)))
    return (
        Revision.objects.filter(service__package__provider=provider, created_at__lte=moments[-1])
        .filter(is_counted("service__"))
        .exclude(status="failed")
        .exclude(service__in=gone)
        .exclude(Q(service__state="scratch") | Q(kind="recover"))
        .annotate(place=Window(RowNumber(), partition_by=[F("service"), week], order_by="-created_at"))
        .filter(place=1)
        .order_by("created_at")
        .values_list("service__package", "service", "version__version", "created_at")
    )


def _uninstalled(provider: Provider, **when: datetime) -> QuerySet[Operation, Any]:
    """Return (service, at) of the uninstalled services that match a time filter such as `at__gt=moment`."""
    gone = Service.objects.filter(package__provider=provider, state="uninstalled").values("pk")
    rows = Operation.objects.filter(kind="uninstall", subject_id__in=gone, state="succeeded")
    return rows.order_by().values_list("subject_id").annotate(at=Max("finished_at")).filter(**when)


def _adoption_of(
    package: Package,
    rolled_out: str,
    moments: Sequence[datetime],
    changes: Iterable[tuple[Any, str, datetime]],
    ended: Mapping[Any, datetime],
) -> dict[str, Any]:
    weeks = versions_at(moments, changes, ended)
    newest = rolled_out or (package.latest.version if package.latest else "")
    return {
        "package": package.name,
        "newest": newest,
        "on_newest": weeks[-1].get(newest, 0),
        "installs": sum(weeks[-1].values()),
        "weeks": [{"at": at, "versions": versions} for at, versions in zip(moments, weeks, strict=True)],
    }
