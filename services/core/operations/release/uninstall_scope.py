"""The scope of an uninstall: which objects it deletes, which hold data, and which it keeps."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.helm.storage import CLAIM, is_kept
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.lib.pod_resources import requested_storage
from services.core.operations.release import live_objects

RELEASE_NAME_ANNOTATION = "meta.helm.sh/release-name"
CLAIM_RETENTION_POLICY = "persistentVolumeClaimRetentionPolicy"
ABSENT = "absent"  # placeholder uid of a missing object: it never matches an object created later
CUSTOM_KIND_NOTE = "Includes every object of this kind in the whole cluster."
SHARED_OBJECT_NOTE = "It is not in the service's namespace, so others may use it."


@dataclass(frozen=True)
class ReleaseObject:
    """One object of a release. `note` holds additional information about it."""

    kind: str
    name: str
    api_version: str = "v1"
    uid: str = ""
    size: str | None = None
    storage_class: str | None = None
    made_at: str | None = None
    note: str = ""

    def as_dict(self) -> dict[str, Any]:
        """Return the data to save for a later attempt."""
        return asdict(self)

    def ref(self, namespace: str) -> Ref:
        """Return the reference of the object."""
        return Ref(self.api_version, self.kind, self.name, namespace)


@dataclass
class UninstallScope:
    """The objects of a release: always `deleted`, always `kept`, and `data`, kept unless deletion is requested.

    `data` are its volumes and the objects that its package keeps with them, such as their passwords. Objects that a
    package keeps outside the namespace, such as its CRDs, are shared and always stay.
    """

    deleted: list[ReleaseObject] = field(default_factory=list)
    data: list[ReleaseObject] = field(default_factory=list)
    kept: list[ReleaseObject] = field(default_factory=list)

    @property
    def volumes(self) -> list[ReleaseObject]:
        """Return the claims that hold its data."""
        return [item for item in self.data if item.kind == CLAIM]


def read(gateways: Gateways, name: str, namespace: str) -> UninstallScope:
    """Return the uninstall scope of a release's newest revision, from the current state of the cluster."""
    try:
        manifest = gateways.helm.manifest(name, namespace)
        hooks = gateways.helm.hooks(name, namespace)
    except NotFound:
        return UninstallScope()
    seen = live_objects.read_live_objects(gateways.kubernetes, manifest, namespace, events=False)
    found = UninstallScope()
    for obj in manifest:
        if is_kept(obj) and obj.get("kind") != CLAIM:
            is_own = _is_in_namespace(gateways, obj, namespace)
            (found.data if is_own else found.kept).append(_object_summary(obj, "" if is_own else SHARED_OBJECT_NOTE))
    found.deleted = [
        _object_summary(obj)
        for obj in manifest
        if obj.get("kind") != CLAIM and not is_kept(obj) and Ref.of(obj, namespace) not in seen.missing
    ]
    own = {o["metadata"]["name"] for o in (*manifest, *hooks) if o.get("kind") == CLAIM}
    owners = {o["metadata"]["uid"] for o in (*seen.objects, *seen.pods)}
    mounted = live_objects.claim_names(seen.pods)
    for claim in _list_claims(gateways, namespace, seen.claims):
        if _belongs_to_release(claim, name, own, manifest, owners):
            found.data.append(claim_summary(claim))
        elif claim["metadata"]["name"] in mounted:
            found.kept.append(claim_summary(claim, "The service uses it, but did not create it."))
    left = [hook for hook in hooks if hook.get("kind") != CLAIM and _exists(gateways, hook, namespace)]
    found.kept += [_object_summary(hook, "Created by a hook of the package.") for hook in left]
    return found


def claim_summary(claim: Object, note: str = "") -> ReleaseObject:
    """Return a volume claim with its size and age."""
    meta, spec, status = claim["metadata"], claim.get("spec") or {}, claim.get("status") or {}
    size = (status.get("capacity") or {}).get("storage") or requested_storage(claim)
    return ReleaseObject(
        CLAIM, meta["name"], kinds.named(CLAIM).api_version, str(meta.get("uid") or ""), size,
        spec.get("storageClassName"), meta.get("creationTimestamp"), note,
    )  # fmt: skip


def _object_summary(obj: Mapping[str, Any], note: str = "") -> ReleaseObject:
    kind = str(obj.get("kind"))
    note = note or (CUSTOM_KIND_NOTE if kind == "CustomResourceDefinition" else "")
    return ReleaseObject(kind, str(obj["metadata"]["name"]), str(obj.get("apiVersion")), note=note)


def _list_claims(gateways: Gateways, namespace: str, mounted: list[Object]) -> list[Object]:
    try:
        return gateways.kubernetes.list(kinds.collection("PersistentVolumeClaim"), namespace)
    except Forbidden:
        return mounted


def _belongs_to_release(claim: Object, name: str, own: set[str], manifest: Sequence[Object], owners: set[str]) -> bool:
    """Return whether a claim was made for a release: by Helm, a template, a hook or one of its objects."""
    meta = claim["metadata"]
    maker = (meta.get("annotations") or {}).get(RELEASE_NAME_ANNOTATION)
    if maker is not None:
        return bool(maker == name)
    return (
        meta["name"] in own
        or any(reference.get("uid") in owners for reference in meta.get("ownerReferences") or [])
        or any(has_ordinal(meta["name"], prefix) for prefix in claim_name_prefixes(manifest))
    )


def claim_name_prefixes(manifest: Iterable[Object]) -> list[str]:
    """Return the claim name prefixes of a manifest's StatefulSets; the claims need not be mounted at the moment."""
    return [
        f"{template['metadata']['name']}-{obj['metadata']['name']}-"
        for obj in manifest
        if obj.get("kind") == "StatefulSet"
        for template in (obj.get("spec") or {}).get("volumeClaimTemplates") or []
    ]


def has_ordinal(name: str, prefix: str) -> bool:
    """Return whether only a pod ordinal follows the prefix: the claims of "db-2" also start with the prefix of "db"."""
    return name.startswith(prefix) and name.removeprefix(prefix).isdigit()


def _is_in_namespace(gateways: Gateways, obj: Object, namespace: str) -> bool:
    """Return whether an object of a manifest is in this namespace."""
    try:
        is_namespaced = gateways.kubernetes.is_namespaced(str(obj.get("apiVersion")), str(obj.get("kind")))
    except NotFound:  # the cluster does not know its kind any more
        return False
    return is_namespaced and (obj["metadata"].get("namespace") or namespace) == namespace


def uid_of(gateways: Gateways, item: ReleaseObject, namespace: str) -> str:
    """Return the uid that an object has now: ABSENT when it is not there, "" when it may not be read."""
    try:
        live = gateways.kubernetes.find(item.ref(namespace))
    except Forbidden:
        return ""
    return str(live["metadata"]["uid"]) if live else ABSENT


def _exists(gateways: Gateways, obj: Object, namespace: str) -> bool:
    try:
        return gateways.kubernetes.find(Ref.of(obj, namespace)) is not None
    except Forbidden:
        return False


def applied_objects(gateways: Gateways, name: str, namespace: str, revision: int | None = None) -> list[Object]:
    """Return the objects of a revision, by default the newest; none when there is no such release."""
    try:
        return gateways.helm.manifest(name, namespace, revision)
    except NotFound:
        return []


def retain_volumes(gateways: Gateways, name: str, namespace: str, volumes: Sequence[ReleaseObject]) -> None:
    """Make sure that the volumes of a release outlive it.

    Helm deletes claims that are plain objects of the chart, a StatefulSet may delete the claims it created, and the
    garbage collector deletes objects whose owner is gone.
    """
    gateways.helm.keep_claims(name, namespace)
    for obj in gateways.helm.manifest(name, namespace):
        policy = (obj.get("spec") or {}).get(CLAIM_RETENTION_POLICY) if obj.get("kind") == "StatefulSet" else None
        if (policy or {}).get("whenDeleted") == "Delete" and _exists(gateways, obj, namespace):
            patch = {"spec": {CLAIM_RETENTION_POLICY: {"whenDeleted": "Retain"}}}
            gateways.kubernetes.patch(Ref.of(obj, namespace), patch)
    for volume in volumes:
        claim = gateways.kubernetes.find(volume.ref(namespace))
        if claim is not None and claim["metadata"].get("ownerReferences"):
            gateways.kubernetes.patch(volume.ref(namespace), {"metadata": {"ownerReferences": None}})
