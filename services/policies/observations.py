"""The alert source for policies that stopped after repeated failures."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from anywhere.alerts.observations import Known, Observation, Subject, source
from services.core.models import ServiceState
from services.policies import registry, selectors
from services.policies.models import Policy

PREFIX = "policy:"


@source
def stopped_policies(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the policies that have stopped, until a person continues, changes or removes them."""
    rows = selectors.known().filter(stopped_at__isnull=False, service__state=ServiceState.PRESENT)
    failing = [_observation(row) for row in rows.select_related("service__cluster", "service__package")]
    yield from failing
    keys = {(one.organization, one.key) for one in failing}
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in keys:
            yield Observation(organization, key, is_failing=False)


def _observation(policy: Policy) -> Observation:
    service, kind = policy.service, registry.kinds()[policy.kind]
    return Observation(
        service.organization_id,
        f"{PREFIX}{policy.pk}",
        since=policy.stopped_at,
        code="policy.stopped",
        title=f"A policy of {service.name} stopped after {policy.failures} failures",
        detail=f"{kind.describe(service, policy.spec)}. {policy.note}"[:1000],
        next="Fix the cause, then continue the policy in the service's Settings, under Automation.",
        cluster=Subject(service.cluster_id, service.cluster.name),
        service=Subject(service.pk, service.name),
        package=service.package.name,
        labels={**service.labels, "namespace": service.namespace},
    )
