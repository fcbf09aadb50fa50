"""The values of a service as its chart sees them: chart, cluster, plan and what a person set."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db.models import Q

from anywhere.clusters import selectors as clusters
from anywhere.clusters.rules.facts import DEFAULT_DOMAIN
from anywhere.operations.models import FINAL, Operation, State
from catalog.models import Version
from catalog.rules.definition import is_application
from catalog.rules.values import MASK, MASKED, find, holds, insert_secrets, on_defaults
from services.core.models import Revision, Service, Stack, Verdict
from services.core.rules.apply import server
from services.core.rules.values import cluster_layer, found_secrets
from services.core.rules.values.cluster_layer import ClusterFacts

APPLYING_KINDS = ("install", "change", "scale", "autoscale", "rollback", "retry")  # these apply the desired state
NOT_STARTED = ("image.", "capacity.", "placement.", "quota.")  # the starts of the codes of pods without a container


def plan_values(version: Version, plan: str) -> dict[str, Any]:
    """Return the values of a plan of a version; empty without a plan."""
    return next((dict(p["values"]) for p in version.plans if p["name"] == plan), {})


def cluster_values(version: Version, values: Mapping[str, Any], facts: ClusterFacts | None) -> dict[str, Any]:
    """Return the values that a cluster's facts set below a person's."""
    return cluster_layer.values(facts, version.values, version.schema, values) if facts else {}


def merged(version: Version, plan: str, values: Mapping[str, Any], facts: ClusterFacts | None = None) -> dict[str, Any]:
    """Return chart, cluster, plan and a person's values as the chart will see them.

    Whoever compares the result with `merged_values`, other than by sizes or versions, has to pass the `facts`.
    """
    return on_defaults(version.values, [cluster_values(version, values, facts), plan_values(version, plan), values])


def merged_values(service: Service | Revision) -> dict[str, Any]:
    """Return chart, cluster, plan and the person's values of a service or a revision as one, without any secret."""
    return merged(service.version, service.plan, service.values, service.cluster_facts)


def current_facts(service: Service) -> dict[str, Any]:
    """Return the facts that a service has once it takes its cluster's current settings."""
    return cluster_layer.refreshed(service.cluster_facts, clusters.facts_of(service.cluster))


def dns_domain(service: Service) -> str:
    """Return the suffix of a service's addresses: as a person has set it, else as it was installed."""
    return str(service.values.get("clusterDomain") or service.cluster_facts.get("dns_domain") or DEFAULT_DOMAIN)


def is_standby(service: Service) -> bool:
    """Return whether the service's values make it a read-only standby of another."""
    declared = service.version.definition.get("standby")
    return bool(declared and find(merged_values(service), declared["enabled"], False))


def declared_mirror(service: Service) -> dict[str, Any]:
    """Return how the package's standbys read their source over the network; empty if they have no mirror."""
    return dict(service.version.definition.get("standby", {}).get("mirror", {}))


def applied_values(service: Service) -> dict[str, Any]:
    """Return the merged values that were last passed to Helm, {} if there were none.

    A later request that was refused before Helm started never reached the cluster, so it is ignored. While an operation
    may still apply the desired state, the desired values are returned.
    """
    last = service.revisions.select_related("version", "operation").order_by("-number").first()
    if service.has_deferred_change:
        return merged_values(last) if last else {}
    since = Operation.objects.filter(subject_type="service", subject_id=service.pk, kind__in=APPLYING_KINDS)
    if last:
        since = since.filter(created_at__gt=(last.operation or last).created_at)
    rows = list(since.values_list("state", "memory__checked"))
    may_be_applied = any(state not in FINAL or checked for state, checked in rows)
    if may_be_applied or not (rows or (last and _was_not_reached(service))):
        return merged_values(service)
    return merged_values(last) if last else {}


def _was_not_reached(service: Service) -> bool:
    """Return whether the change of a stack has ended before the turn of this member."""
    is_behind = service.stack_id is not None and service.generation > service.applied_generation
    return is_behind and Stack.objects.filter(services=service, operation__state__in=FINAL).exists()


def has_unapplied_change(service: Service) -> bool:
    """Return whether a change was requested and has not succeeded, so that the current revision undoes it.

    A rollback does not count: to repeat one must not undo it.
    """
    rows = Operation.objects.filter(subject_type="service", subject_id=service.pk, kind__in=APPLYING_KINDS)
    applied = rows.filter(Q(state=State.SUCCEEDED) | Q(pk__in=service.revisions.values("operation")))
    if last := applied.order_by("-created_at").values_list("created_at", flat=True).first():
        rows = rows.filter(created_at__gt=last)
    return rows.filter(kind__in=("change", "scale")).exists()


def last_working_values(service: Service) -> dict[str, Any]:
    """Return the merged values of the last revision whose operation completed, {} if there is none."""
    last = service.revisions.exclude(status="failed").select_related("version").order_by("-number").first()
    return merged_values(last) if last else {}


def disruptions(service: Service, version: Version, after: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the package's `disruptions` that a change from the newest revision to these merged values causes."""
    possible = [one for one in version.definition.get("disruptions", ()) if holds({"when": one["to"]}, after)]
    last = service.revisions.select_related("version").order_by("-number").first() if possible else None
    return [one for one in possible if last and holds(one, merged_values(last))]


def last_running_values(service: Service) -> dict[str, Any]:
    """Return the merged values of the last revision that became ready, {} if there is none.

    A failed revision counts if it was fully ready at some point: before a later step failed, or as observed since.
    An application migrates its database before it is ready, so its revision counts unless no container has started.
    """
    until = None
    for row in service.revisions.select_related("version", "operation").order_by("-number"):
        if row.status != "failed" or _was_running(service, row, until):
            return merged_values(row)
        until = row.created_at
    return {}


def _was_running(service: Service, row: Revision, until: datetime | None) -> bool:
    steps = row.operation.steps if row.operation else []
    if any(step["name"] == "settle" and step["state"] == "done" for step in steps):
        return True
    if is_application(row.version.definition):
        error = (row.operation.error if row.operation else None) or {}
        causes = (error.get("code", ""), service.health_code if error.get("code") == "settle.too_slow" else "")
        if not any(cause.startswith(NOT_STARTED) for cause in causes):
            return True
    if until is None and service.verdict == Verdict.HEALTHY and service.health_since:
        return service.health_since > row.created_at
    seen = service.sightings.filter(kind="health", reason=Verdict.HEALTHY, at__gt=row.created_at)
    return (seen if until is None else seen.filter(at__lt=until)).exists()


def server_version(version: Version, plan: str, values: Mapping[str, Any]) -> str:
    """Return the version of the server that these choices run: "18.6" beside the package's own "1.0.0"."""
    layers = (values, plan_values(version, plan), version.values)
    return server.server_version(version.definition, layers, version.app_version)


def secrets_among(
    version: Version, values: Mapping[str, Any], objects: Sequence[Mapping[str, Any]] = ()
) -> list[found_secrets.Leaf]:
    """Return the values that are secret although the schema does not mark them."""
    return found_secrets.in_values(values, version.schema, version.definition, version.values, objects)


def masked_values(service: Service) -> dict[str, Any]:
    """Return the person's values, with a mask where a secret is kept.

    The mask of a secret that the schema does not mark is text: clients know no secret there, and edit it as any value.
    """
    marked = service.version.secret_paths
    masks = {path: dict(MASKED) if found_secrets.is_marked(path, marked) else MASK for path in service.secrets or {}}
    return insert_secrets(service.values, masks)


def masked_merged(service: Service) -> dict[str, Any]:
    """Return the merged values, with a mask where a secret is kept."""
    return insert_secrets(merged_values(service), dict.fromkeys(service.secrets or {}, MASK))
