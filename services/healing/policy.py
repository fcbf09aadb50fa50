"""The policy that every service has: it runs the playbooks daily, and while the service is unhealthy."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Q
from rest_framework import serializers

from anywhere.kubernetes.health.verdicts import UNHEALTHY
from anywhere.lib import redact
from anywhere.lib.api.serializers import In
from anywhere.operations.models import State
from services.core.models import Service, ServiceState
from services.healing import actions, selectors
from services.healing.operations.examine import Examination, examine
from services.healing.rules.playbooks import ACT, OFF, PLAYBOOKS, SUGGEST, Sign
from services.policies.kinds.components import SUSPENDED, UNAPPLIED
from services.policies.models import Policy
from services.policies.registry import Decision, PolicyKind, Request, Situation, Spec, register

DAY = timedelta(days=1)
GRACE = timedelta(minutes=1)  # for a person who deletes an object in order to create it again
WHILE_SICK = timedelta(minutes=15)  # the longest wait
BATCH = 1000
DEFAULTS = {name: playbook.default for name, playbook in PLAYBOOKS.items()}
CAME_BACK = "It recurred after its repair, so it is not repaired again."
HealingIn = type(
    "HealingIn",
    (In,),
    {name: serializers.ChoiceField(choices=one.modes, default=one.default) for name, one in PLAYBOOKS.items()},
)


@register
class Healing(PolicyKind):
    """Its memory has `checked_at`, the keys of the signs that were `told`, and when each key was `repaired`."""

    name, title, spec = selectors.KIND, "Healing", HealingIn

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Repair deleted objects; report changes by hand"."""
        parts = [
            f"{verb} {', '.join(titles)}"
            for mode, verb in ((ACT, "repair"), (SUGGEST, "report"))
            if (titles := [one.title.lower() for name, one in PLAYBOOKS.items() if spec.get(name) == mode])
        ]
        return "; ".join(parts).capitalize() or "Neither repair nor report anything"

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return the playbooks with their modes."""
        rows = PLAYBOOKS.items()
        return {"playbooks": [{"name": k, "title": v.title, "modes": v.modes, "default": v.default} for k, v in rows]}

    def decide(self, situation: Situation) -> Decision:
        """Return the first repair that is due, else what is new to tell."""
        policy, service, now = situation.policy, situation.service, situation.now
        later = _next_check(service.pk, now)
        if is_sick := service.verdict in UNHEALTHY:
            since = service.health_since or now
            if now < since + GRACE:
                return Decision(since + GRACE, policy.note)
            later = now + min((now - since) / 2, WHILE_SICK)
        if service.suspension or set(policy.spec.values()) == {OFF}:
            return Decision(later, SUSPENDED if service.suspension else "")
        checked = datetime.fromisoformat(policy.memory.get("checked_at", "1970-01-01T00:00Z"))
        if not (is_sick or policy.memory.get("told") or checked < max(policy.saved_at, later - DAY)):
            return Decision(later)
        return _decide(situation, examine(situation.connect(), service, now), later)


def _next_check(service: UUID, now: datetime) -> datetime:
    """Return the next time of the service's own hour, which spreads the requests to a cluster over the day."""
    seconds, day = int(now.timestamp()), int(DAY.total_seconds())
    return datetime.fromtimestamp(seconds + day - (seconds + service.int) % day, UTC)


def _signs(found: Examination) -> Iterator[Sign]:
    yield from found.signs
    for one in found.differences:
        if found.states[one.id] == "open":
            playbook = "deleted_objects" if one.what == "deleted" else "changed_fields"
            text = f"{one.text} {one.warning}".strip()
            yield Sign(playbook, one.id, text, difference=one.id if one.is_safe_to_revert else "")


def _decide(situation: Situation, found: Examination, later: datetime) -> Decision:
    policy, service, now = situation.policy, situation.service, situation.now
    signs = [one for one in _signs(found) if policy.spec.get(one.playbook, OFF) != OFF]
    repaired = {key: at for key, at in policy.memory.get("repaired", {}).items() if at > (now - DAY).isoformat()}
    memory = {"checked_at": now.isoformat(), "told": [one.key for one in signs], "repaired": repaired}
    wanted = [one for one in signs if policy.spec[one.playbook] == ACT and one.repair and not one.needs_person]
    due = [one for one in wanted if one.key not in repaired]
    due = [one for one in due if one.playbook == due[0].playbook]
    obstacle = _obstacle(service, due, now) if wanted else ""
    if due and not obstacle:
        memory["repaired"] = repaired | {one.key: now.isoformat() for one in due}
        memory["told"] = [one.key for one in due]
        return Decision(later, "", _text(service, due), _request(found, due), memory=memory)
    memory["told"] = [f"{one.key}{'!' if obstacle else ''}" for one in signs]
    note = f"{obstacle} {_text(service, signs)}".strip()
    is_new = bool({*memory["told"]} - {*policy.memory.get("told", ())})
    next_at = min(later, now + WHILE_SICK) if due else later
    return Decision(
        next_at, note, note if is_new else "", outcome="skipped" if obstacle else "suggested", memory=memory
    )


def _obstacle(service: Service, due: list[Sign], now: datetime) -> str:
    if not due:
        return CAME_BACK
    if service.applied_generation < service.generation and not due[0].revision:
        return UNAPPLIED  # a repair would take the place of that failure as the service's last operation
    last = service.operation
    if due[0].playbook == "failed_pods" and last and last.state == State.FAILED and last.kind != "heal":
        return "The last operation has failed."
    return selectors.why_not_act(service, now)


def _text(service: Service, signs: list[Sign]) -> str:
    more = f" And {len(signs) - 2} more." if signs[2:] else ""
    return redact.text(" ".join(one.text for one in signs[:2]) + more, service.secret_texts) if signs else ""


def _request(found: Examination, signs: list[Sign]) -> Request:
    if not signs[0].difference:
        return partial(actions.request_repair, user=None, signs=signs)
    ids = {one.difference for one in signs}
    return partial(actions.request_revert, user=None, differences=[one for one in found.differences if one.id in ids])


def add_and_wake(now: datetime) -> None:
    """Create the policy for services that lack it, and make it due where a service has become unhealthy."""
    own = Policy.objects.filter(kind=selectors.KIND)
    lacking = Service.objects.filter(~Exists(own.filter(service=OuterRef("pk"))), state=ServiceState.PRESENT)
    facts = {"kind": selectors.KIND, "spec": DEFAULTS, "saved_at": now, "memory": {"checked_at": now.isoformat()}}
    rows = [
        Policy(service_id=service, seen_operation=operation, next_at=_next_check(service, now), **facts)
        for service, operation in lacking.values_list("pk", "operation")[:BATCH]
    ]
    Policy.objects.bulk_create(rows, ignore_conflicts=True)
    is_new = Q(service__health_since__gt=now - GRACE, next_at__gt=F("service__health_since") + GRACE)
    late = own.filter(is_new | Q(next_at__gt=now + WHILE_SICK), service__verdict__in=UNHEALTHY)
    late.update(next_at=now)
