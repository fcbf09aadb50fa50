"""Why the operations of policies fail."""

from __future__ import annotations

from anywhere.operations.errors import OperationFailed


def cannot_autoscale(detail: str) -> OperationFailed:
    """Return the failure of a workload that no autoscaler can scale."""
    return OperationFailed(
        detail, code="policy.cannot_autoscale", title="An autoscaler cannot scale this", whose="yours",
        kept="Nothing changed.",
    )  # fmt: skip


def other_autoscaler(workload: str, autoscaler: str) -> OperationFailed:
    """Return the failure of a workload that has an autoscaler of somebody else."""
    return cannot_autoscale(f"The autoscaler {autoscaler} already scales {workload}. Delete it, or remove this policy.")


def nothing_follows(path: str) -> OperationFailed:
    """Return the failure of a value that sets the replicas of no workload."""
    return cannot_autoscale(f"With the present values, {path} sets the replicas of no workload.")
