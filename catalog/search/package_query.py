"""Raw SQL queries over the packages visible to a user; Django compiles the visibility condition only once.

A search runs several queries, and building each with the ORM takes longer than the database needs to run it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

from django.db import connection
from django.db.models import QuerySet

from catalog import installs
from catalog.models import Package, Provider, SearchWord

COLUMNS = ("pk", "name", "provider", "category", "weight", "signed", "deprecated", "document")
SCORED = ("pk", "name", "provider", "deprecated", "score")

CELLS = """
SELECT package.category, package.weight, provider.verified, package.signed, package.deprecated, count(*)
FROM ({rows}) AS package JOIN {provider} AS provider ON provider.id = package.provider
WHERE package.document @@ to_tsquery('simple', %s) GROUP BY 1, 2, 3, 4, 5
"""

# Count all matching rows: asked for just one, the planner would choose a sequential scan over the full-text index.
_HAS_ROWS = """
CROSS JOIN LATERAL (SELECT count(*) AS number FROM ({rows}) AS package
                    WHERE package.document @@ to_tsquery('simple', quote_literal(near.word) || ':*')) AS used
WHERE used.number > 0
"""
USED = f"SELECT near.word FROM unnest(%s::text[]) AS near (word) {_HAS_ROWS}"

_NEAREST = f"""
ORDER BY likeness DESC, word LIMIT 12) AS near {_HAS_ROWS}
ORDER BY near.likeness DESC, near.word LIMIT 3
"""
# The subquery hides the hundreds of words from the planner, which would otherwise estimate each of them.
AMONG = f"""
SELECT near.word FROM (
    SELECT word, similarity(word, %s) + (word = ANY (%s))::int AS likeness
    FROM {{words}} WHERE word = ANY ((SELECT string_to_array(%s, ' '))::text[]) {_NEAREST}
"""
SIMILAR = f"""
SELECT near.word FROM (
    SELECT word, similarity(word, %s) AS likeness
    FROM {{words}} WHERE word %% %s AND abs(length(word) - %s) <= 3 {_NEAREST}
"""

# (package, number of packages with its name, its installs)
_CARDS = """
package.pk, count(*) OVER (PARTITION BY package.name), used.installs
FROM {found} AS package JOIN {provider} AS provider ON provider.id = package.provider
CROSS JOIN LATERAL (SELECT {installs} AS installs) AS used
"""
_PRECEDENCE = """
package.name, package.deprecated, package.provider <> ALL (%s::uuid[]), used.installs DESC, NOT provider.verified,
provider.slug
"""
OF_NAME = f"SELECT {_CARDS.replace('{found}', '({rows})')} WHERE package.name = %s ORDER BY {_PRECEDENCE}"
FIRST = f"""
SELECT DISTINCT ON (package.name) {_CARDS.replace("{found}", "({rows})")}
WHERE package.name = ANY (%s) ORDER BY {_PRECEDENCE}
"""
BEST = f"""
WITH found AS MATERIALIZED ({{rows}}), best AS (
    SELECT name, max(score) AS score FROM found GROUP BY name ORDER BY score DESC, name LIMIT %s OFFSET %s)
SELECT DISTINCT ON (best.score, package.name) {_CARDS.replace("{found}", "found")} JOIN best ON best.name = package.name
ORDER BY best.score DESC, {_PRECEDENCE}
"""


@dataclass(frozen=True)
class Precedence:
    """Ranking inputs for a user: packages of the nearest providers come first, then the most installed."""

    nearest: Collection[UUID]
    installs: Mapping[UUID, int]


class Card(NamedTuple):
    """A package, the number of packages with its name, and its number of installs."""

    pk: UUID
    publishers: int
    installs: int


class PackageQuery:
    """A set of packages, queried with raw SQL."""

    def __init__(self, rows: QuerySet[Package], columns: Sequence[str] = COLUMNS) -> None:
        self._sql, self._given = rows.order_by().values(*columns).query.sql_with_params()

    def cells(self, query: str) -> list[tuple[Any, ...]]:
        """Return the facet counts of the rows that match a tsquery, in the format of `facets.cells_of`."""
        return self._ask(CELLS, [], [query])

    def used(self, words: Sequence[str]) -> set[str]:
        """Return the words that occur in some row, as a whole word or as a prefix."""
        return {word for (word,) in self._ask(USED, [list(words)], [])}

    def among(self, word: str, candidates: Collection[str], preferred: Collection[str]) -> list[str]:
        """Return up to three candidates that occur in the rows: preferred ones first, then by similarity."""
        return [found for (found,) in self._ask(AMONG, [word, list(preferred), " ".join(candidates)], [])]

    def similar(self, word: str) -> list[str]:
        """Return up to three words in the rows that share the most trigrams with `word`."""
        return [found for (found,) in self._ask(SIMILAR, [word, word, len(word)], [])]

    def of_name(self, name: str, precedence: Precedence) -> list[Card]:
        """Return the packages of a name: those of the nearest publishers first, then by installs."""
        return [
            Card(*row)
            for row in self._ask(OF_NAME, [], [installs.as_json(precedence.installs), name, list(precedence.nearest)])
        ]

    def first(self, names: Sequence[str], precedence: Precedence) -> list[Card]:
        """Return the first package of each name."""
        return [
            Card(*row)
            for row in self._ask(
                FIRST, [], [installs.as_json(precedence.installs), list(names), list(precedence.nearest)]
            )
        ]

    def best(self, part: slice, precedence: Precedence) -> list[Card]:
        """Return the top-ranked package of each name, ordered by the highest score among packages of that name."""
        place = [part.stop - part.start, part.start]
        return [
            Card(*row)
            for row in self._ask(BEST, [], [*place, installs.as_json(precedence.installs), list(precedence.nearest)])
        ]

    def _ask(self, statement: str, before: list[Any], after: list[Any]) -> list[tuple[Any, ...]]:
        """Run a statement and return its rows; `before` and `after` are the parameters around the subquery's."""
        names = {"provider": Provider._meta.db_table, "words": SearchWord._meta.db_table}
        names["installs"] = installs.COUNT_SQL.format(package="package.pk")
        with connection.cursor() as cursor:
            cursor.execute(statement.format(rows=self._sql, **names), [*before, *self._given, *after])
            return cursor.fetchall()
