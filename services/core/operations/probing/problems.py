"""The problem that the last probe of a service found. The watcher adds it to the health until a probe passes.

A probe is due while there is a problem, and once after each failure of the probe that repeats in the cluster. It is
also due during a node's maintenance, since the pod that repeats it may be the one that waits.
"""

from __future__ import annotations

import logging
from dataclasses import replace
from datetime import datetime
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.health.scheduling import MAINTENANCE
from anywhere.lib.errors import AppError
from anywhere.operations.models import ACTIVE
from services.core.models import Service, ServiceState, Suspension, Verdict
from services.core.operations.probing import asking
from services.core.operations.release import ownership
from services.core.rules.observing import probes
from services.core.rules.observing.probes import ProbeResult, ProbeState
from services.core.selectors import effective_values

logger = logging.getLogger(__name__)


def save(service: Service, result: ProbeResult) -> None:
    """Save the problem that a probe found, or that it found none."""
    Service.objects.filter(pk=service.pk).update(**_columns(result, timezone.now() + probes.MIN_RECHECK))


def _columns(result: ProbeResult, due_at: datetime) -> dict[str, Any]:
    if not result.verdict:
        return {"probe_verdict": "", "probe_reason": "", "probe_due_at": None}
    return {"probe_verdict": result.verdict, "probe_reason": result.message, "probe_due_at": due_at}


def _due() -> QuerySet[Service]:
    rows = Service.objects.filter(
        Q(verdict__in=(Verdict.HEALTHY, Verdict.DEGRADED, Verdict.FAILED)) | Q(health_code=MAINTENANCE),
        probe_due_at__lte=timezone.now(),
        state=ServiceState.PRESENT,
        suspension=Suspension.NONE,
    )
    return rows.exclude(operation__state__in=ACTIVE)


def services_to_recheck() -> list[tuple[UUID, UUID, UUID]]:
    """Return (organization, cluster, service) of the running services whose probe is due."""
    return list(_due().values_list("organization", "cluster", "pk"))


def recheck(service_id: UUID) -> None:
    """Probe a service whose probe is due. A known problem stays when the portal cannot ask."""
    service = _due().select_related("cluster", "version", "package").filter(pk=service_id).first()
    if service is None:
        return
    now = timezone.now()
    due_at = now + probes.recheck_after(now - (service.health_since or now))
    if not Service.objects.filter(pk=service.pk, probe_due_at=service.probe_due_at).update(probe_due_at=due_at):
        return
    # The row is left alone if an operation has begun or probed meanwhile.
    unchanged = Service.objects.filter(pk=service.pk, probe_due_at=due_at, operation=service.operation_id)
    # An outage that the cluster's objects explain ends when they say so, which is sooner than the next probe.
    is_explained = unchanged.filter(verdict=Verdict.FAILED, probe_verdict="").exists
    result = ProbeResult(ProbeState.IDLE) if is_explained() else _ask(service)
    if is_explained():
        result = ProbeResult(ProbeState.IDLE)
    if not service.probe_verdict:  # its problem, if it has one, is new
        if result.may_be_blocked:  # writes that hang look the same, so somebody has to be told
            result = replace(result, state=ProbeState.WARNING)
        columns = _columns(result, timezone.now() + probes.MIN_RECHECK)
        if not result.verdict and unchanged.filter(health_code=MAINTENANCE).exists():
            columns["probe_due_at"] = timezone.now() + probes.MAINTENANCE_RECHECK
        unchanged.update(**columns)
    elif result.verdict or result.state == ProbeState.PASSED:
        unchanged.update(**_columns(result, due_at + (timezone.now() - now)))


def _ask(service: Service) -> ProbeResult:
    try:
        values = effective_values.applied_values(service)
        with open_cluster(access_of(service.cluster)) as gateways:
            if not ownership.check_owner(gateways.helm, service):
                return ProbeResult(ProbeState.IDLE)
            return asking.ask(gateways, service, values)
    except AppError as error:
        logger.info("service.not_probed", extra={"service": str(service.pk), "code": error.code})
        return ProbeResult(ProbeState.UNKNOWN)
