"""Errors of verifications."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.errors import ConflictFault
from anywhere.operations.errors import OperationFailed

NO_STORAGE = "There is no backup storage. Set one on the Backups page, or with `anywhere backups storage set`."
NO_BACKUP = "No backup was taken."
REMOVED = "The scratch services were removed."


class CannotVerify(ConflictFault):
    """The cluster is a practice cluster, or a package does not exist or cannot be installed with its defaults."""

    code = "verification.not_possible"
    title = "This cannot be verified"


def practice_cluster(name: str) -> CannotVerify:
    """Return the error for a cluster on which every check would pass."""
    return CannotVerify(f"{name} is a practice cluster. Its servers are simulated, so a pass would prove nothing.")


def not_with_defaults(package: str, why: str) -> CannotVerify:
    """Return the error for a package that needs values or a namespace of its own."""
    return CannotVerify(f"{package} cannot be installed with its defaults in a scratch namespace. {why}")


def not_seen_healthy(reason: str) -> OperationFailed:
    """Return the failure of a service that was installed, but that the watcher does not report as healthy."""
    return OperationFailed(reason, code="verification.not_healthy", title="It is not seen healthy", whose="cluster")


def not_removed(left: Sequence[str]) -> OperationFailed:
    """Return the failure with a sentence for each scratch service that is left."""
    return OperationFailed(" ".join(left), code="verification.not_removed", title="Not everything was removed")


def failed(cluster: str, problems: Sequence[str]) -> OperationFailed:
    """Return the failure of the whole verification, with the first line of each failed check."""
    return OperationFailed(
        " ".join(problems), code="verification.failed", title=f"Not everything works on {cluster}", whose="cluster"
    )
