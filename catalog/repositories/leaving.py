"""What happens to packages that their repository does not have any more."""

from __future__ import annotations

from django.db.models import OuterRef, QuerySet, Subquery

from catalog.models import Listing, Package, Version


def delete_unused(packages: QuerySet[Package]) -> int:
    """Delete the packages, except those that somebody has installed: their archives are kept for repairs and rollbacks.

    Return how many stay; only who has them installed finds them.
    """
    packages.filter(services__isnull=True, stacks__isnull=True).delete()
    newest = Version.objects.filter(pk=OuterRef("latest"))
    return packages.update(newest=Subquery(newest.values("version")), listing=Listing.ORGANIZATION, signed=False)
