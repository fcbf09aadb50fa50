"""Requests for repairs, and what people decide about drift."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.access import require
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.kubernetes.health.sentences import plural
from anywhere.operations.models import Operation
from services.core.actions.service_requests import lock_present, request_rollback, start_operation
from services.core.models import Service
from services.healing import errors, selectors
from services.healing.models import Exemption
from services.healing.rules.drift import Deviation
from services.healing.rules.playbooks import Sign
from services.policies.models import Policy


@transaction.atomic
def request_revert(service: Service, user: User | None, differences: Sequence[Deviation]) -> Operation:
    """Return the operation that reverts these differences; raise NothingToRepair when one cannot be."""
    if refused := next((one for one in differences if not one.can_revert), None):
        raise errors.NothingToRepair(f"{refused.text} {refused.warning}")
    is_restore = all(one.what == "deleted" for one in differences)
    count = len(differences)
    summary = f"Restore {plural(count, 'object')}" if is_restore else f"Revert {plural(count, 'change')}"
    ids = [one.id for one in differences]
    return start_operation(lock_present(service), user, "heal", summary, {"differences": ids}, supersede=False)


@transaction.atomic
def request_repair(service: Service, user: User | None, signs: Sequence[Sign], confirm: str = "") -> Operation:
    """Return the operation for signs of one playbook that are not drift; raise NodeNotConfirmed or NothingToRepair."""
    if not any(one.repair for one in signs):
        raise errors.NothingToRepair(signs[0].text) if signs else errors.no_sign()
    signs = [one for one in signs if one.repair]
    if signs[0].revision:
        if user:
            require(user, service.organization_id, "change")
        return request_rollback(service, user, signs[0].revision)
    confirmed = [one for one in signs if one.node in ("", confirm)]
    if not confirmed:
        raise errors.node_not_confirmed(signs[0].node)
    if members := [asdict(one.member) for one in confirmed if one.member]:
        summary = f"Rebuild {plural(len(members), 'member') if members[1:] else members[0]['pod']}"
        return start_operation(lock_present(service), user, "heal", summary, {"members": members}, supersede=False)
    pods = [{"name": one.pod, "uid": one.key, "force": bool(one.node)} for one in confirmed]
    summary = f"{signs[0].repair} {plural(len(pods), 'pod')}" + (f" of the node {confirm}" if signs[0].node else "")
    return start_operation(lock_present(service), user, "heal", summary, {"pods": pods}, supersede=False)


@transaction.atomic
def set_state(service: Service, user: User, differences: Sequence[Deviation], state: str) -> None:
    """Make differences `kept` with their present value, `ignored` with any, or `open` again."""
    row = lock_present(service)
    Exemption.objects.filter(service=row, difference__in=[one.id for one in differences]).delete()
    if state != "open":
        Exemption.objects.bulk_create(
            Exemption(service=row, difference=one.id, fingerprint=selectors.fingerprint(one) if state == "kept" else "")
            for one in differences
        )
    now = timezone.now()
    Policy.objects.filter(service=row, kind=selectors.KIND).update(saved_at=now, next_at=now)
    detail = {"state": state, "summary": " ".join(one.text for one in differences)[:600]}
    write_audit(row.organization, user, "service.accept_drift", ("service", row.pk, row.name), detail)
