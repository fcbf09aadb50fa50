"""What people do with policies: add, change, continue, remove, and pause all."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.errors import not_found
from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import Cluster
from services.core.actions.service_requests import lock_present
from services.core.models import Service
from services.policies import errors, registry
from services.policies.models import Pause, Policy
from services.policies.registry import Spec

MAX_POLICIES = 30


@transaction.atomic
def add(
    service: Service,
    user: User | None,
    kind: str,
    spec: Spec,
    now: datetime | None = None,
    *,
    like: Service | None = None,
) -> Policy:
    """Add a policy with a spec of its kind's shape; raise InvalidPolicy or PolicyConflict.

    `like` is the service with other values, against which the spec is checked instead.
    """
    policy = Policy(service=lock_present(service), kind=kind)
    if policy.service.policies.count() >= MAX_POLICIES:
        raise errors.too_many(MAX_POLICIES)
    _set_spec(policy, spec, like)
    return _save(policy, user, "service.add_policy", now)


@transaction.atomic
def change(policy: Policy, user: User, spec: Spec, *, like: Service | None = None) -> Policy:
    """Replace the spec of a policy, and continue it if it has stopped."""
    row = _lock(policy)
    if row.is_leaving:
        raise errors.being_removed()
    _set_spec(row, spec, like)
    return _save(row, user, "service.change_policy")


@transaction.atomic
def continue_policy(policy: Policy, user: User) -> Policy:
    """Let a policy act again: after it has stopped, or while it leaves a person's choice alone."""
    return _save(_lock(policy), user, "service.continue_policy")


@transaction.atomic
def remove(policy: Policy, user: User) -> None:
    """Remove a policy; the values that it chose stay. One that may have objects in the cluster leaves by the sweep."""
    row = _lock(policy)
    registry.kinds()[row.kind].check_removal()
    row.is_leaving = True
    _save(row, user, "service.remove_policy")
    if not registry.kinds()[row.kind].acts_in_cluster:
        row.delete()


def _lock(policy: Policy) -> Policy:
    service = lock_present(policy.service)
    row = Policy.objects.select_for_update().filter(pk=policy.pk).first()
    if row is None:
        raise not_found()
    row.service = service
    return row


def _set_spec(policy: Policy, spec: Spec, like: Service | None) -> None:
    kind = registry.kinds()[policy.kind]
    policy.spec = dict(kind.check(like or policy.service, spec))
    policy.key = kind.key(policy.spec)
    if other := policy.service.policies.filter(kind=policy.kind, key=policy.key).exclude(pk=policy.pk).first():
        raise errors.being_removed() if other.is_leaving else errors.already_there(_summary(other))


def _summary(policy: Policy) -> str:
    return registry.kinds()[policy.kind].describe(policy.service, policy.spec)


def _save(policy: Policy, user: User | None, action: str, now: datetime | None = None) -> Policy:
    policy.saved_at = policy.next_at = now or timezone.now()
    policy.epoch += 1
    policy.failures, policy.stopped_at, policy.note = 0, None, ""
    policy.save()
    service = policy.service
    detail = {"kind": policy.kind, "summary": _summary(policy)}
    write_audit(service.organization, user, action, ("service", service.pk, service.name), detail)
    return policy


@transaction.atomic
def set_paused(organization: Organization, cluster: Cluster | None, user: User, paused: bool) -> None:
    """Pause or continue all policies of a cluster; without one, of the organization. Running operations go on."""
    if paused:
        _, is_changed = Pause.objects.get_or_create(
            organization=organization, cluster=cluster, defaults={"paused_by": user}
        )
    else:
        is_changed = Pause.objects.filter(organization=organization, cluster=cluster).delete()[0] > 0
    if is_changed:
        write_audit(
            organization, user, "automation.pause" if paused else "automation.continue", cluster or organization
        )
