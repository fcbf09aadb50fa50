"""A preview of an uninstall: what it would delete and what it would keep."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway
from services.core.errors import ReleaseNotOwned
from services.core.models import Service
from services.core.operations.checks import permissions
from services.core.operations.release import ownership, uninstall_scope
from services.core.operations.release.uninstall_scope import ReleaseObject, UninstallScope
from services.core.operations.volumes import volumes

NEVER_INSTALLED = "It was never installed: only its entry is removed."
NO_RELEASE = "The cluster no longer has a release of it. The list shows what was last seen."
GRANT = "Permissions granted to the portal for it. Delete them afterwards:"
UNREADABLE = "The cluster cannot be read at present. The list shows what was last seen."


def preview_uninstall(services: Sequence[Service]) -> dict[str, Any]:
    """Return {deleted, data, kept, notes, is_current} of uninstalling services of one cluster together.

    `deleted` is always deleted, `kept` is always kept, and `data` is kept unless the data is deleted too. If the
    cluster does not answer, `is_current` is False and the last known objects are returned.
    """
    found = [_preview(service) for service in services]
    several = len(services) > 1
    notes = [f"{s.name}: {note}" if several else note for s, (_, note, _) in zip(services, found, strict=True) if note]
    parts = [part for part, _, _ in found]
    return {
        "deleted": _combined(part.deleted for part in parts),
        "data": _combined(part.data for part in parts),
        "kept": list(dict.fromkeys(_combined(part.kept for part in parts))),
        "notes": notes,
        "is_current": all(is_current for _, _, is_current in found),
    }


def _combined(parts: Iterable[list[ReleaseObject]]) -> list[ReleaseObject]:
    return [replace(item, size=item.size or None) for part in parts for item in part]


def _preview(service: Service) -> tuple[UninstallScope, str, bool]:
    ownership.infer_release_state(service)
    if not service.is_installed:
        return UninstallScope(), NEVER_INSTALLED, True
    if service.cluster.reachable is False:
        return _last_seen(service), f"{UNREADABLE} {service.cluster.unreachable_reason}".strip(), False
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            granted = _grant_objects(service, gateways.kubernetes)
            if not ownership.check_owner(gateways.helm, service):
                return UninstallScope(data=volumes.find_remaining(gateways, service), kept=granted), NO_RELEASE, True
            scope = uninstall_scope.read(gateways, service.name, service.namespace)
            return replace(scope, kept=scope.kept + granted), "", True
    except ReleaseNotOwned as other:
        return UninstallScope(), f"{other.detail} It is not changed.", True
    except (GatewayError, ClusterNotReady) as error:
        return _last_seen(service), f"{UNREADABLE} {error.detail}", False


def _grant_objects(service: Service, kubernetes: KubernetesGateway) -> list[ReleaseObject]:
    return [
        ReleaseObject(kind, grant.name, note=f"{GRANT} {grant.deletion_command}")
        for grant in permissions.grants_for(service, kubernetes)
        for kind in grant.kinds
    ]


def _last_seen(service: Service) -> UninstallScope:
    seen = service.objects_seen or {}
    others = [*(seen.get("workloads") or []), *(seen.get("others") or [])]
    return UninstallScope([ReleaseObject(one["kind"], one["name"]) for one in others], volumes.last_seen(service))
