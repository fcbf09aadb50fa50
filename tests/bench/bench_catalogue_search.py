"""The catalogue at 10 000 and 100 000 packages: a search with a typing error, and its first page.

Figures are wall-clock time; the CPU time of the portal and of its PostgreSQL backend is noted too, as it does not
grow with other load on the machine. The peer is `helm search repo` on an index of 10 000 packages. The packages are
generated to resemble those of repositories: each has one unique word and some shared words, and one in ten has the
same name as a package of another repository.
"""

from __future__ import annotations

import random
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import django

from tests.bench.bench_chart_repository import helm_search, write_index
from tests.bench.result import Result, percentile

SIZES, SEARCHES, PAGES = (10_000, 100_000), 100, 20
REPOSITORIES = 30
PACKAGES = "/api/v1/catalog/packages/?grouped=true&limit=20"
SEARCH_MS, PAGE_MS = 30.0, 60.0
FOUND = 90  # a mistyped word may be nearer to another package than to its own
SYLLABLES = ("ba", "ce", "di", "fo", "gu", "ka", "le", "mi", "no", "pu", "ra", "se", "ti", "vo", "xu", "ze")
SHARED = ("database", "queue", "cache", "metrics", "files", "graph", "search", "stream")


def measure() -> Iterator[Result]:
    """Yield the p95 of searches and of first pages."""
    django.setup()
    from django.test.utils import setup_databases, setup_test_environment, teardown_databases

    setup_test_environment()
    databases = setup_databases(verbosity=0, interactive=False)
    try:
        yield from _measure()
    finally:
        teardown_databases(databases, verbosity=0)


def _measure() -> Iterator[Result]:
    from django.core.cache import cache
    from django.db import connection

    from tests.support import factories

    chance = random.Random(7)  # noqa: S311 - no secret
    alice = factories.user()
    client, helm, known = factories.client(alice), _search_with_helm(), 0
    team = factories.organization(owner=alice)
    providers = [factories.provider(team) for _ in range(REPOSITORIES)]
    for provider in providers:
        provider.is_repository = True
        provider.save()
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_backend_pid()")
        database = Path(f"/proc/{cursor.fetchone()[0]}/schedstat")
    for size in SIZES:
        names = _fill(providers, known, size, chance)
        known = size
        with connection.cursor() as cursor:
            cursor.execute("VACUUM ANALYZE catalog_package")
            cursor.execute("VACUUM ANALYZE catalog_searchword")
        right, took = 0, []
        for name in chance.sample(names, SEARCHES):
            wrong = _mistyped(name.split("-")[0], chance)
            spent, answer = _timed(client, database, f"{PACKAGES}&q={wrong}")
            took.append(spent)
            right += name in [row["name"] for row in answer["results"][:10]]
        found = "peer: helm search repo"
        yield _result(f"search with a typing error in {size} packages, p95", took, SEARCH_MS, helm, found)
        yield Result(
            "  found among the first ten", right, None, f"of {SEARCHES}", f"≥ {FOUND}", right >= FOUND, is_required=True
        )
        cache.clear()
        first, _ = _timed(client, database, PACKAGES)
        pages = [_timed(client, database, PACKAGES)[0] for _ in range(PAGES)]
        counted = f"{first[0]:.0f} ms when the packages are counted, once a minute"
        yield _result(f"first page of {size} packages, p95", pages, PAGE_MS, None, counted)


def _mistyped(word: str, chance: random.Random) -> str:
    """Return the word with two letters swapped, or with one left out, doubled or replaced."""
    place = chance.randrange(1, len(word) - 2)
    one, two = word[place : place + 2]
    return word[:place] + chance.choice((two + one, two, one + one + two, "q" + two)) + word[place + 2 :]


def _result(name: str, took: list[tuple[float, float, float]], goal: float, peer: float | None, note: str) -> Result:
    """Return the result for request timings given as (total CPU time, database CPU time, wall-clock time)."""
    whole, database, passed = (percentile([one[part] for one in took], 0.95) for part in range(3))
    note = f"{note}; processor time {whole:.1f} ms, of which in the database {database:.1f} ms"
    return Result(name, passed, peer, "ms", f"≤ {goal:g} ms", passed <= goal, note)


def _timed(client: Any, database: Path, address: str) -> tuple[tuple[float, float, float], Any]:
    started, before, ours = time.perf_counter(), _spent(database), time.process_time()
    answer = client.get(address)
    ours, there = time.process_time() - ours, _spent(database) - before
    passed = time.perf_counter() - started
    assert answer.status_code == 200
    return ((ours + there) * 1000, there * 1000, passed * 1000), answer.json()


def _spent(process: Path) -> float:
    """Return the CPU time of a process in seconds."""
    return int(process.read_text().split()[0]) / 1e9


def _fill(providers: list[Any], first: int, size: int, chance: random.Random) -> list[str]:
    from catalog.models import Package

    rows: list[Any] = []
    for number in range(first, size):
        name = "".join(chance.choices(SYLLABLES, k=6)) + f"-{number}"
        if number % 10 == 0 and len(rows) > 10:
            name = rows[-5].name
        words = chance.sample(SHARED, 2)
        summary = f"A server for {words[0]} and {words[1]}."
        rows.append(Package(provider=providers[number % len(providers)], name=name, title=name, summary=summary,
                            category="databases", keywords=words, newest="1.0.0"))  # fmt: skip
    Package.objects.bulk_create(rows, batch_size=5_000)
    return [row.name for row in rows]


def _search_with_helm() -> float:
    """Return the milliseconds of one search."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        write_index(folder / "bench-index.yaml", 0)
        started = time.perf_counter()
        helm_search(folder)
        return (time.perf_counter() - started) * 1000
