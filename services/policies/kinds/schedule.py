"""Schedules: scale, suspend or resume a service at set times."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from django.utils import timezone
from rest_framework import serializers

from anywhere.lib.api.clock_fields import TimeZoneField
from anywhere.lib.api.serializers import In
from services.core.actions.service_requests import request_resume, request_suspend
from services.core.models import Service, Suspension
from services.policies import errors, selectors
from services.policies.kinds import components
from services.policies.kinds.components import WAIT
from services.policies.models import Policy
from services.policies.registry import YIELDING, Decision, PolicyKind, Situation, Spec, register
from services.policies.rules import cron

MAX_DELAY = timedelta(hours=6)  # a run that is later than this is skipped
LOOK_BACK = timedelta(days=35)  # bounds the search for missed runs
NEVER = timedelta(days=365)


class ScheduleIn(In):
    """The spec of a schedule."""

    action = serializers.ChoiceField(choices=["scale", "suspend", "resume"])
    cron = serializers.CharField(max_length=100)
    time_zone = TimeZoneField(default="UTC")
    component = serializers.CharField(max_length=60, allow_blank=True, default="")
    replicas = serializers.IntegerField(min_value=0, max_value=10_000, allow_null=True, default=None)


@register
class Schedule(PolicyKind):
    """Acts once for the newest run that has come; `memory["done"]` is the last run that was dealt with."""

    name, title, spec = "schedule", "Schedule", ScheduleIn

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Scale servers to 3 at 08:00 on Monday through Friday (Europe/Berlin)"."""
        what = spec["action"].capitalize()
        if spec["action"] == "scale":
            what += f" {components.title_of(service, spec['component'])} to {spec['replicas']}"
        return f"{what} {cron.in_words(spec['cron'])} ({spec['time_zone']})"

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec with the name of the component that it scales; it has none to suspend or resume."""
        if problem := cron.problem(spec["cron"], timezone.now()):
            raise errors.invalid("cron", problem)
        spec = {**spec, "cron": " ".join(spec["cron"].split())}
        if spec["action"] != "scale":
            return {**spec, "component": "", "replicas": None}
        component = components.get_component(service, spec["component"])
        components.check_not_scaled_by(service, component, "load")
        if spec["replicas"] is None:
            raise errors.replicas_missing()
        components.check_replicas(service, component, "replicas", spec["replicas"])
        return {**spec, "component": component["component"]}

    def key(self, spec: Spec) -> str:
        """Return the component and the times: two schedules for both would contradict each other."""
        return f"{spec['component']} {spec['cron']} {spec['time_zone']}"

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return the actions that can be scheduled."""
        return {"actions": [*(["scale"] if components.components(service) else []), "suspend", "resume"]}

    def next_runs(self, service: Service, spec: Spec, now: datetime) -> list[datetime]:
        """Return the next three runs."""
        return cron.next_runs(spec["cron"], spec["time_zone"], now, 3)

    def decide(self, situation: Situation) -> Decision:
        """Return the action of the run that is due, or why it is skipped or waits."""
        policy, now, spec = situation.policy, situation.now, situation.policy.spec
        next_at = next(iter(cron.next_runs(spec["cron"], spec["time_zone"], now, 1)), now + NEVER)
        # Runs from before the policy was saved do not count, except one that was waiting when a person continued it.
        owed = policy.memory.get("owed") if policy.memory.get("spec") == spec else None
        run = _last_run(policy, _time(policy.memory.get("done")), now) or _time(owed)
        if run is None:
            return Decision(next_at)
        local = run.astimezone(ZoneInfo(spec["time_zone"]))
        done = Decision(next_at, reason=f"Scheduled for {local:%a %H:%M} ({spec['time_zone']}).")
        done = replace(done, memory={"done": run.isoformat()})
        if _is_overtaken(policy, run, now):
            return _skipped(done, "A later scheduled action superseded it.")
        if now - run > MAX_DELAY:
            return _skipped(done, "It could not run within 6 hours.")
        decision = {"scale": _scale, "suspend": _suspend, "resume": _resume}[spec["action"]](situation, run, done)
        if decision.memory is None:
            return replace(decision, memory={**policy.memory, "owed": run.isoformat(), "spec": spec})
        return decision


def _time(text: str | None) -> datetime | None:
    return datetime.fromisoformat(text) if text else None


def _last_run(policy: Policy, after: datetime | None, now: datetime) -> datetime | None:
    since = max(policy.saved_at, after or policy.saved_at, now - LOOK_BACK)
    return cron.last_run(policy.spec["cron"], policy.spec["time_zone"], since, now)


def _is_overtaken(policy: Policy, run: datetime, now: datetime) -> bool:
    """Return whether another schedule for the same thing had a later run; after an outage only the last one counts."""
    others = Policy.objects.filter(service=policy.service, kind=policy.kind, spec__component=policy.spec["component"])
    return any(_last_run(other, run, now) for other in others.exclude(pk=policy.pk))


def _skipped(done: Decision, why: str) -> Decision:
    return replace(done, reason=f"{done.reason} {why}")


def _yield_to_person(chosen: datetime | None, run: datetime, now: datetime, done: Decision) -> Decision | None:
    """Return how the run gives way to what a person chose at that time; None when it need not."""
    if chosen and chosen >= run:
        return _skipped(done, "A manual change has overridden it.")
    if chosen and now < (until := chosen + components.HOLD):
        return Decision(until, YIELDING)
    return None


def _by_person(policy: Policy, kind: str) -> datetime | None:
    """Return when a person last requested this kind of operation, if that was after the policy was saved."""
    requests = selectors.requests_of_people(policy.service).filter(kind=kind, created_at__gt=policy.saved_at)
    return requests.values_list("created_at", flat=True).first()


def _suspend(situation: Situation, run: datetime, done: Decision) -> Decision:
    policy = situation.policy
    if policy.service.suspension == Suspension.SUSPENDED and not policy.failures:
        return replace(done, reason="")
    yielded = _yield_to_person(_by_person(policy, "resume"), run, situation.now, done)
    return yielded or replace(done, request=lambda service: request_suspend(service, None))


def _resume(situation: Situation, run: datetime, done: Decision) -> Decision:
    policy = situation.policy
    if not policy.service.suspension:
        return replace(done, reason="")
    suspended = _by_person(policy, "suspend")
    if suspended and not selectors.operations(policy.service).filter(kind="resume", created_at__gt=suspended).exists():
        return _skipped(done, "It was suspended manually, so it stays suspended.")
    return replace(done, request=lambda service: request_resume(service, None))


def _scale(situation: Situation, run: datetime, done: Decision) -> Decision:
    policy, service, now = situation.policy, situation.service, situation.now
    name, replicas = policy.spec["component"], policy.spec["replicas"]
    if component := components.components(service).get(name):  # else the request is refused, and says why
        if yielded := _yield_to_person(components.chosen_at(policy, component), run, now, done):
            return yielded
        if service.suspension:
            return Decision(now + WAIT, components.SUSPENDED)
        if selectors.has_unapplied_edit(service):
            return Decision(now + WAIT, components.UNAPPLIED)
        if components.replicas_of(service, component) == replicas and service.applied_generation >= service.generation:
            return replace(done, reason="")
    return replace(done, request=components.scale(policy, name, replicas))
