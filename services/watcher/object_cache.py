"""An in-memory cache of one cluster's trimmed objects, indexed by name, by owner and by release."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from anywhere.helm.gateway import OWNER_LABEL
from anywhere.kubernetes import kinds
from anywhere.kubernetes.health_inputs import Kept
from anywhere.kubernetes.kinds import pod_count
from anywhere.kubernetes.objects import text_at
from anywhere.kubernetes.release_health.event_causes import seen_at
from anywhere.kubernetes.release_health.workload_pods import controller_of, is_made_by_deployment, mounted_claims
from services.core.rules.observing.roles import StallProbe, WriteRule
from services.watcher.sources import RELEASE

Key = tuple[str, str, str]  # kind, namespace, name
EVENT_SECONDS = 3600.0


@dataclass(frozen=True, slots=True)
class Reference:
    """An object that the manifest of a release names."""

    api_version: str
    kind: str
    namespace: str
    name: str
    replicas: int = 0  # what a workload asks for; 0 also when it leaves that to an autoscaler

    @property
    def key(self) -> Key:
        """Return (kind, namespace, name); cluster-scoped objects have an empty namespace."""
        known = kinds.RESOURCES.get((self.api_version, self.kind))
        return self.kind, self.namespace if known is None or known.namespaced else "", self.name


@dataclass(frozen=True, slots=True)
class WatchedService:
    """What the watcher knows of a service from the database."""

    id: UUID
    namespace: str
    name: str
    applied: bool
    created_at: Any = None
    failure: str = ""  # why its install failed, when that was the last operation
    is_unmarked: bool = True  # its release was created by an earlier portal and has no owner label
    roles: tuple[WriteRule, ...] = ()
    stall_probe: StallProbe | None = None
    lacks_failover: bool = False  # its package says that the other members do not take over from a lost one
    leaders: Mapping[str, Sequence[str]] = field(default_factory=dict, compare=False)  # as stored, by workload
    procedure: str = ""  # the id of its last operation, if that is a procedure that has succeeded
    probed: tuple[str, str] = ("", "")  # the verdict and reason of a problem that its last probe found


@dataclass
class Manifest:
    """The objects of the newest revision of a release, and the version of the Secret they were read from."""

    revision: int
    resource_version: str
    references: tuple[Reference, ...]


@dataclass
class ObjectCache:
    """The objects of one cluster that are relevant to the portal's services."""

    objects: dict[Key, Kept] = field(default_factory=dict)
    children: dict[Key, set[Key]] = field(default_factory=dict)  # owner -> owned
    events: dict[Key, dict[str, Kept]] = field(default_factory=dict)  # involved object -> events by uid
    event_keys: dict[Key, tuple[Key, str]] = field(default_factory=dict)
    releases: dict[tuple[str, str], dict[int, tuple[str, str, str]]] = field(default_factory=dict)
    manifests: dict[UUID, Manifest] = field(default_factory=dict)
    manifest_kinds: set[tuple[str, str]] = field(default_factory=set)  # (apiVersion, kind) of the releases' objects
    service_by_object: dict[Key, UUID] = field(default_factory=dict)
    services: dict[UUID, WatchedService] = field(default_factory=dict)
    by_release: dict[tuple[str, str], UUID] = field(default_factory=dict)
    namespaces: set[str] = field(default_factory=set)
    listed: set[str] = field(default_factory=set)  # the kinds that were read completely at least once
    dirty: set[UUID] = field(default_factory=set)  # services to evaluate again

    # services

    def set_services(self, services: Iterable[WatchedService]) -> set[str]:
        """Set the services to watch, and return the namespaces that had none before."""
        before, known = set(self.namespaces), self.services
        self.services = {service.id: service for service in services}
        self.by_release = {(service.namespace, service.name): service.id for service in self.services.values()}
        self.namespaces = {service.namespace for service in self.services.values()}
        self.manifests = {id_: manifest for id_, manifest in self.manifests.items() if id_ in self.services}
        self.service_by_object = {key: id_ for key, id_ in self.service_by_object.items() if id_ in self.services}
        for key in [key for key in self.objects if key[1] and key[1] not in self.namespaces]:
            self.remove(key)
        self.dirty = (self.dirty & set(self.services)) | (set(self.services) - set(self.manifests))
        self.dirty |= {id_ for id_, one in self.services.items() if one.roles and one != known.get(id_)}
        self.dirty |= {id_ for id_, one in self.services.items() if id_ in known and one.probed != known[id_].probed}
        return self.namespaces - before

    def set_manifest(self, service: UUID, manifest: Manifest) -> None:
        """Set which objects a service consists of."""
        old = self.manifests.get(service)
        if old is not None:
            for reference in old.references:
                self.service_by_object.pop(reference.key, None)
        self.manifests[service] = manifest
        for reference in manifest.references:
            self.service_by_object[reference.key] = service
            self.manifest_kinds.add((reference.api_version, reference.kind))
        self.dirty.add(service)

    # objects

    def put(self, kind: str, obj: Kept) -> UUID | None:
        """Store an object, and return the service it affects; None if there is none (yet)."""
        meta = obj["metadata"]
        key = (kind, meta.get("namespace", ""), meta["name"])
        if kind == RELEASE:
            return self._put_release(key, obj)
        if kind == "Event":
            return self._put_event(key, obj)
        if is_made_by_deployment(obj):
            return None
        old = self.objects.get(key)
        if old is not None:
            self._remove_from_owner(key, old)
        self.objects[key] = obj
        if kind != "PersistentVolumeClaim" and meta.get("ownerReferences"):
            self.children.setdefault(self._owner_key(key, obj), set()).add(key)
        return None if old is not None and _is_unchanged(old, obj) else self._mark_dirty(key)

    def _owner_key(self, key: Key, obj: Kept) -> Key:
        kind, name = controller_of(obj)
        return kind, key[1], name

    def _remove_from_owner(self, key: Key, old: Kept) -> None:
        if old["metadata"].get("ownerReferences"):
            above = self._owner_key(key, old)
            known = self.children.get(above)
            if known is not None:
                known.discard(key)
                if not known:
                    del self.children[above]

    def remove(self, key: Key) -> UUID | None:
        """Remove an object, and return the service it belonged to."""
        kind = key[0]
        if kind == RELEASE:
            return self._remove_release(key)
        if kind == "Event":
            target = self.event_keys.pop(key, None)
            if target is not None:
                known = self.events.get(target[0], {})
                known.pop(target[1], None)
                if not known:
                    self.events.pop(target[0], None)
            return None
        service = self._mark_dirty(key)
        old = self.objects.pop(key, None)
        if old is not None:
            self._remove_from_owner(key, old)
        return service

    def service_of(self, key: Key) -> UUID | None:
        """Return the service an object belongs to, by the manifest or by its owners, at most four steps up."""
        for _ in range(4):
            service = self.service_by_object.get(key)
            if service is not None:
                return service
            kind, namespace, name = key
            obj = self.objects.get(key)
            if obj is None or not obj["metadata"].get("ownerReferences"):
                if kind == "ReplicaSet" and "-" in name:
                    key = ("Deployment", namespace, name.rsplit("-", 1)[0])
                    continue
                return self._service_of_claim(key) if kind == "PersistentVolumeClaim" else None
            key = self._owner_key(key, obj)
        return None

    def _service_of_claim(self, key: Key) -> UUID | None:
        """Return the service of a claim made from a StatefulSet's template, which is named template-set-number."""
        _, namespace, name = key
        stem, _, number = name.rpartition("-")
        if not number.isdigit():
            return None
        for at in range(len(stem)):
            if stem[at] == "-":
                found = self.service_by_object.get(("StatefulSet", namespace, stem[at + 1 :]))
                if found is not None:
                    return found
        return None

    def _mark_dirty(self, key: Key) -> UUID | None:
        service = self.service_of(key)
        if service is not None:
            self.dirty.add(service)
        return service

    # events

    def _put_event(self, key: Key, obj: Kept) -> UUID | None:
        target = obj["involvedObject"]
        about = (target.get("kind", ""), key[1], target.get("name", ""))
        uid = obj["metadata"].get("uid") or key[2]
        self.events.setdefault(about, {})[uid] = obj
        self.event_keys[key] = (about, uid)
        return self._mark_dirty(about)

    def drop_old_events(self, now: Any) -> None:
        """Remove events that are too old to explain anything."""
        for key, (about, uid) in list(self.event_keys.items()):
            seen = seen_at(self.events.get(about, {}).get(uid, {}))
            if seen is not None and (now - seen).total_seconds() > EVENT_SECONDS:
                self.remove(key)

    # releases

    def _put_release(self, key: Key, obj: Kept) -> UUID | None:
        labels = obj["release"]
        number = str(labels.get("version", ""))
        if not number.isdigit() or not labels.get("name"):
            return None
        known = self.releases.setdefault((key[1], labels["name"]), {})
        owner = labels.get(OWNER_LABEL, "")
        known[int(number)] = (labels.get("status", ""), obj["metadata"]["resourceVersion"], owner)
        self.objects[key] = obj
        service = self.by_release.get((key[1], labels["name"]))
        if service is not None:
            self.dirty.add(service)
        return service

    def _remove_release(self, key: Key) -> UUID | None:
        old = self.objects.pop(key, None)
        if old is None:
            return None
        name = (key[1], old["release"].get("name", ""))
        known = self.releases.get(name, {})
        known.pop(int(old["release"]["version"]), None)
        if not known:
            self.releases.pop(name, None)
        service = self.by_release.get(name)
        if service is not None:
            self.dirty.add(service)
        return service

    def newest(self, service: UUID) -> tuple[int, str, str] | None:
        """Return (revision, status, resourceVersion) of a service's release, None when the cluster does not have it.

        A release of the same name may have another owner; its health is then not the service's.
        """
        wanted = self.services.get(service)
        known = self.releases.get((wanted.namespace, wanted.name)) if wanted else None
        if not known or wanted is None:
            return None
        owner = next((known[number][2] for number in sorted(known, reverse=True) if known[number][2]), "")
        if owner != str(service) and (owner or not wanted.is_unmarked):
            return None
        number = max(known)
        return number, *known[number][:2]

    # what belongs to a service

    def objects_of(self, service: UUID) -> CachedObjects:
        """Return all live objects that belong to a service."""
        manifest = self.manifests[service]
        found = CachedObjects()
        namespace = self.services[service].namespace
        waiting: list[Key] = []
        for reference in manifest.references:
            obj = self.objects.get(reference.key)
            if obj is not None:
                found.objects.append(obj)
                if pod_count(obj) < reference.replicas:
                    found.shrunk.append((reference, pod_count(obj)))
            elif self._is_expected(reference, namespace):
                found.missing.append(reference)
            else:
                found.others.append(reference)
            waiting.append(reference.key)
        for key in self._descendants(waiting):
            obj = self.objects.get(key)
            if obj is not None:
                (found.pods if key[0] == "Pod" else found.objects).append(obj)
        listed = {obj["metadata"]["name"] for obj in found.objects if obj["kind"] == "PersistentVolumeClaim"}
        names = {name for pod in found.pods for name in mounted_claims(pod)} | set(self._template_claims(found.objects))
        for name in sorted(names - listed):
            claim = self.objects.get(("PersistentVolumeClaim", namespace, name))
            if claim is not None:
                found.claims.append(claim)
        for obj in (*found.objects, *found.pods, *found.claims):
            about = (obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"])
            found.events += self.events.get(about, {}).values()
        return found

    def _is_expected(self, reference: Reference, namespace: str) -> bool:
        """Return whether an object's absence from the cache means it is missing: the watcher would have seen it."""
        row = kinds.find(reference.api_version, reference.kind)
        if row is None or row.health is None:
            return False
        return (row.watched and row.awaited) or (reference.kind in self.listed and reference.key[1] == namespace)

    def _descendants(self, keys: list[Key]) -> list[Key]:
        found: list[Key] = []
        waiting = list(keys)
        known = set(keys)
        while waiting:
            for child in sorted(self.children.get(waiting.pop(), ())):
                if child not in known:
                    known.add(child)
                    found.append(child)
                    waiting.append(child)
        return found

    def _template_claims(self, objects: list[Kept]) -> Iterable[str]:
        for obj in objects:
            if obj["kind"] == "StatefulSet":
                for template in obj["spec"].get("volumeClaimTemplates") or ():
                    for number in range(pod_count(obj)):
                        yield f"{text_at(template, 'metadata', 'name')}-{obj['metadata']['name']}-{number}"


def _is_unchanged(old: Kept, new: Kept) -> bool:
    """Return whether a new version of an object changes no cached field; some are rewritten every few seconds."""
    versions = ({**obj, "metadata": {**obj["metadata"], "resourceVersion": ""}} for obj in (old, new))
    return next(versions) == next(versions)


@dataclass
class CachedObjects:
    """The live objects of one service."""

    objects: list[Kept] = field(default_factory=list)
    pods: list[Kept] = field(default_factory=list)
    claims: list[Kept] = field(default_factory=list)
    events: list[Kept] = field(default_factory=list)
    missing: list[Reference] = field(default_factory=list)
    others: list[Reference] = field(default_factory=list)
    shrunk: list[tuple[Reference, int]] = field(default_factory=list)  # with fewer replicas than they ask for
