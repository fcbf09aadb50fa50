"""Queries on rollouts: which services a version targets and their outcomes, without customers' private data."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from anywhere.accounts import access
from anywhere.accounts.models import User
from anywhere.operations.models import Operation, State
from catalog.models import Package, Provider, Version
from catalog.rules import versions
from catalog.rules.values import find
from catalog.selectors import LARGE_FIELDS
from services.approvals.selectors import guard_of_changes
from services.backups import selectors as backups
from services.backups.applications import database_of
from services.backups.errors import database_not_backed_up
from services.core.models import ManagementGrant, Revision, Service, ServiceState
from services.core.rules.procedures import procedures
from services.core.rules.providers.causes import title_of
from services.core.selectors.effective_values import merged_values
from services.core.selectors.grants import grant_of
from services.core.selectors.provider_counts import is_counted
from services.policies.models import Policy
from services.policies.selectors import operations
from services.rollouts.models import (
    ACTIVE,
    POLICY_KIND,
    UNDER_WAY,
    WAITING,
    WATCH_MINUTES,
    Offer,
    OfferState,
    Rollout,
    Update,
    UpdateChoice,
)
from services.rollouts.rules import levels, outcomes
from services.rollouts.rules.progress import RolloutCounts

LARGE = ("definition", *LARGE_FIELDS)
TO_STORAGE = "Copies its data to the backup storage."


def rollouts(provider: Provider | None = None) -> QuerySet[Rollout]:
    """Return the rollouts with the related rows that the API shows, optionally of one provider only."""
    rows = Rollout.objects.filter(package__provider=provider) if provider else Rollout.objects.all()
    return rows.select_related("package__provider__organization", "version", "started_by").defer(
        "package__search_text", *(f"version__{name}" for name in LARGE)
    )


def is_for_everybody(version: Version) -> bool:
    """Return whether services that follow no channel are offered the version: it is stable, and none is newer."""
    latest = Version.objects.filter(pk__in=Package.objects.filter(pk=version.package_id).values("latest"))
    return _is_newest(version, latest.only("is_staged", "position").first())


def _is_newest(version: Version, latest: Version | None) -> bool:
    is_passed = latest is not None and not latest.is_staged and latest.position > version.position
    return versions.is_stable(version.version) and not is_passed


def audience(version: Version) -> QuerySet[Service]:
    """Return the services that have an older version and are to be offered this one."""
    return Service.objects.filter(_target_filter(version, is_for_everybody(version)), is_trial=False)


def waiting_offers(rollout: Rollout) -> QuerySet[Offer]:
    """Return the offers of the services that the rollout has reached, and that are still to get its version."""
    return rollout.offers.filter(state__in=WAITING, service__in=audience(rollout.version))


def _target_filter(version: Version, for_everybody: bool) -> Q:
    who = Q(channel__version=version)
    if for_everybody:
        who |= Q(channel=None)
    older = Q(version__position__lt=version.position)
    return who & older & Q(package=version.package_id, state=ServiceState.PRESENT)


@dataclass(frozen=True)
class Tally:
    """A rollout's outcomes: {state: number}, and causes as [{state, cause_code, title, count}] with fixed titles."""

    states: dict[str, int] = field(default_factory=lambda: {state.value: 0 for state in OfferState})
    causes: list[dict[str, Any]] = field(default_factory=list)

    def counts(self, awaited: int = 0) -> RolloutCounts:
        """Return the counts in the form that the progress rules use."""
        under_way = sum(self.states[state] for state in UNDER_WAY)
        offered = sum(self.states.values()) - self.states["left"]
        return RolloutCounts(offered, awaited, under_way, self.states["works"], self.states["failed"])


def tallies(offers: QuerySet[Offer]) -> dict[UUID, Tally]:
    """Return the tally of each rollout that has any of these offers; the most frequent cause comes first."""
    found: dict[UUID, Tally] = defaultdict(Tally)
    counted = offers.filter(is_counted("service__"))
    rows = counted.order_by().values("rollout_id", "state", "cause").annotate(count=Count("pk"))
    for row in sorted(rows, key=lambda row: (-row["count"], row["cause"])):
        tally, state = found[row["rollout_id"]], row["state"]
        tally.states[state] += row["count"]
        if state in (OfferState.FAILED, OfferState.REFUSED):
            title = title_of(row["cause"])
            tally.causes.append({"state": state, "cause_code": row["cause"], "title": title, "count": row["count"]})
    return found


def tally(rollout: Rollout) -> Tally:
    """Return the tally of one rollout."""
    return tallies(rollout.offers.all())[rollout.pk]


def count_eligible_services(rollout: Rollout, known: Tally | None = None) -> int:
    """Return how many services the last stage of a rollout reaches, as far as is known now."""
    if rollout.total is not None:
        return rollout.total
    offers = sum((known or tally(rollout)).states.values())
    return offers + audience(rollout.version).filter(is_counted()).exclude(offers__rollout=rollout).count()


def eligible_counts(provider: Provider, known: Mapping[UUID, Tally]) -> dict[UUID, int]:
    """Return for each active rollout of a provider how many services its last stage reaches; two queries for all."""
    latest = (f"package__latest__{name}" for name in LARGE)
    active = rollouts(provider).filter(state__in=ACTIVE).select_related("package__latest").defer(*latest)
    meant, of_package = Q(pk__in=()), dict[UUID, UUID]()  # a package has one active rollout
    for rollout in active:
        of_package[rollout.package_id] = rollout.pk
        meant |= _target_filter(rollout.version, _is_newest(rollout.version, rollout.package.latest))
    rows = Service.objects.filter(meant, is_counted()).exclude(offers__rollout__in=of_package.values()).order_by()
    awaited = dict(rows.values_list("package").annotate(Count("pk")))
    return {
        pk: sum(known.get(pk, Tally()).states.values()) + awaited.get(package, 0) for package, pk in of_package.items()
    }


def revision_before(service: Service, version_id: Any) -> Revision | None:
    """Return the service's latest revision that has another version and did not fail."""
    rows = service.revisions.exclude(status="failed").exclude(version=version_id)
    return rows.select_related("version").order_by("-number").first()


def update_policies() -> QuerySet[Policy]:
    """Return the update policies of all services."""
    return Policy.objects.filter(kind=POLICY_KIND)


def backup_summary(service: Service) -> str:
    """Return what the backup before an update does; "" when none is taken."""
    if not _has_backups(service):
        return backup_procedure(service)
    if (found := database_of(service)) and not _has_backups(found.service):
        return f"{TO_STORAGE} {database_not_backed_up(found.service.name)}"
    return TO_STORAGE


def _has_backups(service: Service) -> bool:
    return backups.status(service, timezone.now()).state == "on"


def backup_procedure(service: Service) -> str:
    """Return what the package's backup procedure does; "" when it is off, or the update itself takes a backup."""
    if _has_backups(service):
        return ""
    offered = procedures.offered(service.version.definition, merged_values(service))
    return next((one["summary"] or one["title"] for one in offered if one["name"] == "backup"), "")


def has_version(update: Update) -> bool:
    """Return whether the service is still meant to have the version of the update."""
    if update.path:
        return bool(find(update.service.values, update.path) == update.version)
    return Service.objects.filter(pk=update.service_id, version__version=update.version).exists()


def is_touched(service: Service, upgrade: Operation | None) -> bool:
    """Return whether anything but an automatic repair was requested on the service since its upgrade."""
    if upgrade is None or service.operation_id == upgrade.pk:
        return False
    return (
        operations(service).filter(created_at__gt=upgrade.created_at).exclude(kind="heal", requested_by=None).exists()
    )


def updates(service: Service) -> dict[str, Any]:
    """Return a service's update settings, and the outcome of the last update by a rollout or by its policy."""
    policy = update_policies().filter(service=service).first()
    shown = {"policy": policy, "backup": backup_summary(service), "last": _last_update(service) or _last_offer(service)}
    shown["managed"] = _managed_updates(service)
    if policy is None:
        return shown | _update_choice(service)
    policy.service = service
    return {**shown, **policy.spec, "automatic": True, "allowed_by": None, "problem": _problem(policy)}


def _managed_updates(service: Service) -> dict[str, Any] | None:
    if (grant := grant_of(service)) is None:
        return None
    needs_approval = guard_of_changes(service) is not None
    return {"provider": grant.provider.name, "window": maintenance_window(grant), "needs_approval": needs_approval}


def _problem(policy: Policy) -> str:
    service = policy.service
    if service.updates.filter(rollback__state=State.FAILED, rollback=service.operation_id).exists():
        return "The rollback of the last update failed, too. Updates wait until you have repaired the service."
    return f"Updates stopped after {policy.failures} failures. {policy.note}" if policy.stopped_at else ""


def _update_choice(service: Service) -> dict[str, Any]:
    choice = UpdateChoice.objects.select_related("allowed_by").filter(service=service).first()
    allowed_by = choice.allowed_by if choice else None
    is_allowed = choice is None or may_change(allowed_by, service)
    return {
        "automatic": choice is not None,
        "level": levels.ROLLOUTS if choice else None,
        "watch_minutes": WATCH_MINUTES,
        "window": choice.window if choice else None,
        "allowed_by": allowed_by.email if allowed_by else None,
        "problem": ""
        if is_allowed
        else "The person who allowed automatic updates may no longer change this service. Allow them again.",
    }


def may_change(user: User | None, service: Service) -> bool:
    """Return whether the person may still change the service."""
    limit = access.limit_of(user, service.organization_id)
    is_in_reach = limit is None or limit.covers(service.cluster_id, service.namespace)
    return is_in_reach and access.may(user, service.organization_id, "change")


def may_act_for(user: User, provider: Provider) -> bool:
    """Return whether the person may still update the services that a provider manages."""
    organization = provider.organization_id
    return access.may(user, organization, "change") and access.limit_of(user, organization) is None


def _last_update(service: Service) -> dict[str, Any] | None:
    """Return the policy's last update, unless a rollout has offered another version since."""
    update = service.updates.exclude(state=OfferState.LEFT).order_by("-created_at").first()
    if (
        update is None
        or service.offers.exclude(state=OfferState.LEFT).filter(created_at__gt=update.created_at).exists()
    ):
        return None
    is_failed = update.state == OfferState.FAILED
    return {
        "version": update.version,
        "of_server": bool(update.path),
        "state": update.state,
        "automatic": True,
        "cause": title_of(update.cause) if is_failed else "",
        "is_temporary": outcomes.is_temporary(update.cause),
        "operation": update.operation_id,
        "rollback": update.rollback_id,
        "revision": update.revision if is_failed and has_version(update) else None,
    }


def _last_offer(service: Service) -> dict[str, Any] | None:
    rows = service.offers.select_related("rollout__version").exclude(state=OfferState.LEFT)
    offer = rows.order_by("-rollout__created_at").first()
    if offer is None or (offer.state == OfferState.OFFERED and offer.rollout.state not in ACTIVE):
        return None
    has_it = offer.state == OfferState.FAILED and service.version_id == offer.rollout.version_id
    before = revision_before(service, offer.rollout.version_id) if has_it else None
    return {
        "version": offer.rollout.version.version,
        "of_server": False,
        "is_temporary": False,
        "state": offer.state,
        "automatic": offer.is_automatic,
        "cause": title_of(offer.cause) if offer.cause else "",
        "operation": offer.operation_id,
        "rollback": offer.rollback_id,
        "revision": before.number if before else None,
    }


def describe_updates(service: Service) -> list[str]:
    """Return the channel of a service and whether rollouts update it, as lines for an approver."""
    lines = [f"channel: {service.channel.name}"] if service.channel else []
    return [*lines, "automatic updates: on"] if UpdateChoice.objects.filter(service=service).exists() else lines


def maintenance_window(grant: ManagementGrant) -> dict[str, Any] | None:
    """Return when a provider may change a service: the grant's window, or else that of its automatic updates."""
    chosen = UpdateChoice.objects.filter(service=grant.service_id).values_list("window", flat=True)
    of_policy = update_policies().filter(service=grant.service_id).values_list("spec__window", flat=True)
    return grant.window or chosen.first() or of_policy.first() or None
