"""The only way to the results of verifications."""

from __future__ import annotations

from django.db.models import QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import User
from anywhere.clusters.selectors import present
from services.verification.models import PackageVerification


def verifications(user: User, org: str, cluster: str) -> QuerySet[PackageVerification]:
    """Return the results on the organization's clusters, or on the one with this name."""
    organization = access.get_organization(user, org, applies_limit=True)
    clusters = present().filter(organization=organization, **({"name": cluster} if cluster else {}))
    rows = PackageVerification.objects.filter(cluster__in=clusters).select_related(
        "cluster", "version__package__provider"
    )
    shown = ("cluster__name", "version__version", "version__package__name", "version__package__title")
    rows = rows.only("outcome", "report", "created_at", "version__package__provider__slug", *shown)
    return access.within_limit(rows, user, "cluster__organization")
