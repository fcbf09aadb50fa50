"""A Prometheus behind the service proxy of a fake cluster: it answers instant queries as the documented API does."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.errors import GatewayError, Invalid

_PART = re.compile(r'label_replace\((.+?), "anywhere_rule", "(\d+)", "", ""\)(?: or |$)', re.DOTALL)
Series = list[tuple[Mapping[str, str], float]]


class FakePrometheus:
    """Responds with `series`, keyed by a substring of the expression; the last match wins.

    `present` holds the names of metrics that have series, regardless of what an expression on them returns.
    """

    def __init__(self) -> None:
        self.series: dict[str, Series] = {}
        self.present: set[str] = set()
        self.broken: set[str] = set()  # substrings of expressions to reject
        self.longest = 10**9
        self.away: GatewayError | None = None
        self.queries: list[str] = []

    def __call__(self, path: str, query: Mapping[str, str]) -> Any:
        """Return the document for a query."""
        assert path == "/api/v1/query"
        self.queries.append(query["query"])
        if self.away:
            raise self.away
        if len(query["query"]) > self.longest:
            raise Invalid("HTTP 422. too long query")
        if any(text in query["query"] for text in self.broken):
            raise Invalid(
                'HTTP 422. {"status":"error","errorType":"execution","error":"many-to-many matching not allowed"}'
            )
        result = [
            {"metric": {**labels, "anywhere_rule": place}, "value": [1798000000.0, str(value)]}
            for expression, place in _PART.findall(query["query"])
            for labels, value in self._answer(expression)
        ]
        return {"status": "success", "data": {"resultType": "vector", "result": result}}

    def _answer(self, expression: str) -> Series:
        if expression.startswith("count("):
            return [({}, 1.0)] if any(f"{name}{{" in expression for name in self.present) else []
        return next((found for text, found in reversed(self.series.items()) if text in expression), [])
