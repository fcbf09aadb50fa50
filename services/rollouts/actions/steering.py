"""A publisher's actions on a rollout: start, pause, continue, stop, and offer the version to everybody now."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import changes
from anywhere.operations.models import State
from catalog.models import Package, PackageKind, Version, VersionState
from catalog.publishing import releases
from services.core.models import Service
from services.rollouts import errors, selectors
from services.rollouts.actions import policy_updates, upgrades
from services.rollouts.models import ACTIVE, WAITING, Offer, OfferState, Rollout, RolloutState, StopReason

ALL = 100


@transaction.atomic
def start(
    version: Version, user: User, stages: Sequence[int], watch: timedelta, max_failures: int, broken_first: bool = False
) -> Rollout:
    """Start and return a rollout; also list the version if it is not listed yet.

    Raise CannotRollOut, which says why, or RolloutInProgress.
    """
    package = Package.objects.select_for_update(of=("self",)).select_related("provider__organization").get(
        pk=version.package_id
    )  # fmt: skip
    _check(package, version)
    releases.set_staged(version, True)  # before listing it, so that it is never offered to everybody
    if version.state == VersionState.CHECKED:
        releases.describe_version(version, user, {"state": VersionState.LISTED})
    version = Version.objects.select_related("package__latest", "package__provider__organization").get(pk=version.pk)
    if not selectors.is_for_everybody(version) and not version.release_channels.exists():
        raise errors.offered_to_nobody(version.version)
    rollout = Rollout.objects.create(
        package=version.package, version=version, started_by=user, stages=list(stages), stage_since=timezone.now(),
        watch_seconds=round(watch.total_seconds()), max_failures=max_failures, broken_first=broken_first,
    )  # fmt: skip
    _record(rollout, user, "rollout.start", stages=list(stages), max_failures=max_failures, broken_first=broken_first)
    return rollout


def _check(package: Package, version: Version) -> None:
    if package.provider.is_repository:
        raise errors.not_published_here(package.name)
    if package.kind == PackageKind.STACK:
        raise errors.is_stack(package.name)
    if version.state not in (VersionState.CHECKED, VersionState.LISTED):
        raise errors.wrong_state(version.version, version.state)
    active = Rollout.objects.filter(package=package, state__in=ACTIVE).select_related("version").first()
    if active:
        raise errors.in_progress(active.version.version)


def _record(rollout: Rollout, user: User | None, action: str, **detail: object) -> None:
    """Write the audit entry of a change, and announce it."""
    name = f"{rollout.package.name} {rollout.version.version}"
    write_audit(rollout.package.provider.organization, user, action, ("rollout", rollout.pk, name), detail)
    announce(rollout)


def announce(rollout: Rollout) -> None:
    """Put a rollout on the event stream of its provider's organization."""
    changes.announce("rollout", [(rollout.package.provider.organization_id, rollout.pk)])


def _locked(rollout: Rollout, *states: RolloutState) -> Rollout:
    row = selectors.rollouts().select_for_update(of=("self",)).get(pk=rollout.pk)
    if row.state not in states:
        raise errors.has_ended(row.state)
    return row


@transaction.atomic
def pause(rollout: Rollout, user: User) -> Rollout:
    """Pause and return the rollout: its version is offered to nobody until it continues. Running upgrades finish."""
    row = _locked(rollout, RolloutState.RUNNING)
    row.state = RolloutState.PAUSED
    row.save(update_fields=["state"])
    _withdraw_offers(row)
    _record(row, user, "rollout.pause")
    return row


@transaction.atomic
def continue_rollout(rollout: Rollout, user: User) -> Rollout:
    """Continue a paused rollout with the same services, and return it."""
    row = _locked(rollout, RolloutState.PAUSED)
    row.state = RolloutState.RUNNING
    row.save(update_fields=["state"])
    waiting = row.offers.filter(state__in=WAITING).values("service")
    Service.objects.filter(pk__in=waiting).update(staged=row.version)
    policy_updates.wake(staged=row.version)
    _record(row, user, "rollout.continue")
    return row


@transaction.atomic
def offer_to_everybody(rollout: Rollout, user: User) -> Rollout:
    """Move the rollout to its last stage, which covers all services, and return it; failures still stop it."""
    row = _locked(rollout, *ACTIVE)
    if row.state == RolloutState.PAUSED:
        row = continue_rollout(row, user)
    if not row.is_last_stage:
        row.stage, row.stage_since = len(row.stages) - 1, timezone.now()
        row.save(update_fields=["stage", "stage_since"])
    _record(row, user, "rollout.offer_to_everybody")
    return row


@transaction.atomic
def stop(rollout: Rollout, user: User) -> Rollout:
    """Stop and return the rollout: nobody is offered its version any more. If it is done, end its catching up."""
    row = _locked(rollout, *ACTIVE, RolloutState.DONE)
    if row.state in ACTIVE:
        end(row, StopReason.PERSON, user)
    elif row.is_catching_up:
        end_catching_up(row, StopReason.PERSON, user)
        _cancel_queued_upgrades(row)
    else:
        raise errors.has_ended(row.state)
    return row


def end(rollout: Rollout, reason: StopReason, user: User | None = None) -> None:
    """Stop a locked rollout and roll back the upgrades that no worker has begun; the others are still watched."""
    rollout.state, rollout.stop_reason, rollout.ended_at = RolloutState.STOPPED, reason, timezone.now()
    rollout.total = selectors.count_eligible_services(rollout)
    rollout.save(update_fields=["state", "stop_reason", "ended_at", "total"])
    _withdraw_offers(rollout)
    _cancel_queued_upgrades(rollout)
    _record(rollout, user, "rollout.stop", reason=reason.value)


def _cancel_queued_upgrades(rollout: Rollout) -> None:
    waiting = rollout.offers.filter(
        state=OfferState.UPGRADING, is_automatic=True, operation__state=State.QUEUED, operation__attempt=0
    )
    for offer in waiting.select_related("operation__requested_by"):
        upgrades.roll_back(offer, rollout)
        if offer.rollback:
            offer.state = OfferState.LEFT
            offer.save()


def finish(rollout: Rollout) -> None:
    """Mark a locked rollout as done: from now on its version is the newest for everybody, and the skipped catch up.

    The simulated services of other organizations, which are in no stage, are among those.
    """
    unreached = selectors.audience(rollout.version).exclude(offers__rollout=rollout).values_list("pk", flat=True)
    Offer.objects.bulk_create(Offer(rollout=rollout, service_id=pk) for pk in unreached)
    rollout.is_catching_up = selectors.waiting_offers(rollout).exists()
    rollout.state, rollout.ended_at = RolloutState.DONE, timezone.now()
    rollout.total = selectors.count_eligible_services(rollout)
    rollout.save(update_fields=["state", "ended_at", "total", "is_catching_up"])
    releases.set_staged(rollout.version, False)
    _withdraw_offers(rollout)
    _record(rollout, None, "rollout.finish")


def end_catching_up(rollout: Rollout, reason: StopReason | None = None, user: User | None = None) -> None:
    """Let a locked rollout that is done begin no more upgrades. Its version stays offered."""
    rollout.is_catching_up = False
    if reason:
        rollout.stop_reason, rollout.ended_at = reason, timezone.now()
        _record(rollout, user, "rollout.stop", reason=reason.value)
    rollout.save(update_fields=["is_catching_up", "stop_reason", "ended_at"])
    announce(rollout)


def _withdraw_offers(rollout: Rollout) -> None:
    Service.objects.filter(staged=rollout.version_id).update(staged=None)
