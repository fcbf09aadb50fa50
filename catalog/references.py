"""Package references: `provider/name`, or just the name if it is unambiguous."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from django.db.models import Case, Q, QuerySet, Value, When

from catalog.models import Package, PackageKind, Provider

PORTAL = "anywhere"  # the provider of the packages that come with the portal

PATTERN = r"^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$"


def find(rows: QuerySet[Package], references: Iterable[str], home: Provider | None = None) -> dict[str, list[Package]]:
    """Return the candidate packages for each reference: exactly one if it is unambiguous, none if it is unknown.

    A bare name resolves to the package of `home`, else the portal's own, else the only one published on this portal,
    else the only one from a repository.
    """
    requested = set(references)
    packages = list(_by_precedence(rows.filter(named("", requested)), home))
    return {reference: _matching(reference, packages) for reference in requested}


def nearest(rows: QuerySet[Package], reference: str) -> Package | None:
    """Return the package that `find` gives for a reference, None unless it is the only one; read at most two rows."""
    found = _matching(reference, _by_precedence(rows.filter(named("", [reference])))[:2])
    return found[0] if len(found) == 1 else None


def _by_precedence(rows: QuerySet[Package], home: Provider | None = None) -> QuerySet[Package]:
    """Order the packages by their precedence in resolving a bare name."""
    nearness = Case(
        *([When(provider=home, then=Value(0))] if home else []),
        When(provider__slug=PORTAL, then=Value(1)),
        When(provider__is_repository=False, then=Value(2)),
        default=Value(3),
    )
    return rows.select_related("provider").annotate(nearness=nearness).order_by("nearness")


def _matching(reference: str, packages: Iterable[Package]) -> list[Package]:
    """Return the candidates for a reference among `packages`, which must be ordered with `_by_precedence`."""
    return _nearest([row for row in packages if _fits(row, reference)])


def charts(names: Iterable[str], home: Provider | None = None) -> dict[str, Package]:
    """Resolve the package names in a provider's stack to published single-service packages; omit ambiguous names."""
    rows = Package.objects.filter(kind=PackageKind.PACKAGE, latest__isnull=False).select_related("latest")
    found = find(rows, names, home)
    return {name: packages[0] for name, packages in found.items() if len(packages) == 1}


def named(prefix: str, references: Collection[str]) -> Q:
    """Return a filter for packages with one of the names or references; `prefix` is the lookup path to the package."""
    wanted = Q(**{f"{prefix}name__in": [text for text in references if "/" not in text]})
    for provider, _, name in (text.rpartition("/") for text in references if "/" in text):
        wanted |= Q(**{f"{prefix}provider__slug": provider, f"{prefix}name": name})
    return wanted


def _fits(package: Package, reference: str) -> bool:
    return reference in (package.name, package.reference)


def _nearest(packages: list[Package]) -> list[Package]:
    """Return the packages with the same precedence as the first."""
    return [row for row in packages if row.nearness == packages[0].nearness]  # type: ignore[attr-defined]


def reference(name: str, provider: str = "") -> str:
    """Return the reference of a name with its provider, or the name alone."""
    return f"{provider}/{name}" if provider else name


def short(provider: str, name: str, title: str) -> dict[str, str]:
    """Return the short representation of a package used in API responses."""
    return {"name": name, "provider": provider, "title": title, "icon_url": icon_url(provider, name)}


def address(provider: str, name: str) -> str:
    """Return the API path of a package."""
    return f"/api/v1/providers/{provider}/packages/{name}/"


def icon_url(provider: str, name: str) -> str:
    """Return the URL of a package's icon."""
    return f"{address(provider, name)}icon/"
