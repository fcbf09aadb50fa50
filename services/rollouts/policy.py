"""Updates as a kind of policy."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from uuid import UUID

from django.dispatch import receiver

from catalog.signals import versions_changed
from services.core.models import Service
from services.policies.errors import already_there
from services.policies.registry import Decision, PolicyKind, Situation, Spec, register
from services.rollouts.actions import policy_updates, update_steps
from services.rollouts.api.serializers import UpdatePolicyIn
from services.rollouts.models import POLICY_KIND, UpdateChoice
from services.rollouts.rules import levels, windows


@register
class Updates(PolicyKind):
    """Installs the newest patch or minor version of the package and of its server."""

    name, title, spec = POLICY_KIND, "Updates", UpdatePolicyIn
    needs = "change"  # a new version is new code beside the credentials

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Install patch updates on sat, sun 02:00-05:00 (Europe/Berlin)"."""
        which, hours = "patch" if spec["level"] == levels.PATCH else "minor and patch", spec["window"]
        when = hours and f"on {', '.join(hours['days'])} {hours['from']}-{hours['to']} ({hours['time_zone']})"
        return f"Install {which} updates {when or 'at any time'}"

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec; raise PolicyConflict while the service has the other form of the setting."""
        if UpdateChoice.objects.filter(service=service).exists():
            raise already_there("Install the versions that the provider rolls out")
        return spec

    def next_runs(self, service: Service, spec: Spec, now: datetime) -> list[datetime]:
        """Return when the window opens next, unless it is open."""
        return [] if windows.is_open(spec["window"], now) else [windows.next_opening(spec["window"], now)]

    def decide(self, situation: Situation) -> Decision:
        """Return the next step towards the newest version."""
        return update_steps.next_step(situation.policy, situation.now)


@receiver(versions_changed)
def wake_policies(provider: UUID, **_: Any) -> None:
    """Have the update policies look at the provider's versions again."""
    policy_updates.wake(package__provider=provider)
