"""What the watcher reads from a cluster: the kinds that are always watched, and further kinds used by releases."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from anywhere.helm.gateway import OWNER_LABEL
from anywhere.kubernetes import health_inputs, kinds
from anywhere.kubernetes.health_inputs import Kept
from anywhere.kubernetes.kinds import Resource
from anywhere.kubernetes.watch import ClusterStream

RELEASE = "Release"  # Helm's record of a revision: a Secret, of which only the metadata is read


@dataclass(frozen=True)
class ObjectSource:
    """Where to read the objects of a kind, and how to trim them. `partial`: read their metadata only."""

    kind: str
    resource: Resource
    trim: Callable[[Mapping[str, Any]], Kept] = health_inputs.by_conventions
    query: Mapping[str, str] = field(default_factory=dict)
    partial: bool = False

    def trimmed(self, obj: Mapping[str, Any]) -> Kept:
        """Return the trimmed object, adding apiVersion and kind, which list items lack."""
        return self.trim({"apiVersion": self.resource.api_version, "kind": self.kind, **obj})


def trim_release(obj: Mapping[str, Any]) -> Kept:
    """Return the trimmed form of Helm's record of a revision."""
    labels = (obj.get("metadata") or {}).get("labels") or {}
    release = health_inputs.pick(labels, "name", "version", "status", OWNER_LABEL)
    return {"metadata": health_inputs.metadata(obj), "release": release}


SOURCES = (
    ObjectSource(
        RELEASE,
        kinds.named("Secret").resource,
        trim_release,
        {"labelSelector": "owner=helm,status!=superseded"},
        partial=True,
    ),
    *(ObjectSource(row.name, row.resource, row.trim) for row in kinds.KINDS if row.watched),
)


async def source_for(stream: ClusterStream, api_version: str, kind: str) -> ObjectSource | None:
    """Return the source for a kind, None when the status of its objects says nothing about health.

    Kinds that are not built into Kubernetes are looked up by API discovery; of these, only namespaced kinds are
    followed.
    """
    row = kinds.find(api_version, kind)
    if row is not None:
        return ObjectSource(kind, row.resource, row.trim) if row.health else None
    root = Resource(api_version, "", namespaced=False).root
    for entry in (await stream.get(root)).get("resources") or ():
        if entry.get("kind") == kind and "/" not in entry.get("name", "/") and "watch" in (entry.get("verbs") or ()):
            return ObjectSource(kind, Resource(api_version, entry["name"], True)) if entry.get("namespaced") else None
    return None
