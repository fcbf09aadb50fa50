"""Import a repository's versions into the catalogue; only changed entries are parsed and written."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from typing import Any, Protocol

from django.db import connection, transaction
from django.db.models import QuerySet

from catalog.models import ListedVersion, Listing, Package, Repository
from catalog.repositories import leaving, statements
from catalog.rules.listed import LIBRARY, REFUSALS, Listed

ROWS_AT_ONCE = 5000
MAX_ENTRIES = 1_000_000
MAX_NAMED = 50  # refused versions that a report names
SOURCE_FIELDS = ("url", "mirror", "charts", "plain_http", "ca", "auth_host", "credentials_blob")


class ImportItem(Protocol):
    """A version entry in a repository; it is parsed only if its `mark` is new."""

    @property
    def name(self) -> str:
        """Return the name of its package."""

    @property
    def mark(self) -> bytes:
        """Return a 16-byte hash that changes when the entry changes."""

    def listed(self) -> Listed:
        """Parse the entry."""


@dataclass
class Report:
    """What a refresh found. `kept` says why the previous state was kept, "" when the new one was imported."""

    packages: int = 0
    versions: int = 0
    added: int = 0
    changed: int = 0  # versions whose archive digest changed
    gone: int = 0
    libraries: int = 0
    refused: int = 0
    refusals: list[dict[str, str]] = field(default_factory=list)  # the first ones: {package, version, detail}
    kept: str = ""

    def as_json(self) -> dict[str, Any]:
        """Return the report as JSON for the repository's row."""
        return asdict(self)


class TooManyVanished(Exception):
    """More than half of the packages are missing, so the repository is more likely broken than emptied."""

    def __init__(self, vanished: int, known: int) -> None:
        super().__init__(f"{vanished} of {known}")
        self.vanished, self.known = vanished, known


class SourceChanged(Exception):
    """The repository's URL or credentials changed after these versions were read."""


def with_same_source(repository: Repository) -> QuerySet[Repository]:
    """Return a queryset of the repository's row; empty if its URL or credentials changed since it was loaded."""
    return Repository.objects.filter(pk=repository.pk, **{name: getattr(repository, name) for name in SOURCE_FIELDS})


def import_versions(repository: Repository, items: Iterable[ImportItem], *, accept_removals: bool = False) -> Report:
    """Import a repository's current versions in one transaction and return the report.

    Raise SourceChanged when they came from the repository's former address.
    """
    try:
        with transaction.atomic(), connection.cursor() as cursor:
            current = with_same_source(repository).select_for_update().first()
            if current is None:
                raise SourceChanged
            return _Import(current, cursor).run(items, accept_removals)
    except TooManyVanished as broken:
        report = summary(repository)
        report.kept = (
            f"{broken.vanished} of {broken.known} packages were missing, so the previous list was kept. "
            "If they were removed, refresh and accept the removals."
        )
        return report


class _Import:
    """One import, inside of its transaction."""

    def __init__(self, repository: Repository, cursor: Any) -> None:
        self.repository, self.cursor = repository, cursor
        rows = ListedVersion.objects.filter(repository=repository, gone=False).values_list("mark", "id", "version")
        self.known = {bytes(mark): (id, version) for mark, id, version in rows.iterator(chunk_size=10_000)}
        self.rows = io.StringIO()
        self.writer = csv.writer(self.rows)
        self.waiting = 0

    def run(self, items: Iterable[ImportItem], accept_removals: bool) -> Report:
        """Import the items, and return the report."""
        self.cursor.execute(statements.FRESH)
        missing = self._read(items)
        self.cursor.execute(statements.ONCE_EACH)
        arguments = {
            "repository": self.repository.pk,
            "provider": self.repository.provider_id,
            "missing": missing,
            "listing": Listing.PUBLIC if self.repository.is_public else Listing.ORGANIZATION,
            "declined": self.repository.provider.declined,
        }
        known, vanished = self._one(statements.VANISHED, arguments)
        if vanished * 2 > known and not accept_removals:
            raise TooManyVanished(vanished, known)
        changed, added = self._one(statements.CHANGED, arguments)
        [arguments["returned"]] = self._one(statements.RETURNED, arguments)
        for statement in statements.IN_ORDER:
            self.cursor.execute(statement, arguments)
        if missing:
            offered = ListedVersion.objects.filter(repository=self.repository, gone=False, refusal="").values("name")
            leaving.delete_unused(
                Package.objects.filter(provider=self.repository.provider_id).exclude(name__in=offered)
            )
        report = summary(self.repository)
        report.changed, report.added = changed, added
        return report

    def _one(self, statement: str, arguments: dict[str, Any]) -> Any:
        self.cursor.execute(statement, arguments)
        return self.cursor.fetchone()

    def _read(self, items: Iterable[ImportItem]) -> list[int]:
        """Write new entries to the temporary table `fresh`; return the IDs of known rows that are no longer listed."""
        left = dict(self.known)
        package, versions = "", set[str]()
        for count, item in enumerate(items):
            if count >= MAX_ENTRIES:
                break
            if item.name != package:
                package, versions = item.name, set()
            mark = item.mark
            if mark in self.known:
                left.pop(mark, None)
                versions.add(self.known[mark][1])
                continue
            found = item.listed()
            if found.version in versions:
                found.refusal, found.version = "repeated", f"{found.version[:80]} #{mark.hex()[:8]}"
            versions.add(found.version)
            self._write(mark, found)
        self._flush()
        return [id for id, _ in left.values()]

    def _write(self, mark: bytes, found: Listed) -> None:
        self.writer.writerow(
            (
                found.name, found.version, f"\\x{mark.hex()}", found.refusal, found.app_version, found.digest,
                found.url, found.created or r"\N", found.deprecated, found.order, found.summary,
                found.category, json.dumps(found.keywords), found.title, found.icon,
            )
        )  # fmt: skip
        self.waiting += 1
        if self.waiting >= ROWS_AT_ONCE:
            self._flush()

    def _flush(self) -> None:
        self.rows.seek(0)
        self.cursor.copy_expert(statements.COPY, self.rows)
        self.rows.seek(0)
        self.rows.truncate()
        self.waiting = 0


def summary(repository: Repository) -> Report:
    """Return a report of the repository's stored contents."""
    refused = ListedVersion.objects.filter(repository=repository, gone=False).exclude(refusal__in=["", LIBRARY])
    with connection.cursor() as cursor:
        cursor.execute(statements.COUNTS, {"repository": repository.pk, "library": LIBRARY})
        packages, versions, gone, libraries, count = cursor.fetchone()
    named = refused.order_by("name", "-id").values_list("name", "version", "refusal")[:MAX_NAMED]
    return Report(
        packages=packages,
        versions=versions,
        gone=gone,
        libraries=libraries,
        refused=count,
        refusals=[{"package": name, "version": version, "detail": REFUSALS[why]} for name, version, why in named],
    )
