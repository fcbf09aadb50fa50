"""Offers a rollback to the last working revision after an applied change fails."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.kubernetes.health.sentences import plural
from anywhere.kubernetes.kinds import WORKLOADS
from anywhere.operations.errors import OperationFailed
from services.core.actions import service_choices
from services.core.models import Revision, Service


def offer_rollback(failure: OperationFailed, service: Service, workloads: Sequence[Mapping[str, Any]]) -> None:
    """Add a rollback to the last working revision to a failure, before the other actions.

    Nothing is added for a service that never worked, and none is left that the package refuses. `workloads` are
    the operation's last rows of progress: old pods go on serving while new ones fail.
    """
    last = service.revisions.exclude(status="failed").select_related("version").order_by("-number").first()
    if last is None:
        return
    failure.kept = f"The change of {service.name} is applied, but its verification failed."
    ready = [row["ready"] for row in workloads if row["kind"] in WORKLOADS and row["desired"]]
    if ready and all(ready):
        failure.kept += f" The service still has {plural(sum(ready), 'ready pod')}."
    failure.next = [other for other in failure.next if other["action"] != "rollback"]
    if not is_allowed(service, last):
        return
    action = {
        "action": "rollback",
        "title": f"Roll back to revision {last.number}",
        "detail": "The last working revision.",
        "revision": last.number,
    }
    failure.next = [action, *failure.next]


def is_allowed(service: Service, revision: Revision) -> bool:
    """Return whether the guards of the package allow a rollback to the revision."""
    choice = service_choices.choice_after_change(service, {"revision": revision.number})
    return not service_choices.guard_problems(service, choice)
