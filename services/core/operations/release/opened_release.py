"""The start of every operation that works on the objects of a release without running Helm."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.gateway import Object
from anywhere.operations.run import Run
from services.core.errors import service_uninstalled
from services.core.models import Service, ServiceState
from services.core.operations.release import ownership, recovery


@contextmanager
def opened_release(run: Run) -> Iterator[tuple[Service, Gateways, list[Object]]]:
    """Yield the operation's service, the gateways of its cluster, and its manifest: empty without a release."""
    run.raise_if_cancelled()
    service = Service.objects.select_related("cluster", "version").get(pk=str(run.operation.subject_id))
    if service.state != ServiceState.PRESENT:
        raise service_uninstalled(service.name)
    run.secrets |= service.secret_texts
    with recovery.requeued_after_outage(run, service.cluster), run.connect(access_of(service.cluster)) as gateways:
        run.confirm()
        has_release = ownership.check_owner(gateways.helm, service)
        yield service, gateways, gateways.helm.manifest(service.name, service.namespace) if has_release else []
