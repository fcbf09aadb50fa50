"""Deleting an organization in which nothing runs, and on which no other organization depends."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import ProtectedError, Q, QuerySet
from django.utils import timezone

from anywhere.accounts import errors
from anywhere.accounts.access import found
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User

BILLED_WITHIN = timedelta(days=62)  # a provider bills a month during the next one


def delete_organization(organization: Organization, actor: User) -> None:
    """Delete the organization with its settings and history; raise OrganizationNotEmpty, which names what is left."""
    with transaction.atomic():
        found(Organization.objects.select_for_update().filter(pk=organization.pk))  # new rows of it wait
        if left := [what for what, rows in _contents(organization).items() if rows.exists()]:
            raise errors.organization_not_empty(left)
        write_audit(None, actor, "organization.delete", organization, {"slug": organization.slug})
        try:
            organization.services.all().delete()  # uninstalled ones, which protect their clusters and packages
            organization.stacks.all().delete()
            organization.delete()
        except ProtectedError:
            raise errors.organization_not_empty(["packages or clusters that other organizations have used"]) from None


def _contents(organization: Organization) -> dict[str, QuerySet[Any]]:
    is_offered = Q(packages__listing="public") | Q(packages__shares__isnull=False)
    recent_usage = organization.usage_spans.exclude(end__lt=timezone.now() - BILLED_WITHIN)
    priced = recent_usage.filter(package__prices__isnull=False).exclude(package__provider__organization=organization)
    return {
        "services": organization.services.exclude(state="uninstalled"),
        "retained volumes": organization.volumes.exclude(cluster__state="removed"),
        "clusters": organization.clusters.exclude(state="removed"),
        "running operations": organization.operations.filter(finished_at=None),
        "repositories": organization.repositories.all(),
        "listed or shared packages": organization.providers.filter(is_offered),
        f"usage of priced packages in the last {BILLED_WITHIN.days} days": priced,
    }
