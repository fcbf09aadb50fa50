"""The alert source for gates that need a person."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from anywhere.alerts.observations import Known, Observation, Subject, source
from services.core.models import Service
from services.model_releases import selectors
from services.model_releases.models import ModelGate, ModelStage, ModelVersion

PREFIX = "model:"
GRACE = timedelta(minutes=10)
SETBACK_SHOWN = timedelta(days=1)


@source
def gates_needing_attention(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield what is open about each gate and its newest version."""
    observations = list(_open_matters(now))
    keys = {observation.key for observation in observations}
    yield from observations
    yield from (
        Observation(org, key, is_failing=False) for org, key in known if key.startswith(PREFIX) and key not in keys
    )


def _open_matters(now: datetime) -> Iterator[Observation]:
    real = selectors.gated().filter(cluster__is_practice=False)
    for gate in ModelGate.objects.filter(service__in=real, problem_since__lte=now - GRACE):
        yield _about(gate.service, "model.gate_stuck", "warning", f"{gate.service} gets no new versions", gate.problem)
    versions = ModelVersion.objects.filter(service__in=selectors.gated()).defer("requirements")
    for version in versions.order_by("service", "-created_at").distinct("service"):
        name = f"Version {version.number} of {version.model[:60]}"
        if selectors.approvals_missing(version):
            yield _about(
                version.service, "model.waiting", "info", f"{name} waits for approval", "It gets no traffic yet."
            )
        elif version.stage in (ModelStage.ROLLED_BACK, ModelStage.FAILED) and version.since > now - SETBACK_SHOWN:
            yield _about(version.service, "model.not_promoted", "warning", f"{name} was not promoted", version.reason)


def _about(service: Service, code: str, severity: str, title: str, detail: str) -> Observation:
    return Observation(
        service.organization_id,
        f"{PREFIX}{code}:{service.pk}",
        service=Subject(service.pk, service.name),
        cluster=Subject(service.cluster_id, service.cluster.name),
        package=service.package.name,
        labels={**service.labels, "namespace": service.namespace},
        code=code,
        severity=severity,
        title=title,
        detail=detail,
        next="Open the Versions tab of the service.",
    )
