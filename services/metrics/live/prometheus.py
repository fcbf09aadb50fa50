"""Queries to a Prometheus in a cluster, sent through the API server."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from anywhere.kubernetes.errors import BadResponse, GatewayError, Invalid, TooLarge
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.lib import redact
from catalog.rules import promql
from services.core.models import Service
from services.core.rules.observing.time_grid import Grid, Values
from services.metrics.rules import scoping
from services.metrics.rules.panels import Query
from services.metrics.selectors.monitoring import Endpoint

QUERY_SECONDS = 10.0
TOGETHER_SECONDS = 4.0  # after this each query is sent separately, so that a slow one delays no other
MOST_SERIES = 40  # per query
MOST_TOGETHER = 400  # series per combined request
LONGEST_IN_URL = 2500  # characters of a query; escaped, it stays below the 8 KiB that load balancers allow
LABEL = "anywhere_query"  # identifies the query that a series belongs to
Rows = list[dict[str, Any]]


@dataclass(frozen=True)
class QueryResult:
    """The series of one query. `error`: the request to Prometheus failed. `problem`: what is wrong with this query."""

    series: tuple[tuple[Mapping[str, str], Values], ...] = ()
    error: GatewayError | None = None
    problem: str = ""


@dataclass(frozen=True)
class Source:
    """Queries one Prometheus for one service's series until the deadline `ends`, on the monotonic clock."""

    kubernetes: KubernetesGateway
    endpoint: Endpoint
    service: Service
    others: Collection[str]  # names of other organizations' services in the namespace
    ends: float

    def ask_together(self, queries: Sequence[tuple[Query, bool]], grid: Grid) -> list[QueryResult] | None:
        """Return the result of `ask` for each (query, of_package), using one request; None when that fails.

        The overhead of a request through the API server exceeds the cost of most queries.
        """
        if self.service.cluster.is_practice:  # its simulated Prometheus handles only one query at a time
            return None
        parts = [
            f'label_replace({query.expression}, "{LABEL}", "{place}", "", "")'
            for place, (query, _) in enumerate(queries)
        ]
        try:
            for query, of_package in queries:
                self._check(query, of_package)
            rows = self._send(_union(parts), grid, TOGETHER_SECONDS, MOST_TOGETHER)
            found: list[Rows] = [[] for _ in queries]
            for row in rows:
                found[int(row["metric"].pop(LABEL))].append(row)
            return [_answered(each, grid) for each in found] if len(rows) <= MOST_TOGETHER else None
        except promql.ExpressionRefused, GatewayError, KeyError, TypeError, ValueError:
            return None

    def ask(self, query: Query, of_package: bool, grid: Grid, limit: int = MOST_SERIES) -> QueryResult:
        """Return the series of a query on the grid; a package's query is validated before it is sent."""
        try:
            self._check(query, of_package)
            return _answered(self._send(query.expression, grid, QUERY_SECONDS, limit), grid, limit)
        except promql.ExpressionRefused as refusal:
            return QueryResult(problem=f"This query is not sent: {refusal}")
        except (Invalid, TooLarge) as error:
            return QueryResult(problem=f"Prometheus refused this query: {redact.text(error.detail, limit=300)}")
        except GatewayError as error:
            return QueryResult(error=error)
        except KeyError, TypeError, ValueError:
            return QueryResult(error=BadResponse("The response is not from Prometheus."))

    def _check(self, query: Query, of_package: bool) -> None:
        if of_package:
            scoping.check(query.expression, self.service.namespace, self.service.name, self.others)

    def _send(self, expression: str, grid: Grid, most_seconds: float, most: int) -> Rows:
        seconds = max(0.1, min(most_seconds, self.ends - time.monotonic()))
        given = {
            "query": expression, "start": str(grid.start), "end": str(grid.end), "step": str(grid.step),
            "timeout": f"{most_seconds:.0f}s", "limit": str(most + 1),
        }  # fmt: skip
        document = self.kubernetes.ask_service(
            self.endpoint.namespace, self.endpoint.proxied, "/api/v1/query_range", given, seconds=seconds,
            as_form=len(expression) > LONGEST_IN_URL,
        )  # fmt: skip
        return list(document["data"]["result"])


def _union(parts: Sequence[str]) -> str:
    """Return an expression for the union of all expressions' series.

    Each `or` copies and compares the series, so a tree is faster than a chain, and matching on one label is faster than
    matching on all.
    """
    half = len(parts) // 2
    return f"({_union(parts[:half])} or on({LABEL}) {_union(parts[half:])})" if half else parts[0]


def _answered(rows: Rows, grid: Grid, limit: int = MOST_SERIES) -> QueryResult:
    found = tuple((row["metric"], grid.align(row["values"])) for row in rows[:limit])
    return QueryResult(found, problem=f"Only {limit} series are shown." if len(rows) > limit else "")
