"""The operation that reverts drift, deletes pods or rebuilds members. It adds no revision to the release."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import Conflict
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import kind_of, name_of
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations.readiness.settle import settle
from services.core.operations.release import ownership
from services.core.operations.release.opened_release import opened_release
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.healing.operations.examine import Compared, compare
from services.healing.operations.rebuild import rebuild
from services.healing.rules import drift
from services.healing.rules.drift import Deviation
from services.healing.rules.playbooks import LostMember

STEPS = (("repair", "Repair"), ("settle", "Wait for readiness"))
ATTEMPTS = 5


@handler("heal", steps=STEPS, deadline_seconds=15 * 60, verifies=True)
def heal(run: Run) -> None:
    """Revert those of the input's `differences` that are still there, delete its `pods`, and rebuild its `members`."""
    with opened_release(run) as (service, gateways, manifest):
        if not run.resumed:
            with run.step("repair"):
                _repair(run, gateways, service, manifest)
        for member in run.input.get("members", []):
            rebuild(run, gateways, service, manifest, LostMember(**member))
        with run.step("settle"):
            repaired = [obj for obj in manifest if [kind_of(obj), name_of(obj)] in run.checkpoint["repaired"]]
            settle(run, gateways, service, repaired)


def _repair(run: Run, gateways: Gateways, service: Service, manifest: list[Object]) -> None:
    for pod in run.input.get("pods", []) if manifest else []:
        _delete_pod(run, gateways, service, pod)
    ids = run.input.get("differences", [])
    compared = compare(gateways.kubernetes, service, manifest) if ids else []
    repaired = [one.sent for one in compared if _revert(run, gateways, service, one, ids)]
    run.save_checkpoint_later(repaired=[[kind_of(obj), name_of(obj)] for obj in repaired])


def _delete_pod(run: Run, gateways: Gateways, service: Service, pod: Mapping[str, Any]) -> None:
    ref = Ref.named("Pod", pod["name"], service.namespace)
    with suppress(Conflict):  # another pod has its name by now
        if gateways.kubernetes.delete(ref, uid=pod["uid"], grace_seconds=0 if pod["force"] else None):
            run.log(f"Deleted the pod {ref.name}.", step="repair")


def _revert(run: Run, gateways: Gateways, service: Service, one: Compared, ids: Sequence[str]) -> bool:
    """Revert the chosen differences of one object, and return whether it had any."""
    by_policy = run.operation.policy is not None
    for attempt in range(1, ATTEMPTS + 1):
        allowed = [each for each in one.differences if (each.is_safe_to_revert if by_policy else each.can_revert)]
        chosen = [each for each in allowed if each.id in ids]
        if not chosen:
            return False
        try:
            if one.live is None:
                gateways.kubernetes.apply(one.sent, field_manager=HELM_FIELD_MANAGER)
            else:
                ownership.check_object(gateways, service, one.live, run.operation.kind)
                _replace(gateways, one.live, one.wanted, chosen)
        except Conflict:  # it was written since it was read
            if attempt == ATTEMPTS:
                raise
            [one] = compare(gateways.kubernetes, service, [one.sent])
        else:
            break
    for each in chosen:
        run.log(f"Undone: {each.text}", step="repair")
    return True


def _replace(gateways: Gateways, live: Object, wanted: Object, chosen: Sequence[Deviation]) -> None:
    """Write all fields at once: one rollout, and no state between that the cluster would refuse."""
    stored = gateways.kubernetes.replace(drift.reverted(live, wanted, chosen))
    owners = drift.owners_after_revert(stored, wanted, chosen)
    gateways.kubernetes.patch(Ref.of(stored), {"metadata": {"uid": stored["metadata"]["uid"], "managedFields": owners}})
