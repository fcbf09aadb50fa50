"""What needs a person's attention in an organization, and how many services there are."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any
from uuid import UUID

from django.db.models import Count, Exists, F, OuterRef, Q

from anywhere.accounts.models import Organization
from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.kubernetes.health.sentences import shorten
from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.operations.models import Operation
from services.core.models import Service, Stack, Verdict
from services.core.selectors import bindings

Item = dict[str, Any]
MAX_REASON = 300  # characters of an error message in a list
REPEATED_TAIL = 40  # if this many trailing characters of a title appear in the detail, the detail repeats the title
NOT_INSTALLED = "release.install_failed"
# It has become healthy since its operation failed, and nothing that was asked for is left to do.
_RECOVERED = Q(
    ~Q(operation__kind__in=("uninstall", "suspend")),
    verdict=Verdict.HEALTHY,
    health_since__gt=F("operation__finished_at"),
    applied_generation__gte=F("generation"),
)
_VERDICT_TEXTS = {Verdict.FAILED: "has failed", Verdict.DEGRADED: "is degraded"}


def needs_attention(
    organization: Organization, limit: int = 50, without_operations: Collection[UUID] = ()
) -> list[Item]:
    """Return the items that need attention, worst first: unreachable clusters, failed services, failed operations."""
    slug = organization.slug
    found: list[dict[str, Any]] = []
    for cluster in Cluster.objects.filter(organization=organization, reachable=False).exclude(
        state__in=("removed", "removing")
    )[:limit]:
        found.append(
            item(
                "cluster_unreachable",
                f"{cluster.name} is unreachable",
                cluster.unreachable_reason,
                cluster.reachable_since,
                "View cluster",
                f"/o/{slug}/clusters/{cluster.pk}",
                cluster=reference(cluster),
            )  # fmt: skip
        )
    failed_registrations = Cluster.objects.filter(organization=organization, state=ClusterState.FAILED)
    last = clusters.last_operations(organization)
    for cluster in failed_registrations[:limit]:
        operation = last.get(cluster.pk)
        found.append(
            item(
                "operation_failed",
                f"{cluster.name} was not connected",
                failure_reason(operation) if operation else "",
                operation.finished_at if operation else cluster.created_at,
                "View details",
                f"/o/{slug}/operations/{operation.pk}" if operation else f"/o/{slug}/clusters/{cluster.pk}",
                cluster=reference(cluster),
            )  # fmt: skip
        )
    not_installed = Q(health_code=NOT_INSTALLED)  # shown as the failed operation, with its next actions
    bad = Service.objects.filter(organization=organization, state="present", verdict__in=UNHEALTHY).exclude(
        not_installed
    )
    bad = bad.prefetch_related("cluster", "version", "stack__version").order_by("severity", "name", "pk")
    for service, affected in _by_cause(list(bad[:limit])).items():
        found.append(
            item(
                f"service_{service.verdict}",
                f"{service.name} {_VERDICT_TEXTS[Verdict(service.verdict)]}",
                service.reason,
                service.health_since,
                "View details",
                f"/o/{slug}/services/{service.pk}",
                service=reference(service),
                cluster=reference(service.cluster),
                affected=[reference(other) for other in affected],
            )  # fmt: skip
        )
    unfinished = Service.objects.filter(stack=OuterRef("pk")).exclude(state="present", operation__state="succeeded")
    stacks_failed = Stack.objects.filter(
        Exists(unfinished), organization=organization, state="present", operation__state="failed"
    )
    for stack in stacks_failed.select_related("operation", "cluster")[:limit]:
        found.append(_operation_failed(slug, "stack", stack))
    failed = (
        Service.objects.filter(organization=organization, state="present", operation__state="failed")
        .exclude(~not_installed, verdict__in=UNHEALTHY)
        .exclude(operation__parent__in=stacks_failed.values("operation"))
        .exclude(_RECOVERED)
        .exclude(operation__in=without_operations)
        .select_related("operation", "cluster")
    )
    for service in failed[:limit]:
        found.append(_operation_failed(slug, "service", service))
    return found[:limit]


def _by_cause(unhealthy: Sequence[Service]) -> dict[Service, list[Service]]:
    """Return the services that depend on no other one that is as unhealthy, each with those that depend on it."""
    causes: dict[Service, Service] = {}

    def root(service: Service) -> Service:
        return root(causes[service]) if service in causes else service

    for service, bound in bindings.bound_within(unhealthy).items():
        for other in bound:
            if other.severity <= service.severity and root(other) != service:
                causes.setdefault(service, other)
    return {one: [other for other in causes if root(other) == one] for one in unhealthy if one not in causes}


def _operation_failed(slug: str, noun: str, row: Service | Stack) -> dict[str, Any]:
    operation = row.operation
    assert operation is not None
    return item(
        "operation_failed",
        f"{row.name}: {operation.kind.removesuffix('_stack')} failed",
        failure_reason(operation),
        operation.finished_at,
        "View details",
        f"/o/{slug}/operations/{operation.pk}",
        operation={"id": str(operation.pk), "kind": operation.kind},
        **{noun: reference(row)},
    )


def failure_reason(operation: Operation) -> str:
    """Return why an operation failed: the error's title, plus its detail unless one repeats the other."""
    error = operation.error or {}
    title, detail = str(error.get("title") or ""), str(error.get("detail") or "")
    repeated = detail.rstrip(".…") in title or title[-REPEATED_TAIL:] in detail
    return shorten(title if repeated else f"{title}: {detail}", MAX_REASON)


def reference(row: Any) -> dict[str, str]:
    """Return the id and name of what an item is about."""
    return {"id": str(row.pk), "name": row.name}


def item(kind: str, title: str, detail: str, since: Any, label: str, href: str, **about: Any) -> Item:
    """Return an item with the button that leads to its fix."""
    action = {"label": label, "href": href}
    return {"kind": kind, "title": title, "detail": detail, "since": since, "action": action, **about}


def counts(organization: Organization) -> dict[str, int]:
    """Return how many present services have each verdict."""
    rows = Service.objects.filter(organization=organization, state="present").values("verdict")
    found = {row["verdict"]: row["count"] for row in rows.annotate(count=Count("pk"))}
    return {verdict.value: found.get(verdict.value, 0) for verdict in Verdict}
