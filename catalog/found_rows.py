"""Statements over the packages that a person finds: Django builds that condition once, the rest is written here.

A search asks several times. Queries that Django builds again each time take longer in Python than in the database.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any, NamedTuple
from uuid import UUID

from django.db import connection
from django.db.models import Model, QuerySet

from catalog.models import Package, Provider, SearchWord
from catalog.reach import installed_of

COLUMNS = ("pk", "name", "provider", "category", "weight", "signed", "deprecated", "document")
SCORED = ("pk", "name", "provider", "deprecated", "score")

CELLS = """
SELECT package.category, package.weight, provider.verified, package.signed, package.deprecated, count(*)
FROM ({rows}) AS package JOIN {provider} AS provider ON provider.id = package.provider
WHERE package.document @@ to_tsquery('simple', %s) GROUP BY 1, 2, 3, 4, 5
"""

# All rows with a word are counted: to find only one, the database would read all in turn, not the index of words.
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
# The planner would weigh each of the hundreds of words if it saw them; the subquery hides them.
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

# (package, how many there are of its name, its installs)
_CARDS = """
package.pk, count(*) OVER (PARTITION BY package.name), used.installs
FROM {found} AS package JOIN {provider} AS provider ON provider.id = package.provider
CROSS JOIN LATERAL (
    SELECT (SELECT count(*) FROM {services} WHERE package_id = package.pk AND state = 'present')
         + (SELECT count(*) FROM {stacks} WHERE package_id = package.pk AND state = 'present') AS installs) AS used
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


class Card(NamedTuple):
    """A package, how many there are of its name, and how often it is installed."""

    pk: UUID
    publishers: int
    installs: int


class FoundRows:
    """Packages, asked by written statements."""

    def __init__(self, rows: QuerySet[Package], columns: Sequence[str] = COLUMNS) -> None:
        self._sql, self._given = rows.order_by().values(*columns).query.sql_with_params()

    def cells(self, query: str) -> list[tuple[Any, ...]]:
        """Return how the rows that fit the text of a query divide, as `facets.cell` reads it."""
        return self._ask(CELLS, [], [query])

    def used(self, words: Sequence[str]) -> set[str]:
        """Return those of the words that a row has, or has the beginning of."""
        return {word for (word,) in self._ask(USED, [list(words)], [])}

    def among(self, word: str, candidates: Collection[str], preferred: Collection[str]) -> list[str]:
        """Return up to three of the candidates that the rows have: preferred ones, then those most like the word."""
        return [found for (found,) in self._ask(AMONG, [word, list(preferred), " ".join(candidates)], [])]

    def similar(self, word: str) -> list[str]:
        """Return up to three words that the rows have and that share most trigrams with this one."""
        return [found for (found,) in self._ask(SIMILAR, [word, word, len(word)], [])]

    def of_name(self, name: str, nearest: Collection[UUID]) -> list[Card]:
        """Return the packages of a name: those of the nearest publishers first, then by installs."""
        return [Card(*row) for row in self._ask(OF_NAME, [], [name, list(nearest)])]

    def first(self, names: Sequence[str], nearest: Collection[UUID]) -> list[Card]:
        """Return the first package of each name."""
        return [Card(*row) for row in self._ask(FIRST, [], [list(names), list(nearest)])]

    def best(self, part: slice, nearest: Collection[UUID]) -> list[Card]:
        """Return the first package of each name, those names first that have the row with the highest score."""
        place = [part.stop - part.start, part.start]
        return [Card(*row) for row in self._ask(BEST, [], [*place, list(nearest)])]

    def _ask(self, statement: str, before: list[Any], after: list[Any]) -> list[tuple[Any, ...]]:
        """Return the answer; values stand before and after those of the rows."""
        installed = {what: installed_of(what).model for what in ("services", "stacks")}
        tables: dict[str, type[Model]] = {"provider": Provider, "words": SearchWord, **installed}
        names = {name: model._meta.db_table for name, model in tables.items()}
        with connection.cursor() as cursor:
            cursor.execute(statement.format(rows=self._sql, **names), [*before, *self._given, *after])
            return cursor.fetchall()
