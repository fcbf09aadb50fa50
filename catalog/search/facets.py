"""Search facets: package counts by category and badge, and the corresponding filters."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Any, NamedTuple

from django.db.models import Count, Q, QuerySet

from anywhere.lib import optional_cache
from catalog.models import Package
from catalog.rules.definition import CATEGORIES
from catalog.visibility import PUBLIC, Visibility, with_cards

BADGES = {"curated": "Curated", "verified": "Verified provider", "signed": "Signed", "deprecated": "Deprecated"}
_FILTERS = {
    "curated": Q(weight__gt=0),
    "verified": Q(provider__verified=True),
    "signed": Q(signed=True),
    "deprecated": Q(deprecated=True),
}
_FIELDS = ("category", "weight", "provider__verified", "signed", "deprecated")  # as `_cell` takes them
LARGE = 5_000  # above this many packages, the counts are cached
KEPT_SECONDS = 60


class Cell(NamedTuple):
    """The number of packages with the same category and badges."""

    category: str
    badges: frozenset[str]
    number: int


def badges_of(package: Package) -> list[str]:
    """Return the names of a package's badges."""
    return _badges(package.weight, package.provider.verified, package.signed, package.deprecated)


def _badges(weight: float, verified: bool, signed: bool, deprecated: bool) -> list[str]:
    has = (weight > 0, verified, signed, deprecated)
    return [name for name, is_there in zip(BADGES, has, strict=True) if is_there]


def narrowed(rows: QuerySet[Package], category: str, badges: Iterable[str]) -> QuerySet[Package]:
    """Filter the rows by category ("" for any) and by all of the given badges."""
    rows = rows.filter(category=category) if category else rows
    for badge in badges:
        rows = rows.filter(_FILTERS[badge])
    return rows


def cells(rows: QuerySet[Package]) -> list[Cell]:
    """Count the rows by category and badges."""
    return cells_of(_counted(rows, *_FIELDS))


def cells_of(rows: Iterable[tuple[Any, ...]]) -> list[Cell]:
    """Return the cells of rows (category, weight, whether verified, signed, deprecated, number)."""
    return [_cell(*row) for row in rows]


def _counted(rows: QuerySet[Package], *fields: str) -> Iterable[tuple[Any, ...]]:
    return rows.order_by().values_list(*fields).annotate(number=Count("*"))


def _cell(category: str, weight: float, verified: bool, signed: bool, deprecated: bool, number: int) -> Cell:
    return Cell(category, frozenset(_badges(weight, verified, signed, deprecated)), number)


def of_catalogue(visibility: Visibility) -> list[Cell]:
    """Return the facet counts of all packages visible to a user; in a large catalogue they may be a minute old.

    Counts are computed per provider and shared by all users, so the first page need not count 100 000 packages.
    """
    counts = optional_cache.get("catalog.facets")
    if counts is None:
        rows = with_cards().annotate(is_public=PUBLIC)
        counts = list(_counted(rows, "provider", "is_public", *_FIELDS))
        if sum(row[-1] for row in counts) > LARGE:
            optional_cache.put("catalog.facets", counts, KEPT_SECONDS)
    found = [_cell(*cell) for provider, is_public, *cell in counts if is_public or provider in visibility.providers]
    granted = visibility.packages().filter(pk__in=visibility.granted)
    return found + cells(granted.exclude(PUBLIC).exclude(provider__in=visibility.providers))


def document(found: Iterable[Cell], category: str, badges: Collection[str]) -> dict[str, Any]:
    """Return the facets: how many packages match each category and each badge, given the other filters."""
    categories: Counter[str] = Counter()
    marked: Counter[str] = Counter()
    for cell in found:
        if cell.badges.issuperset(badges):
            categories[cell.category] += cell.number
            if category in ("", cell.category):
                marked.update(dict.fromkeys(cell.badges, cell.number))
    return {"categories": _named(CATEGORIES, categories), "badges": _named(BADGES, marked)}


def _named(titles: dict[str, str], counts: Counter[str]) -> list[dict[str, Any]]:
    return [{"name": name, "title": title, "count": counts[name]} for name, title in titles.items() if counts[name]]
