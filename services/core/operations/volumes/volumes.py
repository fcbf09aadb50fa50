"""Volumes that outlived their service: recorded when it is uninstalled, deleted when a person types their name."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import NoReturn

from django.db.models import QuerySet
from django.db.models.functions import Now

from anywhere.clusters import selectors as clusters
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.helm.storage import CLAIM, RESOURCE_POLICY, is_kept
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import mapping_at
from anywhere.kubernetes.release_health.workload_pods import mounted_claims
from anywhere.lib.times import parse_time, require_time
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.models import Service, ServiceState, Volume
from services.core.operations import failures
from services.core.operations.release import live_objects, ownership
from services.core.operations.release.uninstall_scope import (
    ABSENT,
    RELEASE_NAME_ANNOTATION,
    ReleaseObject,
    claim_name_prefixes,
    claim_summary,
    has_ordinal,
)
from services.core.selectors.kept_volumes import registration_for

DELETION_SECONDS = 120
CLAIMS = kinds.collection("PersistentVolumeClaim")
UNMARKED = "The volume {} is no longer used, and the portal may not label it. You can delete it with kubectl."
MANAGED_BY_HELM = "app.kubernetes.io/managed-by=Helm"
FINISHED_PHASES = ("Succeeded", "Failed")


def save(service: Service, kept: Sequence[ReleaseObject]) -> None:
    """Record the volumes that a service left in its cluster; to be called in a transaction."""
    listed = _volume_rows(service, [item.name for item in kept])
    earlier = Service.objects.filter(volumes__in=listed, state=ServiceState.UNINSTALLED).exclude(pk=service.pk)
    earlier.update(restorable_until=None, kept_secrets_blob=None, delete_data_at=None)  # the data is no longer theirs
    listed.exclude(cluster=service.cluster).delete()  # by an earlier registration of the cluster
    for item in kept:
        Volume.objects.update_or_create(
            cluster=service.cluster, namespace=service.namespace, name=item.name,
            defaults={
                "organization": service.organization, "service": service, "uid": item.uid, "size": item.size or "",
                "storage_class": item.storage_class or "", "operation": None,
                "made_at": parse_time(item.made_at), "created_at": Now(),  # kept from now on, also if it was before
            },
        )  # fmt: skip


def _volume_rows(service: Service, names: Collection[str]) -> QuerySet[Volume]:
    """Return the organization's kept volumes with these names, whichever service left them."""
    everywhere = clusters.registrations(service.cluster, removed=True)
    rows = Volume.objects.filter(cluster__in=everywhere, namespace=service.namespace, name__in=names)
    return rows.filter(organization=service.organization_id)


def remove(service: Service, names: Collection[str]) -> None:
    """Remove the rows of volumes that were deleted with a service; to be called in a transaction."""
    for volume in _volume_rows(service, names):
        _remove_row(volume)


def remove_reused(service: Service, rendered: Sequence[Object]) -> None:
    """Remove the rows of kept volumes that the service uses again."""
    kept = service.volumes.values_list("name", flat=True)
    service.volumes.filter(name__in=[name for name in kept if any(_uses(obj, name) for obj in rendered)]).delete()


def _claim_names(rendered: Sequence[Object]) -> set[str]:
    """Return the names of the claims that a release consists of, and of those that its pods mount."""
    own = {str(obj["metadata"]["name"]) for obj in rendered if obj.get("kind") == CLAIM}
    return own | live_objects.template_claim_names(rendered)


def _uses(obj: Object, claim: str) -> bool:
    """Return whether an object is the claim or mounts it, also as a workload that has no pod at present."""
    templates = mapping_at(obj, "spec").get("volumeClaimTemplates") or []
    prefixes = [f"{mapping_at(one, 'metadata').get('name')}-{obj['metadata']['name']}-" for one in templates]
    return claim in _claim_names([obj]) or any(re.fullmatch(re.escape(one) + r"\d+", claim) for one in prefixes)


def namesakes(service: Service) -> QuerySet[Service]:
    """Return the other uninstalled services that had this name in the same namespace."""
    return _uninstalled_beside(service).filter(name=service.name)


def _uninstalled_beside(service: Service) -> QuerySet[Service]:
    everywhere = clusters.registrations(service.cluster, removed=True)
    rows = Service.objects.filter(cluster__in=everywhere, namespace=service.namespace, state=ServiceState.UNINSTALLED)
    return rows.exclude(pk=service.pk)


def cancel_deletions(service: Service, rendered: Sequence[Object]) -> None:
    """Cancel the scheduled deletion of data that a release is about to use: by its name, or by mounting a volume."""
    waiting = _uninstalled_beside(service).filter(delete_data_at__isnull=False)
    for pk, name, kept in waiting.values_list("pk", "name", "data_kept"):
        if name == service.name or any(_uses(obj, claim["name"]) for claim in kept for obj in rendered):
            waiting.filter(pk=pk).update(delete_data_at=None)


def deletable(gateways: Gateways, service: Service, noted: Sequence[ReleaseObject]) -> list[ReleaseObject]:
    """Return those claims of an uninstalled service that are still there; raise if one is used or another's by now."""
    found = []
    for volume in _volume_rows(service, [item.name for item in noted]).select_related("service"):
        if claim := _find_claim(gateways, volume):
            heir = "" if volume.service_id == service.pk else f"later service {volume.service.name}"
            if user := heir or find_any_user(gateways, volume):
                refuse_deletion(service, volume.name, user)
            found.append(claim_summary(claim))
    return found


def refuse_deletion(service: Service, volume: str, user: str) -> NoReturn:
    """Raise that a volume is in use, and cancel a scheduled deletion: the volume may hold newer data from then on."""
    Service.objects.filter(pk=service.pk).update(delete_data_at=None)
    raise failures.volume_in_use(volume, user)


def mark_claims_of_dropped_sets(
    run: Run, gateways: Gateways, service: Service, before: Sequence[Object], rendered: Sequence[Object]
) -> None:
    """Mark the claims of StatefulSets that the next revision lacks as the release's: no manifest leads to them then."""
    if not (prefixes := {*claim_name_prefixes(before)} - {*claim_name_prefixes(rendered)}):
        return
    label, _, manager = MANAGED_BY_HELM.partition("=")
    marks = {"labels": {label: manager}, "annotations": {RELEASE_NAME_ANNOTATION: service.name}}
    for claim in gateways.kubernetes.list(CLAIMS, service.namespace):
        meta = claim["metadata"]
        has_owner = meta.get("ownerReferences") or RELEASE_NAME_ANNOTATION in mapping_at(meta, "annotations")
        if not has_owner and any(has_ordinal(meta["name"], prefix) for prefix in prefixes):
            try:
                gateways.kubernetes.patch(Ref.of(claim, service.namespace), {"metadata": marks})
            except Forbidden:
                run.log(UNMARKED.format(meta["name"]), level="warning")


def retain_dropped_claims(gateways: Gateways, service: Service, rendered: Sequence[Object]) -> list[ReleaseObject]:
    """Return the claims that the next revision of a release does not use, after making sure that Helm keeps them."""
    own = {obj["metadata"]["name"] for obj in rendered if obj.get("kind") == CLAIM}
    dropped = []
    for claim in gateways.kubernetes.list(CLAIMS, service.namespace, label_selector=MANAGED_BY_HELM):
        annotations = claim["metadata"].get("annotations") or {}
        if annotations.get(RELEASE_NAME_ANNOTATION) == service.name and claim["metadata"]["name"] not in own:
            if not any(_uses(obj, claim["metadata"]["name"]) for obj in rendered):
                dropped.append(claim_summary(claim))
            if not is_kept(claim):
                patch = {"metadata": {"annotations": {RESOURCE_POLICY: "keep"}}}
                gateways.kubernetes.patch(Ref.of(claim, service.namespace), patch)
    return dropped


def last_seen(service: Service) -> list[ReleaseObject]:
    """Return the volumes that the service's pods mounted when last observed."""
    return [
        ReleaseObject(
            CLAIM, claim["name"], size=claim.get("size") or None, storage_class=claim.get("storage_class") or None
        )
        for claim in (service.objects_seen or {}).get("claims") or []
    ]


def find_remaining(gateways: Gateways, service: Service) -> list[ReleaseObject]:
    """Return the volumes of a service whose release is gone: last observed in its pods, and created for it."""
    items = last_seen(service)
    known = set(_volume_rows(service, [item.name for item in items]).values_list("name", flat=True))
    found = []
    for item in items:
        claim = gateways.kubernetes.find(item.ref(service.namespace))
        if claim is None:
            found.append(replace(item, uid=ABSENT))
        elif _was_created_for(service, claim, is_known=item.name in known):
            found.append(claim_summary(claim))
    return found


def _was_created_for(service: Service, claim: Object, *, is_known: bool) -> bool:
    """Return whether a claim is newer than the service that mounted it, or was left by an earlier one of its name."""
    meta = claim["metadata"]
    maker = (meta.get("annotations") or {}).get(RELEASE_NAME_ANNOTATION)
    made_at = require_time(meta["creationTimestamp"]) + timedelta(seconds=1)  # the timestamp has whole seconds only
    return maker in (None, service.name) and (is_known or made_at > service.created_at)


def exists(gateways: Gateways, volume: ReleaseObject, namespace: str, *, stays: bool = False) -> bool:
    """Return whether the claim exists with the same uid; with `stays`, it must also not be terminating."""
    claim = gateways.kubernetes.find(volume.ref(namespace))
    if claim is None or (stays and claim["metadata"].get("deletionTimestamp")):
        return False
    return not volume.uid or claim["metadata"].get("uid") == volume.uid


def is_intact(gateways: Gateways, volume: Volume) -> bool:
    """Return whether the claim of a kept volume is there and not being deleted."""
    claim = _find_claim(gateways, volume)
    return claim is not None and not claim["metadata"].get("deletionTimestamp")


def _find_claim(gateways: Gateways, volume: Volume) -> Object | None:
    """Return the claim of a kept volume, never a later claim with the same name.

    A row from an earlier portal version has no uid: its claim is the one that existed when the volume was kept.
    """
    claim = gateways.kubernetes.find(Ref.named(CLAIM, volume.name, volume.namespace))
    if claim is None:
        return None
    if volume.uid:
        return claim if claim["metadata"]["uid"] == volume.uid else None
    return claim if require_time(claim["metadata"]["creationTimestamp"]) <= volume.created_at else None


def _find_user(gateways: Gateways, volume: Volume, claim: Object | None) -> str:
    """Return the volume's current or imminent user: a pod, a release that adopted it or has the old name, or "".

    Pods being removed do not count: the cluster deletes a claim only once none of them mounts it.
    """
    former = volume.service
    if other := ownership.other_release(claim, former):
        return f"release {other}"
    if former.state != ServiceState.PRESENT and gateways.helm.owner(former.name, volume.namespace) is not None:
        return f"release {former.name}"
    for pod in gateways.kubernetes.list(kinds.collection("Pod"), volume.namespace):
        phase = (pod.get("status") or {}).get("phase")
        is_leaving = pod["metadata"].get("deletionTimestamp") or phase in FINISHED_PHASES
        if not is_leaving and volume.name in mounted_claims(pod):
            return f"pod {pod['metadata']['name']}"
    return ""


def find_any_user(gateways: Gateways, volume: Volume) -> str:
    """Return the volume's user, or else a workload that mounts it whenever it has a pod, or ""."""
    if user := _find_user(gateways, volume, _find_claim(gateways, volume)):
        return user
    for kind in (*kinds.ROLLED_OUT, "CronJob"):
        for obj in gateways.kubernetes.list(kinds.collection(kind), volume.namespace):
            if not obj["metadata"].get("deletionTimestamp") and _uses({**obj, "kind": kind}, volume.name):
                return f"{kind} {obj['metadata']['name']}"
    return ""


@handler(
    "delete_volume",
    steps=(("check", "Check that the volume is unused"), ("delete", "Delete")),
    deadline_seconds=5 * 60,
    verifies=True,
)
def delete_volume(run: Run) -> None:
    """Delete the claim with its data, unless a pod uses it; if the claim is already gone, only remove its row."""
    volume = Volume.objects.select_related("cluster", "service").filter(pk=str(run.operation.subject_id)).first()
    if volume is None:  # a worker removed the row and was lost right after
        run.confirm()
        return
    with run.connect(access_of(registration_for(volume))) as gateways:
        run.confirm()
        with run.step("check"):
            claim = _find_claim(gateways, volume)
            if user := _find_user(gateways, volume, claim):
                raise failures.volume_in_use(volume.name, user)
        with run.step("delete"):
            item = ReleaseObject(CLAIM, volume.name, uid=claim["metadata"]["uid"] if claim else ABSENT)
            if claim and ownership.delete_exactly(gateways.kubernetes, item.ref(volume.namespace), item.uid):
                run.log(f"Deleted the volume {volume.name}.", step="delete")
            waited = 0.0
            while exists(gateways, item, volume.namespace) and waited < DELETION_SECONDS:
                run.sleep(0.5)
                waited += 0.5
    with run.fenced():
        _remove_row(volume)
    run.result = {"volume": volume.name}


def _remove_row(volume: Volume) -> None:
    """Delete a volume's row; with a service's last volume, also delete the secrets kept to access its data."""
    service = Service.objects.select_for_update().get(pk=volume.service_id)
    remaining = [claim for claim in service.data_kept if claim["name"] != volume.name]
    fields = ["data_kept"]
    if service.state == ServiceState.UNINSTALLED and remaining != service.data_kept:  # its data is incomplete now
        service.restorable_until = service.kept_secrets_blob = None
        fields += ["restorable_until", "kept_secrets_blob"]
    service.data_kept = remaining
    if service.state == ServiceState.UNINSTALLED and not service.data_kept:
        service.secrets_blob = service.rendered_secrets_blob = None
        fields += ["secrets_blob", "rendered_secrets_blob"]
    service.save(update_fields=fields)
    volume.delete()
