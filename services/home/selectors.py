"""What needs a person: failures, then approvals, then gaps in protection; and the first steps of an organization."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from itertools import islice
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Concat
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.alerts.models import Alert, AlertState, Channel
from anywhere.alerts.rules.matching import Route, matches
from anywhere.alerts.selectors import filter_of_channel
from anywhere.clusters.models import ClusterState
from anywhere.operations.models import State
from catalog.models import PackageShareState
from catalog.rules.values import find
from services.approvals import selectors as approvals
from services.backups import selectors as backups
from services.backups.models import VolumeBackup
from services.core.models import Service, ServiceState
from services.core.selectors import attention
from services.core.selectors.attention import Item, item, reference
from services.core.selectors.effective_values import is_standby, merged_values
from services.home.models import ALERTS, BACKUPS, Dismissal
from services.previews import selectors as previews
from services.projects.models import Environment
from services.projects.selectors import project_details as projects
from services.protection import selectors as protection

MOST = 200  # items of each sort; one more says where the rest is
NAMED = 5  # services in the sentence about alerts
NEW_FOR = timedelta(days=30)  # how long an organization is shown its first steps


def failures(organization: Organization, limit: int = 50) -> list[Item]:
    """Return what does not work and the operations that failed, without those that were dismissed."""
    dismissed = dismissals(organization).exclude(what__in=(BACKUPS, ALERTS)).values_list("what", flat=True)
    found = attention.needs_attention(organization, limit, without_operations=list(map(UUID, dismissed)))
    return [
        {**one, "key": f"{one['operation']['id']}:{one['service']['id']}"}
        if "operation" in one and "service" in one
        else one
        for one in found
    ]


def everything(organization: Organization) -> list[Item]:
    """Return the whole list, most urgent first. An item with a `key` can be dismissed."""
    home = f"/o/{organization.slug}"
    items = [
        *_bounded(iter(failures(organization, MOST + 1)), "failures", f"{home}/services"),
        *waiting(organization),
        *_bounded(
            _from_alerts(organization, "backup.failing", "backups_failing", "Open backups", "backups"),
            "failing backups",
            f"{home}/backups",
        ),
        *_bounded(
            _from_alerts(
                organization, "upkeep.overdue", "upkeep_overdue", "Open scheduled maintenance", "settings/availability"
            ),
            "services with overdue maintenance",
            f"{home}/services",
        ),
        *_bounded(_without_backups(organization), "services without backups", f"{home}/backups"),
        *_nobody_notified(organization),
    ]
    return _with_environments(items)


def _with_environments(items: list[Item]) -> list[Item]:
    """Name the environment of each item's service, since its copies have the same name."""
    around = Environment.objects.filter(cluster=OuterRef("cluster"), namespace=OuterRef("namespace"))
    name = Subquery(around.values(reference=Concat("project__name", Value("/"), "name")))
    rows = Service.objects.filter(pk__in={one["service"]["id"] for one in items if "service" in one})
    names = {str(pk): {"environment": found} for pk, found in rows.values_list("pk", name) if found}
    return [one | names.get(str(one.get("service", {}).get("id")), {}) for one in items]


def first_steps(organization: Organization) -> dict[str, bool] | None:
    """Return which first steps are done; None once all are, or the organization has a cluster and is no longer new."""
    own = organization.clusters.filter(is_sample=False)
    has_cluster = own.exclude(state__in=(ClusterState.FAILED, ClusterState.REMOVED)).exists()
    if has_cluster and organization.created_at < timezone.now() - NEW_FOR:
        return None
    services = _lasting(organization)
    done = {
        "has_cluster": has_cluster,
        "has_database": services.filter(package__category="databases").exists(),
        "has_backups": services.filter(backup_schedule__enabled=True).exists(),
        "has_app": services.filter(version__in=projects.app_versions()).exists(),
        "has_channel": Channel.objects.filter(organization=organization, enabled=True).exists(),
    }
    return None if all(done.values()) else done


def waiting(organization: Organization) -> list[Item]:
    """Return what waits for a decision: requests, versions of models, forks and shares."""
    home = f"/o/{organization.slug}"
    versions = _from_alerts(organization, "model.waiting", "approval", "Review", "versions")
    return [
        *_bounded(_approvals(organization), "approvals", f"{home}/inbox/approvals"),
        *_bounded(versions, "models", f"{home}/services"),
        *_bounded(_forks(organization), "pull requests", f"{home}/projects"),
        *_shared_packages(organization),
    ]


def dismissals(organization: Organization) -> QuerySet[Dismissal]:
    """Return the dismissals that concern installed services."""
    return Dismissal.objects.filter(service__organization=organization, service__state=ServiceState.PRESENT)


def _bounded(items: Iterator[Item], noun: str, href: str) -> list[Item]:
    found = list(islice(items, MOST + 1))
    return found[:MOST] + [item("more", f"There are more {noun}", "", None, "See all", href)] * (len(found) > MOST)


def _approvals(organization: Organization) -> Iterator[Item]:
    for held in (
        approvals.waiting().filter(organization=organization).defer("plan_blob").order_by("created_at")[: MOST + 1]
    ):
        detail = f"Requested by {held.requested_by.email}."
        yield item("approval", f"{held.name} waits for approval", detail, held.created_at, "Review", held.page)


def _forks(organization: Organization) -> Iterator[Item]:
    for preview in previews.waiting_for_permission(organization)[: MOST + 1]:
        assert preview.settings
        page = f"/o/{organization.slug}/projects/{preview.settings.source.reference}?request={preview.number}"
        title = f"The pull request {preview} waits for its preview to be allowed"
        origin = "It comes from a fork." if preview.is_fork else "It comes from a bot."
        yield item("approval", title, origin, preview.created_at, "Review", page)


def _shared_packages(organization: Organization) -> Iterator[Item]:
    """Yield one item for all pending shares, without their texts, since any organization can offer any number."""
    if oldest := organization.shared_packages.filter(state=PackageShareState.PENDING).order_by("created_at").first():
        title, page = "A shared package waits for acceptance", f"/o/{organization.slug}/settings/repositories"
        detail = "Another organization offers it. It is not in your catalogue until an owner accepts it."
        yield item("approval", title, detail, oldest.created_at, "Review", page)


def _from_alerts(organization: Organization, code: str, kind: str, label: str, tab: str) -> Iterator[Item]:
    """Yield what a source of alerts has found, which is too costly to find again for each request."""
    rows = Alert.objects.filter(organization=organization, code=code, state=AlertState.OPEN, is_failing=True)
    for alert in rows.order_by("started_at")[: MOST + 1]:
        href = f"/o/{organization.slug}/services/{alert.service_id}/{tab}"
        service = {"id": alert.service_id, "name": alert.service_name}
        yield item(kind, alert.title, alert.detail, alert.started_at, label, href, service=service)


def _lasting(organization: Organization) -> QuerySet[Service]:
    """Return the installed services, without those of previews and of the sample, which nobody has to protect."""
    passing = Environment.objects.filter(Q(expires_at__isnull=False) | Q(project__is_sample=True))
    rows = Service.objects.filter(organization=organization, state=ServiceState.PRESENT, applied_generation__gt=0)
    return rows.filter(~projects.is_in(passing))


def _installed(organization: Organization, unless_dismissed: str) -> QuerySet[Service]:
    is_dismissed = Exists(Dismissal.objects.filter(service=OuterRef("pk"), what=unless_dismissed))
    return _lasting(organization).filter(~is_dismissed).order_by("name", "pk")


def _without_backups(organization: Organization) -> Iterator[Item]:
    """Yield the services with volumes that could be backed up, and are not."""
    is_on = Q(backup_schedule__enabled=True)
    has_backup = Exists(VolumeBackup.objects.filter(repository__service=OuterRef("pk")))
    rows = _installed(organization, BACKUPS).filter(objects_seen__claims__0__isnull=False).exclude(is_on & has_backup)
    is_applied = Q(operation__state=State.SUCCEEDED, applied_generation__gte=F("generation"))
    rows = rows.select_related("backup_schedule").prefetch_related("cluster", "version", "package__latest")
    for service in rows.annotate(is_applied=is_applied).iterator(MOST + 1):
        if not (service.is_applied and _asks_for_own_schedule(service)) and _lacks_backups(service):
            is_scheduled = hasattr(service, "backup_schedule") and service.backup_schedule.enabled
            detail = (
                "They are on, but none has been taken." if is_scheduled else "If its volumes are lost, so is its data."
            )
            label = "Open backups" if is_scheduled else "Set up backups"
            yield item(
                "no_backups", f"{service.name} has no backups", detail, None, label,
                f"/o/{organization.slug}/services/{service.pk}/backups", key=f"{BACKUPS}:{service.pk}",
                service=reference(service), cluster=reference(service.cluster),
            )  # fmt: skip


def _asks_for_own_schedule(service: Service) -> bool:
    """Return whether its values schedule its package's own backups. Unlike `own_backups`, this takes no query."""
    declared = protection.declared_backups(service)
    values = merged_values(service) if "schedule" in declared else {}
    return bool(values and find(values, declared["enabled"]) and find(values, declared["schedule"]))


def _lacks_backups(service: Service) -> bool:
    if (own := protection.own_backups(service)) and (own.state == "scheduled" or (own.state != "off" and own.last_at)):
        return False
    can_have_own = bool(protection.declared_backups(service)) and not is_standby(service)
    return can_have_own or not backups.why_unsupported(service)


def unnotified(organization: Organization) -> list[tuple[UUID, str]]:
    """Return the id and name of each service whose critical alerts reach no working channel."""
    channels = Channel.objects.filter(organization=organization, enabled=True, failing_since=None)
    filters = [filter_of_channel(channel) for channel in channels]
    if any(matches(one, Route("critical", "", {})) for one in filters):  # it gets those of all services
        return []
    rows: Any = _installed(organization, ALERTS).values_list("pk", "name", "package__name", "labels", "cluster")
    return [
        (pk, name)
        for pk, name, package, labels, cluster in rows
        if not any(matches(one, Route("critical", package, labels, cluster, pk)) for one in filters)
    ]


def _nobody_notified(organization: Organization) -> Iterator[Item]:
    if names := list(dict.fromkeys(name for _, name in unnotified(organization))):
        listed = ", ".join(names[:NAMED]) + (f" and {len(names) - NAMED} more" if len(names) > NAMED else "")
        yield item(
            "no_channel", "Nobody is notified of failures", f"No notification channel gets the alerts of {listed}.",
            None, "Add a channel", f"/o/{organization.slug}/settings/channels?add=true", key=ALERTS,
        )  # fmt: skip
