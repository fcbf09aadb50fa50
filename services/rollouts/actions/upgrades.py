"""The upgrades that the portal begins and rolls back automatically.

They run as the customer's person who allowed them, or under a grant as the provider's person who started the rollout.
"""

from __future__ import annotations

from datetime import datetime

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.lib.errors import AppError
from anywhere.operations.models import ACTIVE, Operation
from services.approvals.selectors import guard_of_changes
from services.core.actions import grants
from services.core.actions.service_requests import UPKEEP_SUBJECT, request_change, request_rollback
from services.core.models import ProviderAction, Revision, Service, ServiceState, Verdict
from services.core.selectors.grants import grant_of
from services.core.selectors.holds import is_held
from services.rollouts import selectors
from services.rollouts.actions import policy_updates, update_steps
from services.rollouts.models import Offer, OfferState, Rollout, UpdateChoice
from services.rollouts.rules import windows
from services.rollouts.targets import Target

PERMISSIONS_LOST = "rollout.rights_lost"
STARTER_PERMISSIONS_LOST = "rollout.starter_rights_lost"
NEEDS_APPROVAL = "rollout.needs_approval"
NOT_PERMITTED = (PERMISSIONS_LOST, STARTER_PERMISSIONS_LOST, NEEDS_APPROVAL)
SUBJECTS = ("service", UPKEEP_SUBJECT, "backups", "access", "import")  # of the operations that work on a service


def begin(offer: Offer, rollout: Rollout) -> None:
    """Begin the upgrade of a service as the person who allowed it, or record why that was refused.

    Do nothing while another operation on the service is active, or while it is suspended.
    """
    service = _locked(offer)
    choice = UpdateChoice.objects.select_related("allowed_by").filter(service=service).first()
    if not _can_upgrade(service, rollout) or choice is None:
        return
    user = choice.allowed_by
    if user is None or not selectors.may_change(user, service):
        _refuse(offer, PERMISSIONS_LOST)
        return
    try:
        with transaction.atomic():
            offer.operation = request_change(service, user, {"version": rollout.version})
            if grant := grant_of(service):
                grants.check_sizes(grant, service)
            _write_audit(service, user, "service.automatic_update", rollout.version.version, offer.operation)
    except AppError as refusal:
        offer.operation = None
        _refuse(offer, refusal.code)
        return
    _mark_begun(offer, service)


def begin_for_provider(offer: Offer, rollout: Rollout, now: datetime) -> None:
    """Begin the upgrade of a managed service as its provider's action, or record why that was refused."""
    service = _locked(offer)
    grant, user = grant_of(service), rollout.started_by
    if grant is None or not _can_upgrade(service, rollout):
        return
    if not windows.is_open(selectors.maintenance_window(grant), now):
        return
    if user is None or not selectors.may_act_for(user, grant.provider):
        _refuse(offer, STARTER_PERMISSIONS_LOST)
        return
    if guard_of_changes(service):
        _refuse(offer, NEEDS_APPROVAL)
        return
    try:
        with transaction.atomic():
            operation = request_change(service, user, {"version": rollout.version})
            grants.check_sizes(grant, service)
            grants.record_action(grant, user, "update", f"Rollout of version {rollout.version.version}", operation)
    except AppError as refusal:
        _refuse(offer, refusal.code)
        return
    offer.operation = operation
    _mark_begun(offer, service)


def begin_for_policy(offer: Offer, rollout: Rollout, now: datetime) -> None:
    """Begin the update that the service's policy has cleared, if it still would. The policy watches and rolls back."""
    service = _locked(offer)
    policy = selectors.update_policies().filter(service=service).first()
    if not _can_upgrade(service, rollout) or policy is None:
        return
    policy.service = service
    if (update_steps.next_step(policy, now).memory or {}).get("cleared") != str(rollout.version_id):
        policy_updates.wake(pk=service.pk)
        return
    target = Target(rollout.version.version, row=rollout.version)
    offer.operation = policy_updates.request_update(service, policy, target)
    policy_updates.record(service, now, update_steps.reason_for(service, target), offer.operation)
    _mark_begun(offer, service)


def _mark_begun(offer: Offer, service: Service) -> None:
    offer.state, offer.is_automatic, offer.cause = OfferState.UPGRADING, True, ""
    offer.was_healthy = service.verdict == Verdict.HEALTHY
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
    if is_changed_by_customer or revision is None or user is None:
        return
    try:
        with transaction.atomic():
            if ProviderAction.objects.filter(operation=offer.operation).exists():
                offer.rollback = _roll_back_for_provider(service, user, revision, rollout)
            elif selectors.may_change(user, service):
                offer.rollback = request_rollback(service, user, revision.number)
                _write_audit(service, user, "service.automatic_rollback", revision.version.version, offer.rollback)
    except AppError:
        offer.rollback = None  # the page of the service says what can be done


def _roll_back_for_provider(service: Service, user: User, revision: Revision, rollout: Rollout) -> Operation | None:
    """Return the rollback, if the provider may still act. It is a repair, so it does not wait for the window."""
    grant = grant_of(service)
    if grant is None or not selectors.may_act_for(user, grant.provider) or guard_of_changes(service):
        return None
    operation = request_rollback(service, user, revision.number)
    reason = f"The update to version {rollout.version.version} did not succeed"
    grants.record_action(grant, user, "rollback", reason, operation)
    return operation


def _locked(offer: Offer) -> Service:
    rows = Service.objects.select_related("organization", "operation")
    return rows.defer("operation__input_blob").select_for_update(of=("self",)).get(pk=offer.service_id)


def _can_upgrade(service: Service, rollout: Rollout) -> bool:
    """Return whether the locked service is running, idle, and still on an older version."""
    if service.state != ServiceState.PRESENT or service.suspension or is_held(service, "updates"):
        return False
    is_busy = Operation.objects.filter(subject_type__in=SUBJECTS, subject_id=service.pk, state__in=ACTIVE).exists()
    return not is_busy and service.version.position < rollout.version.position


def _write_audit(service: Service, user: User, action: str, version: str, operation: Operation) -> None:
    detail = {"version": version, "operation": str(operation.pk)}
    write_audit(service.organization, user, action, ("service", service.pk, service.name), detail)
