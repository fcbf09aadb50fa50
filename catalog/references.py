"""What a package is called: `provider/name`, or its name alone while that is clear."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from django.db.models import Case, Q, QuerySet, Value, When

from catalog.models import Package, PackageKind, Provider

PORTAL = "anywhere"  # the provider of the packages that come with the portal

PATTERN = r"^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$"


def find(rows: QuerySet[Package], references: Iterable[str], home: Provider | None = None) -> dict[str, list[Package]]:
    """Return the packages that each reference may mean: one when it is clear, none when there is none.

    A name alone means the package of `home`, else the portal's own, else the only one published on this portal, else
    the only one of a repository.
    """
    requested = set(references)
    packages = list(by_precedence(rows.filter(named("", requested)), home))
    return {reference: matching(reference, packages) for reference in requested}


def by_precedence(rows: QuerySet[Package], home: Provider | None = None) -> QuerySet[Package]:
    """Return the packages in the order in which a name alone means them."""
    nearness = Case(
        *([When(provider=home, then=Value(0))] if home else []),
        When(provider__slug=PORTAL, then=Value(1)),
        When(provider__is_repository=False, then=Value(2)),
        default=Value(3),
    )
    return rows.select_related("provider").annotate(nearness=nearness).order_by("nearness")


def matching(reference: str, packages: Iterable[Package]) -> list[Package]:
    """Return those of the packages, which are ordered `by_precedence`, that the reference may mean."""
    return _nearest([row for row in packages if _fits(row, reference)])


def charts(names: Iterable[str], home: Provider | None = None) -> dict[str, Package]:
    """Return the published packages of one service that the names mean clearly, as a provider's stack says them."""
    rows = Package.objects.filter(kind=PackageKind.PACKAGE, latest__isnull=False).select_related("latest")
    found = find(rows, names, home)
    return {name: packages[0] for name, packages in found.items() if len(packages) == 1}


def named(prefix: str, references: Collection[str]) -> Q:
    """Return the condition that a package, which columns of `prefix` belong to, has one of the names or references."""
    wanted = Q(**{f"{prefix}name__in": [text for text in references if "/" not in text]})
    for provider, _, name in (text.rpartition("/") for text in references if "/" in text):
        wanted |= Q(**{f"{prefix}provider__slug": provider, f"{prefix}name": name})
    return wanted


def _fits(package: Package, reference: str) -> bool:
    return reference in (package.name, package.reference)


def _nearest(packages: list[Package]) -> list[Package]:
    """Return those that are as near as the first one."""
    return [row for row in packages if row.nearness == packages[0].nearness]  # type: ignore[attr-defined]


def reference(name: str, provider: str = "") -> str:
    """Return the reference of a name with its provider, or the name alone."""
    return f"{provider}/{name}" if provider else name


def short(provider: str, name: str, title: str) -> dict[str, str]:
    """Return how documents name a package."""
    return {"name": name, "provider": provider, "title": title, "icon_url": icon_url(provider, name)}


def address(provider: str, name: str) -> str:
    """Return the address of a package in the API."""
    return f"/api/v1/providers/{provider}/packages/{name}/"


def icon_url(provider: str, name: str) -> str:
    """Return the address of a package's icon."""
    return f"{address(provider, name)}icon/"
