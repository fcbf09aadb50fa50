"""Which packages of the catalogue are visible to a user."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.core.cache import cache
from django.db import connection
from django.db.models import Count, Q, QuerySet

from anywhere.accounts.models import Membership, User
from catalog.models import Listing, Package, PackageShare, Provider
from catalog.references import PORTAL

MANY = 1_000  # above this many installs, the counts are cached
KEPT_SECONDS = 60


def visibility_filter(published: Q, shared: Q, installed: Q) -> Q:
    """Return the visibility filter, given the filters for published, shared and installed packages.

    Public packages are visible to all. A package with no installable version is visible only to organizations that
    publish it or have it installed.
    """
    return (Q(listing=Listing.PUBLIC) | shared) & Q(is_offered=True) | published | installed


def installed_rows(what: str) -> QuerySet[Any]:
    """Return all "services" or "stacks"."""
    return Package._meta.get_field(what).related_model.objects.order_by()  # type: ignore[union-attr]


def _table(what: str) -> str:
    return installed_rows(what).model._meta.db_table


# (providers, nearest, shared, installed) of the organizations of a person
_OF_PERSON = """
WITH mine AS MATERIALIZED (SELECT organization_id FROM {membership} WHERE user_id = %s)
SELECT ARRAY(SELECT id FROM {provider} WHERE organization_id IN (TABLE mine)),
       ARRAY(SELECT id FROM {provider} WHERE slug = %s OR (organization_id IN (TABLE mine) AND NOT is_repository)),
       ARRAY(SELECT package_id FROM {share} WHERE organization_id IN (TABLE mine)),
       ARRAY(SELECT package_id FROM {services} WHERE organization_id IN (TABLE mine)
             UNION SELECT package_id FROM {stacks} WHERE organization_id IN (TABLE mine))
"""


@dataclass(frozen=True)
class Visibility:
    """The IDs that determine what a user can see, loaded once to keep list queries short and their plans efficient."""

    providers: frozenset[UUID]  # of the person's organizations
    nearest: frozenset[UUID]  # the portal's provider and those of the organizations, without repositories
    shared: frozenset[UUID]  # packages shared with the organizations
    installed: frozenset[UUID]  # packages that they have installed

    @classmethod
    def of(cls, user: User) -> Visibility:
        """Load the visibility of a user."""
        tables = {"membership": Membership, "provider": Provider, "share": PackageShare}
        names = {key: model._meta.db_table for key, model in tables.items()}
        with connection.cursor() as cursor:
            statement = _OF_PERSON.format(**names, services=_table("services"), stacks=_table("stacks"))
            cursor.execute(statement, [user.pk, PORTAL])
            return cls(*map(frozenset, cursor.fetchone()))

    def packages(self) -> QuerySet[Package]:
        """Return the visible packages that have a version."""
        published = Q(provider__in=self.providers)
        shared, installed = Q(pk__in=self.shared), Q(pk__in=self.installed)
        return Package.objects.filter(visibility_filter(published, shared, installed)).exclude(newest="")


def installs() -> Mapping[UUID, int]:
    """Count the present services and stacks per package; with many installs, the counts may be a minute old."""
    found: dict[UUID, int] | None = cache.get("catalog.installs")
    if found is None:
        present = [
            installed_rows(what).filter(state="present").values_list("package").annotate(number=Count("*"))
            for what in ("services", "stacks")
        ]
        found = dict(present[0].union(present[1], all=True))  # a package is one service or a stack, never both
        if sum(found.values()) > MANY:
            cache.set("catalog.installs", found, KEPT_SECONDS)
    return found
