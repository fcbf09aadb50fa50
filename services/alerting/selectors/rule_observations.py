"""Alert observations from the alert rules of services that fired in the last evaluation."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.alerts.selectors import PACKAGE
from anywhere.operations.models import ACTIVE
from services.alerting.models import ActiveRule
from services.alerting.rules.wording import unknown_since
from services.alerting.selectors import lost_nodes
from services.core.models import ServiceState

PREFIX = "rule:"
STALE = timedelta(minutes=3)
NO_DATA, NO_ANSWER = "The series that it reads have been missing", "Prometheus has not answered"


@source
def alert_rules(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield an observation for each firing rule, and a recovery for known alerts whose rule stopped firing."""
    rows = ActiveRule.objects.filter(fires=True, service__state=ServiceState.PRESENT)
    rows = rows.select_related("service__cluster__rule_round", "service__package", "service__operation").defer(
        "service__objects_seen", "service__values", "service__secrets_blob", "service__cluster__inventory", "series"
    )
    services = [{name: getattr(row.service, name) for name in lost_nodes.COLUMNS} for row in rows]
    causes = lost_nodes.wider_causes(services, now)
    firing = set()
    for row in rows:
        key = f"{PREFIX}{row.service_id}:{row.rule}"
        firing.add((row.service.organization_id, key))
        is_changing = row.service.operation is not None and row.service.operation.state in ACTIVE
        if not is_changing and row.service_id in causes:
            yield _observation(row, key, causes[row.service_id], now)
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in firing:
            yield Observation(organization, key, is_failing=False)


def _observation(row: ActiveRule, key: str, covered_by: tuple[str, ...], now: datetime) -> Observation:
    service, cluster = row.service, row.service.cluster
    evaluated_at = cluster.rule_round.evaluated_at
    detail = row.detail
    if evaluated_at and now - evaluated_at > STALE:
        detail += " " + unknown_since(evaluated_at, NO_ANSWER)
    elif row.missing_since:
        refused = cluster.rule_round.refused.get(str(service.pk), {})
        detail += " " + unknown_since(row.missing_since, NO_ANSWER if row.rule in refused else NO_DATA)
    return Observation(
        service.organization_id,
        key,
        since=row.since,
        severity=row.severity,
        source=PACKAGE,
        code=f"rule.{row.rule}",
        title=row.title,
        detail=detail,
        next=row.next,
        cluster=Subject(cluster.pk, cluster.name),
        service=Subject(service.pk, service.name),
        package=service.package.name,
        labels={**service.labels, "namespace": service.namespace},
        covered_by=covered_by,
    )
