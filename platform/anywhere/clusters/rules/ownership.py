"""Check whether objects named like a registration's account were created by that registration. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from anywhere.clusters.rules.access import LABELS, REGISTRATION

OTHER_REGISTRATION = "another connection now owns it"
CREATED_AGAIN = "the object that now has this name was not created by this connection"


def has_our_labels(obj: Mapping[str, Any]) -> bool:
    """Return whether an object has the labels that every version of the portal sets on its own objects."""
    labels = obj["metadata"].get("labels") or {}
    return all(labels.get(key) == value for key, value in LABELS.items())


def owner_uid(account: Mapping[str, Any], *, cluster_wide: bool) -> str:
    """Return the uid of the object that owns a service account and its roles; "" when there is none.

    An account may delete its cluster role but not read it, so that uid is taken from the owner reference.
    """
    meta = account["metadata"]
    if not cluster_wide:
        return str(meta.get("uid") or "")
    owners = meta.get("ownerReferences") or []
    return next((str(one["uid"]) for one in owners if (one["kind"], one["name"]) == ("ClusterRole", meta["name"])), "")


def why_not_ours(account: Mapping[str, Any], uid: str, registrations: Collection[str], *, cluster_wide: bool) -> str:
    """Return why a service account does not belong to one of these registrations; "" when it does.

    `uid` is the `owner_uid` that was recorded. Earlier versions wrote neither it nor the annotation: their accounts are
    identified by their labels.
    """
    made_for = (account["metadata"].get("annotations") or {}).get(REGISTRATION)
    if made_for and made_for not in registrations:
        return OTHER_REGISTRATION
    found = owner_uid(account, cluster_wide=cluster_wide)
    is_ours = found == uid if uid else bool(found) and has_our_labels(account)
    return "" if is_ours else CREATED_AGAIN
