"""Queries on service accounts."""

from __future__ import annotations

from django.db.models import Prefetch, QuerySet

from anywhere.accounts.models import ApiToken
from anywhere.machines.models import ServiceAccount, ServiceAccountJob


def stored_tokens() -> QuerySet[ApiToken]:
    """Return the tokens that were not issued to a CI run, oldest first."""
    return ApiToken.objects.filter(jobs=None).order_by("created_at", "pk")


def service_accounts() -> QuerySet[ServiceAccount]:
    """Return all service accounts with their stored tokens and CI jobs."""
    jobs = ServiceAccountJob.objects.order_by("created_at", "pk")
    rows = ServiceAccount.objects.select_related("organization", "user")
    return rows.prefetch_related(Prefetch("user__api_tokens", stored_tokens(), "stored_tokens"), Prefetch("jobs", jobs))
