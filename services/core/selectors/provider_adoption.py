"""How many services ran each version of a provider's packages in the last weeks. The database counts them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from django.contrib.postgres.fields import ArrayField
from django.db.models import Case, Count, DateTimeField, Func, IntegerField, OuterRef, QuerySet, Subquery, Value, When
from django.db.models.functions import Least
from django.utils import timezone

from anywhere.operations.models import Operation, State
from catalog.models import Package, Provider, Version, VersionState
from services.core.models import Revision, ServiceState
from services.core.selectors.provider_counts import is_counted

WEEKS = 12


def adoption(provider: Provider) -> list[dict[str, Any]]:
    """Return [{package, newest, on_newest, installs, weeks}]: who has the newest version, and the versions by week."""
    now = timezone.now()
    moments = [now - timedelta(weeks=back) for back in range(WEEKS - 1, -1, -1)]
    packages = provider.packages.select_related("latest").only("provider", "name", "latest__version").order_by("name")
    staged = Version.objects.filter(package__provider=provider, is_staged=True, state=VersionState.LISTED)
    rolled_out = dict(staged.order_by("position").values_list("package", "version"))
    weeks: dict[Any, list[Counter[str]]] = defaultdict(lambda: [Counter() for _ in moments])
    for package, version, first, end, services in _periods(provider, moments):
        for versions in weeks[package][first:end]:
            versions[version] += services
    return [_adoption_of(package, rolled_out.get(package.pk, ""), moments, weeks[package.pk]) for package in packages]


def _periods(provider: Provider, moments: Sequence[datetime]) -> QuerySet[Revision, Any]:
    """Return (package, version, first, end, services): so many services ran that version at `moments[first:end]`."""
    applied = Revision.objects.exclude(status="failed").exclude(kind="recover")
    later = applied.filter(service=OuterRef("service"), number__gt=OuterRef("number")).order_by("number")
    uninstalls = Operation.objects.filter(kind="uninstall", subject_id=OuterRef("service"), state=State.SUCCEEDED)
    uninstalled_at = Subquery(uninstalls.order_by("-finished_at").values("finished_at")[:1])
    ended_at = Least(
        Subquery(later.values("created_at")[:1]),
        Case(When(service__state=ServiceState.UNINSTALLED, then=uninstalled_at)),
    )
    return (
        applied.filter(is_counted("service__"), service__package__provider=provider)
        .exclude(service__state=ServiceState.SCRATCH)
        .annotate(first=_moments_until("created_at", moments), end=_moments_until(ended_at, moments))
        .order_by()
        .values_list("service__package", "version__version", "first", "end")
        .annotate(services=Count("pk"))
    )


def _moments_until(time: Any, moments: Sequence[datetime]) -> Func:
    """Return how many of the moments are not after a time; null without a time."""
    thresholds = Value(list(moments), output_field=ArrayField(DateTimeField()))
    return Func(time, thresholds, function="width_bucket", output_field=IntegerField())


def _adoption_of(
    package: Package, rolled_out: str, moments: Sequence[datetime], weeks: Sequence[Counter[str]]
) -> dict[str, Any]:
    newest = rolled_out or (package.latest.version if package.latest else "")
    return {
        "package": package.name,
        "newest": newest,
        "on_newest": weeks[-1][newest],
        "installs": weeks[-1].total(),
        "weeks": [{"at": at, "versions": dict(versions)} for at, versions in zip(moments, weeks, strict=True)],
    }
