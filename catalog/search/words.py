"""Catalogue search: indexed word and prefix matching, with spelling correction for unknown words."""

from __future__ import annotations

import re
import string
from collections.abc import Collection
from typing import NamedTuple
from uuid import UUID

from django.contrib.postgres.search import SearchQuery
from django.db.models import IntegerField, QuerySet
from django.db.models.expressions import RawSQL

from catalog.models import Package
from catalog.search import facets
from catalog.search.facets import Cell
from catalog.search.package_query import PackageQuery

MAX_WORDS = 8
SHORTEST = 3  # minimum length of a word to be corrected
LONGEST = 30  # maximum word length for trying single-letter edits
LETTERS = string.ascii_lowercase + string.digits
RANK_WEIGHTS = [0.02, 0.2, 0.4, 1.0]  # of the words in other texts, summary, keywords, name
SCORE = """
(100000 * (ts_rank(%s::real[], catalog_package.document, to_tsquery('simple', %s), 1)
           + CASE WHEN catalog_package.name = %s THEN 2 WHEN catalog_package.name LIKE %s THEN 0.3 ELSE 0 END
           + CASE WHEN NOT catalog_package.provider_id = ANY (%s::uuid[]) THEN 0
                  WHEN catalog_package.name LIKE %s THEN 3 ELSE 0.2 END
           + catalog_package.weight * 0.2 - CASE WHEN catalog_package.deprecated THEN 4 ELSE 0 END))::int
"""  # an integer, so that it can serve as the pagination cursor


class SearchResult(NamedTuple):
    """The matching packages with their `score`, the facet counts, and the corrected query, if any."""

    rows: QuerySet[Package]
    cells: list[Cell]
    did_you_mean: str | None


def words_of(query: str) -> list[str]:
    """Return the words of a search, in lowercase, at most eight."""
    return re.findall(r"[^\W_]+", query.lower())[:MAX_WORDS]


def search(rows: QuerySet[Package], query: str, nearest: Collection[UUID]) -> SearchResult:
    """Return the rows that match every word; packages of the `nearest` providers score higher.

    Spelling suggestions never reveal words that occur only in packages outside `rows`.
    """
    words, searched = words_of(query), PackageQuery(rows)
    meant = [[word] for word in words]
    cells = facets.cells_of(searched.cells(_begins(meant)))
    if not cells:
        used = searched.used(words) if len(words) > 1 else set()
        near = [[word] if word in used else _near(searched, word) for word in words]
        if all(near):
            meant = near
            cells = facets.cells_of(searched.cells(_begins(meant)))
        if used and not cells:  # the words occur, but not together: a word that matches as a prefix may be a typo too
            near = [_near(searched, word) if word in used else others for word, others in zip(words, near, strict=True)]
            if all(near) and (found := facets.cells_of(searched.cells(_begins(near)))):
                meant, cells = near, found
    shown = [near[0] for near in meant]
    fitting = rows.filter(document=SearchQuery(_begins(meant), search_type="raw", config="simple"))
    scored = fitting.annotate(score=_score(_begins(meant), "-".join(shown), nearest))
    return SearchResult(scored, cells, None if shown == words else " ".join(shown))


def _begins(meant: list[list[str]]) -> str:
    """Return a tsquery that requires a prefix match on at least one word of each list."""
    return " & ".join("({})".format(" | ".join(f"'{word}':*" for word in near)) for near in meant)


def _near(rows: PackageQuery, word: str) -> list[str]:
    """Return up to three corrections that occur in the rows: words one edit away, else similar words by trigrams.

    Looking up every single-letter edit is faster than comparing trigrams, and short words share too few trigrams.
    """
    if len(word) < SHORTEST:
        return []
    if len(word) > LONGEST:
        return rows.similar(word)
    parts = [(word[:place], word[place:]) for place in range(len(word) + 1)]
    swapped = {before + after[1] + after[0] + after[2:] for before, after in parts if len(after) > 1}
    changed = {before + letter + after[skipped:] for before, after in parts for letter in LETTERS for skipped in (0, 1)}
    shortened = {before + after[1:] for before, after in parts}
    found = rows.among(word, sorted(swapped | changed | shortened), swapped)
    return found if set(found) - {word} else rows.similar(word)


def _score(query: str, name: str, nearest: Collection[UUID]) -> RawSQL:
    """Return the relevance score: name matches rank above text matches, own and curated packages above others.

    A search for postgres ranks the curated postgresql above a third-party package named exactly postgres.
    """
    return RawSQL(SCORE, [RANK_WEIGHTS, query, name, f"{name}%", list(nearest), f"{name}%"], IntegerField())
