"""Failures of a member's rebuild."""

from __future__ import annotations

from anywhere.operations.errors import OperationFailed


def volume_kept(pod: str) -> str:
    """Return what is left when a rebuild stops before it deletes."""
    return f"The volume of {pod} was not deleted."


def volume_replaced(pod: str) -> str:
    """Return what is left when a rebuild stops later."""
    return f"The old volume of {pod} is deleted. Once the pod is ready, run the procedure Repair if there is one."


def not_rebuilt(pod: str) -> OperationFailed:
    """Return the failure of a rebuild whose conditions no longer hold."""
    return OperationFailed(
        f"Since the request, {pod} has come back or changed, or another member has failed. Check the service again.",
        code="healing.not_rebuilt",
        title="The member was not rebuilt",
        whose="cluster",
        kept=volume_kept(pod),
    )


def claim_held(claim: str) -> OperationFailed:
    """Return the failure of a rebuild whose deleted claim stays."""
    return OperationFailed(
        f"The claim {claim} is deleted, but a pod or a finalizer holds it. The member starts once it is released.",
        code="healing.claim_held",
        title="The old volume is not released",
        whose="cluster",
    )
