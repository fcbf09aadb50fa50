"""The kinds of policy. A feature subclasses `PolicyKind`, marks it with `@register` and imports it in its `apps.py`.

A kind only decides. The sweep does the rest for all kinds: it waits while the service has an operation, its cluster is
unreachable or automation is paused, requests the operation, records the action, and stops after repeated failures.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any, ClassVar, Literal

from anywhere.accounts.access import To
from anywhere.clusters.gateways import Gateways
from anywhere.lib.api.serializers import In
from anywhere.operations.models import Operation
from services.core.models import Service
from services.policies.models import Policy

YIELDING = "A person's choice stands for an hour."  # the note of a policy that a person can let continue early
Spec = Mapping[str, Any]
Request = Callable[[Service], Operation]


@dataclass(frozen=True)
class Situation:
    """The circumstances of one decision. `connect` and `cache` are shared by the due policies of the cluster."""

    policy: Policy
    now: datetime
    connect: Callable[[], Gateways]
    cache: dict[str, Any] = field(default_factory=dict)
    is_paused: bool = False

    @property
    def service(self) -> Service:
        """Return the policy's service."""
        return self.policy.service

    def is_idle_for(self, period: timedelta) -> bool:
        """Return whether the service had no operation in the last period, which spares reading its history."""
        ended = self.policy.service_idle_since  # type: ignore[attr-defined]
        return self.service.operation_id is None or (ended is not None and ended + period <= self.now)

    def next_tick(self, seconds: int) -> datetime:
        """Return the next tick of the cluster's own rhythm: policies that are due together share their reads."""
        now, offset = int(self.now.timestamp()), self.service.cluster_id.int
        return datetime.fromtimestamp(now + seconds - (now + offset) % seconds, UTC)


@dataclass(frozen=True)
class Decision:
    """What a policy does now. It is evaluated again at `next_at`, and after each operation on its service.

    `note` is its present status. `request` is called with the locked service, unless that has changed since the
    evaluation began; an AppError from it counts as a failure. A `reason` is recorded as an action: the one that is
    requested, else one with the `outcome`. `memory` replaces the policy's; with a request only when the operation has
    succeeded or a person has cancelled it, so that the kind decides again after any other end.
    """

    next_at: datetime
    note: str = ""
    reason: str = ""
    request: Request | None = None
    outcome: Literal["skipped", "suggested"] = "skipped"
    memory: Mapping[str, Any] | None = None


class PolicyKind(ABC):
    """A kind of policy. `spec` is the shape of what a person sets.

    One that `acts_in_cluster` has objects there that work without the portal. It implements `withdraw`, and also
    decides while automation is paused, when it may only take them out of a person's way.
    """

    name: ClassVar[str]
    title: ClassVar[str]
    needs: ClassVar[To] = "operate"  # to add, change or continue a policy
    spec: ClassVar[type[In]]
    acts_in_cluster: ClassVar[bool] = False
    stops_after_failures: ClassVar[bool] = True

    @abstractmethod
    def describe(self, service: Service, spec: Spec) -> str:
        """Return what the policy does, in one line."""

    @abstractmethod
    def decide(self, situation: Situation) -> Decision:
        """Return what to do now; it runs outside of a transaction and writes nothing. A GatewayError means "later"."""

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec to store; raise InvalidPolicy when it does not suit the service."""
        return spec

    def check_removal(self) -> None:
        """Raise PolicyConflict when people cannot remove a policy of this kind."""
        return

    def key(self, spec: Spec) -> str:
        """Return what tells the service's policies of this kind apart; by default it has only one."""
        return ""

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return what a form for this kind can offer; None when the kind does not apply to the service."""
        return {}

    def next_runs(self, service: Service, spec: Spec, now: datetime) -> list[datetime]:
        """Return the next times at which it acts, if they are known."""
        return []

    def completed_at(self, policy: Policy) -> datetime | None:
        """Return when its regular work was last done in full, if it has any."""
        return None

    def withdraw(self, situation: Situation) -> Decision | None:
        """Return how to take a removed policy out of the cluster; None when nothing of it is there."""
        return None


_kinds: dict[str, PolicyKind] = {}


def register[KindClass: type[PolicyKind]](kind: KindClass) -> KindClass:
    """Register the decorated kind."""
    _kinds[kind.name] = kind()
    return kind


def kinds() -> Mapping[str, PolicyKind]:
    """Return the registered kinds by name."""
    return _kinds
