"""How many services an organization has on each cluster, of each package and in each namespace."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Count, Q

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from catalog import references
from catalog.models import Package
from services.core.models import Service, ServiceState

MAX_ROWS = 100  # per grouping


def totals(organization: Organization) -> dict[str, list[dict[str, Any]]]:
    """Return {clusters, packages, namespaces, labels}, each with its present services, by verdict or as a number.

    Clusters without services are among them: they have capacity for the next one.
    """
    rows = Service.objects.filter(organization=organization, state=ServiceState.PRESENT)
    on_cluster = _counts_by(rows.values("cluster_id", "verdict").annotate(n=Count("pk")), "cluster_id")
    of_package = _counts_by(rows.values("package_id", "verdict").annotate(n=Count("pk")), "package_id")
    packages = Package.objects.filter(pk__in=of_package).select_related("provider").order_by("title", "name")
    clusters = Cluster.objects.filter(organization=organization).exclude(state="removed").order_by("name")
    namespaces = rows.values("namespace").annotate(n=Count("pk")).order_by("-n", "namespace")[:MAX_ROWS]
    labels = Counter[tuple[str, str]]()
    for found, number in rows.exclude(labels={}).values_list("labels").annotate(n=Count("pk")):
        labels.update(dict.fromkeys(found.items(), number))
    return {
        "clusters": [
            {"id": row.pk, "name": row.name, "is_practice": row.is_practice, "state": row.state,
             "reachable": row.reachable, "counts": on_cluster.get(row.pk, {})}
            for row in clusters.only("id", "name", "is_practice", "state", "reachable")[:MAX_ROWS]
        ],
        "packages": [
            references.short(row.provider.slug, row.name, row.title)
            | {"category": row.category, "is_job": bool(row.is_job), "counts": of_package[row.pk]}
            for row in packages.only("name", "title", "category", "provider__slug").annotate(
                is_job=Q(latest__definition__has_key="runs") & ~Q(latest__definition__runs__has_key="commands")
            )[:MAX_ROWS]
        ],
        "namespaces": [{"name": row["namespace"], "services": row["n"]} for row in namespaces],
        "labels": [
            {"name": name, "value": value, "services": number}
            for (name, value), number in sorted(labels.most_common(MAX_ROWS))
        ],
    }  # fmt: skip


def _counts_by(rows: Iterable[Mapping[str, Any]], column: str) -> dict[Any, dict[str, int]]:
    found: dict[Any, dict[str, int]] = {}
    for row in rows:
        found.setdefault(row[column], {})[row["verdict"]] = row["n"]
    return found
