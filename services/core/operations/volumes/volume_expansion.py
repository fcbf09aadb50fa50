"""Expands the volumes of a StatefulSet: claims are patched, and the set is recreated without restarting its pods.

Between the deletion of the old set and the creation of the new one its pods have no controller, so these two calls are
never cancelled in between; all other changes are left to Helm.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import Forbidden, Invalid, NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.lib import quantities
from anywhere.operations.run import Run
from services.core.operations import failures
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.core.rules.apply import changes
from services.core.rules.apply.changes import Growth
from services.core.rules.procedures import restarts

RESTART_FIELD_MANAGER = "anywhere-restart"
DELETION_SECONDS = 30.0
POLL_SECONDS = 0.2


def expand_volumes(
    run: Run,
    gateways: Gateways,
    access: ClusterAccess,
    objects: Sequence[Object],
    namespace: str,
    check_owner: Callable[[Object], None],
) -> None:
    """Expand the volumes before Helm applies the rest. Idempotent: volumes of the desired size are skipped.

    `check_owner` raises for a StatefulSet that may not be touched.
    """
    sets = {changes.key_of(obj, namespace): obj for obj in objects if obj.get("kind") == "StatefulSet"}
    live = {}
    for key, obj in sets.items():
        if found := gateways.kubernetes.find(Ref.of(obj, namespace)):
            live[key] = found
    growing, refused = changes.growths(live, objects, namespace)
    if refused:
        raise failures.volume_cannot_shrink(" ".join(refused))
    check_storage_classes(gateways, growing)
    for one in growing:
        key = ("StatefulSet", one.namespace, one.statefulset)
        check_owner(live[key])
        if one.sizes:
            run.left_behind = "Some volumes had started to expand; nothing else was changed."
        for template, size in one.sizes.items():
            for number in range(one.replicas):
                _expand_claim(run, gateways, one, f"{template}-{one.statefulset}-{number}", size)
        with open_cluster(access) as certain:
            _recreate_stateful_set(certain, live[key], changes.recreated_object(live[key], sets[key]))
            _share_restart_annotations(certain, live[key], sets[key])
        what = "Expanding the volumes of {}" if one.sizes else "The labels of the volume claims of {} have changed"
        run.log(f"{what.format(one.statefulset)}; its pods keep running.", step="apply")
    run.raise_if_cancelled()


def _recreate_stateful_set(gateways: Gateways, old: Object, new: Object) -> None:
    """Replace the StatefulSet with a new one; the old set's pods keep running and are adopted by the new set."""
    ref, uid = Ref.of(old), old["metadata"]["uid"]
    gateways.kubernetes.delete(ref, propagation="Orphan", uid=uid)
    ends = time.monotonic() + DELETION_SECONDS
    while (there := gateways.kubernetes.find(ref)) is not None and there["metadata"]["uid"] == uid:
        if time.monotonic() > ends:
            raise failures.stateful_set_terminating(ref.name)
        time.sleep(POLL_SECONDS)
    if there is None:
        gateways.kubernetes.apply(new, field_manager=HELM_FIELD_MANAGER, force=True)


def _share_restart_annotations(gateways: Gateways, old: Object, rendered: Object) -> None:
    """Add a second field manager to the restart annotations: Helm owns all of the new set, and would remove them."""
    if annotations := restarts.annotations_to_keep(old, rendered):
        ref = Ref.of(old)
        metadata = {"name": ref.name, "namespace": ref.namespace}
        part = {"apiVersion": ref.api_version, "kind": ref.kind, "metadata": metadata}
        gateways.kubernetes.apply(part | restarts.template_patch(annotations), field_manager=RESTART_FIELD_MANAGER)


def _find_claim(gateways: Gateways, namespace: str, name: str) -> Mapping[str, Any] | None:
    return gateways.kubernetes.find(Ref.named("PersistentVolumeClaim", name, namespace))


def check_storage_classes(gateways: Gateways, growing: Sequence[Growth]) -> None:
    """Raise OperationFailed when the storage class of a volume does not allow its expansion."""
    for one in growing:
        if not one.sizes:
            continue
        claim = _find_claim(gateways, one.namespace, f"{next(iter(one.sizes))}-{one.statefulset}-0")
        name = str(((claim or {}).get("spec") or {}).get("storageClassName") or "")
        try:
            found = gateways.kubernetes.find(Ref.named("StorageClass", name)) if name else None
        except Forbidden, NotFound:
            continue
        if found is not None and not found.get("allowVolumeExpansion"):
            raise failures.storage_class_not_expandable(name)


def _expand_claim(run: Run, gateways: Gateways, one: Growth, name: str, size: float) -> None:
    claim = _find_claim(gateways, one.namespace, name)
    if claim is None or changes.claim_size(claim) >= size:
        return
    patch = {"spec": {"resources": {"requests": {"storage": quantities.of_bytes(int(size))}}}}
    try:
        gateways.kubernetes.patch(Ref.named("PersistentVolumeClaim", name, one.namespace), patch)
    except (Invalid, Forbidden) as exc:
        raise failures.volume_expansion_refused(exc.detail) from exc
    run.log(f"Requested expansion of the volume {name}.", step="apply")
