"""Moves the secrets that are found after a request from a service's values to its encrypted secrets."""

from __future__ import annotations

import logging
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet

from anywhere.alerts.models import Alert
from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import open_cluster
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object
from anywhere.lib import redact
from anywhere.lib.encryption import CannotDecrypt
from anywhere.lib.errors import AppError
from anywhere.operations.models import ACTIVE, Operation, OperationEvent
from catalog.charts.reading import NO_CLUSTER
from services.core.models import Revision, Service, ServiceState
from services.core.operations.release import desired_release
from services.core.operations.release.rendering import offline_options
from services.core.rules.values import edits, found_secrets
from services.core.rules.values.found_secrets import Leaf
from services.core.selectors import effective_values

logger = logging.getLogger(__name__)
MAX_RENDERED = 200  # texts kept for a service; earlier ones stay as long as they fit, since old logs may show them
SWEEP_SECONDS = 20.0


def hide_values(service: Service, objects: Sequence[Object] = ()) -> None:
    """Encrypt the secret values of a service and its revisions, and mask them in its history. The release stays."""
    if found := effective_values.secrets_among(service.version, service.values, objects):
        _hide(service, found)


def _hide(service: Service, found: Sequence[Leaf]) -> None:
    places, texts = {(leaf.path, leaf.name) for leaf in found}, {leaf.value for leaf in found}

    def hide(row: Service | Revision) -> list[Leaf]:
        own = effective_values.secrets_among(row.version, row.values)
        own += [
            leaf
            for leaf in found_secrets.leaves(row.values)
            if isinstance(leaf.value, str) and leaf.value and (leaf.value in texts or (leaf.path, leaf.name) in places)
        ]
        if own:
            row.values, row.secrets = found_secrets.moved(row.values, row.secrets or {}, own)
        return own

    hidden = hide(service)
    with desired_release.locked(service):
        stored = Service.objects.select_related("version").get(pk=service.pk)  # a newer request may have changed it
        rows: list[Service | Revision] = [stored, *stored.revisions.select_related("version")]
        for row in rows:
            if own := hide(row):
                row.save(update_fields=["values", "secrets_blob"])
                hidden += own
        _mask_history(service, found_secrets.texts_of(leaf.value for leaf in hidden), {leaf.path for leaf in hidden})


def save_rendered(service: Service, objects: Sequence[Object]) -> None:
    """Store the texts of the release's Secrets, encrypted, so that messages from the cluster can be masked."""
    known = service.rendered_secrets
    texts = list(dict.fromkeys([*sorted(found_secrets.in_objects(objects)), *(known or [])]))[:MAX_RENDERED]
    if texts != known:
        service.rendered_secrets = texts
        Service.objects.filter(pk=service.pk).update(rendered_secrets_blob=service.rendered_secrets_blob)


def _mask_history(service: Service, texts: set[str], paths: Iterable[str] = ()) -> None:
    operations = Operation.objects.filter(subject_id__in=[service.pk, service.stack_id or service.pk])
    prefixed = [name for path in paths for name in (path, f"{service.member}.{path}")]
    for pk, changes in operations.filter(changes__isnull=False).values_list("pk", "changes"):
        if (masked := edits.with_masks(changes or [], prefixed)) != changes:
            Operation.objects.filter(pk=pk).update(changes=masked)
    if not texts:
        return
    plans = Operation.objects.filter(organization=service.organization_id, kind="plan")
    _mask((operations | plans).exclude(state__in=ACTIVE), texts, "changes", "result", "error", "steps", "workloads")
    _mask(OperationEvent.objects.filter(operation__in=operations), texts, "message", "data")
    _mask(service.sightings.all(), texts, "message")
    _mask(Service.objects.filter(pk=service.pk), texts, "reason")
    _mask(Alert.objects.filter(organization=service.organization_id, service_id=service.pk), texts, "title", "detail")


def _mask(rows: QuerySet[Any], texts: set[str], *columns: str) -> None:
    for pk, *stored in rows.values_list("pk", *columns):
        pairs = zip(columns, stored, strict=True)
        if changed := {name: masked for name, value in pairs if (masked := redact.messages(value, texts)) != value}:
            rows.model._default_manager.filter(pk=pk).update(**changed)


def _unexamined() -> QuerySet[Service]:
    """Return the services whose rendered Secrets were never read, such as those of an earlier portal."""
    return Service.objects.filter(rendered_secrets_blob=None).select_related("version", "cluster")


def hide_named_values() -> None:
    """Hide what an earlier portal stored as plain values, as far as that needs no chart and no cluster."""
    for service in _unexamined().iterator(chunk_size=50):
        with suppress(CannotDecrypt, Service.DoesNotExist):
            _hide(service, effective_values.secrets_among(service.version, service.values))


def _idle_and_unexamined() -> QuerySet[Service]:
    return _unexamined().filter(Q(operation=None) | ~Q(operation__state__in=ACTIVE))


def clusters_to_examine() -> list[tuple[UUID, UUID]]:
    """Return (organization, cluster) of the services that no operation has examined."""
    return list(_idle_and_unexamined().values_list("organization", "cluster").distinct())


def examine_releases(cluster_id: UUID) -> None:
    """Find the secrets of services that no operation has examined, for a limited time; the next run continues."""
    ends = time.monotonic() + SWEEP_SECONDS
    idle = _idle_and_unexamined().filter(cluster=cluster_id)
    for service in idle.order_by("?")[:200]:  # at random, so that those that keep failing do not block the others
        if time.monotonic() > ends:
            return
        try:
            objects = _objects(service, ends)
            _hide(service, effective_values.secrets_among(service.version, service.values, objects))
            _mask_history(service, service.secret_texts | found_secrets.in_objects(objects))
            save_rendered(service, [] if service.state == ServiceState.UNINSTALLED else objects)
        except AppError as error:
            logger.warning("service.not_examined", extra={"service": str(service.pk), "code": error.code})


def _objects(service: Service, ends: float) -> list[Object]:
    """Return the objects that Helm applied; those rendered without the cluster if it does not say."""
    if service.is_installed and service.cluster.reachable is not False:
        with (
            suppress(GatewayError, ClusterNotReady),
            open_cluster(access_of(service.cluster), cancelled=lambda: time.monotonic() > ends) as gateways,
        ):
            place = service.name, service.namespace
            return [*gateways.helm.manifest(*place), *gateways.helm.hooks(*place)]
    with suppress(InvalidChart), open_cluster(NO_CLUSTER) as gateways:
        return gateways.helm.template(desired_release.of_service(service).request(), **offline_options(service.cluster))
    return []
