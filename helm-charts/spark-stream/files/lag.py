"""How far streaming queries are behind their input, from the events of Spark's StreamingQueryListener."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime
from typing import Any

STARTING, RUNNING, BEHIND, FAILED = "starting", "running", "behind", "failed"


@dataclass
class QueryLag:
    """A run of a query. It has processed all that its sources had at `caught_up_at`, or it started then."""

    name: str
    run_id: str
    caught_up_at: float
    state: str = STARTING
    records_behind: int | None = None
    rows: int = 0


class Queries:
    """The queries of one driver."""

    def __init__(self, max_lag_seconds: float) -> None:
        self.max_lag_seconds = max_lag_seconds
        self.by_name: dict[str, QueryLag] = {}

    def record(self, kind: str, event: dict[str, Any]) -> None:
        """Take an event. A query that stops without an error is forgotten."""
        if kind == "started":
            self.by_name[event["name"]] = QueryLag(event["name"], event["runId"], _time_of(event))
            return
        query = next((query for query in self._all() if query.run_id == event["runId"]), None)
        if query is None or query.state == FAILED:
            return
        if kind != "terminated":
            _record_trigger(query, event)
        elif event.get("exception"):
            query.state = FAILED
        else:
            del self.by_name[query.name]

    def has_failed(self) -> bool:
        """Return whether a query has failed, and the program has not started it again."""
        return any(query.state == FAILED for query in self._all())

    def problem(self, now: float) -> str:
        """Return why the stream is not healthy, or ""."""
        reasons = {
            STARTING: "has not ended its first batch.",
            BEHIND: f"has not caught up with its input for over {self.max_lag_seconds:g} s."
            " Check its log, add executors, or raise maxLagSeconds.",
            FAILED: "has failed. The log has the cause.",
        }
        for query in self._all():
            if reason := reasons.get(self._state(query, now)):
                return f"The query {query.name} {reason}"
        return "" if self.by_name else "No streaming query runs."

    def report(self, now: float) -> str:
        """Return a line for each query, with tabs between the columns of package.yaml."""
        lines = []
        for query in self._all():
            name, behind = " ".join(query.name.split()), "" if query.records_behind is None else query.records_behind
            lines.append(f"{name}\t{self._state(query, now)}\t{now - query.caught_up_at:.0f}\t{behind}\t{query.rows}\n")
        return "".join(lines)

    def metrics(self, now: float) -> str:
        """Return the figures in Prometheus's text format."""
        lines = [f"spark_stream_max_lag_seconds {self.max_lag_seconds:g}\n"]
        for query in self._all():
            label = json.dumps(" ".join(query.name.split()), ensure_ascii=False)
            figures = {
                "lag_seconds": round(now - query.caught_up_at),
                "lag_records": query.records_behind,
                "rows_total": query.rows,
            }
            lines += [f"spark_stream_{key}{{query={label}}} {n}\n" for key, n in figures.items() if n is not None]
        return "".join(sorted(lines))

    def _all(self) -> list[QueryLag]:
        return sorted(self.by_name.values(), key=lambda query: query.name)

    def _state(self, query: QueryLag, now: float) -> str:
        return BEHIND if query.state == RUNNING and now - query.caught_up_at > self.max_lag_seconds else query.state


def _record_trigger(query: QueryLag, event: dict[str, Any]) -> None:
    """Take a batch, or a trigger that found no new data."""
    sources = event.get("sources", [])
    query.state = RUNNING
    query.rows += sum(source["numInputRows"] for source in sources)
    if all(source.get("latestOffset") in (None, source["endOffset"]) for source in sources):
        query.caught_up_at = _time_of(event)
    of_kafka = [source for source in sources if "maxOffsetsBehindLatest" in source.get("metrics", {})]
    if of_kafka or query.records_behind:
        query.records_behind = sum(
            _records(source["latestOffset"]) - _records(source["endOffset"]) for source in of_kafka
        )


def _records(offsets: dict[str, dict[str, int]] | None) -> int:
    return sum(sum(partitions.values()) for partitions in (offsets or {}).values())


def _time_of(event: dict[str, Any]) -> float:
    return datetime.fromisoformat(event["timestamp"].replace("Z", "+00:00")).timestamp()
