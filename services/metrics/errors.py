"""Errors of monitoring and reports."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault

PRACTICE = "A practice cluster runs no servers."
NOT_RUNNING = "It is not running."
NO_CANCEL = "Its rows cannot be cancelled."


class MonitoringRefused(ConflictFault):
    """Monitoring cannot be installed on this cluster, or the named Prometheus cannot be used."""

    code = "cluster.monitoring_refused"
    title = "This monitoring cannot be used"


def monitoring_simulated() -> MonitoringRefused:
    """Return the error of installing monitoring on a practice cluster."""
    return MonitoringRefused("A practice cluster simulates its series, so it needs no monitoring.")


def monitoring_needs_nodes() -> MonitoringRefused:
    """Return the error of installing monitoring with a credential for one namespace."""
    return MonitoringRefused("The cluster is connected for one namespace, and monitoring needs its nodes.")


def monitoring_exists(cluster: str, service: str, namespace: str) -> MonitoringRefused:
    """Return the error of a cluster that has a Prometheus."""
    return MonitoringRefused(f"{cluster} already has {service} in {namespace}.")


def monitoring_not_in_catalogue() -> MonitoringRefused:
    """Return the error of a portal without the package."""
    return MonitoringRefused("The catalogue of this portal has no package monitoring.")


class NoReport(ConflictFault):
    """The service has no such report, or cannot be asked now."""

    code = "report.not_available"
    title = "This report is not available"
