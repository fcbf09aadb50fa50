"""Stacks and their members."""

from __future__ import annotations

from typing import Any

from django.db.models import F, OuterRef, Prefetch, Q, QuerySet, Subquery, Sum
from django.db.models.functions import Coalesce

from anywhere.accounts.models import Organization
from anywhere.lib.ids import uuid_of
from catalog.rules.stack import install_order
from services.core.models import Service, Stack


def stacks(organization: Organization, **filters: str) -> QuerySet[Stack]:
    """Return the stacks of an organization, newest first; filters: cluster, q, state."""
    rows = stacks_with_related(Stack.objects.filter(organization=organization))
    state = filters.get("state") or "present"
    if state != "all":
        rows = rows.filter(state=state)
    if cluster := filters.get("cluster"):
        rows = rows.filter(Q(cluster__name=cluster) | Q(cluster__id=uuid_of(cluster)))
    if text := filters.get("q"):
        rows = rows.filter(Q(name__icontains=text) | Q(package__title__icontains=text))
    return rows


def stacks_with_related(rows: QuerySet[Stack]) -> QuerySet[Stack]:
    """Return the rows with all related data for a stack's API response; its services take one extra query."""
    members = Service.objects.select_related("package__provider", "operation", "version").defer(
        "objects_seen", "binding", "secrets_blob", "operation__input_blob", "version__readme", "version__icon",
        "version__schema", "version__values_yaml", "version__published",
    )  # fmt: skip
    return (
        _with_generation(rows)
        .select_related(
            "organization", "cluster", "package__provider", "version", "operation", "operation__organization",
            "operation__requested_by", "requested_by",
        )
        .defer("version__readme", "version__icon", "operation__input_blob", "cluster__inventory", "cluster__ca_data")
        .prefetch_related(Prefetch("services", members))
    )  # fmt: skip


def members(stack: Stack) -> list[Service]:
    """Return the services of a stack in the order they are installed, as they are now."""
    order = [member["name"] for member in install_order(stack.version.definition["members"])]
    rows = Service.objects.filter(stack=stack).select_related(
        "organization", "cluster", "package", "version", "operation"
    )
    return sorted(rows, key=lambda service: order.index(service.member))


def generation(stack: Stack) -> int:
    """Return the generation that a stack has now."""
    return int(_with_generation(Stack.objects.filter(pk=stack.pk)).values_list("generation", flat=True).get())


def _with_generation(rows: QuerySet[Stack]) -> QuerySet[Any]:
    """Annotate `generation`: the sum of the generations of all services a stack ever had; each edit increases it.

    It is read in one statement, so a member that is dropped meanwhile counts exactly once.
    """
    sums = Service.objects.filter(stack=OuterRef("pk")).order_by().values("stack").annotate(total=Sum("generation"))
    return rows.annotate(generation=F("dropped_generations") + Coalesce(Subquery(sums.values("total")), 0))


def member_title(stack: Stack, service: Service) -> str:
    """Return a member's title in the stack's definition."""
    definitions = stack.version.definition["members"]
    return next((str(member["title"]) for member in definitions if member["name"] == service.member), service.name)
