"""Upkeep: runs a procedure that its package wants run regularly, and after a pod's long absence.

A run is due until a procedure that began after that time has succeeded, whoever requested it. So a run that was missed,
superseded or cancelled is made up, however late.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from django.db import transaction
from django.db.models import OuterRef, QuerySet
from django.utils import timezone
from rest_framework import serializers

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.objects import condition, name_of, text_at
from anywhere.lib.api.clock_fields import TimeZoneField
from anywhere.lib.api.serializers import In
from anywhere.lib.times import parse_time
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.run import Run
from catalog.rules.upkeep import Procedure, declared, is_needed, tolerated_absence
from services.core.actions.service_requests import UPKEEP_SUBJECT
from services.core.models import Service
from services.core.operations.procedures.pods import CommandTarget
from services.core.selectors.effective_values import merged_values
from services.policies import errors
from services.policies.actions.upkeep import request_upkeep
from services.policies.kinds.components import HOLD, SUSPENDED, UNAPPLIED
from services.policies.models import Policy
from services.policies.registry import YIELDING, Decision, PolicyKind, Situation, Spec, register
from services.policies.rules import absences, cron

DAY = timedelta(days=1)
SETTLE = timedelta(seconds=30)  # the other members notice a pod's return later than Kubernetes does
NOT_NEEDED = "Not needed at the service's present size and values."
POD_AWAY = "Waiting until all pods are ready."


class UpkeepIn(In):
    """The spec of upkeep. Without `cron` it follows the package's schedule."""

    procedure = serializers.CharField(max_length=60)
    enabled = serializers.BooleanField(default=True)
    cron = serializers.CharField(max_length=100, allow_null=True, default=None)
    time_zone = TimeZoneField(default="UTC")


@dataclass(frozen=True, order=True)
class DueRun:
    """When a procedure has to run, and why."""

    at: datetime
    reason: str


@register
class Upkeep(PolicyKind):
    """Its memory is that of `absences`, and `unneeded_at`: when the service last did not need the procedure."""

    name, title, spec = "upkeep", "Scheduled maintenance", UpkeepIn
    stops_after_failures = False  # it becomes overdue instead

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Repair at 03:00 on Sunday (UTC), and after a pod's long downtime"."""
        procedure = declared(service.version.definition).get(spec["procedure"])
        if procedure is None:
            return f"{spec['procedure']} is turned off"
        upkeep = procedure["upkeep"]
        risk = f". {upkeep['risk'].rstrip('.')}" if "risk" in upkeep else ""
        if not spec["enabled"]:
            return f"{procedure['title']} is turned off{risk}"
        also = ", and after a pod's long downtime" if upkeep.get("afterAbsence") else ""
        if spec["cron"] and cron.longest_interval(spec["cron"]) > cron.longest_interval(upkeep["schedule"]):
            also += risk
        return f"{procedure['title']} {cron.in_words(_schedule(procedure, spec))} ({spec['time_zone']}){also}"

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec; raise InvalidPolicy unless the package declares the procedure as upkeep."""
        if spec["procedure"] not in (known := declared(service.version.definition)):
            raise errors.unknown_upkeep(service.name, known)
        if spec["cron"] and (problem := cron.problem(spec["cron"], timezone.now())):
            raise errors.invalid("cron", problem)
        return {**spec, "cron": spec["cron"] and " ".join(spec["cron"].split())}

    def check_removal(self) -> None:
        """Raise PolicyConflict, since the next apply would add it again."""
        raise errors.upkeep_stays()

    def key(self, spec: Spec) -> str:
        """Return the procedure."""
        return str(spec["procedure"])

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return the procedures with their default schedules."""
        procedures = [
            {"name": name, "summary": procedure["summary"], "cron": procedure["upkeep"]["schedule"]}
            for name, procedure in declared(service.version.definition).items()
        ]
        return {"procedures": procedures} if procedures else None

    def next_runs(self, service: Service, spec: Spec, now: datetime) -> list[datetime]:
        """Return the next three scheduled runs."""
        if spec["enabled"] and (procedure := needed_procedure(service, spec)):
            return cron.next_runs(_schedule(procedure, spec), spec["time_zone"], now, 3)
        return []

    def completed_at(self, policy: Policy) -> datetime | None:
        """Return when the procedure last succeeded."""
        return complete_runs(policy.service_id, policy.key).values_list("finished_at", flat=True).first()

    def decide(self, situation: Situation) -> Decision:
        """Return the run that is due, or what it waits for."""
        policy, service, now = situation.policy, situation.service, situation.now
        if (procedure := needed_procedure(service, policy.spec)) is None:
            return Decision(now + DAY, NOT_NEEDED, memory={"unneeded_at": now.isoformat()})
        if not policy.spec["enabled"]:
            return Decision(now + DAY)
        if service.suspension:
            return Decision(now + DAY, SUSPENDED, memory=absences.while_suspended(policy.memory))
        if service.applied_generation < service.generation:  # its pods may run different versions
            return Decision(now + absences.LONGEST_INTERVAL, UNAPPLIED)
        pods = _ready_pods(situation.connect(), service, procedure)
        tolerated = tolerated_absence(procedure, merged_values(service))
        memory = absences.observe(policy.memory, pods, tolerated, now)
        if pods is None:
            return Decision(now + absences.SHORTEST_INTERVAL, POD_AWAY, memory=memory)
        if policy.memory.get("away_since") or pods != policy.memory.get("pods"):
            return Decision(now + SETTLE, memory=memory)
        later = now + (DAY if tolerated is None else absences.interval(tolerated))
        began = complete_runs(service.pk, policy.key).values_list("created_at", flat=True).first()
        due = due_run(policy, procedure, began)
        if now < due.at:
            return Decision(min(later, due.at), memory=memory)
        runs = Operation.objects.filter(subject_type=UPKEEP_SUBJECT, subject_id=service.pk)
        if runs.filter(state=State.CANCELLED, finished_at__gt=max(policy.saved_at, now - HOLD)).exists():
            return Decision(now + absences.SHORTEST_INTERVAL, YIELDING, memory=memory)
        if runs.filter(state__in=ACTIVE).exists():
            return Decision(
                now + absences.SHORTEST_INTERVAL, "Waiting for its other scheduled maintenance.", memory=memory
            )
        request = partial(request_upkeep, procedure=procedure)
        return Decision(later, reason=due.reason, request=request, memory=memory)


def default_spec(procedure: str) -> dict[str, Any]:
    """Return the spec that follows the package."""
    return {"procedure": procedure, "enabled": True, "cron": None, "time_zone": "UTC"}


def needed_procedure(service: Service, spec: Spec) -> Procedure | None:
    """Return the package's procedure; None if the service does not need it with its present version and values."""
    procedure = declared(service.version.definition).get(spec["procedure"])
    return procedure if procedure and is_needed(procedure, merged_values(service)) else None


def complete_runs(service: UUID | OuterRef, procedure: str | OuterRef) -> QuerySet[Operation]:
    """Return the operations in which a service's procedure succeeded, newest first."""
    rows = Operation.objects.filter(subject_type__in=("service", UPKEEP_SUBJECT), subject_id=service, kind="procedure")
    return rows.filter(state=State.SUCCEEDED, result__procedure=procedure).order_by("-created_at")


def due_run(policy: Policy, procedure: Procedure, began: datetime | None) -> DueRun:
    """Return the first run that is not done, given when the last complete one began. It may lie in the past."""
    since = max(filter(None, (policy.created_at, began, parse_time(policy.memory.get("unneeded_at")))))
    zone = policy.spec["time_zone"]
    (at,) = cron.next_runs(_schedule(procedure, policy.spec), zone, since, 1)
    scheduled = DueRun(at, f"Scheduled for {at.astimezone(ZoneInfo(zone)):%a %d %b %H:%M} ({zone}).")
    if (returned := parse_time(policy.memory.get("returned_at"))) and returned > since:
        return min(scheduled, DueRun(returned, "A pod was down, and may have missed writes."))
    return scheduled


def _schedule(procedure: Procedure, spec: Spec) -> str:
    return str(spec["cron"] or procedure["upkeep"]["schedule"])


def _ready_pods(gateways: Gateways, service: Service, procedure: Procedure) -> dict[str, str] | None:
    """Return when each pod of the procedure's components became ready; None unless all are."""
    pods: dict[str, str] = {}
    for component in {step.get("component", "") for step in procedure["steps"]}:
        target = CommandTarget.of(gateways.kubernetes, service, component)
        if len(ready := target.ready()) < (target.replicas() or 1):
            return None
        pods |= {name_of(pod): text_at(condition(pod, "Ready"), "lastTransitionTime") for pod in ready}
    return pods


def follow_package(run: Run, gateways: Gateways, service: Service) -> None:
    """Ensure that a service has this policy for the procedures that its version declares as upkeep."""
    rows, names = Policy.objects.filter(service=service, kind=Upkeep.name), set(declared(service.version.definition))
    if (service.generation == 1 and not names) or set(rows.values_list("key", flat=True)) == names:
        return
    with transaction.atomic():
        Service.objects.select_for_update().only("pk").get(pk=service.pk)  # as a person's edit of a policy does
        for obsolete in rows.exclude(key__in=names):
            if obsolete.spec == default_spec(obsolete.key):  # a person's choice outlasts a rollback
                obsolete.delete()
        for name in names:
            defaults = {"spec": default_spec(name), "saved_at": timezone.now(), "next_at": timezone.now()}
            Policy.objects.get_or_create(service=service, kind=Upkeep.name, key=name, defaults=defaults)
