"""Decides the next step of an update policy: fetch the chart, wait, back up, or update."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from django.db.models import Q

from anywhere.operations.models import Operation, State
from catalog.models import Repository
from catalog.repositories.actions import request_fetch
from services.core.actions.service_requests import request_procedure
from services.core.models import Service, Verdict
from services.policies.kinds.components import HOLD, SUSPENDED, UNAPPLIED
from services.policies.models import Policy
from services.policies.registry import YIELDING, Decision
from services.policies.selectors import operations, requests_of_people
from services.rollouts import selectors
from services.rollouts.actions.policy_updates import request_update
from services.rollouts.models import UNDER_WAY
from services.rollouts.rules import outcomes, windows
from services.rollouts.targets import Target, limiting_grant, next_target

IDLE = timedelta(hours=2)  # a new version wakes the policy earlier
SOON = timedelta(minutes=1)
RETRY = timedelta(hours=6)  # after a failure that says nothing about the version
BACKUP_AGE = timedelta(days=1)
UP_TO_DATE = "There is no update to install."
WATCHING = "Watching the last update."
UNHEALTHY = "Waiting until the service is healthy."
NO_BACKUP = "No backup is taken: its backups are off."


def next_step(policy: Policy, now: datetime) -> Decision:
    """Return what the policy does now.

    A version in a staged rollout is only named in the memory, as `wanted`, and as `cleared` once nothing else is in
    its way: the rollout begins the update in its turn.
    """
    decision = _next_step(policy, policy.service, now)
    return replace(decision, next_at=min(decision.next_at, now + IDLE), memory=decision.memory or {})


def _next_step(policy: Policy, service: Service, now: datetime) -> Decision:
    if service.updates.filter(state__in=UNDER_WAY).exists():
        return Decision(now + IDLE, WATCHING)
    target, left_out = next_target(service, policy.spec["level"])
    if target is None:
        return Decision(now + IDLE, left_out or UP_TO_DATE)
    if target.needs_fetch:
        return _fetch(policy, target, now)
    decision = _step_towards(policy, service, target, now)
    wanted = {"wanted": str(target.row.pk)} if target.row and target.row.is_staged else {}
    return replace(decision, memory={**wanted, **(decision.memory or {})})


def _step_towards(policy: Policy, service: Service, target: Target, now: datetime) -> Decision:
    if waiting := _wait_for_service(policy, target, now) or _wait_for_window(policy, target, now):
        return waiting
    reason = reason_for(service, target)
    if selectors.backup_procedure(service) and not _has_fresh_backup(service, now):
        request = partial(request_procedure, user=None, name="backup")
        return Decision(now + SOON, f"Backing up before the update to {target}.", reason, request)
    if target.row and target.row.is_staged:
        note = f"The {target} waits for its turn in the provider's rollout."
        return Decision(now + IDLE, note, memory={"cleared": str(target.row.pk)})
    return Decision(now + SOON, f"Updating to {target}.", reason, partial(request_update, policy=policy, target=target))


def reason_for(service: Service, target: Target) -> str:
    """Return the reason that the history shows for an update."""
    return f"The {target} is available." + ("" if selectors.backup_summary(service) else f" {NO_BACKUP}")


def _fetch(policy: Policy, target: Target, now: datetime) -> Decision:
    """Return the request for the chart. After a failure it waits until a refresh has found the repository working."""
    package = policy.service.package
    last = policy.actions.filter(operation__kind="fetch", at__gte=policy.saved_at).order_by("-at")
    at, state = last.values_list("at", "operation__state").first() or (None, State.SUCCEEDED)
    working = Repository.objects.filter(provider=package.provider_id, failures=0)
    if at and state != State.SUCCEEDED:
        working = working.filter(refreshed_at__gt=at + HOLD)
    if not working.exists():
        return Decision(now + HOLD, f"The {target} is fetched later, when its repository works.")
    return Decision(
        now + SOON,
        f"Fetching the {target}.",
        "Its repository lists it.",
        lambda service: request_fetch(service.organization, None, package, target.version),
    )


def _wait_for_service(policy: Policy, target: Target, now: datetime) -> Decision | None:
    service = policy.service
    if service.suspension:
        return Decision(now + IDLE, SUSPENDED)
    if service.applied_generation < service.generation:
        return Decision(now + IDLE, UNAPPLIED)
    if (chosen := _chosen_at(policy, target)) and now < chosen + HOLD:
        return Decision(chosen + HOLD, YIELDING)
    attempts = service.updates.filter(path=target.path, version=target.version, ended_at__gt=policy.saved_at)
    if (ended := attempts.order_by("-ended_at").values_list("ended_at", flat=True).first()) and now < ended + RETRY:
        return Decision(ended + RETRY, f"The {target} is retried later.")
    return None if service.verdict == Verdict.HEALTHY else Decision(now + SOON, UNHEALTHY)


def _chosen_at(policy: Policy, target: Target) -> datetime | None:
    """Return when a person last chose a version or stopped an operation of the policy, since it was saved."""
    edit = {"path": target.path} if target.path else {"what": "version"}
    edits = requests_of_people(policy.service).filter(changes__contains=[edit]).values_list("created_at", flat=True)
    stopped = operations(policy.service).filter(policy=policy.pk, state__in=outcomes.STOPPED)
    times = (edits.first(), stopped.values_list("finished_at", flat=True).first())
    return max((at for at in times if at and at > policy.saved_at), default=None)


def _wait_for_window(policy: Policy, target: Target, now: datetime) -> Decision | None:
    recent = policy.service.updates.filter(operation__state=State.SUCCEEDED).order_by("-created_at")[:3]
    spans = recent.values_list("operation__created_at", "operation__finished_at")
    longest = max((end - start for start, end in spans if end), default=timedelta())
    grant = limiting_grant(policy.service, target)
    window = grant.window if grant and grant.window else policy.spec["window"]
    if windows.has_room(window, now, longest):
        return None
    return Decision(windows.next_opening(window, now), f"The {target} is installed in the next window.")


def _has_fresh_backup(service: Service, now: datetime) -> bool:
    """Return whether the backup procedure has succeeded within a day, and since the last update began."""
    backups = Q(kind="procedure", result__procedure="backup", state=State.SUCCEEDED, finished_at__gt=now - BACKUP_AGE)
    updates = Q(pk__in=service.updates.values("operation"))
    newest: Operation | None = operations(service).filter(backups | updates).only("kind").first()
    return newest is not None and newest.kind == "procedure"
