"""What the expressions of a package may read: the series of its own service."""

from __future__ import annotations

from collections.abc import Collection

from catalog.rules import promql


def check(expression: str, namespace: str, name: str, others: Collection[str]) -> None:
    """Return when the expression reads only what is the service's; promql.ExpressionRefused says why not.

    `others` are the names of other organizations' services in the namespace.
    """
    if any(other.startswith(f"{name}-") for other in others):
        raise promql.ExpressionRefused(f"Another organization has a service here whose name begins with {name}-.")
    for other in others:  # claims have a word before the release: with the wrong one it is the name of another service
        before, found, _ = f"{other}-".partition(f"-{name}-")
        if found and f"{before}{found}" in expression:
            raise promql.ExpressionRefused(f"{before}-{name} is the name of another organization's service here.")
    promql.check(expression, namespace, name if others else "")
