"""Chooses which of the services that a rollout has reached the portal upgrades now.

A service's own update setting comes first; without one, a managed service is upgraded under its grant. A policy never
updates a broken service, so there the grant applies too. A grant's window and size limits always apply.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal
from uuid import UUID

from django.db.models import Exists, OuterRef, Q, QuerySet

from anywhere.kubernetes.health.verdicts import UNHEALTHY
from services.core.models import Suspension, Verdict
from services.core.rules.providers.causes import is_on_customer_side
from services.core.selectors import grants
from services.policies.selectors import pauses
from services.rollouts import selectors
from services.rollouts.actions import upgrades
from services.rollouts.models import Offer, OfferState, Rollout, RolloutState, UpdateChoice
from services.rollouts.rules import windows

RETRY_REFUSED = timedelta(hours=1)
MAX_NOT_BEGUN = 100  # attempts in one turn; each keeps its service locked until the turn ends


@dataclass(frozen=True)
class UpgradeCandidate:
    """An offer that the portal may take automatically, and what allows that."""

    offer: UUID
    allowed_by: Literal["choice", "policy", "grant"]
    is_in_window: bool
    is_broken: bool
    was_refused: bool


def is_repairable(verdict: str, health_code: str) -> bool:
    """Return whether a service is broken in a way that another version might repair."""
    return verdict in UNHEALTHY and not is_on_customer_side(health_code)


def begin(rollout: Rollout, among: Q, slots: int, now: datetime) -> int:
    """Begin up to `slots` upgrades among some offers, and return how many more the stage waits for.

    A closed window delays only the last stage. A service that is suspended, paused or out of reach delays none.
    """
    offers = (
        selectors.waiting_offers(rollout)
        .filter(among, Q(state=OfferState.OFFERED) | Q(changed_at__lte=now - RETRY_REFUSED))
        .filter(~Exists(pauses(OuterRef("service__organization"), OuterRef("service__cluster"))))
        .filter(service__suspension=Suspension.NONE)
        .exclude(service__cluster__reachable=False)
        .exclude(service__operation__kind="uninstall")
    )
    awaited, attempts = _count_deciding_policies(rollout, offers, now), slots + MAX_NOT_BEGUN
    candidates = list(_candidates(rollout, offers, now))
    candidates.sort(key=lambda candidate: (candidate.was_refused, candidate.is_broken != rollout.broken_first))
    for candidate in candidates:
        if candidate.is_in_window and slots > 0 and attempts > 0:
            state = _begin_upgrade(candidate, rollout, now)
            attempts -= 1
            slots -= state == OfferState.UPGRADING
            awaited += state == OfferState.OFFERED
        elif not candidate.was_refused:
            awaited += candidate.is_in_window or rollout.is_last_stage
    return awaited


def _count_deciding_policies(rollout: Rollout, offers: QuerySet[Offer], now: datetime) -> int:
    """Return how many policies still decide or back up; in the last stage also those that wait for their window."""
    is_coming = Q(next_at__lte=now) | Q(pending__isnull=False)
    if rollout.is_last_stage:
        is_coming |= Q(memory__wanted=str(rollout.version_id))
    coming = selectors.update_policies().filter(is_coming, stopped_at=None).values("service")
    healthy = offers.filter(state=OfferState.OFFERED, service__verdict=Verdict.HEALTHY)
    return healthy.filter(service__in=coming).exclude(service__in=_cleared_services(rollout)).count()


def _cleared_services(rollout: Rollout) -> set[UUID]:
    policies = selectors.update_policies().filter(stopped_at=None, memory__cleared=str(rollout.version_id))
    return set(policies.values_list("service", flat=True))


def _candidates(rollout: Rollout, offers: QuerySet[Offer], now: datetime) -> Iterator[UpgradeCandidate]:
    of_package = Q(service__package=rollout.package_id)
    choices = dict(UpdateChoice.objects.filter(of_package).values_list("service", "window"))
    policies = dict(selectors.update_policies().filter(of_package).values_list("service", "spec__window"))
    granted = dict(grants.active().filter(of_package).values_list("service", "window"))
    cleared = _cleared_services(rollout)
    rows = offers.values_list("pk", "state", "service", "service__verdict", "service__health_code")
    for offer, state, service, verdict, health_code in rows:
        is_broken, was_refused = verdict != Verdict.HEALTHY, state == OfferState.REFUSED
        if is_broken and not _upgrades_broken(rollout, verdict, health_code):
            continue
        if service in choices:
            is_in_window = windows.is_open(granted.get(service) or choices[service], now)
            yield UpgradeCandidate(offer, "choice", is_in_window, is_broken, was_refused)
        elif service in cleared and not is_broken:
            yield UpgradeCandidate(offer, "policy", True, is_broken, was_refused)
        elif service in granted and (is_broken or service not in policies):
            is_in_window = windows.is_open(granted[service] or policies.get(service), now)
            yield UpgradeCandidate(offer, "grant", is_in_window, is_broken, was_refused)


def _upgrades_broken(rollout: Rollout, verdict: str, health_code: str) -> bool:
    """Return whether a broken service is upgraded. A degraded one could lose its quorum, so the provider must ask."""
    is_due = rollout.broken_first or (rollout.state == RolloutState.DONE and verdict == Verdict.FAILED)
    return is_due and is_repairable(verdict, health_code)


def _begin_upgrade(candidate: UpgradeCandidate, rollout: Rollout, now: datetime) -> str:
    offer = Offer.objects.get(pk=candidate.offer)
    if candidate.allowed_by == "choice":
        upgrades.begin(offer, rollout)
    elif candidate.allowed_by == "policy":
        upgrades.begin_for_policy(offer, rollout, now)
    else:
        upgrades.begin_for_provider(offer, rollout, now)
    return offer.state
