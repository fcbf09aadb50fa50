"""Errors of healing."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault


class NothingToRepair(ConflictFault):
    """The drift or the symptom is no longer there, or the portal cannot repair it; the detail says which."""

    code = "healing.nothing_to_repair"
    title = "This cannot be repaired"


class NodeNotConfirmed(UserFault):
    """A pod on an unreachable node is replaced only when a person confirms that the node is off."""

    code = "healing.node_not_confirmed"
    title = "Confirm that the node is off"


def no_difference(id_: str) -> NothingToRepair:
    """Return the error for an id that the service's drift does not have."""
    return NothingToRepair(f"The drift {id_} no longer exists. Check the service again.")


def no_sign() -> NothingToRepair:
    """Return the error for a playbook that has nothing to do."""
    return NothingToRepair("This playbook finds nothing that it can repair now. Check the service again.")


def node_not_confirmed(node: str) -> NodeNotConfirmed:
    """Return the error with the node to confirm."""
    detail = f"If {node} still runs, two pods would write under one name. Switch it off, then confirm with its name."
    return NodeNotConfirmed.of_field("confirm", detail)
