"""Errors of moves."""

from __future__ import annotations

from collections.abc import Collection

from anywhere.lib.errors import ConflictFault

SAME_CLUSTER = "It is already on that cluster."
PRACTICE = "Services cannot move between practice clusters and real ones."
NO_STORAGE = "Its data is transferred through the backup storage. An owner sets that in Settings → Backup storage."
LOCAL_STORAGE = (
    "Its data is transferred through the backup storage, whose address works in one cluster only. Set it with an"
    " endpoint that both clusters reach."
)
IS_STORAGE = "It is the backup storage, which the move itself needs. Set another storage first."
IS_STANDBY = "It is a standby. Create a standby on the other cluster, and uninstall this one."
HAS_STANDBY = "It has a standby, which would stop replicating. Promote or uninstall the standby first."
KEEPS_WAY_BACK = "It retains the data of its previous major version. Finish that upgrade first, or roll it back."
SUSPENDED = "It is suspended. Resume it first."
NOT_RUNNING = "It has not been seen running with its present values. Wait for that, or roll it back."
BEING_MOVED = "It is being moved."
CHANGED = "It was changed or uninstalled during the move."


class CannotMove(ConflictFault):
    """The service, one that would move with it, or the other cluster is not ready for a move."""

    code = "move.not_possible"
    title = "This move is not possible"


def refused(name: str, reason: str) -> CannotMove:
    """Return the error with the service that the reason is about."""
    return CannotMove(f"{name}: {reason}")


def unreachable(cluster: str) -> str:
    """Return the reason for a cluster that is not connected or does not answer."""
    return f"{cluster} does not answer. A move needs both clusters; to leave a lost one, restore a backup."


def too_many(limit: int) -> str:
    """Return the reason for a group of bound services that is too large."""
    return f"More than {limit} services are bound to each other and would move together."


def other_services(names: Collection[str]) -> CannotMove:
    """Return the error of a request that does not name all that would move."""
    return CannotMove(f"{', '.join(names)} would move too. Confirm that with the ids of the plan in `services`.")


def data_there(name: str, cluster: str) -> str:
    """Return the reason for volumes that an earlier service of this name has left."""
    return (
        f"{cluster} still has volumes of an earlier {name}. Delete them first, under Services → Recently deleted "
        f"or by `anywhere services delete-data {name} --cluster {cluster} --confirm {name}`."
    )


def not_copied(volumes: Collection[str]) -> str:
    """Return the reason for claims that the release does not create, or that no pod uses."""
    return f"Only volumes that its chart creates and its pods mount can be copied, unlike {', '.join(sorted(volumes))}."


def not_stopped(objects: Collection[str]) -> str:
    """Return the reason for objects whose pods or data the portal does not know."""
    return f"The portal can neither stop nor copy {', '.join(objects)}."


def would_lose(losses: Collection[str], switch: str) -> str:
    """Return the reason for what the package cannot carry over; `switch` is what makes the move use a standby."""
    other_way = [f"Remove that, or turn {switch} off: a move then copies the volumes."] if switch else []
    return " ".join([*losses, *other_way])
