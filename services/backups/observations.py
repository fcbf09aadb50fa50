"""The alert source for backups that failed, are late, or did not pass their drill."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from django.db.models import Func, IntegerField, Q, QuerySet

from anywhere.alerts.observations import Known, Observation, Subject, source
from services.backups import selectors
from services.backups.models import BackupSchedule
from services.core.models import Service, ServiceState

PREFIX = "backup:"
AT_ONCE, ROUND_SECONDS = 500, 10
ROUNDS = (1, 7, 17, 31)  # primes, so that every turn comes even if only each second or third round is evaluated
LAST_BYTE = Func("service", template="get_byte(uuid_send(%(expressions)s), 15)", output_field=IntegerField())


@source
def failing_backups(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield one observation for each service with a problem, until a backup or a drill succeeds again."""
    schedules = BackupSchedule.objects.filter(enabled=True, service__state=ServiceState.PRESENT, service__suspension="")
    problems = {
        schedule.service_id: problem
        for schedule, repositories in selectors.with_repositories(_of_this_round(schedules, known, now))
        if (problem := selectors.problem(schedule, repositories, now))
    }
    for service in Service.objects.filter(pk__in=problems).select_related("cluster", "package"):
        yield Observation(
            service.organization_id,
            f"{PREFIX}{service.pk}",
            code="backup.failing",
            title=f"The backups of {service.name} need attention",
            detail=problems[service.pk],
            next="Fix the cause, then back up or test the restore again on the service's Backups tab.",
            cluster=Subject(service.cluster_id, service.cluster.name),
            service=Subject(service.pk, service.name),
            package=service.package.name,
            labels={**service.labels, "namespace": service.namespace},
        )
    failing = {f"{PREFIX}{pk}" for pk in problems}
    for organization, key in known:
        if key.startswith(PREFIX) and key not in failing:
            yield Observation(organization, key, is_failing=False)


def _of_this_round(schedules: QuerySet[BackupSchedule], known: Known, now: datetime) -> QuerySet[BackupSchedule]:
    """Return the schedules to judge now: many take turns, but one with an alert is judged in every round."""
    count = BackupSchedule.objects.filter(enabled=True).count()
    rounds = next((rounds for rounds in ROUNDS if count < rounds * AT_ONCE), ROUNDS[-1])
    alerted = [key.removeprefix(PREFIX) for _, key in known if key.startswith(PREFIX)]
    has_turn = Q(turn=int(now.timestamp()) // ROUND_SECONDS % rounds)
    return schedules.alias(turn=LAST_BYTE % rounds).filter(has_turn | Q(service__in=alerted))
