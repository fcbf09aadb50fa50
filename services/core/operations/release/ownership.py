"""Ownership of Helm releases. A matching name is not proof: only the owning service may change a release."""

from __future__ import annotations

from collections.abc import Collection
from uuid import UUID

from anywhere.clusters.gateways import Gateways
from anywhere.helm.gateway import HelmGateway, Release
from anywhere.kubernetes.errors import Conflict
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import mapping_at
from anywhere.lib.ids import uuid_of
from anywhere.operations.models import Operation
from services.core import errors
from services.core.models import NEVER_APPLIED, ReleaseState, Service, ServiceState
from services.core.operations import failures
from services.core.operations.release.uninstall_scope import RELEASE_NAME_ANNOTATION
from services.core.selectors import free_names

DESCRIPTION_PREFIX = "anywhere"  # the first word of the description of a revision that an operation made
HELM_FIELD_MANAGER = "helm"  # fields that the portal sets under this name are Helm's, which may remove them
RELEASE_NAMESPACE_ANNOTATION = "meta.helm.sh/release-namespace"


def operation_id_of(release: Release) -> str | None:
    """Return the id of the operation that made a revision, None for one made by hand."""
    words = release.description.split()
    return words[1] if len(words) >= 2 and words[0] == DESCRIPTION_PREFIX else None


def operation_of(release: Release) -> Operation | None:
    """Return the operation of this portal that made a revision; None if a person or another portal made it."""
    id_ = uuid_of(operation_id_of(release) or "")
    return Operation.objects.filter(pk=id_).first() if id_ else None


def owns(helm: HelmGateway, service: Service, owner: str | None = None) -> bool:
    """Return whether the service owns the release with its name; `owner` is the recorded owner, if already known.

    A release from an earlier portal version records no owner: the operations that made its revisions identify it.
    """
    owner = helm.owner(service.name, service.namespace) if owner is None else owner
    if owner:
        return owner == str(service.pk)
    if owner is None or service.release == ReleaseState.MARKED:
        return False  # there is no release, or another release with the same name replaced ours
    makers = _services_of_revisions(helm, service)
    if not makers:  # Helm forgets the operation when an upgrade fails
        return service.is_installed and _runs_chart_of_package(helm, service)
    return _first_present(makers).pk == service.pk


def _runs_chart_of_package(helm: HelmGateway, service: Service) -> bool:
    """Return whether the release runs the chart of the service's package, in whatever version."""
    release = helm.status(service.name, service.namespace)
    chart = str(service.version.metadata.get("name") or service.package.name)
    return release is not None and release.chart.startswith(f"{chart}-")


def may_install(helm: HelmGateway, service: Service, owner: str | None = None) -> bool:
    """Return whether the service may be applied over the release with its name: its own, or one that it inherits.

    It inherits a release of the same package that its organization left running when it removed the cluster.
    """
    if owns(helm, service, owner):
        return True
    before = _owning_service(helm, service, owner)
    return (
        before is not None
        and before.state == ServiceState.UNINSTALLED
        and before.was_ever_applied
        and before.organization_id == service.organization_id
        and before.package_id == service.package_id
    )


def unmanaged_owners(owners: Collection[str], organization_id: UUID) -> set[str]:
    """Return the release owners that are services which the organization removed from its list and left running."""
    ids = [id_ for owner in owners if (id_ := uuid_of(owner))]
    gone = Service.objects.filter(pk__in=ids, organization=organization_id, state=ServiceState.UNINSTALLED)
    gone = gone.exclude(NEVER_APPLIED)
    return {str(id_) for id_ in gone.values_list("pk", flat=True)}


def infer_release_state(service: Service) -> None:
    """Backfill `release` of a service that a worker of the previous portal version installed during an upgrade."""
    is_being_restored = service.restorable_until is not None  # its earlier operations made a release that is gone
    if service.state == ServiceState.PRESENT and not service.is_installed and not is_being_restored:
        applied = Operation.objects.filter(subject_type="service", subject_id=service.pk, memory__has_key="checked")
        service.release = ReleaseState.UNMARKED if applied.exists() else ReleaseState.NONE


def check_owner(helm: HelmGateway, service: Service, *, installs: bool = False) -> bool:
    """Return whether there is a release of the service's name; raise ReleaseNotOwned when it has another owner.

    Call this right before each call that changes, deletes or reveals an object of a release.
    """
    owner = helm.owner(service.name, service.namespace)
    if owner is None:
        return False
    if not (may_install if installs else owns)(helm, service, owner):
        raise _ownership_error(helm, service, owner)
    return True


def other_release(obj: Object | None, service: Service) -> str:
    """Return the release that owns an object according to Helm's annotations, "" when it is the service's or none."""
    annotations = mapping_at(obj, "metadata", "annotations")
    name = str(annotations.get(RELEASE_NAME_ANNOTATION) or "")
    namespace = annotations.get(RELEASE_NAMESPACE_ANNOTATION, service.namespace)
    return "" if (name, namespace) == (service.name, service.namespace) else name


def with_release_marks(obj: Object, service: Service) -> Object:
    """Return an object of a manifest as Helm sends it: with its namespace, and the marks of the service's release."""
    marks = {RELEASE_NAME_ANNOTATION: service.name, RELEASE_NAMESPACE_ANNOTATION: service.namespace}
    metadata = {
        **obj["metadata"],
        "namespace": obj["metadata"].get("namespace") or service.namespace,
        "labels": {**mapping_at(obj, "metadata", "labels"), "app.kubernetes.io/managed-by": "Helm"},
        "annotations": {**mapping_at(obj, "metadata", "annotations"), **marks},
    }
    return {**obj, "metadata": metadata}


def check_object(gateways: Gateways, service: Service, obj: Object, operation_kind: str) -> None:
    """Raise unless both the release of the service's name and a live object are the service's.

    Call this right before the object is changed or deleted outside Helm.
    """
    if other := other_release(obj, service):
        raise failures.object_of_other_release(f"{obj['kind']} {obj['metadata']['name']}", other, operation_kind)
    check_owner(gateways.helm, service, installs=True)


def delete_exactly(kubernetes: KubernetesGateway, ref: Ref, uid: str) -> bool:
    """Delete the object with this uid and return whether it is being deleted; another object of its name is kept."""
    try:
        return kubernetes.delete(ref, uid=uid)
    except Conflict:
        return False


def name_conflict(helm: HelmGateway, service: Service, *, waiting: bool = True) -> str:
    """Return why a service, which need not be saved, cannot be installed under its name; "" when it can."""
    taken = free_names.name_conflict(service.cluster, service.namespace, [service.name], [service.pk], waiting=waiting)
    if taken:
        return taken.detail
    owner = helm.owner(service.name, service.namespace)
    if owner is None or may_install(helm, service, owner):
        return ""
    return _ownership_error(helm, service, owner).detail


def _services_of_revisions(helm: HelmGateway, service: Service) -> list[Service]:
    """Return the services whose operations made the retained revisions of a release, earliest first."""
    made = [operation_of(revision) for revision in helm.history(service.name, service.namespace)]
    ids = [one.subject_id for one in made if one is not None and one.subject_type == "service" and one.subject_id]
    rows = Service.objects.in_bulk(ids)
    return [rows[id_] for id_ in dict.fromkeys(ids) if id_ in rows]


def _first_present(makers: list[Service]) -> Service:
    return next((maker for maker in makers if maker.state == ServiceState.PRESENT), makers[-1])


def _owning_service(helm: HelmGateway, service: Service, owner: str | None) -> Service | None:
    """Return the service of this portal that a release belongs to, None for one of another owner."""
    if owner:
        id_ = uuid_of(owner)
        return Service.objects.filter(pk=id_).first() if id_ else None
    makers = _services_of_revisions(helm, service)
    return _first_present(makers) if makers else None


def _ownership_error(helm: HelmGateway, service: Service, owner: str) -> errors.ReleaseNotOwned:
    found = _owning_service(helm, service, owner)
    if found is None:
        return errors.release_not_made_here(service.name, service.namespace)
    if found.organization_id != service.organization_id:
        return errors.release_not_yours()
    return errors.release_of_other_service(service.name, service.namespace)
