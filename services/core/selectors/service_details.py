"""What a service's page shows, read from the portal's own rows."""

from __future__ import annotations

import math
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from anywhere.lib import quantities
from anywhere.operations import selectors
from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.models.packages import INSTALLABLE
from catalog.rules.costs import requested_amounts
from catalog.rules.values import find
from catalog.selectors import LARGE_FIELDS
from services.core.models import Service, Sighting
from services.core.rules import undo
from services.core.rules.network import connection, gateways
from services.core.rules.network.corrected_binding import corrected
from services.core.rules.procedures import commands
from services.core.rules.procedures.procedures import offered
from services.core.rules.providers.causes import title_of, without_quotes
from services.core.rules.values import conditions
from services.core.selectors.attention import failure_reason
from services.core.selectors.effective_values import merged_values

GROWTH = 1.5  # of a volume that is full
STALE_AFTER = timedelta(seconds=90)  # the watcher writes on change, and refreshes the timestamp every minute


def with_related(rows: QuerySet[Service]) -> QuerySet[Service]:
    """Return the rows with all related data that a service's API response needs, in one query."""
    return rows.select_related(
        "organization", "cluster", "package__provider", "package__latest", "version", "operation",
        "operation__organization", "operation__requested_by", "requested_by", "stack", "channel__version", "staged",
    ).defer(
        "objects_seen", "binding", "secrets_blob", "rendered_secrets_blob",
        "operation__input_blob", "version__readme", "version__icon",
        "version__schema", "version__values_yaml", "version__published", "package__latest__published",
        "package__latest__readme", "package__latest__icon",
        "package__latest__schema", "package__latest__values", "package__latest__values_yaml",
        "package__latest__definition", "package__latest__plans", "package__latest__metadata", "package__search_text",
        "cluster__inventory", "cluster__ca_data", "version__release_notes", "package__latest__release_notes",
        *(f"{version}__{name}" for version in ("channel__version", "staged") for name in LARGE_FIELDS),
    )  # fmt: skip


def with_measured(rows: QuerySet[Service]) -> QuerySet[Service]:
    """Return the rows with cluster, version and the objects that were seen last."""
    large = (f"version__{name}" for name in LARGE_FIELDS)
    return rows.select_related("organization", "cluster", "version").defer(
        "binding", "secrets_blob", "rendered_secrets_blob", "cluster__inventory", *large
    )


def is_stale(service: Service) -> bool:
    """Return whether the service's health has not been observed recently."""
    seen = service.observed_at
    return service.cluster.reachable is False or seen is None or timezone.now() - seen > STALE_AFTER


def has_variables(service: Service) -> bool:
    """Return whether it runs its user's own program: its package declares a build, and takes `env` and `secrets`."""
    version = service.version
    return "build" in version.definition and all(version.values.get(key) is not None for key in ("env", "secrets"))


def scaling(service: Service) -> list[dict[str, Any]]:
    """Return [{component, title, replicas, minimum, maximum, allowed, in, out, reason}] as the package allows it."""
    if not service.version.definition.get("scaling"):
        return []
    merged = merged_values(service)
    return [
        {
            "component": rule["component"],
            "title": rule.get("title", rule["component"]),
            "replicas": int(find(merged, rule["path"], 1) or 0),
            "minimum": rule.get("minimum", 1),
            "maximum": rule.get("maximum"),
            "allowed": rule.get("allowed"),
            "in": rule.get("in", "free"),
            "out": rule.get("out", "free"),
            "reason": rule.get("reason", ""),
        }  # fmt: skip
        for rule in conditions.scaling(service.version.definition, merged)
    ]


def objects(service: Service) -> dict[str, Any]:
    """Return {workloads, claims, others} as seen last; a workload has a "title", empty where the package gives none."""
    seen = service.objects_seen or {}
    titles = {w.name: w.title for w in commands.workloads(service.version.definition, service.name)}
    found = {part: seen.get(part) or [] for part in ("workloads", "claims", "others")}
    return {**found, "workloads": [{**row, "title": titles.get(row["name"], "")} for row in found["workloads"]]}


def volume_sizes(service: Service) -> list[dict[str, Any]]:
    """Return {name, path, size, larger, claims, is_full} for each of the package's `volumes` with a seen claim."""
    merged, full = merged_values(service), set((service.objects_seen or {}).get("full") or ())
    found = []
    for one in service.version.definition.get("volumes") or []:
        if claims := claims_of(service, one):
            size, names = str(find(merged, one["path"])), [claim["name"] for claim in claims]
            larger = math.ceil(GROWTH * max(quantities.number(claim["size"] or 0) for claim in claims) / 2**30)
            found.append({
                "name": one.get("component") or one["template"], "path": one["path"], "size": size,
                "larger": f"{max(larger, 1)}Gi", "claims": names, "is_full": not full.isdisjoint(names),
            })  # fmt: skip
    return found


def claims_of(service: Service, entry: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the seen claims that an entry of the package's `volumes` sizes; one that names their component wins."""

    def matches(one: Mapping[str, Any], claim: str) -> bool:
        words = f"-{claim}-".replace(f"-{service.name}-", "-", 1)
        return all(f"-{one[key]}-" in words for key in ("template", "component") if key in one)

    narrower = [one for one in service.version.definition["volumes"] if "component" in one and "component" not in entry]
    return [
        claim
        for claim in (service.objects_seen or {}).get("claims") or []
        if matches(entry, claim["name"]) and not any(matches(one, claim["name"]) for one in narrower)
    ]


def costs(service: Service) -> list[dict[str, Any]]:
    """Return [{unit, each, times}]: the service's resource requests, as its package calculates them."""
    definition = service.version.definition
    return requested_amounts(definition, merged_values(service)) if definition.get("costs") else []


def procedures(service: Service) -> list[dict[str, Any]]:
    """Return [{name, title, summary, danger}]: the procedures that can be run on the service."""
    return offered(service.version.definition, merged_values(service))


def procedures_of_bound_store(service: Service) -> list[str]:
    """Return the hidden procedures for backups to a bound object store, which are not those that the portal takes."""
    enabled = service.version.definition.get("backups", {}).get("enabled")
    return [name for name, settings in switched_off(service, "procedures").items() if f"{enabled}=true" in settings]


def switched_off(service: Service, part: str) -> dict[str, list[str]]:
    """Return the settings that switch on each of the `procedures`, `pages` or `consoles` that the values hide."""
    definition = service.version.definition if part == "procedures" else definition_with(service, part)
    return conditions.switched_off(definition.get(part), merged_values(service))


def definition_with(service: Service, part: str) -> dict[str, Any]:
    """Return the definition of the service's version, or of the latest version if the former lacks this part."""
    version, latest = service.version, service.package.latest
    found: dict[str, Any] = (latest if part not in version.definition and latest else version).definition
    return found


def domain_paths(service: Service) -> dict[str, str]:
    """Return the values paths of a service's domain ({host, enabled, tls, annotations}); empty if there are none."""
    return dict(definition_with(service, "domain").get("domain") or {})


def binding_of(service: Service) -> dict[str, Any]:
    """Return the service's binding as last observed, with its publisher's corrections."""
    binding, connect = service.binding or {}, service.version.definition.get("connect")
    if not connect or not binding:
        return dict(binding)
    return corrected(binding, connect, service.name, service.namespace, service.package.name)


def current_endpoints(service: Service) -> list[dict[str, Any]]:
    """Return the endpoints with the addresses that were seen last."""
    seen = (service.objects_seen or {}).get("addresses")
    points = connection.current(binding_of(service).get("endpoints") or [], seen)
    known = (service.cluster.inventory or {}).get("gateways") or []
    return [gateways.completed(point, known) if point.get("gateway") else point for point in points]


def events(service: Service, limit: int = 200, *, for_provider: bool = False) -> list[dict[str, Any]]:
    """Return what happened to a service, newest first: the cluster's events, health changes, operations.

    A provider gets a predefined text for the error of an operation, which can quote values and name people.
    """
    seen: list[dict[str, Any]] = [
        {
            "at": s.at,
            "kind": s.kind,
            "level": s.level,
            "reason": s.reason,
            "object": s.object,
            "message": without_quotes(s.message) if for_provider else s.message,
            "count": s.count,
        }  # fmt: skip
        for s in Sighting.objects.filter(service=service, kind__in=("cluster", "health")).order_by("-at")[:limit]
    ]
    done = Operation.objects.filter(subject_type="service", subject_id=service.pk).order_by("-created_at")[:limit]
    seen += [
        {
            "at": o.finished_at or o.created_at,
            "kind": "operation",
            "level": "error" if o.state == "failed" else "info",
            "reason": o.kind,
            "object": f"operation/{o.pk}",
            "message": title_of(o.error.get("code", "")) if for_provider and o.error else failure_reason(o) or o.state,
            "count": 1,
        }  # fmt: skip
        for o in done
    ]
    return sorted(seen, key=lambda e: e["at"], reverse=True)[:limit]


def usual_seconds(operation: Operation) -> int | None:
    """Return how long such an operation on a service of the same package usually takes."""
    if operation.subject_type != "service":
        return None
    package = Service.objects.filter(pk=str(operation.subject_id)).values("package_id")
    alike = Service.objects.filter(package_id__in=package).values("pk")
    return selectors.usual_seconds(operation.kind, "service", alike)


def newest_version(service: Service) -> Version | None:
    """Return the version that the service is offered, when it is a newer one.

    Candidates are the version of a staged rollout that has reached the service, and the version of its channel or,
    without a channel, the latest version. A staged version is offered only through its rollout.
    """
    followed = service.channel.version if service.channel else service.package.latest
    found = [service.staged, followed if followed and not followed.is_staged else None]
    offered = [version for version in found if version and version.state in INSTALLABLE]
    newest = max(offered, key=lambda version: version.position, default=None)
    return newest if newest and newest.position > service.version.position else None


def restorable_until(service: Service) -> datetime | None:
    """Return the time until which an uninstalled service can be restored; None when it cannot."""
    until = service.restorable_until
    return until and undo.restorable_until(until, service.state, service.cluster.state, timezone.now())
