"""Advances rollouts periodically: tracks upgrades, stops or continues, and begins the allowed automatic upgrades.

All state is read from the database and written in one transaction per rollout, under a lock that a second worker skips.
So a lost worker leaves nothing half done, and nothing is counted twice.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from uuid import UUID

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.clusters import practice
from anywhere.operations import changes
from anywhere.operations.models import State
from catalog.models import VersionState
from services.core.models import Service, ServiceState, Verdict
from services.core.selectors.provider_counts import is_real_or_own
from services.rollouts import selectors
from services.rollouts.actions import policy_updates, steering, upgrades
from services.rollouts.models import UNDER_WAY, WAITING, Offer, OfferState, Rollout, RolloutState, StopReason
from services.rollouts.operations import automatic_upgrades
from services.rollouts.rules import progress, shares
from services.rollouts.rules.outcomes import STOPPED, UpgradeObservation, UpgradeOutcome, assess
from services.rollouts.rules.progress import NextStep

SIMULATED_AT_ONCE = 3
LARGE = tuple(
    f"service__{name}"
    for name in ("values", "secrets_blob", "rendered_secrets_blob", "objects_seen", "binding", "data_kept")
)


def unfinished() -> list[UUID]:
    """Return the rollouts that offer their version, and those with upgrades that are still watched."""
    rows = Rollout.objects.filter(Q(state=RolloutState.RUNNING) | Q(offers__state__in=UNDER_WAY))
    return list(rows.order_by("pk").distinct().values_list("pk", flat=True))


def catching_up() -> list[UUID]:
    """Return the rollouts that are done, and have skipped services."""
    return list(Rollout.objects.filter(is_catching_up=True).order_by("pk").values_list("pk", flat=True))


@transaction.atomic
def advance(id: UUID, now: datetime) -> None:
    """Bring a rollout up to date, unless another worker is doing it."""
    rollout = selectors.rollouts().select_for_update(of=("self",), skip_locked=True).filter(pk=id).first()
    if rollout is None:
        return
    started, before = timezone.now(), (rollout.stage, selectors.tally(rollout))
    _advance(rollout, now)
    if (rollout.stage, selectors.tally(rollout)) != before:
        steering.announce(rollout)
    if changed := list(rollout.offers.filter(changed_at__gte=started).values_list("service__organization", "service")):
        changes.announce("service", changed)


def _advance(rollout: Rollout, now: datetime) -> None:
    _follow(rollout, now)
    if rollout.is_catching_up:
        _catch_up(rollout, now)
    if rollout.state != RolloutState.RUNNING:
        return
    if rollout.version.state != VersionState.LISTED:
        steering.end(rollout, StopReason.WITHDRAWN)
        return
    if selectors.tally(rollout).states["failed"] >= rollout.max_failures:
        steering.end(rollout, StopReason.FAILURES)
        return
    _reach_stage(rollout)
    awaited = _begin_upgrades(rollout, now)
    _take_step(rollout, awaited, now)


def _follow(rollout: Rollout, now: datetime) -> None:
    """Record the outcomes of the upgrades, including upgrades that people began themselves."""
    waiting = Q(state__in=WAITING)
    upgraded = Q(service__version=rollout.version_id)
    newer = Q(service__version__position__gt=rollout.version.position)
    rollout.offers.filter(waiting & (newer | ~Q(service__state=ServiceState.PRESENT))).update(state=OfferState.LEFT)
    offered = rollout.offers.filter(waiting).exclude(upgraded)
    offered.filter(was_healthy=False, service__verdict=Verdict.HEALTHY).update(was_healthy=True)
    offered.filter(was_healthy=True).exclude(service__verdict=Verdict.HEALTHY).update(was_healthy=False)
    rows = rollout.offers.filter(Q(state__in=UNDER_WAY) | waiting & upgraded)
    for offer in rows.select_related("operation__requested_by", "service__operation", "service__cluster").defer(
        "operation__input_blob", "service__operation__input_blob", *LARGE
    ):
        _follow_one(offer, rollout, now)


def _follow_one(offer: Offer, rollout: Rollout, now: datetime) -> None:
    before = offer.state
    seen = _seen(offer, rollout)
    outcome, cause = assess(seen, now, timedelta(seconds=rollout.watch_seconds))
    is_excused = seen.is_repair and not rollout.broken_first  # nobody has claimed that the version repairs it
    if outcome == UpgradeOutcome.FAILED and (is_excused or practice.is_set_to_fail(offer.service.cluster)):
        outcome, cause = UpgradeOutcome.LEFT, ""
    offer.state, offer.cause = OfferState(outcome.value), cause[:60]
    if offer.is_automatic and (outcome == UpgradeOutcome.FAILED or seen.operation == State.FAILED):
        upgrades.roll_back(offer, rollout)
    if offer.state != before:
        offer.save()
        Service.objects.filter(pk=offer.service_id, staged=rollout.version_id).update(staged=None)


def _seen(offer: Offer, rollout: Rollout) -> UpgradeObservation:
    """Return the observed state of the service. If the upgrade was stopped, track the service's newer operation."""
    service = offer.service
    has_version = service.state == ServiceState.PRESENT and service.version_id == rollout.version_id
    if has_version and (offer.operation is None or offer.operation.state in STOPPED):
        offer.operation, offer.is_automatic = service.operation, False
    operation = offer.operation
    return UpgradeObservation(
        has_version=has_version,
        operation=operation.state if operation else "succeeded",
        finished_at=operation.finished_at if operation else service.health_since,
        error=(operation.error or {}).get("code", "") if operation else "",
        was_healthy=offer.was_healthy,
        verdict=service.verdict,
        since=service.health_since,
        cause=service.health_code,
        is_touched=selectors.is_touched(service, operation),
        is_repair=offer.is_automatic and not offer.was_healthy,
    )


def _reach_stage(rollout: Rollout) -> None:
    """Offer the version to the services of the current stage that have no offer yet.

    Services in the state `left` say nothing about the version, so other services replace them. With `broken_first`,
    the broken services join whichever stage it is.
    """
    states = dict(rollout.offers.values_list("service_id", "state"))
    left = {pk for pk, state in states.items() if state == OfferState.LEFT}
    audience = selectors.audience(rollout.version).filter(is_real_or_own())
    health = list(audience.values_list("pk", "verdict", "health_code"))
    older = {pk: verdict for pk, verdict, _ in health}
    reached = set(shares.chosen(rollout.pk, (states.keys() | older.keys()) - left, rollout.percent))
    if rollout.broken_first:
        reached |= {pk for pk, verdict, code in health if automatic_upgrades.is_repairable(verdict, code)}
    new = reached - states.keys()
    Offer.objects.bulk_create(
        Offer(rollout=rollout, service_id=pk, was_healthy=older[pk] == Verdict.HEALTHY) for pk in new
    )
    Service.objects.filter(pk__in=new).update(staged=rollout.version_id)
    if new:
        policy_updates.wake(pk__in=new)


def _begin_upgrades(rollout: Rollout, now: datetime) -> int:
    """Begin as many automatic upgrades as the failure limit allows, and return how many the stage still waits for.

    While all slots are taken the stage waits anyway, so nothing is read.
    """
    slots = progress.free_slots(rollout.max_failures, selectors.tally(rollout).counts())
    return automatic_upgrades.begin(rollout, is_real_or_own("service__"), slots, now) if slots else 0


def _catch_up(rollout: Rollout, now: datetime) -> None:
    """Upgrade the services that a finished rollout has skipped. Simulated ones take no slot from the others."""
    under_way = rollout.offers.filter(state__in=UNDER_WAY)
    is_repeated = Rollout.objects.filter(version=rollout.version_id, created_at__gt=rollout.created_at).exists()
    is_needed = under_way.exists() or selectors.waiting_offers(rollout).exists()
    if selectors.tally(rollout).states["failed"] >= rollout.max_failures:
        steering.end_catching_up(rollout, StopReason.FAILURES)
    elif is_repeated or not is_needed or rollout.version.state != VersionState.LISTED:
        steering.end_catching_up(rollout)
    else:
        _begin_upgrades(rollout, now)
        is_simulated = ~is_real_or_own("service__")
        slots = SIMULATED_AT_ONCE - under_way.filter(is_simulated, state=OfferState.UPGRADING).count()
        automatic_upgrades.begin(rollout, is_simulated, slots, now)


def _take_step(rollout: Rollout, awaited: int, now: datetime) -> None:
    counts = selectors.tally(rollout).counts(awaited)
    is_watched = not counts.offered or now - rollout.stage_since >= timedelta(seconds=rollout.watch_seconds)
    step = progress.next_step(counts, rollout.max_failures, is_last=rollout.is_last_stage, is_watched=is_watched)
    if step == NextStep.NEXT_STAGE:
        rollout.stage, rollout.stage_since = rollout.stage + 1, now
        rollout.save(update_fields=["stage", "stage_since"])
    elif step == NextStep.FINISH:
        steering.finish(rollout)
