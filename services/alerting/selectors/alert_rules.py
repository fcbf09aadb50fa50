"""The alert rules of services, as defined by their packages and releases."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster
from catalog.charts.monitoring import alerts_of
from catalog.models import Version
from services.alerting.rules.alert_rules import Rule, ServiceScope, of_objects, of_package
from services.core.models import Service, ServiceState, Verdict
from services.core.selectors.effective_values import plan_values

VERSION_COLUMNS = ("id", "package_id", "version", "digest", "definition", "values", "plans")
METRICS_OFF = "This rule reads the metrics of the service, which are off."


def watched(cluster: Cluster) -> list[Service]:
    """Return the services of a registration whose rules are evaluated: installed ones that are not suspended."""
    present = Service.objects.filter(cluster=cluster, state=ServiceState.PRESENT, applied_generation__gt=0)
    rows = present.exclude(verdict=Verdict.SUSPENDED).defer("objects_seen", "binding", "secrets_blob", "data_kept")
    found = list(rows.order_by("name"))
    versions = Version.objects.only(*VERSION_COLUMNS).in_bulk({service.version_id for service in found})
    for service in found:
        service.version = versions[service.version_id]
    return found


def others_by_namespace(cluster: Cluster) -> Mapping[str, Collection[str]]:
    """Return the names of other organizations' services on the same physical cluster, by namespace."""
    rows = Service.objects.filter(cluster__in=clusters.registrations(cluster), state=ServiceState.PRESENT)
    found: dict[str, set[str]] = defaultdict(set)
    for namespace, name in rows.exclude(organization=cluster.organization_id).values_list("namespace", "name"):
        found[namespace].add(name)
    return found


def rules_of(service: Service, others: Collection[str], objects: Sequence[Mapping[str, Any]]) -> list[Rule]:
    """Return the rules of a service: those declared by its package, else those in its release's objects."""
    place = ServiceScope(service.namespace, service.name, frozenset(others))
    return of_package(alerts_of(service.version), place) or of_objects(objects, place)


def offers_metrics(service: Service) -> bool:
    """Return whether the service exposes its own metrics: true unless `metrics.enabled` is false in its values."""
    for values in (service.values, plan_values(service.version, service.plan), service.version.values):
        metrics = values.get("metrics")
        if isinstance(metrics, Mapping) and isinstance(metrics.get("enabled"), bool):
            return bool(metrics["enabled"])
    return True
