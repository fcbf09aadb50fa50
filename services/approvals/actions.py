"""Signing an approval, and the life of a request that needs a second person."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from datetime import timedelta
from functools import partial

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from anywhere.accounts import revocations
from anywhere.accounts.access import role_of
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import ApiToken, User
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import AppError, UserFault
from anywhere.operations.models import Operation
from services.approvals import calls, errors, plans, selectors
from services.approvals.models import Approval, ApprovalState, HeldRequest
from services.core.models import Service

WAIT, ACCESS, KEPT = timedelta(days=3), timedelta(hours=1), timedelta(days=90)
MAX_WAITING = 50


def sign(approval: Approval, user: User, digest: str, comment: str = "") -> None:
    """Record a person's consent to the content with this digest; the caller checks access and writes the audit entry.

    Raise OtherContent or SignedAlready.
    """
    if digest != approval.digest:
        raise errors.OtherContent(f"The pending request has the digest {approval.digest}. Review it again.")
    _, is_new = approval.sign_offs.get_or_create(user=user, defaults={"comment": comment})
    if not is_new:
        raise errors.SignedAlready("A further approval must come from another member.")


@transaction.atomic
def set_rule(cluster: Cluster, user: User, *, is_required: bool) -> None:
    """Require a second person on a cluster, or lift that rule, which needs one too unless nobody else is left."""
    if is_required == cluster.needs_approval:
        return
    others = list(selectors.approvers(cluster.organization_id).exclude(user=user).values_list("user", flat=True))
    if is_required and not others:
        raise errors.NoSecondPerson("Invite another member or owner first.")
    if others and not is_required:
        plans.note(cluster, cluster.name, "Stop requiring approval")
    cluster.needs_approval = is_required
    cluster.save(update_fields=["needs_approval"])
    revocations.announce(user.pk, *others)
    write_audit(cluster.organization, user, "cluster.require_approval", cluster, {"is_required": is_required})


def hold(
    cluster: Cluster, user: User, steps: Sequence[plans.PlannedStep], *, call: calls.StoredCall | None = None,
    service: Service | None = None, topic: str = "",
) -> AppError:  # fmt: skip
    """Return the error that answers a call, or a wish for a service's credentials; its `record` files the request."""
    digest = calls.digest_of(str(service.pk) if service else call, steps)
    own = selectors.waiting().filter(organization=cluster.organization_id, requested_by=user)
    token = calls.token_of(user)
    earlier = own.filter(approval__digest=digest, token=token).first()
    if earlier is None and own.count() >= MAX_WAITING:
        return errors.TooManyWaiting(f"At most {MAX_WAITING} can be pending. Withdraw those that you no longer need.")
    main = next((step for step in steps if step.summary.startswith(("Uninstall", "Prune"))), steps[0])
    more = f", and {len(steps) - 1} more" if len(steps) > 1 else ""
    held = earlier or HeldRequest(
        organization=cluster.organization, requested_by=user, service=service, topic=topic,
        token_id=user.token.pk if user.token else None,
        name=f"{main.name}: {main.summary}"[:100] + more, expires_at=timezone.now() + WAIT, token=token,
    )  # fmt: skip
    outcome = "You get access for one hour" if service else "Nothing has changed yet. Your request is carried out"
    approver = "another member" if role_of(user, cluster.organization_id) else "the customer"
    error = errors.ApprovalRequired(
        f"{outcome} when {approver} approves it in the Inbox.",
        next=[{"action": "approval", "title": "Send them this link", "detail": settings.PUBLIC_URL + held.page}],
        approval={"id": str(held.pk), "page": held.page},
    )
    if earlier is None:
        held.call, held.plan = call, [asdict(step) for step in steps]
        error.record = partial(_file, held, digest)
    return error


@transaction.atomic
def _file(held: HeldRequest, digest: str) -> None:
    outdate(held.requested_by, held.topic)
    held.approval = Approval.objects.create(organization=held.organization, digest=digest)
    held.save(force_insert=True)
    write_audit(held.organization, held.requested_by, "approval.request", ("approval", held.pk, held.name))


def outdate(user: User, topic: str) -> None:
    """End a requester's waiting requests of a topic, which a newer call has replaced."""
    if topic:
        earlier = selectors.waiting().filter(requested_by=user, topic=topic)
        earlier.update(state=ApprovalState.OUTDATED, comment="A newer request has replaced it.", call_blob=None)


@transaction.atomic
def approve(request: HeldRequest, user: User, comment: str = "") -> HeldRequest:
    """Sign somebody else's request, and carry it out in their name; raise PlanOutdated or CannotCarryOut."""
    held = _lock_waiting(request)
    if held.requested_by_id == user.pk:
        raise errors.OwnRequest("Ask another member or owner.")
    sign(held.approval, user, held.approval.digest, comment)
    write_audit(held.organization, user, "approval.approve", ("approval", held.pk, held.name), _detail(held, comment))
    if held.service_id:
        held.expires_at = timezone.now() + ACCESS
    else:
        held.operation = _carry_out(held)
    return _decide(held, ApprovalState.APPROVED, user, comment)


def _carry_out(held: HeldRequest) -> Operation | None:
    if not held.requested_by.is_active:
        raise errors.CannotCarryOut(f"The account of {held.requested_by.email} is disabled. Reject the request.")
    with plans.recording() as record:
        try:
            calls.carry_out(held.call, held.requested_by, held.token)
        except UserFault as refusal:
            reason = f"It is now refused for {held.requested_by.email}: {refusal.title}. {refusal.detail}"
            raise errors.CannotCarryOut(f"{reason} Approve it later, or reject it.") from refusal
    steps = [step for _, step in plans.steps_of(record, calls.options_of(held.call))]
    if calls.digest_of(held.call, steps) != held.approval.digest:
        error = errors.PlanOutdated("Something has changed since the request, so nothing was done. Request it again.")
        error.record = lambda: selectors.waiting().filter(pk=held.pk).update(state="outdated", call_blob=None)
        raise error
    return next((operation for operation in record.operations.values() if operation.parent_id is None), None)


@transaction.atomic
def reject(request: HeldRequest, user: User, comment: str = "") -> HeldRequest:
    """Reject a request, or withdraw one's own."""
    held = _lock_waiting(request)
    write_audit(held.organization, user, "approval.reject", ("approval", held.pk, held.name), _detail(held, comment))
    is_own = held.requested_by_id == user.pk
    return _decide(held, ApprovalState.WITHDRAWN if is_own else ApprovalState.REJECTED, user, comment)


def _detail(held: HeldRequest, comment: str) -> dict[str, str]:
    return {"requested_by": held.requested_by.email, "comment": comment}


def _lock_waiting(request: HeldRequest) -> HeldRequest:
    held = selectors.waiting().select_for_update(of=("self",)).filter(pk=request.pk).first()
    if held is None:
        raise errors.NotWaiting("It was decided or has expired.")
    return held


def _decide(held: HeldRequest, state: ApprovalState, user: User, comment: str) -> HeldRequest:
    held.state, held.decided_by, held.comment, held.call_blob = state, user, comment, None
    held.save()
    return held


def withdraw_with_token(instance: ApiToken, **_: object) -> None:
    """Withdraw the requests of a token that is revoked: it may have been stolen."""
    if instance.expires_at is None or instance.expires_at > timezone.now():
        filed = selectors.waiting().filter(token_id=instance.pk)
        filed.update(state=ApprovalState.WITHDRAWN, comment="Its token was revoked.", call_blob=None)


def expire() -> None:
    """End the requests that nobody has decided in time, and delete old ones."""
    now = timezone.now()
    overdue = HeldRequest.objects.filter(state=ApprovalState.WAITING, expires_at__lte=now)
    overdue.update(state=ApprovalState.EXPIRED, call_blob=None)
    Approval.objects.filter(pk__in=HeldRequest.objects.filter(expires_at__lt=now - KEPT).values("approval")).delete()
