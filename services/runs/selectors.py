"""Reads of jobs and their runs."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfoNotFoundError

from cronsim import CronSimError
from django.db.models import Max, Q, QuerySet

from anywhere.kubernetes.objects import mappings_at, text_at
from catalog.rules.values import find, keys_of
from services.core.models import Service, ServiceState
from services.core.selectors.effective_values import applied_values
from services.policies.rules import cron
from services.runs import errors, rules
from services.runs.models import JobRun


@dataclass(frozen=True)
class RunSchedule:
    """When a job runs by itself, or the command `name` of an app."""

    name: str
    cron: str
    time_zone: str
    text: str
    next_at: datetime | None = None


def has_runs(service: Service) -> bool:
    """Return whether the service's package declares runs."""
    return "runs" in service.version.definition


def recorded() -> QuerySet[Service]:
    """Return the jobs and the apps that have a CronJob, except on clusters that are known to be unreachable."""
    present = Service.objects.filter(state=ServiceState.PRESENT, version__definition__has_key="runs")
    may_run = ~Q(version__definition__runs__has_key="commands") | Q(
        objects_seen__others__contains=[{"kind": "CronJob"}]
    )
    return present.filter(may_run).exclude(cluster__reachable=False)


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
    return _schedule(service, "", expression, zone or "UTC", now) if expression and service.is_installed else None


def commands_of(service: Service, now: datetime) -> list[RunSchedule]:
    """Return the scheduled commands that were last applied."""
    path = (service.version.definition.get("runs") or {}).get("commands")
    entries = mappings_at(applied_values(service), *keys_of(path)) if path and service.is_installed else []
    return [
        _schedule(service, text_at(one, "name"), text_at(one, "schedule"), text_at(one, "timeZone") or "UTC", now)
        for one in entries
    ]


def _schedule(service: Service, name: str, expression: str, zone: str, now: datetime) -> RunSchedule:
    try:
        coming = [] if service.suspension else cron.next_runs(expression, zone, now, 1)
        return RunSchedule(name, expression, zone, cron.in_words(expression), next(iter(coming), None))
    except CronSimError, ValueError, OSError, ZoneInfoNotFoundError:  # Kubernetes knows more forms, such as @daily
        return RunSchedule(name, expression, zone, expression)
