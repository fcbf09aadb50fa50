"""The policy that rotates the passwords of bound services on a schedule."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import In
from services.core.models import Service
from services.logins import actions, selectors
from services.policies import errors
from services.policies.registry import Decision, PolicyKind, Situation, Spec, register

RECHECK = timedelta(hours=1)


class RotationIn(In):
    """The spec of a rotation."""

    days = serializers.IntegerField(min_value=1, max_value=365)


@register
class Rotation(PolicyKind):
    """`memory["done"]` is the time of its last rotation."""

    name, title, spec, needs = "rotation", "Password rotation", RotationIn, "change"

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Rotate the passwords of bound services every 30 days"."""
        return "Rotate the passwords of bound services every " + (f"{spec['days']} days" if spec["days"] > 1 else "day")

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec, unless the service has no users."""
        if not selectors.declared(service):
            raise errors.invalid("days", selectors.why_not(service))
        return spec

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return {} for a service with users."""
        return {} if selectors.declared(service) else None

    def decide(self, situation: Situation) -> Decision:
        """Return a rotation once the days have passed since the last one, or since the policy was created."""
        policy, now, period = situation.policy, situation.now, timedelta(days=situation.policy.spec["days"])
        last = datetime.fromisoformat(policy.memory["done"]) if "done" in policy.memory else policy.created_at
        if now < last + period:
            return Decision(last + period, f"The next rotation is on {last + period:%Y-%m-%d}.")
        if reason := selectors.why_not(situation.service):
            return Decision(now + RECHECK, reason)
        if not actions.unattended_users(situation.service):
            return Decision(now + RECHECK, "No service is bound to it.")
        request, memory = actions.request_scheduled_rotation, {"done": now.isoformat()}
        return Decision(now + period, reason="The rotation is due.", request=request, memory=memory)
