"""The alert sources for policies that stopped after repeated failures, and for overdue upkeep."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from django.db.models import OuterRef, Prefetch, Subquery

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.clusters.observations import cluster_key
from catalog.models import Version
from services.core.models import ServiceState, Suspension
from services.core.operations.apply.apply_desired_state import UNUSED_OF_VERSION
from services.policies import registry, selectors
from services.policies.kinds import upkeep
from services.policies.models import Policy
from services.policies.operations.sweep import UNUSED_OF_SERVICE

PREFIX, UPKEEP_PREFIX = "policy:", "upkeep:"
OVERDUE_AFTER = timedelta(days=1)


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
        next="Fix the cause, then resume the policy in the service's Settings, under Automation.",
        cluster=Subject(service.cluster_id, service.cluster.name),
        service=Subject(service.pk, service.name),
        package=service.package.name,
        labels={**service.labels, "namespace": service.namespace},
    )


@source
def overdue_upkeep(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield the upkeep that is not complete a day after it was due, also while its policy is paused or stopped."""
    runs = upkeep.complete_runs(OuterRef("service"), OuterRef("spec__procedure"))
    rows = (
        Policy.objects.filter(kind=upkeep.Upkeep.name, spec__enabled=True, service__applied_generation__gt=0)
        .filter(service__state=ServiceState.PRESENT, service__suspension=Suspension.NONE)
        .select_related("service")
        .defer("service__objects_seen", *(f"service__{name}" for name in UNUSED_OF_SERVICE))
        .prefetch_related(Prefetch("service__version", Version.objects.defer(*UNUSED_OF_VERSION, "schema")))
        .annotate(began=Subquery(runs.values("created_at")[:1]))
    )
    unresolved = {(organization, key) for organization, key in known if key.startswith(UPKEEP_PREFIX)}
    for policy in rows:
        if (procedure := upkeep.needed_procedure(policy.service, policy.spec)) is None:
            continue
        due = upkeep.due_run(policy, procedure, policy.began)
        identity = (policy.service.organization_id, f"{UPKEEP_PREFIX}{policy.pk}")
        # A new schedule gets a day for the run that it makes due, but saving a policy resolves no alert.
        since = (due.at if identity in unresolved else max(due.at, policy.saved_at)) + OVERDUE_AFTER
        if since <= now:
            unresolved.discard(identity)
            yield _overdue(policy, procedure["title"], f"{due.reason} {_last_run(policy.began)}", since)
    for organization, key in unresolved:
        yield Observation(organization, key, is_failing=False)


def _last_run(began: datetime | None) -> str:
    return f"The last complete run began on {began:%Y-%m-%d}." if began else "No run has completed yet."


def _overdue(policy: Policy, title: str, detail: str, since: datetime) -> Observation:
    service = policy.service
    is_paused = selectors.pauses(service.organization_id, service.cluster_id).exists()
    return Observation(
        service.organization_id,
        f"{UPKEEP_PREFIX}{policy.pk}",
        since=since,
        code="upkeep.overdue",
        title=f"Scheduled maintenance of {service.name} is overdue: {title[:80]}",
        detail=f"{detail} {'All policies are paused.' if is_paused else policy.note}".strip(),
        next="See what it waits for in the service's Settings, under Availability, or run the procedure yourself.",
        cluster=Subject(service.cluster_id, service.cluster.name),
        service=Subject(service.pk, service.name),
        package=service.package.name,
        labels={**service.labels, "namespace": service.namespace},
        covered_by=(cluster_key(service.cluster_id),),
    )
