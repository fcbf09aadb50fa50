"""Restricts a package's PromQL expressions to the series of its own service."""

from __future__ import annotations

from collections.abc import Collection

from catalog.rules import promql


def check(expression: str, namespace: str, name: str, others: Collection[str]) -> None:
    """Raise promql.ExpressionRefused unless the expression reads only the service's own series.

    `others` are the names of other organizations' services in the namespace.
    """
    if any(other.startswith(f"{name}-") for other in others):
        raise promql.ExpressionRefused(f"Another organization has a service here whose name begins with {name}-.")
    for other in others:  # claim names prefix the release name; the wrong prefix could name another service
        before, found, _ = f"{other}-".partition(f"-{name}-")
        if found and f"{before}{found}" in expression:
            raise promql.ExpressionRefused(f"{before}-{name} is the name of another organization's service here.")
    promql.check(expression, namespace, name if others else "")
