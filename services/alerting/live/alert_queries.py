"""Batches many PromQL expressions into few requests to Prometheus."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from anywhere.kubernetes.errors import GatewayError, Invalid, TooLarge
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.lib import redact
from services.alerting import errors
from services.alerting.rules.firing import Found
from services.metrics.selectors.monitoring import Endpoint

LABEL = "anywhere_rule"  # identifies the expression that a series belongs to
MOST_REQUESTS = 40
REQUEST_SECONDS = 10.0
SLOW = "query timed out"  # Prometheus' message for a slow query; the HTTP status is that of a dead service
Answer = list[Found] | str  # the series, or why Prometheus refuses the expression


@dataclass
class QueryBatcher:
    """Queries one Prometheus until the deadline `ends`, on the monotonic clock.

    Expressions are joined by `or`, each with its own label. If Prometheus rejects a batch, the batch is bisected down
    to the rejected expression. `longest` is reduced when the length of the query was the cause.
    """

    kubernetes: KubernetesGateway
    endpoint: Endpoint
    ends: float
    longest: int
    requests: int = field(default=0, init=False)

    def ask(self, expressions: Sequence[str]) -> list[Answer]:
        """Return the current result of each expression; raise GatewayError when Prometheus does not answer."""
        parts = [f'label_replace({text}, "{LABEL}", "{place}", "", "")' for place, text in enumerate(expressions)]
        answers: list[Answer] = [[] for _ in parts]
        batch: list[int] = []
        size = 0
        for place, part in enumerate(parts):
            if batch and size + len(part) > self.longest:
                self._ask(batch, parts, answers)
                batch, size = [], 0
            batch.append(place)
            size += len(part) + len(" or ")
        if batch:
            self._ask(batch, parts, answers)
        return answers

    def _ask(self, batch: Sequence[int], parts: Sequence[str], answers: list[Answer]) -> bool:
        """Fill in the answers of a batch; return whether Prometheus accepted all of it, whole or split."""
        try:
            for labels, value in self._send(" or ".join(parts[place] for place in batch)):
                found = answers[int(labels[LABEL])]
                if isinstance(found, list):
                    found.append(({name: text for name, text in labels.items() if name != LABEL}, value))
            return True
        except GatewayError as error:
            is_refused = isinstance(error, Invalid | TooLarge) or SLOW in error.detail
            if not is_refused:
                raise
            if len(batch) == 1:
                answers[batch[0]] = redact.text(error.detail, limit=300)
                return False
        middle = len(batch) // 2
        halves = [self._ask(half, parts, answers) for half in (batch[:middle], batch[middle:])]
        if all(halves):
            self.longest = min(self.longest, max(2000, sum(len(parts[place]) for place in batch) * 2 // 3))
        return all(halves)

    def _send(self, query: str) -> list[Found]:
        self.requests += 1
        left = self.ends - time.monotonic()
        if left <= 0 or self.requests > MOST_REQUESTS:
            raise errors.alert_rules_too_slow()
        seconds = min(REQUEST_SECONDS, left)
        form = {"query": query, "timeout": f"{seconds:.0f}s"}
        document = self.kubernetes.ask_service(
            self.endpoint.namespace, self.endpoint.proxied, "/api/v1/query", form, seconds=seconds, as_form=True
        )
        try:
            return [_series(row) for row in document["data"]["result"]]
        except KeyError, TypeError, ValueError:
            raise errors.not_a_prometheus_answer() from None


def _series(row: Mapping[str, Any]) -> Found:
    labels = {str(name): str(text).replace("\0", "") for name, text in row["metric"].items() if name != "__name__"}
    int(labels[LABEL])
    return labels, float(row["value"][1])
