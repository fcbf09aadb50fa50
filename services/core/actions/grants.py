"""Letting a provider manage a service, ending that, and recording what the provider does meanwhile.

A grant belongs to the customer's organization, so it outlasts the person who gave it.
"""

from __future__ import annotations

from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.kubernetes.health.sentences import shorten
from anywhere.lib.inheritance import Occasion
from anywhere.operations import changes
from anywhere.operations.actions import cancel
from anywhere.operations.models import LEASED, Operation, State
from services.core import errors
from services.core.models import ManagementGrant, ManagementOffer, ProviderAction, Service, ServiceState, Stack
from services.core.rules.providers import size_limits
from services.core.selectors.effective_values import merged_values
from services.core.selectors.grants import grant_of

LIMITS = ("min_replicas", "max_replicas", "max_volume_gib", "plans", "window")
SUMMARY_LENGTH = 200


@transaction.atomic
def grant_management(service: Service, user: User | None, **limits: Any) -> ManagementGrant:
    """Let the provider manage the service, or change the given LIMITS; raise ManagementNotOffered."""
    if _lock(service) == ServiceState.UNINSTALLED:
        raise errors.service_uninstalled(service.name)
    known = [plan["name"] for plan in service.version.plans]
    if unknown := [plan for plan in limits.get("plans", ()) if plan not in known]:
        raise errors.unknown_plan(service.version.version, unknown[0], known)
    existing = grant_of(service)
    if existing and all(getattr(existing, name) == value for name, value in limits.items()):
        return existing
    grant = existing or _new_grant(service, user)
    for name, value in limits.items():
        setattr(grant, name, value)
    if grant.min_replicas and grant.max_replicas and grant.min_replicas > grant.max_replicas:
        raise errors.replica_limits_reversed(grant.min_replicas, grant.max_replicas)
    grant.save()
    write_audit(
        service.organization,
        user,
        "service.limit_management" if existing else "service.grant_management",
        service,
        {"provider": grant.provider.slug, **limits},
    )
    _announce(grant)
    return grant


def _new_grant(service: Service, user: User | None) -> ManagementGrant:
    provider = service.package.provider
    if (offer := ManagementOffer.objects.filter(package=service.package_id).first()) is None:
        raise errors.management_not_offered(service.package.title, provider.name)
    if service.grants.filter(ended_at__gt=offer.saved_at).exclude(provider_reason="").exists():
        raise errors.management_ended_by_provider(service.name, provider.name)
    return ManagementGrant(
        service=service,
        organization=service.organization,
        provider=provider,
        granted_by=user,
        availability_targets=offer.availability_targets,
    )


def grant_members(stack: Stack, user: User | None) -> None:
    """Let a stack's provider manage those of its own packages in it for which it offers that."""
    provider = stack.package.provider
    members = stack.services.filter(package__provider=provider, package__management_offer__isnull=False)
    if not members:
        raise errors.management_not_offered(stack.package.title, provider.name)
    for member in members.order_by("name"):
        grant_management(member, user)


@transaction.atomic
def end_management(service: Service, user: User | None, provider_reason: str = "") -> None:
    """End the service's grant, if it has one. The provider's operations stop at their next heartbeat."""
    _lock(service)
    if grant := grant_of(service):
        grant.ended_at, grant.provider_reason = timezone.now(), provider_reason
        grant.save(update_fields=["ended_at", "provider_reason"])
        detail = {"provider": grant.provider.slug} | ({"reason": provider_reason} if provider_reason else {})
        write_audit(service.organization, user, "service.end_management", service, detail)
        _take_back_unapplied_change(grant)
        _announce(grant)


def _take_back_unapplied_change(grant: ManagementGrant) -> None:
    """Drop a provider's change that has not reached the cluster, or the customer's next change would apply it."""
    service = Service.objects.get(pk=grant.service_id)
    own = Operation.objects.filter(pk__in=grant.actions.values("operation"))
    last = own.filter(Q(pk=service.operation_id)).exclude(state__in=(*LEASED, State.SUCCEEDED))
    operation, applied = last.select_for_update().first(), service.revisions.order_by("-number").first()
    if operation is None or applied is None:
        return
    attempts = [operation, *own.filter(subject_type="service", created_at__gt=applied.created_at)]  # with retries
    if not any(attempt.changes for attempt in attempts) or any(attempt.memory.get("checked") for attempt in attempts):
        return
    if operation.state == State.QUEUED:
        cancel(operation)
    service.version_id, service.plan, service.values = applied.version_id, applied.plan, applied.values
    service.scaled, service.secrets, service.generation = applied.scaled, applied.secrets, service.generation + 1
    if applied.status == "current":
        service.applied_generation = service.generation
    # Without signals, which would show approvals a change: ending a grant never waits.
    columns = ("version_id", "plan", "values", "scaled", "secrets_blob", "generation", "applied_generation")
    Service.objects.filter(pk=service.pk).update(**{column: getattr(service, column) for column in columns})


def _lock(service: Service) -> str:
    """Lock the service, as a provider's action does, and return its state."""
    return Service.objects.select_for_update().values_list("state", flat=True).get(pk=service.pk)


def hand_over(original: Service, heir: Service, occasion: Occasion) -> None:
    """Give a successor the original's grant, and end that: the customer has only one to end."""
    _lock(original)
    if (grant := grant_of(original)) is None or heir.package.provider_id != grant.provider_id:
        return
    columns = (*LIMITS, "availability_targets", "origin", "organization_id", "provider_id", "granted_by_id")
    same = {name: getattr(grant, name) for name in columns}
    ManagementGrant.objects.get_or_create(service=heir, ended_at=None, defaults=same)
    ManagementGrant.objects.filter(pk=grant.pk).update(ended_at=timezone.now())
    detail = {"provider": grant.provider.slug, "inherited_from": str(original.pk)}
    write_audit(heir.organization, None, "service.grant_management", heir, detail)
    _announce(grant)


def check_sizes(grant: ManagementGrant, before: Service) -> None:
    """Raise BeyondLimits if this transaction has resized the service further than the grant allows."""
    after = Service.objects.select_related("version").get(pk=before.pk)
    limits = size_limits.SizeLimits(grant.min_replicas, grant.max_replicas, grant.max_volume_gib)
    definitions = before.version.definition, after.version.definition
    if refusal := size_limits.refusal(limits, definitions, merged_values(before), merged_values(after)):
        raise errors.BeyondLimits(refusal)


def record_action(grant: ManagementGrant, user: User, action: str, reason: str, operation: Operation) -> ProviderAction:
    """Record, in the transaction that has requested it, that an operation is the provider's. Without that it stops.

    The reason joins the operation's summary, which the timeline, the history and an approver's plan show.
    """
    recorded = ProviderAction.objects.create(
        grant=grant, actor=user, action=action, summary=operation.summary, reason=reason, operation=operation
    )
    operation.summary = shorten(f"{operation.summary}, by {grant.provider.name}: {reason}", SUMMARY_LENGTH)
    operation.save(update_fields=["summary"])
    detail = {"provider": grant.provider.slug, "summary": recorded.summary, "reason": reason}
    detail["operation"] = str(operation.pk)
    write_audit(grant.organization, user, "service.provider_action", grant.service, detail)
    _announce(grant)
    return recorded


def _announce(grant: ManagementGrant) -> None:
    changes.announce("support", {(side, grant.pk) for side in (grant.organization_id, grant.provider.organization_id)})
