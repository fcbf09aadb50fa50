"""Reads of jobs and their runs."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfoNotFoundError

from cronsim import CronSimError
from django.db.models import Max, QuerySet

from catalog.rules.values import find
from services.core.models import Service, ServiceState
from services.core.selectors.effective_values import applied_values
from services.policies.rules import cron
from services.runs import errors, rules
from services.runs.models import JobRun


@dataclass(frozen=True)
class RunSchedule:
    """When a job runs by itself."""

    cron: str
    time_zone: str
    text: str
    next_at: datetime | None = None


def has_runs(service: Service) -> bool:
    """Return whether the service's package declares runs."""
    return "runs" in service.version.definition


def jobs() -> QuerySet[Service]:
    """Return the services with runs, except on clusters that are known to be unreachable."""
    present = Service.objects.filter(state=ServiceState.PRESENT, version__definition__has_key="runs")
    return present.exclude(cluster__reachable=False)


def runs_of(service: Service) -> QuerySet[JobRun]:
    """Return the runs of a service without their logs, newest first."""
    return JobRun.objects.filter(service=service).defer("log").order_by("-number")


def unfinished(service: Service) -> QuerySet[JobRun]:
    """Return the runs that are pending or running."""
    return runs_of(service).filter(state__in=rules.UNFINISHED)


def get_run(service: Service, number: int) -> JobRun:
    """Return a run by its number; raise RunNotFound."""
    if job_run := runs_of(service).filter(number=number).first():
        return job_run
    raise errors.run_not_found(service.name, rules.KEPT_RUNS)


def next_number(service: Service) -> int:
    """Return the number of a new run; the caller holds the service's lock."""
    return int(runs_of(service).aggregate(last=Max("number", default=0))["last"]) + 1


def schedule_of(service: Service, now: datetime) -> RunSchedule | None:
    """Return the schedule that was last applied; None without one."""
    paths, values = service.version.definition.get("runs") or {}, applied_values(service)
    expression, zone = (str(find(values, paths[key], "") or "") if key in paths else "" for key in ("cron", "timeZone"))
    if not expression or not service.is_installed:
        return None
    zone = zone or "UTC"
    try:
        coming = [] if service.suspension else cron.next_runs(expression, zone, now, 1)
        return RunSchedule(expression, zone, cron.in_words(expression), next(iter(coming), None))
    except (CronSimError, ValueError, OSError, ZoneInfoNotFoundError):  # Kubernetes knows more forms, such as @daily
        return RunSchedule(expression, zone, expression)
