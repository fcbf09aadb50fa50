"""The upgrades that the portal begins and rolls back automatically, as the person who allowed it."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.lib.errors import AppError
from anywhere.operations.models import ACTIVE, Operation
from services.core.actions.service_requests import request_change, request_rollback
from services.core.models import Service, ServiceState
from services.rollouts import selectors
from services.rollouts.actions import policy_updates, update_steps
from services.rollouts.models import Offer, OfferState, Rollout, UpdateChoice
from services.rollouts.targets import Target

PERMISSIONS_LOST = "rollout.rights_lost"


def begin(offer: Offer, rollout: Rollout) -> None:
    """Begin the upgrade of a service as the person who allowed it, or record why that was refused.

    Do nothing while another operation on the service is active, or while it is suspended.
    """
    service = _locked(offer)
    choice = UpdateChoice.objects.select_related("allowed_by").filter(service=service).first()
    if service.state != ServiceState.PRESENT or _is_busy(service) or service.suspension or choice is None:
        return
    user = choice.allowed_by
    if user is None or not selectors.may_change(user, service):
        _refuse(offer, PERMISSIONS_LOST)
        return
    try:
        with transaction.atomic():
            offer.operation = request_change(service, user, {"version": rollout.version})
            _write_audit(service, user, "service.automatic_update", rollout.version.version, offer.operation)
    except AppError as refusal:
        offer.operation = None
        _refuse(offer, refusal.code)
        return
    offer.state, offer.is_automatic, offer.was_healthy = OfferState.UPGRADING, True, True
    offer.save()


def begin_for_policy(offer: Offer, rollout: Rollout, now: datetime) -> None:
    """Begin the update that the service's policy has cleared, if it still would. The policy watches and rolls back."""
    service = _locked(offer)
    policy = selectors.update_policies().filter(service=service).first()
    if service.state != ServiceState.PRESENT or _is_busy(service) or policy is None:
        return
    policy.service = service
    if (update_steps.next_step(policy, now).memory or {}).get("cleared") != str(rollout.version_id):
        policy_updates.wake(pk=service.pk)
        return
    target = Target(rollout.version.version, row=rollout.version)
    offer.operation = policy_updates.request_update(service, policy, target)
    policy_updates.record(service, now, update_steps.reason_for(service, target), offer.operation)
    offer.state, offer.is_automatic, offer.was_healthy = OfferState.UPGRADING, True, True
    offer.save()


def _refuse(offer: Offer, cause: str) -> None:
    offer.state, offer.cause = OfferState.REFUSED, cause[:60]
    offer.save()


def roll_back(offer: Offer, rollout: Rollout) -> None:
    """Roll back to the version before an automatic upgrade, when the package and the person's permissions allow it.

    Do nothing if somebody has changed the service since the upgrade: it is then left to them.
    """
    service = _locked(offer)
    is_changed_by_customer = service.version_id != rollout.version_id or selectors.is_touched(service, offer.operation)
    revision = selectors.revision_before(service, rollout.version_id)
    user = offer.operation.requested_by if offer.operation else None
    if is_changed_by_customer or revision is None or user is None or not selectors.may_change(user, service):
        return
    try:
        with transaction.atomic():
            offer.rollback = request_rollback(service, user, revision.number)
            _write_audit(service, user, "service.automatic_rollback", revision.version.version, offer.rollback)
    except AppError:
        offer.rollback = None  # the page of the service says what can be done


def _locked(offer: Offer) -> Service:
    rows = Service.objects.select_related("organization", "operation")
    return rows.defer("operation__input_blob").select_for_update(of=("self",)).get(pk=offer.service_id)


def _is_busy(service: Service) -> bool:
    return service.operation is not None and service.operation.state in ACTIVE


def _write_audit(service: Service, user: User, action: str, version: str, operation: Operation) -> None:
    detail = {"version": version, "operation": str(operation.pk)}
    write_audit(service.organization, user, action, ("service", service.pk, service.name), detail)
