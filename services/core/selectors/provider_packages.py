"""The packages of a provider with all their installs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import Any

from django.db.models import Count, F, Min, OuterRef, Prefetch, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from anywhere.operations.models import Operation
from catalog.models import Package, Provider, Version
from services.core.models import WORST_FIRST, Service, Stack, Verdict
from services.core.rules.providers.causes import title_of
from services.core.selectors.provider_counts import is_counted, is_real_or_own


def packages(provider: Provider) -> QuerySet[Package]:
    """Return the packages of a provider with their versions, newest first, for a page of `provider_packages`."""
    versions = Version.objects.only("package", "version").order_by("-position")
    return Package.objects.filter(provider=provider).prefetch_related(Prefetch("versions", versions)).order_by("name")


def provider_packages(provider: Provider, shown: Iterable[Package]) -> list[dict[str, Any]]:
    """Return a row for each given package: installs by version with their health, and failed operations by cause."""
    shown = list(shown)
    present = Service.objects.filter(is_counted(), package__in=shown, state="present")
    by_version = present.values("package_id", "version__version", "verdict").annotate(count=Count("pk"))
    versions: dict[Any, dict[str, dict[str, int]]] = {}
    for row in by_version:
        health = versions.setdefault(row["package_id"], {}).setdefault(row["version__version"], {})
        health[row["verdict"]] = row["count"]
    installed = Stack.objects.filter(is_real_or_own(), package__in=shown, state="present")
    worst = Min("services__severity", filter=Q(services__state="present"))
    for package_id, version, severity in installed.annotate(worst=worst).values_list(
        "package_id", "version__version", "worst"
    ):
        health = versions.setdefault(package_id, {}).setdefault(version, {})
        verdict = (Verdict.UNKNOWN if severity is None else WORST_FIRST[severity]).value
        health[verdict] = health.get(verdict, 0) + 1
    failures = _failed_operations(provider, shown)
    return [
        {
            "package": {"name": package.name, "title": package.title},
            "listing": package.listing,
            "message": package.listing_message,
            "installs": sum(sum(health.values()) for health in versions.get(package.pk, {}).values()),
            "versions": [
                {
                    "version": version.version,
                    "installs": sum(versions.get(package.pk, {}).get(version.version, {}).values()),
                    "health": {
                        verdict.value: versions.get(package.pk, {}).get(version.version, {}).get(verdict.value, 0)
                        for verdict in Verdict
                    },
                }
                for version in package.versions.all()
            ],
            "failed_operations": failures.get(package.pk, []),
        }
        for package in shown
    ]


MAX_EXAMPLES = 3  # operations named for each cause


def _failed_operations(
    provider: Provider, shown: Sequence[Package], days: int = 30, limit: int = 2000
) -> dict[Any, list[dict[str, Any]]]:
    """Return the causes of the last failed operations by package, most frequent first.

    `count` covers the last `days` days, `before` the period of the same length before that.

    Only codes and predefined texts are returned: error messages are private to the service's organization. `examples`
    are operations of the provider's own organization, the only ones it may open.
    """
    since = timezone.now() - timedelta(days=days)
    kinds = (Service, Stack)
    package = Coalesce(
        *(Subquery(kind.objects.filter(pk=OuterRef("subject_id")).values("package_id")[:1]) for kind in kinds)
    )
    own = Q()
    for counted in (Service.objects.filter(is_counted()), Stack.objects.filter(is_real_or_own())):
        own |= Q(subject_id__in=counted.filter(package__in=shown).exclude(state="scratch").values("pk"))
    rows = (
        Operation.objects.filter(
            own,
            state="failed",
            subject_type__in=("service", "stack"),
            created_at__gt=since - timedelta(days=days),
        )
        .annotate(package_id=package)
        .order_by("-created_at")
        .values("pk", "package_id", "organization_id", "created_at", "finished_at", code=F("error__code"))[:limit]
    )
    causes: dict[tuple[Any, str], dict[str, Any]] = {}
    for row in rows:
        code = row["code"] or "operation.failed"
        details = {"cause_code": code, "title": title_of(code), "last_at": row["finished_at"]}
        fresh: dict[str, Any] = {**details, "count": 0, "before": 0, "examples": []}
        cause = causes.setdefault((row["package_id"], code), fresh)
        cause["count" if row["created_at"] > since else "before"] += 1
        if row["organization_id"] == provider.organization_id and len(cause["examples"]) < MAX_EXAMPLES:
            cause["examples"].append(str(row["pk"]))
    found: dict[Any, list[dict[str, Any]]] = {}
    for (package_id, _), cause in sorted(causes.items(), key=lambda item: -item[1]["count"]):
        if not cause["count"]:
            continue
        found.setdefault(package_id, []).append(cause)
    return found
