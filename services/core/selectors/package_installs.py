"""Tells the catalogue which packages are installed, and how often."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any
from uuid import UUID

from django.db.models import Count, QuerySet

from services.core.models import Service, ServiceState, Stack, StackState


class ServicesAndStacks:
    """The source of `catalog.installs`."""

    def packages(self, organizations: Iterable[Any] | None) -> QuerySet[Any, UUID]:
        """Return the ids of the packages of these organizations' services and stacks, uninstalled ones too."""
        owned = {} if organizations is None else {"organization__in": organizations}
        services = Service.objects.filter(**owned).order_by().values_list("package", flat=True)
        return services.union(Stack.objects.filter(**owned).order_by().values_list("package", flat=True))

    def counts(self) -> dict[UUID, int]:
        """Return the number of present services or stacks per package; a package is never both."""
        services, stacks = (
            rows.order_by().values_list("package").annotate(number=Count("*"))
            for rows in (
                Service.objects.filter(state=ServiceState.PRESENT),
                Stack.objects.filter(state=StackState.PRESENT),
            )
        )
        return dict(services.union(stacks, all=True))
