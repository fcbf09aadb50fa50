"""Catalogue browsing: one card per package name, with the packages most relevant to the user first."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Protocol

from django.db.models import Case, Exists, JSONField, Max, OuterRef, Q, QuerySet, When

from catalog import installs, selectors
from catalog.models import Package
from catalog.search.package_query import SCORED, Card, PackageQuery, Precedence
from catalog.visibility import Visibility

UNRANKED = 1001  # after every `rank` that a package can declare


class Sliceable(Protocol):
    """A sequence that supports slicing."""

    def __getitem__(self, part: slice) -> Any:
        """Return a slice."""


class ByPublisher:
    """The cards of the packages of one name: the nearest publishers first, deprecated packages last."""

    def __init__(self, rows: QuerySet[Package], name: str, visibility: Visibility) -> None:
        self.found = PackageQuery(rows).of_name(name, Precedence(visibility.nearest, installs.counts()))

    def __getitem__(self, part: slice) -> list[Package]:
        """Return a slice of the cards."""
        return _cards(self.found[part])


def grouped(rows: QuerySet[Package], sort: str, visibility: Visibility) -> Sliceable:
    """Return one card per package name, from its top-ranked publisher, with the number of `publishers`.

    `sort` is "score" for search results, a key of `selectors.SORTS`, or "" for relevance to the user.
    """
    names: Sliceable
    precedence = Precedence(visibility.nearest, installs.counts())
    if sort == "score":
        return _Best(rows, precedence)
    if sort == "name":
        names = rows.order_by("name").values_list("name", flat=True).distinct()
    elif sort == "newest":
        newest = rows.order_by().values("name").annotate(newest=Max("updated_at"))
        names = newest.order_by("-newest", "name").values_list("name", flat=True)
    else:
        names = _Names(rows, precedence, nearest_first=sort != "popular")
    return _Groups(rows, names, precedence)


class _Names:
    """Package names: those from the nearest providers or with installs, then the rest by name, deprecated ones last.

    The nearest providers order their packages by `rank`. That of others is ignored, or everybody would claim the top.
    Only the first group is sorted in memory; the database index orders the rest.
    """

    def __init__(self, rows: QuerySet[Package], precedence: Precedence, *, nearest_first: bool) -> None:
        first = rows.filter(deprecated=False)
        first = first.filter(Q(provider__in=precedence.nearest) | Q(pk__in=list(precedence.installs)))
        declared = Case(
            When(provider__in=precedence.nearest, then="latest__definition__rank"), output_field=JSONField()
        )
        places: dict[str, tuple[bool, int, int]] = {}
        for name, provider, pk, rank in first.order_by().values_list("name", "provider", "pk", declared):
            is_near = nearest_first and provider in precedence.nearest
            place = (not is_near, rank if is_near and rank else UNRANKED, -precedence.installs.get(pk, 0))
            places[name] = min(place, places.get(name, place))
        self.first = sorted(places, key=lambda name: (places[name], name))
        in_use = rows.filter(name=OuterRef("name"), deprecated=False).order_by()
        others = rows.exclude(name__in=self.first).filter(Q(deprecated=False) | ~Exists(in_use))
        self.others = (
            others.order_by("deprecated", "name").distinct("deprecated", "name").values_list("name", flat=True)
        )

    def __getitem__(self, part: slice) -> list[str]:
        found, known = self.first[part], len(self.first)
        if part.stop > known:
            found += self.others[max(part.start - known, 0) : part.stop - known]
        return found


class _Best:
    """One card per package name in the search results, best match first."""

    def __init__(self, rows: QuerySet[Package], precedence: Precedence) -> None:
        self.rows, self.precedence = PackageQuery(rows, SCORED), precedence

    def __getitem__(self, part: slice) -> list[Package]:
        return _of_groups(self.rows.best(part, self.precedence))


class _Groups:
    """A card for each name."""

    def __init__(self, rows: QuerySet[Package], names: Sliceable, precedence: Precedence) -> None:
        self.rows, self.names, self.precedence = rows, names, precedence

    def __getitem__(self, part: slice) -> list[Package]:
        names = list(self.names[part])
        cards = _of_groups(PackageQuery(self.rows).first(names, self.precedence))
        return sorted(cards, key=lambda card: names.index(card.name))


def _of_groups(found: Sequence[Card]) -> list[Package]:
    """Return cards that each represent all packages of the same name."""
    cards, publishers = _cards(found), {one.pk: one.publishers for one in found}
    for card in cards:
        card.publishers = publishers[card.pk]  # type: ignore[attr-defined]
    return cards


def _cards(found: Sequence[Card]) -> list[Package]:
    """Return the packages with their card fields loaded, in the given order."""
    rows = selectors.without_installs(Package.objects.all()).in_bulk([one.pk for one in found])
    there = [one for one in found if one.pk in rows]
    for one in there:
        rows[one.pk].installs = one.installs  # type: ignore[attr-defined]
    return [rows[one.pk] for one in there]
