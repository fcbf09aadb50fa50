"""Brings the run history up to date for a person who is looking at it."""

from __future__ import annotations

from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib import redact
from anywhere.lib.errors import AppError
from services.core.models import Service, ServiceState
from services.runs import rules, selectors
from services.runs.operations import history, logs


def refresh(service: Service, log_of: int | None = None) -> str:
    """Update the runs, and the log of one; return why the cluster could not be read, or "" if it could."""
    if service.state == ServiceState.UNINSTALLED:
        ended = (service.operation and service.operation.finished_at) or timezone.now()
        selectors.unfinished(service).update(
            state=rules.STOPPED, message="The service was uninstalled.", finished_at=ended
        )
        selectors.runs_of(service).filter(is_log_final=False).update(is_log_final=True)
    if not service.is_installed or not selectors.has_runs(service):
        return ""
    if service.cluster.reachable is False:
        return f"The cluster {service.cluster.name} is unreachable."
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            history.update(gateways, service)
            if log_of is not None:
                logs.save(gateways.kubernetes, service, selectors.get_run(service, log_of))
    except AppError as error:
        return redact.text(f"{error.title}. {error.detail}", service.secret_texts, 400)
    return ""
