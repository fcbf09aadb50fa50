"""What a provider does with a service that it manages.

Each action requests the ordinary operation, so leases, guards, quotas and approvals apply as they do to the customer.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Literal

from django.db import transaction
from django.utils import timezone

from anywhere.accounts import access
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import AuditEntry, User
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import ACTIVE, Operation
from catalog.rules.values import put
from services.backups import actions as backups
from services.backups.models import BackupSchedule
from services.core.actions import grants, service_requests
from services.core.errors import service_suspended
from services.core.models import ManagementGrant, ProviderAction, Service
from services.core.selectors import service_details
from services.core.selectors.grants import active
from services.core.selectors.holds import is_held
from services.healing.actions import request_repair
from services.rollouts.rules import windows
from services.rollouts.selectors import maintenance_window
from services.support import errors
from services.support.selectors import managed

VIEW_INTERVAL = timedelta(minutes=10)  # an open page reads again and again
Arguments = Mapping[str, Any]


@dataclass(frozen=True)
class ActionKind:
    """One thing that a provider can request. Outside the window, a `repair` is allowed only while one is needed."""

    request: Callable[[ManagementGrant, User, Arguments], Operation]
    timing: Literal["any time", "repair", "window"] = "repair"
    required: tuple[str, ...] = ()
    optional: tuple[str, ...] = ()
    needs: access.To = "operate"


def _roll_back(grant: ManagementGrant, user: User, _: Arguments) -> Operation:
    if (revision := managed.rollback_target(grant.service)) is None:
        raise errors.nothing_to_roll_back()
    return service_requests.request_rollback(grant.service, user, revision.number)


def _update(grant: ManagementGrant, user: User, given: Arguments) -> Operation:
    released, early = managed.newer_versions(grant.service)
    number = given.get("version") or next(iter(released), "")
    if number not in released + early:
        raise errors.not_among("version", (released + early)[:10])
    version = grant.service.package.versions.get(version=number)
    return service_requests.request_change(grant.service, user, {"version": version})


def _with_idle_backups(service: Service) -> Service:
    """Return the service, unless a request would turn its backups on or take over from one that is under way."""
    if not BackupSchedule.objects.filter(service=service, enabled=True).exists():
        raise errors.backups_off()
    if running := Operation.objects.filter(subject_type="backups", subject_id=service.pk, state__in=ACTIVE).first():
        raise operation_in_progress(running.kind, running.pk)
    return service


def _back_up(grant: ManagementGrant, user: User, _: Arguments) -> Operation:
    return backups.request_backup(_with_idle_backups(grant.service), user)


def _test_restore(grant: ManagementGrant, user: User, _: Arguments) -> Operation:
    return backups.request_drill(_with_idle_backups(grant.service), user)


def _rebuild(grant: ManagementGrant, user: User, given: Arguments) -> Operation:
    """Rebuild members without a disk. Only the customer can confirm that a silent node is off."""
    lost = [sign for sign in given["signs"] if sign.playbook == "lost_member" and given.get("pod") in (None, sign.pod)]
    if lost and all(sign.node for sign in lost):
        raise errors.node_unconfirmed()
    if not lost:
        raise errors.no_lost_member()
    return request_repair(grant.service, user, lost)


def _run_procedure(grant: ManagementGrant, user: User, given: Arguments) -> Operation:
    safe = [procedure["name"] for procedure in managed.safe_procedures(grant.service)]
    if given["procedure"] not in safe:
        raise errors.not_among("procedure", safe)
    return service_requests.request_procedure(grant.service, user, given["procedure"])


def _scale(grant: ManagementGrant, user: User, given: Arguments) -> Operation:
    if not service_details.scaling(grant.service):  # the ordinary refusal lists paths of the customer's values
        raise errors.not_among("component", [])
    return service_requests.request_scale(grant.service, user, given.get("component"), given["replicas"])


def _expand_volume(grant: ManagementGrant, user: User, given: Arguments) -> Operation:
    paths = {volume["name"]: volume["path"] for volume in service_details.volume_sizes(grant.service)}
    name = given.get("volume") or next(iter(paths), "")
    if name not in paths:
        raise errors.not_among("volume", list(paths))
    summary, patch = f"Expand the volume {name} to {given['gib']} GiB", put({}, paths[name], f"{given['gib']}Gi")
    return service_requests.request_patch(grant.service, user, summary, lambda _: patch)


def _change_plan(grant: ManagementGrant, user: User, given: Arguments) -> Operation:
    if given["plan"] not in grant.plans:
        raise errors.not_among("plan", grant.plans)
    return service_requests.request_change(grant.service, user, {"plan": given["plan"]})


ACTIONS = {
    "restart": ActionKind(lambda grant, user, _: service_requests.request_restart(grant.service, user)),
    "retry": ActionKind(lambda grant, user, _: service_requests.request_retry(grant.service, user)),
    "rollback": ActionKind(_roll_back, needs="change"),
    "update": ActionKind(_update, "window", optional=("version",), needs="change"),
    "back_up": ActionKind(_back_up, "any time"),
    "test_restore": ActionKind(_test_restore, "any time"),
    "rebuild": ActionKind(_rebuild, "any time", optional=("pod",)),
    "procedure": ActionKind(_run_procedure, required=("procedure",)),
    "scale": ActionKind(_scale, required=("replicas",), optional=("component",)),
    "expand_volume": ActionKind(_expand_volume, required=("gib",), optional=("volume",), needs="change"),
    "change_plan": ActionKind(_change_plan, required=("plan",), needs="change"),
}
NAMES = list(ACTIONS)


@transaction.atomic
def act(grant: ManagementGrant, user: User, action: str, reason: str, given: Arguments) -> ProviderAction:
    """Request one of ACTIONS and return its record; raise ActionNotAllowed, OutsideWindow or BeyondLimits."""
    kind, service = ACTIONS[action], service_requests.lock_present(grant.service)
    grant = access.found(active().select_related("provider", "organization").filter(pk=grant.pk))
    grant.service = service
    _check_customer_is_idle(service)
    window, now = maintenance_window(grant), timezone.now()
    if window and kind.timing != "any time" and not windows.is_open(window, now):
        if kind.timing == "window" or not managed.needs_repair(service):
            raise errors.outside_window(windows.next_opening(window, now))
    operation = kind.request(grant, user, given)
    if action not in ("rollback", "change_plan"):  # these lead to sizes that the customer had, or has allowed
        grants.check_sizes(grant, service)
    return grants.record_action(grant, user, action, reason, operation)


def _check_customer_is_idle(service: Service) -> None:
    """Refuse what would supersede or undo a request of the customer."""
    if service.suspension:
        raise service_suspended(service.name)
    if is_held(service, "healing" if managed.needs_repair(service) else "updates"):
        raise errors.customer_is_busy("a move, or a change of its stack")
    if (last := service.operation) is None:
        return
    is_customers = not last.policy and not ProviderAction.objects.filter(operation=last).exists()
    if last.kind == "uninstall" or (last.state in ACTIVE and is_customers):
        raise errors.customer_is_busy(last.kind)


def record_view(grant: ManagementGrant, user: User, what: str) -> None:
    """Write a look at the service into the customer's audit trail, once in VIEW_INTERVAL for each person and kind."""
    detail = {"provider": grant.provider.slug, "what": what}
    recent = AuditEntry.objects.filter(
        organization=grant.organization_id, created_at__gt=timezone.now() - VIEW_INTERVAL
    )
    if not recent.filter(
        actor=user, action="service.provider_view", subject_id=grant.service_id, detail=detail
    ).exists():
        write_audit(grant.organization, user, "service.provider_view", grant.service, detail)
