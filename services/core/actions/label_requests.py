"""Labelling services."""

from __future__ import annotations

from collections.abc import Mapping

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from services.core import errors
from services.core.models import Service
from services.core.rules import labels


def check_labels(given: Mapping[str, str]) -> None:
    """Raise InvalidLabels unless a service may have these labels."""
    if problem := labels.problem_with(given):
        raise errors.InvalidLabels.of_field("labels", problem)


def label_service(service: Service, user: User, change: Mapping[str, str | None]) -> Service:
    """Set the given labels, remove those whose value is null, and return the service; other labels are kept."""
    with transaction.atomic():
        row = Service.objects.select_for_update(of=("self",)).only("labels").get(pk=service.pk)
        before, after = row.labels, labels.merged(row.labels, change)
        check_labels(after)
        if after != before:
            Service.objects.filter(pk=service.pk).update(labels=after)
            detail = {"labels": ", ".join(f"{name}={value}" for name, value in after.items())}
            write_audit(service.organization, user, "service.label", ("service", service.pk, service.name), detail)
    service.labels = after
    return service
