"""Why a run does not start."""

from __future__ import annotations

from anywhere.operations.errors import OperationFailed


def no_template(name: str) -> OperationFailed:
    """Return the failure for a job whose CronJob is not in the cluster."""
    detail = f"The cluster has no CronJob of {name}. Retry its last change, which creates it."
    return OperationFailed(detail, code="runs.no_template", title="There is nothing to run", whose="cluster")
