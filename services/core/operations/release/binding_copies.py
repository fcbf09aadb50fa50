"""Copies of binding Secrets for services in other namespaces, since a pod mounts only Secrets of its own namespace."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any
from uuid import UUID

from anywhere.accounts.models import Organization
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.findings import Finding
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import text_at
from anywhere.lib.errors import AppError
from anywhere.operations.errors import Cancelled, CheckAgain, OperationFailed
from anywhere.operations.run import Run
from services.core.errors import ReleaseNotOwned, SecretNameTaken, secret_name_taken
from services.core.models import Service
from services.core.operations.release import ownership
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.uninstall_scope import RELEASE_NAME_ANNOTATION
from services.core.rules.checks import preflight_findings
from services.core.rules.network.binding_names import original, qualified_names
from services.core.selectors import bindings, effective_values

logger = logging.getLogger(__name__)
COPY_OF_LABEL = "anywhere/copy-of"  # the id of the service that owns the original Secret
ORGANIZATION_LABEL = "anywhere/organization"  # the id of the organization that both services belong to
CREATED, UPDATED = "made", "updated"


# for the service that consumes a binding


@contextmanager
def ensured_for_preflight(run: Run, gateways: Gateways, service: Service) -> Iterator[None]:
    """Create the copies for the service's preflight; delete the newly created copies if it does not pass.

    No copies are created while the namespace does not exist.
    """
    made: list[str] = []
    with suppress(NotFound, Forbidden):
        made = ensure(run, gateways, service, "preflight")
    try:
        yield
    except OperationFailed, Cancelled, CheckAgain:
        _delete(gateways, service, set(made) - _names_used_by_others(service))
        raise


def ensure(run: Run, gateways: Gateways, service: Service, step: str) -> list[str]:
    """Create or update the copies that the service is bound to; return the names of the newly created copies."""
    made = []
    named = bindings.with_own_copies(service, qualified_names(service.values))
    for name, source in bindings.services_by_secret(service.cluster, named).items():
        secret = None if source.pk == service.pk else read_binding_secret(gateways, source, name)
        done = _write_copy(gateways, source, secret, service.namespace, name) if secret is not None else ""
        if done:
            run.log(f"Copied the binding of {source.name} from {source.namespace} to {service.namespace}.", step=step)
        if done == CREATED:
            made.append(name)
    return made


def delete_unused(gateways: Gateways, service: Service, *, is_leaving: bool = False) -> None:
    """Delete the copies that the service was bound to and that no service in its namespace references any more.

    With `is_leaving` the service's own references are ignored.
    """
    named = qualified_names(service.values)
    was_named = named | qualified_names(list(service.revisions.values_list("values", flat=True)))
    if not was_named:
        return  # avoids reading the values of all services in the namespace
    still = _names_used_by_others(service) | set(() if is_leaving else bindings.with_own_copies(service, named))
    _delete(gateways, service, set(bindings.with_own_copies(service, was_named)) - still)


def _names_used_by_others(service: Service) -> set[str]:
    return bindings.qualified_names_in(service.cluster, service.namespace, without=service)


def _delete(gateways: Gateways, service: Service, names: Iterable[str]) -> None:
    gone = set(names)
    if not gone:
        return
    selector = f"{COPY_OF_LABEL},{ORGANIZATION_LABEL}={service.organization_id}"
    with suppress(Forbidden):
        for copy in gateways.kubernetes.list(kinds.collection("Secret"), service.namespace, label_selector=selector):
            meta = copy["metadata"]
            if meta["name"] in gone:
                gateways.kubernetes.delete(Ref.named("Secret", meta["name"], service.namespace), uid=meta["uid"])


# for the service that publishes a binding


def update(gateways: Gateways, source: Service) -> list[str]:
    """Update the copies of a service's binding; return the namespaces in which a copy changed."""
    copies = sorted(bindings.copies_of(source))
    secrets = {name: read_binding_secret(gateways, source, name) for name in {name for _, name in copies}}
    updated = []
    for namespace, name in copies:
        try:
            if (secret := secrets[name]) and _write_copy(gateways, source, secret, namespace, name):
                updated.append(namespace)
        except (SecretNameTaken, NotFound, Forbidden) as error:
            logger.warning("binding.not_copied", extra={"service": str(source.pk), "code": error.code})
    return list(dict.fromkeys(updated))


def update_all(cluster_id: UUID) -> None:
    """Bring a cluster's copies up to date, also after changes that no operation of the portal made."""
    cluster = Cluster.objects.filter(pk=cluster_id).select_related("organization").defer("inventory").first()
    if cluster and (services := bindings.services_with_copies(cluster)):
        try:
            with open_cluster(access_of(cluster)) as gateways:
                for service in services:
                    update(gateways, service)
        except AppError as error:
            logger.warning("bindings.not_refreshed", extra={"cluster": str(cluster.pk), "code": error.code})


def read_binding_secret(gateways: Gateways, source: Service, copy: str) -> Object | None:
    """Return the original of a copy; None when the service has no such Secret, or its release has another owner."""
    try:
        if not ownership.check_owner(gateways.helm, source):
            return None
        found = gateways.kubernetes.find(Ref.named("Secret", original(copy), source.namespace))
    except ReleaseNotOwned, Forbidden:
        return None
    is_of_release = text_at(found, "metadata", "annotations", RELEASE_NAME_ANNOTATION) == source.name
    return found if is_of_release or original(copy) == bindings.secret_of(source) else None


def _write_copy(gateways: Gateways, source: Service, secret: Object, namespace: str, name: str) -> str:
    """Write a copy; return CREATED, UPDATED, or "" when it was already up to date.

    Raise SecretNameTaken when a Secret of that name exists that the portal did not create.
    """
    there = gateways.kubernetes.find(Ref.named("Secret", name, namespace))
    if there is not None and not is_copy_for(there, source.organization):
        raise secret_name_taken(name, namespace)
    labels = {
        "app.kubernetes.io/managed-by": "anywhere",
        COPY_OF_LABEL: str(source.pk),
        ORGANIZATION_LABEL: str(source.organization_id),
    }
    wanted = {"type": secret.get("type") or "Opaque", "data": dict(secret.get("data") or {})}
    if there is not None:
        if _labels(there).items() >= labels.items() and all(there.get(key) == part for key, part in wanted.items()):
            return ""
        if there.get("type") != wanted["type"]:  # a Secret's type is immutable
            gateways.kubernetes.delete(Ref.named("Secret", name, namespace), uid=there["metadata"]["uid"])
    metadata = {"name": name, "namespace": namespace, "labels": labels}
    gateways.kubernetes.apply({**kinds.type_meta("Secret"), "metadata": metadata, **wanted}, force=True)
    return CREATED if there is None else UPDATED


def is_copy_for(secret: Object, organization: Organization) -> bool:
    """Return whether a Secret is a copy that the portal made for services of the organization."""
    return COPY_OF_LABEL in _labels(secret) and _labels(secret).get(ORGANIZATION_LABEL) == str(organization.pk)


def _labels(secret: Object) -> Mapping[str, Any]:
    return (secret.get("metadata") or {}).get("labels") or {}


# before anything is copied


def missing_secrets(cluster: Cluster, gateways: Gateways, wanted: DesiredRelease, names: Iterable[str]) -> list[str]:
    """Return the Secrets that are neither in the namespace of a release nor can be copied there."""
    sources = _sources(cluster, wanted)
    return [name for name in names if not _will_exist(cluster, gateways, wanted, name, sources.get(name))]


def _will_exist(
    cluster: Cluster, gateways: Gateways, wanted: DesiredRelease, name: str, source: Service | None
) -> bool:
    there = gateways.kubernetes.find(Ref.named("Secret", name, wanted.namespace))
    if there is not None and (COPY_OF_LABEL not in _labels(there) or is_copy_for(there, cluster.organization)):
        return True
    return source is not None and read_binding_secret(gateways, source, name) is not None


def explains_refusal(cluster: Cluster, gateways: Gateways, wanted: DesiredRelease, refusal: str) -> bool:
    """Return whether a chart refuses a release only for a Secret that will be copied before it is applied."""
    return any(
        name in refusal and not _exists(gateways, wanted, name) and read_binding_secret(gateways, source, name)
        for name, source in _sources(cluster, wanted).items()
    )


def findings(cluster: Cluster, gateways: Gateways, wanted: DesiredRelease) -> list[Finding]:
    """Return the findings about binding a release to services in other namespaces."""
    found = []
    for name, source in _sources(cluster, wanted).items():
        policy = effective_values.merged_values(source).get("networkPolicy")
        if not _exists(gateways, wanted, name):
            found.append(preflight_findings.binding_copied(source.name, wanted.namespace))
        if _blocks_namespace(policy, wanted.namespace):
            found.append(preflight_findings.binding_blocked(source.name, source.namespace, wanted.namespace))
    return found


def _blocks_namespace(policy: Any, namespace: str) -> bool:
    """Return whether a bundled package's network policy admits only selected namespaces and excludes this one."""
    if not isinstance(policy, Mapping) or not policy.get("enabled") or policy.get("clients") != "namespace":
        return False
    return namespace not in (policy.get("namespaces") or [])


def _exists(gateways: Gateways, wanted: DesiredRelease, name: str) -> bool:
    with suppress(Forbidden):
        return gateways.kubernetes.find(Ref.named("Secret", name, wanted.namespace)) is not None
    return False


def _sources(cluster: Cluster, wanted: DesiredRelease) -> dict[str, Service]:
    named = qualified_names(wanted.values)
    return bindings.services_by_secret(
        cluster, {name: home for name, home in named.items() if name not in wanted.secret_values}
    )
