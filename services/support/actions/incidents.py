"""Groups the alerts of managed services into incidents, and records what their provider says about one."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.alerts.actions import acknowledge
from anywhere.alerts.models import Alert, AlertState, Severity
from anywhere.operations import changes
from services.core.models import ManagementGrant
from services.core.rules.providers import causes
from services.core.selectors import grants
from services.support import errors
from services.support.models import Incident, IncidentAlert, IncidentUpdate, IncidentUpdateKind
from services.support.selectors.managed import IS_REAL_OR_OWN

# A later failure opens another incident, so that an old one cannot hide it.
GROUPED_WITHIN = timedelta(minutes=15)
FOR_PROVIDER = Q(source__in=("health", "package")) | Q(code__in=causes.UPKEEP_CODES)
AlertRow = Mapping[str, Any]


def follow_alerts(now: datetime) -> None:
    """Make the incidents agree with the customers' open alerts. It runs under the lock of the alerts' evaluation."""
    alerts = _alerts_for_providers()
    members = list(IncidentAlert.objects.filter(ended_at=None).select_related("incident"))
    ended = [member for member in members if (member.alert, member.grant_id) not in alerts]
    recovery = Subquery(Alert.objects.filter(pk=OuterRef("alert")).values("resolved_at"))
    IncidentAlert.objects.filter(pk__in=[member.pk for member in ended]).update(ended_at=Coalesce(recovery, now))
    known = {(member.alert, member.grant_id): member for member in members}
    added = _add([alert for key, alert in alerts.items() if key not in known], now)
    worse = [member for key, member in known.items() if key in alerts and _is_worse(alerts[key], member)]
    for severity in (Severity.WARNING, Severity.CRITICAL):
        rows = [member for member in (*added, *worse) if alerts[member.alert, member.grant_id]["severity"] == severity]
        IncidentAlert.objects.filter(pk__in=[member.pk for member in rows]).update(severity=severity)
        incidents = Incident.objects.filter(pk__in={member.incident_id for member in rows})
        for incident in incidents.exclude(resolved_at=None):
            _reopen(incident)
        incidents.exclude(severity=Severity.CRITICAL).update(severity=severity)
    if changed := {member.incident_id for member in (*ended, *added, *worse)}:
        is_failing = Exists(IncidentAlert.objects.filter(incident=OuterRef("pk"), ended_at=None))
        Incident.objects.filter(is_failing, pk__in=changed).update(recovered_at=None)
        last = IncidentAlert.objects.filter(incident=OuterRef("pk")).order_by("-ended_at").values("ended_at")[:1]
        Incident.objects.filter(~is_failing, pk__in=changed).update(recovered_at=Subquery(last))
        _announce(changed, [member.grant_id for member in (*ended, *added, *worse)])


def _reopen(incident: Incident) -> None:
    """Take back the resolution and the acknowledgement. An alert that has not closed yet sends a reminder at once."""
    Incident.objects.filter(pk=incident.pk).update(resolved_at=None, acknowledged_at=None)
    alerts = Alert.objects.filter(organization=incident.provider.organization_id, key=incident.alert_key)
    alerts.filter(state=AlertState.OPEN).update(acknowledged_at=None, acknowledged_by=None, remind_at=F("started_at"))


def _is_worse(alert: AlertRow, member: IncidentAlert) -> bool:
    """Return whether an alert has become more severe, or a service is down again after its incident was resolved."""
    is_relapse = member.incident.resolved_at and alert["is_failing"] and alert["severity"] == Severity.CRITICAL
    return bool(is_relapse) or Severity.rank(alert["severity"]) < Severity.rank(member.severity)


def _alerts_for_providers() -> dict[tuple[UUID, UUID], AlertRow]:
    """Return the open alerts that a provider can do something about, by (alert, grant)."""
    managed = grants.active().filter(IS_REAL_OR_OWN)
    rows = Alert.objects.filter(FOR_PROVIDER, state=AlertState.OPEN, service_id__in=managed.values("service"))
    alerts: list[AlertRow] = list(rows.values("id", "service_id", "code", "severity", "started_at", "is_failing"))
    facts = managed.filter(service__in=[alert["service_id"] for alert in alerts]).values(
        "service_id",
        "provider_id",
        grant=F("pk"),
        package=F("service__package__name"),
        package_title=F("service__package__title"),
        version=F("service__version__version"),
    )
    services = {row["service_id"]: row for row in facts}
    return {
        (alert["id"], service["grant"]): {**alert, **service}
        for alert in alerts
        if (service := services.get(alert["service_id"])) and not causes.is_on_customer_side(alert["code"])
    }


def _add(alerts: Collection[AlertRow], now: datetime) -> list[IncidentAlert]:
    """Put each alert into the recent incident of its version and cause, or into a new one."""
    if not alerts:
        return []
    grouping = ("provider_id", "package", "version", "code")
    recent = Incident.objects.filter(resolved_at=None, opened_at__gt=now - GROUPED_WITHIN)
    incidents = {tuple(getattr(incident, name) for name in grouping): incident for incident in recent}
    members = []
    for alert in sorted(alerts, key=lambda alert: alert["started_at"]):
        group = tuple(alert[name] for name in grouping)
        start = {"severity": alert["severity"], "started_at": alert["started_at"]}
        if group not in incidents:
            about = {name: alert[name] for name in (*grouping, "package_title")}
            incidents[group] = Incident.objects.create(opened_at=now, **about, **start)
        members.append(IncidentAlert(incident=incidents[group], grant_id=alert["grant"], alert=alert["id"], **start))
    return IncidentAlert.objects.bulk_create(members, batch_size=500)


@transaction.atomic
def write_update(incident: Incident, user: User, kind: str, text: str = "") -> None:
    """Acknowledge, update or resolve an incident; each also acknowledges its alert. Raise IncidentNotOver."""
    incident = Incident.objects.select_for_update().get(pk=incident.pk)
    is_repeated = incident.resolved_at if kind == IncidentUpdateKind.RESOLVED else incident.acknowledged_at
    if is_repeated and not text:
        return
    if kind == IncidentUpdateKind.RESOLVED:
        members = incident.alerts.filter(ended_at=None, grant__ended_at=None).values("alert")
        if down := Alert.objects.filter(pk__in=members, severity=Severity.CRITICAL, is_failing=True).count():
            raise errors.incident_not_over(down)
        incident.resolved_at = incident.resolved_at or timezone.now()
    incident.acknowledged_at = incident.acknowledged_at or timezone.now()
    incident.save(update_fields=["acknowledged_at", "resolved_at"])
    IncidentUpdate.objects.create(incident=incident, author=user, kind=kind, text=text)
    organization = incident.provider.organization
    write_audit(organization, user, "incident.update", incident, {"kind": kind})
    for alert in Alert.objects.filter(organization=organization, key=incident.alert_key, state=AlertState.OPEN):
        acknowledge(alert, user, True)
    _announce([incident.pk], list(incident.alerts.values_list("grant", flat=True)))


def acknowledge_with_alert(instance: Alert, **_: Any) -> None:
    """Acknowledge the incident whose alert somebody has acknowledged in the Inbox."""
    if instance.key.startswith(Incident.PREFIX) and (user := instance.acknowledged_by):
        rows = Incident.objects.filter(pk=instance.key.removeprefix(Incident.PREFIX), acknowledged_at=None)
        if incident := rows.first():
            # After the commit, since an evaluation locks incidents before alerts.
            transaction.on_commit(lambda: write_update(incident, user, IncidentUpdateKind.ACKNOWLEDGED))


def _announce(incidents: Collection[UUID], affected_grants: Collection[UUID]) -> None:
    providers = Incident.objects.filter(pk__in=incidents).values_list("provider__organization", "pk")
    customers = ManagementGrant.objects.filter(pk__in=affected_grants).values_list("organization", "pk")
    changes.announce("support", [*providers, *customers])
