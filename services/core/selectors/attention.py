"""What needs a person's attention in an organization, and how many services there are."""

from __future__ import annotations

from typing import Any

from django.db.models import Count, Exists, OuterRef, Q

from anywhere.accounts.models import Organization
from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.kubernetes.health.sentences import shorten
from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.operations.models import Operation
from services.core.models import Service, Stack, Verdict

MAX_REASON = 300  # characters of an error message in a list
REPEATED_TAIL = 40  # if this many trailing characters of a title appear in the detail, the detail repeats the title
NOT_INSTALLED = "release.install_failed"
_VERDICT_TEXTS = {Verdict.FAILED: "does not work", Verdict.DEGRADED: "is degraded"}


def needs_attention(organization: Organization, limit: int = 50) -> list[dict[str, Any]]:
    """Return the items that need attention, worst first: unreachable clusters, failed services, failed operations."""
    slug = organization.slug
    found: list[dict[str, Any]] = []
    for cluster in Cluster.objects.filter(organization=organization, reachable=False).exclude(
        state__in=("removed", "removing")
    )[:limit]:
        found.append(
            _attention(
                "cluster_unreachable",
                f"{cluster.name} does not answer",
                cluster.unreachable_reason,
                cluster.reachable_since,
                "View cluster",
                f"/o/{slug}/clusters/{cluster.pk}",
                cluster=_reference(cluster),
            )  # fmt: skip
        )
    failed_registrations = Cluster.objects.filter(organization=organization, state=ClusterState.FAILED)
    last = clusters.last_operations(organization)
    for cluster in failed_registrations[:limit]:
        operation = last.get(cluster.pk)
        found.append(
            _attention(
                "operation_failed",
                f"{cluster.name} was not connected",
                failure_reason(operation) if operation else "",
                operation.finished_at if operation else cluster.created_at,
                "View details",
                f"/o/{slug}/operations/{operation.pk}" if operation else f"/o/{slug}/clusters/{cluster.pk}",
                cluster=_reference(cluster),
            )  # fmt: skip
        )
    not_installed = Q(health_code=NOT_INSTALLED)  # shown as the failed operation, with its next actions
    bad = Service.objects.filter(organization=organization, state="present", verdict__in=UNHEALTHY).exclude(
        not_installed
    )
    for service in sorted(bad.select_related("cluster")[:50], key=lambda s: UNHEALTHY.index(s.verdict)):
        found.append(
            _attention(
                f"service_{service.verdict}",
                f"{service.name} {_VERDICT_TEXTS[Verdict(service.verdict)]}",
                service.reason,
                service.health_since,
                "See why",
                f"/o/{slug}/services/{service.pk}",
                service=_reference(service),
                cluster=_reference(service.cluster),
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
        .select_related("operation", "cluster")
    )
    for service in failed[:limit]:
        found.append(_operation_failed(slug, "service", service))
    return found[:limit]


def _operation_failed(slug: str, noun: str, row: Service | Stack) -> dict[str, Any]:
    operation = row.operation
    assert operation is not None
    return _attention(
        "operation_failed",
        f"{row.name}: {operation.kind.removesuffix('_stack')} failed",
        failure_reason(operation),
        operation.finished_at,
        "View details",
        f"/o/{slug}/operations/{operation.pk}",
        operation={"id": str(operation.pk), "kind": operation.kind},
        **{noun: _reference(row)},
    )


def failure_reason(operation: Operation) -> str:
    """Return why an operation failed: the error's title, plus its detail unless one repeats the other."""
    error = operation.error or {}
    title, detail = str(error.get("title") or ""), str(error.get("detail") or "")
    repeated = detail.rstrip(".…") in title or title[-REPEATED_TAIL:] in detail
    return shorten(title if repeated else f"{title}: {detail}", MAX_REASON)


def _reference(row: Any) -> dict[str, str]:
    return {"id": str(row.pk), "name": row.name}


def _attention(kind: str, title: str, detail: str, since: Any, label: str, href: str, **about: Any) -> dict[str, Any]:
    action = {"label": label, "href": href}
    return {"kind": kind, "title": title, "detail": detail, "since": since, "action": action, **about}


def counts(organization: Organization) -> dict[str, int]:
    """Return how many present services have each verdict."""
    rows = Service.objects.filter(organization=organization, state="present").values("verdict")
    found = {row["verdict"]: row["count"] for row in rows.annotate(count=Count("pk"))}
    return {verdict.value: found.get(verdict.value, 0) for verdict in Verdict}
