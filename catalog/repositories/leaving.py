"""Cleanup of packages that are no longer in their repository."""

from __future__ import annotations

from django.db.models import OuterRef, QuerySet, Subquery

from catalog import installs
from catalog.models import Listing, Package, Version


def delete_unused(packages: QuerySet[Package]) -> int:
    """Delete the packages, except those that somebody has installed: their archives are kept for repairs and rollbacks.

    Return the number kept; they are visible only to organizations that have them installed.
    """
    packages.exclude(pk__in=installs.packages()).delete()
    newest = Version.objects.filter(pk=OuterRef("latest"))
    return packages.update(newest=Subquery(newest.values("version")), listing=Listing.ORGANIZATION, signed=False)
