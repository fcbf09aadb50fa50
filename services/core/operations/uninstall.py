"""Uninstalls the service's own release; its volumes are kept unless the user confirmed their deletion by name."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.clusters.operations import inventory
from anywhere.helm.storage import CLAIM
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.kubernetes.kinds import POD_KINDS
from anywhere.lib.encryption import CannotDecrypt
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core import extensions
from services.core.models import ReleaseState, Service, ServiceState, Stack, StackState, Verdict
from services.core.operations import failures
from services.core.operations.checks import permissions
from services.core.operations.release import binding_copies, desired_release, ownership, recovery, uninstall_scope
from services.core.operations.release.uninstall_scope import ReleaseObject
from services.core.operations.volumes import restoring, volumes
from services.core.rules import undo
from services.core.rules.observing import availability

DELETION_SECONDS = 180
_HOOK_FAILED = re.compile(r"resource .*not ready|(pre|post)-delete")  # an uninstall waits for nothing but its hooks
STEPS = (("remove", "Uninstall the release"), ("gone", "Wait for deletion"), ("data", "Retain or delete volumes"))


@handler("uninstall", steps=STEPS, deadline_seconds=20 * 60, verifies=True)
def uninstall(run: Run) -> None:
    """Remove the release; keep and list its volumes, or delete them when the input says so.

    A service that was never installed, or with `forget`, is removed from the list without contacting its cluster.
    """
    service = Service.objects.select_related("cluster", "version").get(pk=str(run.operation.subject_id))
    run.secrets |= _secrets(service)
    ownership.infer_release_state(service)
    delete_data = bool(run.input.get("delete_data"))
    was_uninstalled = service.state == ServiceState.UNINSTALLED  # by the request before this one
    has_data = delete_data if was_uninstalled else service.is_installed or service.restorable_until is not None
    if run.input.get("forget") or not has_data:
        _delete_service(run, service)
        return
    if service.is_installed and (delete_data or run.input.get("delete_data_later")):
        for prepare in extensions.BEFORE_DELETION:
            prepare(run, service)
    with recovery.requeued_after_outage(run, service.cluster), run.connect(access_of(service.cluster)) as gateways:
        newest = recovery.recover_release(run, gateways, service)
        run.confirm()
        with run.step("remove"):
            if newest is None:
                _save_earlier_scope(run, gateways, service)
            else:
                _save_scope(run, gateways, service)
                uninstall_scope.retain_volumes(gateways, service.name, service.namespace, _saved_volumes(run))
                ownership.check_owner(gateways.helm, service)
                _uninstall_release(run, gateways, service)
        with run.step("gone"):
            _wait_until_deleted(run, gateways, _saved_workloads(run, service), "gone")
            binding_copies.delete_unused(gateways, service, is_leaving=True)
            for clean_up in extensions.AFTER_UNINSTALL:
                clean_up(gateways, service)
        with run.step("data"):
            kept, is_lost = _keep_or_delete_volumes(run, gateways, service, delete_data)
        granted = _name_grants(run, service, gateways.kubernetes)
    is_deleted = delete_data and not kept and not run.checkpoint.get("somebody_elses")
    is_restorable = not (delete_data or is_lost or run.checkpoint.get("somebody_elses"))
    _save_uninstalled(run, service, kept, release=ReleaseState.NONE, is_deleted=is_deleted, is_restorable=is_restorable)
    inventory.read_soon(service.cluster_id)
    run.result = {"data_kept": _volume_rows(kept), "data_deleted": is_deleted or is_lost, **granted}


def _name_grants(run: Run, service: Service, kubernetes: KubernetesGateway | None) -> dict[str, list[str]]:
    """Warn of the grants that outlive the service; return them as `left` for the result, if there are any."""
    doubt = "" if kubernetes else "If the manifest for its permissions was applied: "
    left = [doubt + grant.advice() for grant in permissions.grants_for(service, kubernetes)]
    for sentence in left:
        run.log(sentence, level="warning")
    return {"left": left} if left else {}


def _uninstall_release(run: Run, gateways: Gateways, service: Service) -> None:
    try:
        gateways.helm.uninstall(service.name, service.namespace, no_hooks=bool(run.input.get("skip_hooks")))
    except GatewayError as error:
        if error.code == "helm.hook_failed" or _HOOK_FAILED.search(error.detail):
            raise failures.delete_hook_failed(service.name, error.detail) from error
        raise


def _secrets(service: Service) -> set[str]:
    """Return the secrets to redact; nothing else here needs them, so a lost key does not stop an uninstall."""
    try:
        return service.secret_texts
    except CannotDecrypt:
        return set()


def _delete_service(run: Run, service: Service) -> None:
    run.confirm()
    if service.state == ServiceState.UNINSTALLED:
        for name, _ in STEPS:
            run.skip(name, "already done")
        is_due = run.input.get("delete_data_later") and service.data_kept  # the last request decides
        with _locked(service), run.fenced():
            Service.objects.filter(pk=service.pk).update(
                delete_data_at=timezone.now() + undo.PERIOD if is_due else None
            )
        run.result = {"data_kept": service.data_kept, "data_deleted": False}
        return
    for name, _ in STEPS:
        run.skip(name, "left unchanged" if service.is_installed else "was never installed")
    if service.is_installed:
        run.log(f"The objects in {service.namespace} on {service.cluster.name} were not changed.", level="warning")
    _save_uninstalled(run, service, [], release=ReleaseState(service.release))
    run.result = {"data_kept": [], "data_deleted": False, **_name_grants(run, service, None)}


def _save_uninstalled(
    run: Run,
    service: Service,
    kept: Sequence[ReleaseObject],
    *,
    release: ReleaseState,
    is_deleted: bool = False,
    is_restorable: bool = False,
) -> None:
    end = timezone.now() + undo.PERIOD
    state = ServiceState.SCRATCH if service.state == ServiceState.SCRATCH else ServiceState.UNINSTALLED  # still unseen
    with _locked(service), run.fenced():
        Service.objects.filter(pk=service.pk).update(
            state=state, data_kept=_volume_rows(kept), verdict=Verdict.UNKNOWN, reason="Uninstalled",
            objects_seen={}, binding={}, release=release, suspension="", deletion_protection=False,
            restorable_until=end if is_restorable else None,
            delete_data_at=end if run.input.get("delete_data_later") else None,
        )  # fmt: skip
        if service.state == ServiceState.PRESENT:
            service.sightings.create(kind=availability.UPTIME, reason=availability.UNINSTALLED, at=timezone.now())
        volumes.save(service, kept)
        volumes.remove(service, {volume.name for volume in _saved_volumes(run)} - {volume.name for volume in kept})
        if not is_restorable:
            Service.objects.filter(pk=service.pk).update(kept_secrets_blob=None)
        if is_deleted:
            service.volumes.all().delete()
            Service.objects.filter(pk=service.pk).update(secrets_blob=None, rendered_secrets_blob=None)
        _close_empty_stack(service)


@contextmanager
def _locked(service: Service) -> Iterator[None]:
    """Open a transaction that locks the stack's row and then the service's, in the same order as requests."""
    with transaction.atomic():
        if service.stack_id:
            Stack.locking().only("pk").get(pk=service.stack_id)
        with desired_release.locked(service):
            yield


def _volume_rows(kept: Sequence[ReleaseObject]) -> list[dict[str, Any]]:
    return [{"name": one.name, "size": one.size, "storage_class": one.storage_class} for one in kept]


def _close_empty_stack(service: Service) -> None:
    others = Service.objects.filter(stack=service.stack_id).exclude(state=ServiceState.UNINSTALLED)
    if service.stack_id and not others.exists():
        Stack.objects.filter(pk=service.stack_id).update(state=StackState.UNINSTALLED)


# what belongs to the release, saved before it can no longer be identified


def _save_scope(run: Run, gateways: Gateways, service: Service) -> None:
    if "claims" in run.checkpoint:
        return
    found = uninstall_scope.read(gateways, service.name, service.namespace)
    kept = [item for item in found.data if item.kind != CLAIM]
    kept_uids = {f"{i.kind}/{i.name}": uninstall_scope.uid_of(gateways, i, service.namespace) for i in kept}
    ownership.check_owner(gateways.helm, service)  # what was read is the service's only if the release still is
    if not run.input.get("delete_data"):
        restoring.save_secrets(run, gateways, service)
    run.save_checkpoint(
        claims=[item.as_dict() for item in found.volumes],
        workloads=[[i.api_version, i.kind, i.name] for i in found.deleted if i.kind in POD_KINDS],
        kept=[[i.api_version, i.kind, i.name] for i in kept],
        kept_uids=kept_uids,
    )


def _save_earlier_scope(run: Run, gateways: Gateways, service: Service) -> None:
    """Record the scope of a deleted release from an earlier uninstall, or else from its last observed state.

    If a release of another owner now has the name, none of its objects counts as the service's.
    """
    if gateways.helm.owner(service.name, service.namespace) is not None:
        if service.state == ServiceState.UNINSTALLED and service.data_kept:
            volumes.refuse_deletion(service, service.data_kept[0]["name"], f"release {service.name}")
        run.log(f"The release {service.name} in {service.namespace} has another owner and was not changed.")
        run.save_checkpoint(claims=[], workloads=[], kept=[], somebody_elses=True)
        return
    if "claims" in run.checkpoint:
        return
    before = (
        recovery.operations_on_subject(run).filter(kind="uninstall", memory__has_key="claims").order_by("-created_at")
    )
    installs = recovery.operations_on_subject(run).filter(kind="install").order_by("-created_at")
    was_reinstalled = service.is_installed and service.restorable_until is None
    if was_reinstalled and (install := installs.values_list("created_at", flat=True).first()):
        before = before.filter(created_at__gt=install)  # not the uninstall that a restore has undone
    memory = before.values_list("memory", flat=True).first()
    if memory is None and not service.is_installed:  # that uninstall is no longer in the history
        memory = {"claims": [{"name": one.name, "uid": one.uid, "size": one.size} for one in service.volumes.all()]}
    elif memory is None:
        memory = {"claims": [item.as_dict() for item in volumes.find_remaining(gateways, service)]}
    run.save_checkpoint(**{key: memory[key] for key in ("claims", "workloads", "kept", "kept_uids") if key in memory})


def _saved_volumes(run: Run) -> list[ReleaseObject]:
    return [ReleaseObject(**{"kind": CLAIM, **claim}) for claim in run.checkpoint.get("claims", [])]


def _saved_kept_objects(run: Run) -> list[ReleaseObject]:
    uids = run.checkpoint.get("kept_uids", {})
    return [
        ReleaseObject(kind, name, version, uids.get(f"{kind}/{name}", ""))
        for version, kind, name in run.checkpoint.get("kept", [])
    ]


def _saved_workloads(run: Run, service: Service) -> list[Ref]:
    return [Ref(version, kind, name, service.namespace) for version, kind, name in run.checkpoint.get("workloads", [])]


def _wait_until_deleted(run: Run, gateways: Gateways, refs: Sequence[Ref], step: str) -> None:
    """Wait until the objects are deleted; after a timeout, return while the cluster continues deleting."""
    waited = 0.0
    while waited < DELETION_SECONDS:
        left = [f"{ref.kind} {ref.name}" for ref in refs if gateways.kubernetes.find(ref) is not None]
        if not left:
            return
        run.detail(step, ", ".join(left[:3]))
        run.sleep(0.5)
        waited += 0.5
    run.log("The cluster is still deleting some objects.", level="warning", step=step)


# the service's data


def _keep_or_delete_volumes(
    run: Run, gateways: Gateways, service: Service, delete: bool
) -> tuple[list[ReleaseObject], bool]:
    """Keep or delete the volumes; return those that remain, and whether a volume that should be kept was lost."""
    noted = _saved_volumes(run)
    if delete:
        return _delete_data(run, gateways, service, noted), False
    there = [volume for volume in noted if volumes.exists(gateways, volume, service.namespace, stays=True)]
    lost = [volume.name for volume in noted if volume not in there]
    if lost:
        run.log(f"Deleted by the cluster instead of being retained: {', '.join(lost)}.", level="error", step="data")
    names = ", ".join(volume.name for volume in there)
    run.log(f"Retained in {service.namespace}: {names}." if there else "There are no volumes to retain.", step="data")
    return there, bool(lost)


def _delete_data(run: Run, gateways: Gateways, service: Service, noted: Sequence[ReleaseObject]) -> list[ReleaseObject]:
    """Delete the data; return the volumes that still exist afterwards and still belong to the service."""
    others = _saved_kept_objects(run)
    if service.state == ServiceState.UNINSTALLED:  # since then, others may have begun to use what it left
        noted = volumes.deletable(gateways, service, noted)
        if volumes.namesakes(service).filter(Q(restorable_until__isnull=False) | Q(volumes__isnull=False)).exists():
            others = []
    data = (*noted, *others)
    deleted = [item for item in data if _delete_unless_taken(run, gateways, service, item)]
    claims = [item for item in deleted if item.kind == CLAIM]
    # A claim that lingers would be found by the next install of the name.
    _wait_until_deleted(run, gateways, [claim.ref(service.namespace) for claim in claims], "data")
    return [claim for claim in claims if volumes.exists(gateways, claim, service.namespace)]


def _delete_unless_taken(run: Run, gateways: Gateways, service: Service, item: ReleaseObject) -> bool:
    """Delete an object unless it was recreated or belongs to another release; return whether it is being deleted."""
    ref = item.ref(service.namespace)
    live = gateways.kubernetes.find(ref)
    if live is None or item.uid not in ("", live["metadata"]["uid"]):
        return False
    if ownership.other_release(live, service) or gateways.helm.owner(service.name, service.namespace) is not None:
        run.log(f"Retained {item.kind} {item.name}: it now belongs to another release.", level="warning", step="data")
        run.save_checkpoint(somebody_elses=True)
        return False
    is_deleted = ownership.delete_exactly(gateways.kubernetes, ref, live["metadata"]["uid"])
    if is_deleted and item.kind == CLAIM:
        run.log(f"Deleted the volume {item.name}.", step="data")
    return is_deleted
