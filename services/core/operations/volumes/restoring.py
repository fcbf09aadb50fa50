"""What an uninstall saves for a restore, and what the install of a restored service does with it.

Many charts generate a password once and read it from their Secret afterwards. Helm deletes that Secret, while the
volumes still expect its password, so it is saved and put back before Helm runs again.
"""

from __future__ import annotations

from anywhere.clusters.gateways import Gateways
from anywhere.helm.storage import is_kept
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import kind_of
from anywhere.operations.run import Run
from catalog.models import VersionState
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.release import desired_release, ownership
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.core.operations.release.uninstall_scope import applied_objects
from services.core.operations.volumes import volumes

ISSUED_BY_CLUSTER = "kubernetes.io/service-account-token"


def save_secrets(run: Run, gateways: Gateways, service: Service) -> None:
    """Save the Secrets that the uninstall of the service's release is about to delete."""
    service.kept_secrets = read_secrets(gateways, service)
    with desired_release.locked(service), run.fenced():
        service.save(update_fields=["kept_secrets_blob"])


def read_secrets(gateways: Gateways, service: Service, *, with_kept: bool = False) -> list[Object]:
    """Return the release's Secrets as they are saved; `with_kept`, also those that an uninstall leaves."""
    secrets = [obj for obj in applied_objects(gateways, service.name, service.namespace) if kind_of(obj) == "Secret"]
    refs = [Ref.of(obj, service.namespace) for obj in secrets if with_kept or not is_kept(obj)]
    found = [gateways.kubernetes.find(ref) for ref in refs if ref.namespace == service.namespace]
    return [_copy(live) for live in found if live and live.get("type") != ISSUED_BY_CLUSTER]


def _copy(live: Object) -> Object:
    return {"name": live["metadata"]["name"], **{key: live[key] for key in ("type", "data") if key in live}}


def check(run: Run, gateways: Gateways, service: Service) -> None:
    """Fail a restore without its data, beside another user of it, or of a withdrawn version; a retry goes on."""
    if run.operation.kind == "install" and service.restorable_until:
        kept = service.volumes.filter(name__in=[claim["name"] for claim in service.data_kept])
        if lost := [volume.name for volume in kept if not volumes.is_intact(gateways, volume)]:
            raise failures.kept_volumes_lost(lost, service.namespace)
        for volume in kept:
            if user := volumes.find_any_user(gateways, volume):
                raise failures.kept_volume_in_use(volume.name, user)
        if service.version.state == VersionState.WITHDRAWN and service.revisions.exists():  # not one that moves here
            raise failures.restored_version_withdrawn(service.version.version, service.version.state_reason)


def put_secrets_back(gateways: Gateways, service: Service) -> None:
    """Create the saved Secrets as objects of the release that is about to be installed; existing ones stay."""
    for saved in (service.restorable_until and service.kept_secrets) or []:
        content = dict(saved)
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": content.pop("name")}, **content}
        secret = ownership.with_release_marks(secret, service)
        if gateways.kubernetes.find(Ref.of(secret)) is None:
            gateways.kubernetes.apply(secret, field_manager=HELM_FIELD_MANAGER)


def finish(run: Run, service: Service) -> None:
    """Record that a restored service has a release again, which uses the volumes that were kept."""
    if service.restorable_until:
        with desired_release.locked(service), run.fenced():
            service.volumes.filter(name__in=[claim["name"] for claim in service.data_kept]).delete()
            Service.objects.filter(pk=service.pk).update(data_kept=[], restorable_until=None, kept_secrets_blob=None)
