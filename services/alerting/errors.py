"""Errors of alert rules."""

from __future__ import annotations

from anywhere.kubernetes.errors import BadResponse, GatewayError


def alert_rules_too_slow() -> GatewayError:
    """Return the error for alert rules that exceed the time or request budget of an evaluation round."""
    return GatewayError("The alert rules of this cluster take too long to evaluate.")


def not_a_prometheus_answer() -> BadResponse:
    """Return the error for a response without series."""
    return BadResponse("The response is not from Prometheus.")
